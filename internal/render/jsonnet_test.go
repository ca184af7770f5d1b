package render_test

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/render"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
)

// object returns Jsonnet for a ConfigMap whose data.v is an expression.
func object(v string) string {
	return "{apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'j'}, data: {v: " + v + "}}"
}

func withJsonnet(options, code string, more files) app {
	all := files{"web/j.jsonnet": code}
	maps.Copy(all, more)
	return app{source: "directory: {jsonnet: {" + options + "}}", files: all}
}

func TestJsonnet(t *testing.T) {
	everywhere := files{"one/v": "one", "two/v": "two", "web/v": "web", "web/sub/v": "sub", "lib/l.libsonnet": "importstr 'v'"}
	const refused = "fails: web/j.jsonnet: a Jsonnet file must yield"
	for name, c := range map[string]struct {
		options, code string
		files         files
		want          string
	}{
		"between manifests":       {"", object("'x'"), files{"web/a.yaml": configMap, "web/z.yaml": configMap}, "a=one j=x a=one."},
		"an array with a null":    {"", "[null, " + object("'x'") + "]", nil, "j=x."},
		"null":                    {"", "null", nil, "."},
		"a list":                  {"", "{apiVersion: 'v1', kind: 'List', items: [" + object("'x'") + "]}", nil, "j=x."},
		"a nested array":          {"", "[[" + object("'x'") + "]]", nil, refused},
		"a map of objects":        {"", "{a: " + object("'x'") + "}", nil, refused},
		"an empty object":         {"", "{}", nil, refused},
		"the marker":              {"", "// +argocd:skip-file-rendering\n{}", nil, "."},
		"a variable":              {"extVars: [{name: a, value: $ARGOCD_APP_NAME-$$-$HOME}]", object("std.extVar('a')"), nil, "j=web-$-."},
		"the last variable wins":  {"extVars: [{name: a, value: x}, {name: a, value: z}]", object("std.extVar('a')"), nil, "j=z."},
		"an empty variable":       {"extVars: [{name: a, value: ''}]", object("std.extVar('a')"), nil, "j=."},
		"code that imports":       {`extVars: [{name: a, value: "importstr 'v'", code: true}]`, object("std.extVar('a')"), everywhere, "j=web."},
		"invalid code":            {`extVars: [{name: a, value: "[", code: true}]`, object("std.extVar('a')"), nil, "fails: web/j.jsonnet: Jsonnet: the code of a variable"},
		"arguments":               {"tlas: [{name: a, value: $ARGOCD_APP_NAMESPACE}, {name: b, value: 1+1, code: true}]", "function(b, a) " + object("a + b"), nil, "j=shop2."},
		"arguments without use":   {"tlas: [{name: a, value: x}]", object("'x'"), nil, "j=x."},
		"an unknown argument":     {"tlas: [{name: a, value: x}]", "function() []", nil, "fails: web/j.jsonnet: Jsonnet: function has no parameter a"},
		"an override file":        {"", object("std.extVar('a')"), files{"web/.argocd-source.yaml": "directory: {jsonnet: {extVars: [{name: a, value: o}]}}"}, "j=o."},
		"its own folder first":    {"libs: [one]", object("importstr 'v'"), everywhere, "j=web."},
		"then the last library":   {"libs: [one, /two, gone]", object("import '../lib/l.libsonnet'"), everywhere, "j=two."},
		"then the source":         {"libs: [lib]", object("import 'l.libsonnet'"), everywhere, "j=web."},
		"the root as a library":   {"libs: [.]", object("importstr 'one/v'"), everywhere, "j=one."},
		"a linked library":        {"libs: [link]", object("importstr '../v'"), files{"link": "-> deep/lib", "deep/lib/x": "", "deep/v": "deep"}, "j=deep."},
		"a linked file":           {"", object("import 'l'"), files{"web/l": "-> ../lib/l", "lib/l": "importstr 'v'", "lib/v": "lib", "web/v": "web"}, "j=web."},
		"one file in three ways":  {"", object("(import 'n') + (importstr 'n') + (importbin 'n')[0]"), files{"web/n": "1"}, "j=1149."},
		"an unused import":        {"", "local a = import 'gone', b = import '/b', c = import 'c';" + object("'x'"), files{"web/c": "{"}, "j=x."},
		"a missing import":        {"", "\n import 'gone'", nil, "fails: web/j.jsonnet:2:2: the import of gone matches no file"},
		"a newer function":        {"", "if std.isNull(1) then [] else []", nil, "."},
		"an escape in its path":   {"", object(`importstr '\u0076'`), everywhere, "unsupported: web/j.jsonnet:1:72: the path of an import has an escape"},
		"files that import again": {"", object("(import 'a').v"), files{"web/a": "{v: (import 'b').v, w: 'w'}", "web/b": "{v: (import 'a').w}"}, "j=w."},
	} {
		t.Run(name, func(t *testing.T) { check(t, withJsonnet(c.options, c.code, c.files), c.want) })
	}
}

