package inventory_test

import (
	"errors"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func repo(files map[string]string) inventory.Repo {
	return inventory.Repo{Files: slices.Sorted(maps.Keys(files)), Read: func(path string) ([]byte, error) {
		text, ok := files[path]
		if !ok {
			return nil, fs.ErrNotExist
		}
		return []byte(text), nil
	}}
}

const application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop-web, namespace: argocd}\nspec:\n" +
	"  destination: {namespace: shop}\n  source: {repoURL: https://git.example.test/c.git, path: charts/web, helm: {releaseName: web}}\n"

func TestSelect(t *testing.T) {
	r := repo(map[string]string{
		"env/values/shop/web/values.managed.yaml":  "",
		"env/values/shop/web/values.custom.yaml":   "",
		"env/values/shop/api/values.custom.yaml":   "",
		"env/values/team-a/web/values.custom.yaml": "",
		"env/values/README.md":                     "",
	})
	for name, c := range map[string]struct {
		reason string
		names  []string
		want   []string
		err    string
	}{
		"all":      {reason: "each once; teams and other files are none", want: []string{"shop/api", "shop/web"}},
		"by name":  {reason: "an app name is as good as an identity, and twice the same is one", names: []string{"shop-web", "shop/web"}, want: []string{"shop/web"}},
		"short":    {reason: "only one app has this release name", names: []string{"web"}, want: []string{"shop/web"}},
		"near":     {reason: "a typo gets a suggestion", names: []string{"wbe"}, err: "no such app in the values repo: wbe; did you mean shop/web?"},
		"far":      {reason: "nothing is near", names: []string{"x"}, err: "no such app in the values repo: x; the known apps are shop/api, shop/web"},
		"a team's": {reason: "apps of teams are none of ours", names: []string{"team-a/web"}, err: "no such app in the values repo: team-a/web; did you mean shop/web?"},
	} {
		t.Run(name, func(t *testing.T) {
			ids, err := r.Select(c.names)
			if c.err != "" {
				if !errors.Is(err, inventory.ErrNoApp) || err.Error() != c.err {
					t.Fatalf("%s: got %v", c.reason, err)
				}
				return
			}
			var got []string
			for _, id := range ids {
				got = append(got, id.String())
			}
			if diff := cmp.Diff(c.want, got); err != nil || diff != "" {
				t.Errorf("%s: %v; -want +got:\n%s", c.reason, err, diff)
			}
		})
	}
}

func TestApp(t *testing.T) {
	web := app.ID{Namespace: "shop", Release: "web"}
	const managed, custom, file = "env/values/shop/web/values.managed.yaml", "env/values/shop/web/values.custom.yaml",
		"env/manifests/namespaces/argocd/applications/shop-web.yaml"
	for name, c := range map[string]struct {
		reason string
		files  map[string]string
		user   string
		has    bool // an Application
		err    string
	}{
		"whole":       {reason: "custom over managed", files: map[string]string{managed: "a: {b: 1, c: 2}", custom: "a: {c: 3}", file: application}, user: "a:\n  b: 1\n  c: 3\n", has: true},
		"half":        {reason: "a missing file brings nothing", files: map[string]string{custom: "a: 1"}, user: "a: 1\n"},
		"broken":      {reason: "the place is told, and no value", files: map[string]string{managed: "a: 1\nb: [secret"}, err: managed + ":"},
		"of another":  {reason: "a file that holds another app's Application", files: map[string]string{file: strings.ReplaceAll(application, "shop", "other")}, err: file + " does not contain a valid Application for the app shop/web"},
		"no manifest": {reason: "an Application that is no YAML", files: map[string]string{file: "kind: ["}, err: file + ":1"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := repo(c.files).App(web)
			if c.err != "" {
				if err == nil || !strings.HasPrefix(err.Error(), c.err) || strings.Contains(err.Error(), "secret") {
					t.Errorf("%s: got %v", c.reason, err)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			text, err := values.Marshal(got.User())
			if err != nil || string(text) != c.user || (got.Application != nil) != c.has {
				t.Errorf("%s: got %q, %v, an Application: %v", c.reason, text, err, got.Application != nil)
			}
		})
	}
}
