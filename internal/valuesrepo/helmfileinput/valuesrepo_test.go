package helmfileinput_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/helmfileinput"
)

func repo(files map[string]string) fstest.MapFS {
	out := fstest.MapFS{}
	for name, text := range files {
		out["env/"+name] = &fstest.MapFile{Data: []byte(text)}
	}
	return out
}

const sops = "spec: {token: 'ENC[x]'}\nsops: {mac: 'ENC[y]'}\n"

// The expected values are those of the operator's loadValues, with js-yaml 4.2 and lodash, except for the date.
func TestAssemble(t *testing.T) {
	cases := map[string]struct {
		reason string
		files  map[string]string
		want   string
	}{
		"Places": {
			reason: "the file's name decides, not metadata.name, and other files are left out",
			files: map[string]string{
				"apps/web.yaml": "metadata: {name: other}\nspec: {a: 1}", "apps/empty.yaml": "", "apps/.hidden.yaml": "[", "apps/x.yml": "[",
				"apps/web.yaml.bak": "[", "apps/folder.yaml/x": "[", "settings/my-dns.yaml": "spec: {b: 2}", "settings/apps.yaml": "[",
				"teams/red/settings.yaml": "spec: {c: 3}", "teams/red/workloadValues/w.yaml": "[", "teams/red/sealedsecrets/s.yaml": "[",
				"teams/red/policies/file.yaml": "metadata: {name: policy}\nspec: {d: 4}",
			},
			want: `{"apps":{"empty":{},"web":{"a":1}},"dns":{"b":2},"teamConfig":{"red":{"policies":{"policy":{"d":4}},"settings":{"c":3}}}}`,
		},
		"Lists": {
			reason: "items are sorted by name and users by email, as localeCompare does",
			files: map[string]string{
				"teams/red/services/1.yaml": "metadata: {name: B}\nspec: {}", "teams/red/services/2.yaml": "metadata: {name: a}\nspec: {}",
				"users/x.yaml": "spec: {email: a1@b}", "users/secrets.y.yaml": "spec: {email: a@b}",
			},
			want: `{"teamConfig":{"red":{"services":[{"name":"a"},{"name":"B"}]}},"users":[{"email":"a@b","name":"y"},{"email":"a1@b","name":"x"}]}`,
		},
		"Scalars": {
			reason: "YAML 1.2",
			files: map[string]string{"apps/a.yaml": "spec: {l: [yes, off, 2024-01-02, 0755, 089, 0o17, 0x1f, 1_000, 1e3, 1.10, 0.5, 0, 12:30, True, '7', ~, []], " +
				"on: &x {80: 1}, m: {<<: *x}}"},
			want: `{"apps":{"a":{"l":["yes","off","2024-01-02",755,89,15,31,"1_000",1000,1.1,0.5,0,"12:30",true,"7",null,[]],"m":{"80":1},"on":{"80":1}}}}`,
		},
		"Decrypted": {
			reason: "a decrypted copy stands in for its file, and lists merge item by item",
			files: map[string]string{
				"apps/db.yaml": "spec: {l: [{a: 1}, 2]}", "apps/secrets.db.yaml": sops, "apps/secrets.db.yaml.dec": "spec: {l: [{b: 1}]}",
			},
			want: `{"apps":{"db":{"l":[{"a":1,"b":1},2]}}}`,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			tree, err := helmfileinput.Assemble(repo(tc.files))
			if err != nil {
				t.Fatal(err)
			}
			got, err := json.Marshal(tree)
			if diff := cmp.Diff(tc.want, string(got)); diff != "" || err != nil {
				t.Errorf("%s: %v (-want +got)\n%s", tc.reason, err, diff)
			}
			dir := t.TempDir()
			if err := helmfileinput.Write(dir, repo(tc.files), helmfileinput.Cluster{}, t.Logf); err != nil {
				t.Fatal(err)
			}
			if err := helmfileinput.CheckCurrent(dir, repo(tc.files)); err != nil {
				t.Errorf("the file that was just written: %v", err)
			}
		})
	}
}

func TestAssembleRefuses(t *testing.T) {
	for _, tc := range []struct{ file, text, want string }{
		{"apps/secrets.db.yaml", sops, "env/apps/secrets.db.yaml is encrypted"},
		{"settings/dns.yaml", "\x00GITCRYPT\x00kettle", "env/settings/dns.yaml is encrypted"},
		{"apps/db.yaml", "kettle", "env/apps/db.yaml:1: not a valid YAML map"},
		{"apps/db.yaml", "spec:\n  kettle: 1\n  kettle: 2", "env/apps/db.yaml:3: not a valid YAML map"},
		{"apps/db.yaml", "spec: kettle", "env/apps/db.yaml: expected metadata.name and a map under spec"},
		{"teams/red/builds/b.yaml", "spec: {}", "env/teams/red/builds/b.yaml: expected metadata.name"},
	} {
		_, err := helmfileinput.Assemble(repo(map[string]string{tc.file: tc.text}))
		if err == nil || !strings.HasPrefix(err.Error(), tc.want) || strings.Contains(err.Error(), "kettle") {
			t.Errorf("got %v, want %s", err, tc.want)
		}
	}
}

func TestWriteWarnsOfTheDefaultGitServer(t *testing.T) {
	dir, warning := t.TempDir(), ""
	err := helmfileinput.Write(dir, repo(map[string]string{"settings/otomi.yaml": "spec: {version: v1}"}), helmfileinput.Cluster{},
		func(format string, args ...any) { warning = fmt.Sprintf(format, args...) })
	if err != nil {
		t.Fatal(err)
	}
	tree, err := helmfileinput.Read(os.DirFS(dir), helmfileinput.File)
	if url := kubefields.NestedString(tree, "otomi", "git", "repoUrl"); err != nil || !strings.Contains(url, "git-server") || !strings.Contains(warning, "--values-repo-url") {
		t.Errorf("repoUrl %q, warning %q, error %v", url, warning, err)
	}
}

func TestCheckCurrent(t *testing.T) {
	settings := repo(map[string]string{"apps/loki.yaml": "spec: {since: 2025-12-18}"})
	for since, current := range map[string]bool{"2025-12-18T00:00:00.000Z": true, "2025-12-19T00:00:00.000Z": false, "never": false} {
		dir := t.TempDir()
		if err := os.WriteFile(dir+"/"+helmfileinput.File, []byte("_derived: {kubeApiPort: 6443}\notomi: {git: {branch: a}}\napps: {loki: {since: "+since+"}}"), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := helmfileinput.CheckCurrent(dir, settings); (err == nil) != current || err != nil && !strings.Contains(err.Error(), "apps.loki.since") {
			t.Errorf("%s: %v", since, err)
		}
	}
}