func TestJsonnetStaysInTheRepo(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the server was asked") }))
	defer server.Close()
	dir := t.TempDir()
	outside := filepath.Join(dir, "outside")
	if err := os.WriteFile(outside, []byte("'leaked'"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	t.Setenv("OUTSIDE", "leaked")
	const leaves, missing, library = "leads out of the repo", "matches no file", "is not a folder inside the repo"
	up := strings.Repeat("../", 20)
	for _, keyword := range []string{"import", "importstr", "importbin"} {
		for name, c := range map[string]struct {
			options, path string
			files         files
			want          string
		}{
			"an absolute path":         {"", outside, nil, leaves},
			"a path upward":            {"", up + outside, nil, leaves},
			"the working directory":    {"", "outside", nil, missing},
			"a URL":                    {"", server.URL + "/outside", nil, missing},
			"a file URL":               {"", "file://" + outside, nil, missing},
			"an absolute library":      {"libs: [" + dir + "]", "outside", nil, missing},
			"a library upward":         {"libs: [" + up + dir + "]", "outside", nil, library},
			"a library that is a URL":  {"libs: ['" + server.URL + "']", "outside", nil, missing},
			"a library that is a link": {"libs: [lib]", "outside", files{"lib": "-> " + dir}, library},
			"a link upward as library": {"libs: [lib]", "outside", files{"lib": "-> " + up + dir}, library},
			"a link to itself":         {"libs: [lib]", "outside", files{"lib": "-> lib"}, library},
		} {
			expression := keyword + " '" + c.path + "'"
			variable := `extVars: [{name: a, code: true, value: "` + expression + `"}], `
			for _, a := range []app{
				withJsonnet(c.options, object(expression), c.files),
				withJsonnet(variable+c.options, object("std.extVar('a')"), c.files),
			} {
				if got := a.result(t); !strings.Contains(got, c.want) {
					t.Errorf("%s, %s: got %q, want %q", keyword, name, got, c.want)
				}
			}
		}
	}
	// Only a native function could start a program, and Argo CD has none, unlike Tanka and kubecfg.
	for _, name := range []string{"exec", "helmTemplate", "kustomizeBuild", "resolveImage"} {
		check(t, withJsonnet("", object("std.type(std.native('"+name+"'))"), nil), "j=null.")
	}
	check(t, withJsonnet("", object("std.extVar('OUTSIDE')"), nil), "fails: web/j.jsonnet:1:72: Jsonnet: Undefined external variable")
	check(t, withJsonnet("extVars: [{name: a, value: $OUTSIDE}]", object("std.extVar('a')"), nil), "j=.")
}

func TestJsonnetReads(t *testing.T) {
	const code = `// import 'unread'
/* import 'unread' */ # import 'unread'
local text = |||
  ||| import 'unread' "

  '
|||, quoted = ["\" import 'unread'", @'\', @'''import "unread"'], reimport = 'unread';
{assert import /* why */ "a", b: importstr
  @'b''s', c:: importbin 'sub\/c'}`
	read := files{"web/j.jsonnet": code, "web/a": "import 'd'", "web/b's": "import 'unread'", "web/sub/c": "", "vendor/d": ""}
	all := files{"web/unread": "", "vendor/a": ""}
	maps.Copy(all, read)
	_, r, err := withJsonnet("libs: [vendor]", code, all).load(t)
	var got []string
	for name := range r.read {
		if _, exists := all[name]; exists {
			got = append(got, name)
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff(slices.Sorted(maps.Keys(read)), got); diff != "" || err != nil {
		t.Errorf("%v (-want +got)\n%s", err, diff)
	}
}

func TestJsonnetDeclares(t *testing.T) {
	library := files{"web/app.libsonnet": "{apiVersion: 'argoproj.io/v1alpha1', kind: 'Application'}"}
	for code, want := range map[string]render.Likelihood{object("'x'"): render.Never, "import 'app.libsonnet'": render.Likely} {
		source, _, err := withJsonnet("", code, library).load(t)
		if err != nil || source.Declares != want || source.ReadsAnything {
			t.Errorf("%s: got %v, %v", code, source.Declares, err)
		}
	}
}

func TestJsonnetOfAnOlderArgoCD(t *testing.T) {
	const differs = "unsupported: its result may differ: this tool uses go-jsonnet 0.22"
	const stream = "if std.parseYaml(importstr 'v') == 1 then [] else []"
	for name, c := range map[string]struct{ code, yaml, want string }{
		"a new function":    {"if std.isNull(1) then [] else []", "", differs},
		"a mended function": {"std.removeAt([1], 0)", "", differs},
		"a plain stream":    {stream, "---\na: 1\n---\nb: 2\n", "."},
		"an empty document": {stream, "a: 1\n---\n", differs},
	} {
		t.Run(name, func(t *testing.T) {
			a := withJsonnet("", c.code, files{"web/v": c.yaml})
			a.argoCD = argoversion.MustParse("3.4.3")
			check(t, a, c.want)
		})
	}
}
