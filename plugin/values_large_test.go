//go:build long

package plugin_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
)

func TestMemoryValuesEdit(t *testing.T) {
	const size, limit = 5_000_000, 600 << 20
	r := migratedPlatform(t)
	for name, text := range map[string]string{
		"flat":   numbered("key%[1]d: value-%[1]d\n", size),
		"nested": numbered("app%[1]d:\n  image:\n    name: app%[1]d\n    tag: v%[1]d\n  limits:\n    cpu: 100m\n    memory: 1Gi\n", size),
		"list":   "list:\n" + numbered("- host%d.example.test\n", size),
	} {
		r.write(t, r.path(wikiCustom), text)
		for _, edit := range []string{"--set=replicas=5", "--unset=replicas"} {
			cmd := exec.CommandContext(t.Context(), program(t), "values", "docs/wiki", "--repo", r.dir, "--charts", r.charts, edit, "--write", "--no-commit")
			cmd.Env = append(os.Environ(), "HOME="+t.TempDir())
			peak := watchMemory(t, cmd)
			if out, err := cmd.CombinedOutput(); err != nil {
				t.Fatalf("%s, %s: %v\n%s", name, edit, err, tail(out))
			}
			most := peak()
			t.Logf("%s, %s: %d MiB at most", name, edit, most>>20)
			if most > limit {
				t.Errorf("%s, %s: %d MiB, want at most %d", name, edit, most>>20, limit>>20)
			}
		}
		if r.read(t, wikiCustom) != text {
			t.Errorf("%s: --unset does not undo --set", name)
		}
	}
}

// An edit names its own unknown key, and no other, however many the file has. A key that a template reads is known.
func TestEditAmongUnknownKeys(t *testing.T) {
	const readsBanner = "{apiVersion: v1, kind: ConfigMap, metadata: {name: banner}, data: {text: '{{ .Values.banner }}'}}\n"
	r := migratedPlatform(t)
	r.write(t, filepath.Join(r.charts, "charts", "wiki", "templates", "banner.yaml"), readsBanner)
	for name, size := range map[string]int{"small": 20_000, "large": 200_000} {
		r.write(t, r.path(wikiCustom), "replicas: 2\n"+numbered("key%d: v\n", size))
		for edit, want := range map[string][]string{
			"--set=replicas=5": nil,
			"--unset=replicas": nil,
			"--set=banner=hi":  nil,
			"--set=zone.id=a":  {"zone"},
		} {
			t.Run(name+" "+edit, func(t *testing.T) {
				_, out, errOut := runMain(t, "values", "docs/wiki", "--repo", r.dir, "--charts", r.charts, edit, "-o", "json")
				var report struct{ Unknown []struct{ Path string } }
				err := json.Unmarshal([]byte(out), &report)
				if err != nil {
					t.Fatalf("%v\n%s", err, errOut)
				}
				var got []string
				for _, key := range report.Unknown {
					got = append(got, key.Path)
				}
				if !slices.Equal(got, want) {
					t.Errorf("the unknown keys are %q, want %q", got, want)
				}
			})
		}
	}
}
