package workload_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
)

func parseMirrors(arguments string) (workload.Mirrors, error) {
	all := workload.Subcommands()
	registry := all[slices.IndexFunc(all, func(s workload.Subcommand) bool { return s.Name == "registry" })]
	_, change, err := registry.Parse(strings.Fields(arguments), workload.Flags{})
	return change.Mirrors(), err
}

func TestMove(t *testing.T) {
	mirrors, err := parseMirrors("docker.io=m.test:5000/hub/ a.test=m.test:5000/a a.test/team=n.test b.test=b.test/copy")
	if err != nil {
		t.Fatal(err)
	}
	digest := "@sha256:" + strings.Repeat("a", 64)
	for image, want := range map[string]string{
		"nginx":                 "m.test:5000/hub/library/nginx",
		"docker.io/nginx:1":     "m.test:5000/hub/library/nginx:1",
		"index.docker.io/a/b:1": "m.test:5000/hub/a/b:1",
		"shop/web:1" + digest:   "m.test:5000/hub/shop/web:1" + digest,
		"a.test/team/web:1":     "n.test/web:1",
		"a.test/teams/web:1":    "m.test:5000/a/teams/web:1",
		"b.test/web:1":          "b.test/copy/web:1",

		"b.test/copy/web:1":    "",
		"a.test.example/web:1": "",
		"localhost/web":        "",
		"auto":                 "",
		"$(params.image)":      "",
	} {
		if want == "" {
			want = image
		}
		if got := mirrors.Move(image); got != want {
			t.Errorf("%s moves to %s, want %s", image, got, want)
		}
	}
}

func TestThenEqualsTwoMoves(t *testing.T) {
	first, _ := parseMirrors("a.test=m.test/a") // TestMove checks the parser.
	for _, arguments := range []string{"a.test=m.test/a", "b.test=m.test/b", "m.test=n.test", "m.test/a/team=n.test", "m.test/a=a.test"} {
		next, _ := parseMirrors(arguments)
		for _, image := range []string{"a.test/web:1", "a.test/team/web:1", "b.test/web:1"} {
			if got, want := first.Then(next).Move(image), next.Move(first.Move(image)); got != want {
				t.Errorf("then %s: %s moves to %s, want %s", arguments, image, got, want)
			}
		}
	}
}

func TestInvalidMirrors(t *testing.T) {
	for arguments, want := range map[string]string{
		"a.test=https://me:kettle@m.test": "without https://",
		"a.test=mirror":                   "each a host",
		"a.test/web:1=m.test":             "or a tag",
		"a.test=":                         "expected OLD=NEW",
		"a.test-":                         "expected OLD=NEW",
		"a.test=m.test a.test/=n.test":    "a.test has two mirrors",
	} {
		if _, err := parseMirrors(arguments); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "kettle") {
			t.Errorf("%s: got %v, want %q", arguments, err, want)
		}
	}
}
