package plugin_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// numbered repeats a format with a counter until the text has that size.
func numbered(format string, size int) string {
	var b strings.Builder
	for i := 0; b.Len() < size; i++ {
		fmt.Fprintf(&b, format, i)
	}
	return b.String()
}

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

// An edit of a large file traces only a part of it. It must show the same, and hide the same secrets.
func TestEditOfLargeFile(t *testing.T) {
	const own = "replicas: 2\nlogin:\n  name: DB_PASSWORD\n  value: k7Qw2zR9xLp4\nstorage:\n  size: 1Gi\n  class: fast\n"
	r := migratedPlatform(t)
	for _, edit := range []string{"--set=replicas=5", "--set=storage.size=2Gi", "--unset=storage.size", "--set=login.value=Zx9", "--set=other=k7Qw2zR9xLp4"} {
		var shown [2]string
		for i, text := range []string{own, own + "filler:\n" + numbered("  k%d: v\n", 200_000)} {
			r.write(t, r.path(wikiCustom), text)
			_, out, errOut := runMain(t, "values", "docs/wiki", "--repo", r.dir, "--charts", r.charts, edit, "-o", "json")
			shown[i], _, _ = strings.Cut(out, `"change"`)
			if i == 1 && strings.Contains(edit, "other") { // the new key follows the filler
				shown[0], _, _ = strings.Cut(shown[0], `"line"`)
				shown[1], _, _ = strings.Cut(shown[1], `"line"`)
			}
			if !strings.Contains(out, `"values"`) || strings.Contains(shown[i], "Zx9") || strings.Contains(out, "k7Qw2zR9xLp4") {
				t.Errorf("%s: want values without secrets, got %s%s", edit, out, errOut)
			}
		}
		if shown[0] != shown[1] && !strings.Contains(edit, "login") { // there, the overridden values are left out
			t.Errorf("%s: a small file shows %s\na large one %s", edit, shown[0], shown[1])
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

func TestDeepValuesAreRefused(t *testing.T) {
	const refusal = "nested more than 128 levels deep"
	deep := "deep: " + strings.Repeat("{a: ", 2000) + "1" + strings.Repeat("}", 2000) + "\n"
	r := migratedPlatform(t)
	refuses := func(want string, args ...string) {
		t.Helper()
		code, out, errOut := runMain(t, append(args, "--repo", r.dir, "--charts", r.charts)...)
		if code == plugin.ExitDone || !strings.Contains(out+errOut, want) {
			t.Errorf("%.60q: exit code %d, want %q in:\n%s%s", args, code, want, out, errOut)
		}
	}
	refuses("nested more than 30 levels deep", "values", "docs/wiki", "--set", strings.Repeat("a.", 200)+"a=1")

	charts := filepath.Join(t.TempDir(), "platform")
	if err := os.CopyFS(charts, os.DirFS(r.charts)); err != nil {
		t.Fatal(err)
	}
	r.charts = charts
	r.write(t, filepath.Join(charts, "charts", "wiki", "values.yaml"), deep)
	refuses("values.yaml:1:512: "+refusal, "values", "docs/wiki")

	r.write(t, r.path(wikiCustom), deep)
	refuses("values.custom.yaml:1:512: "+refusal, "values", "docs/wiki")
	refuses(refusal, "validate")
}
