//go:build e2e && long

package chart_test

import (
	"archive/tar"
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// namedTemplate prints which chart was rendered, under which alias.
const namedTemplate = "kind: ConfigMap\nmetadata:\n  name: is/{{ .Chart.Name }}/{{ .Chart.Version }}\n"

// helmProgram runs the program that HELM names in a folder of its own.
type helmProgram struct {
	t   *testing.T
	dir string
	env []string
}

func newHelmProgram(t *testing.T, files map[string]string, env ...string) helmProgram {
	t.Helper()
	t.Parallel()
	if os.Getenv("HELM") == "" {
		t.Fatal("HELM is not set; run make test-e2e")
	}
	path := filepath.Dir(os.Getenv("HELM")) + string(os.PathListSeparator) + os.Getenv("PATH")
	return helmProgram{t, writeFiles(t, files), append(env, "PATH="+path, "HOME="+t.TempDir())}
}

func (h helmProgram) run(script string) (string, error) {
	cmd := exec.CommandContext(h.t.Context(), "sh", "-ec", script)
	cmd.Dir, cmd.Env = h.dir, h.env
	out, err := cmd.CombinedOutput()
	h.t.Logf("$ %s\n%s", script, out)
	return string(out), err
}

// renderedBy returns what our Store renders for a source, in the form of chartsIn, and the chart's caveat.
func (h helmProgram) renderedBy(source chart.Source, options ...chart.Option) (result, caveat string) {
	config := filepath.Join(h.dir, "repositories.yaml")
	options = append(options, chart.WithCache(h.t.TempDir()), chart.WithHelmConfig(config, filepath.Join(h.dir, "none")))
	located, err := chart.NewStore(options...).Locate(h.t.Context(), source)
	var c *chart.Chart
	if err == nil {
		c, err = located.Load()
	}
	var documents []chart.Document
	if err == nil {
		caveat = finding.MessageOf(c.Caveat()).String()
		documents, err = c.Render(h.t.Context(), chart.Rendering{KubeVersion: "1.34.0"})
	}
	h.t.Log("ours:", err)
	return chartsIn(fmt.Sprint(documents), err), caveat
}

// chartsIn lists the charts in the output of a render, or returns "fails".
func chartsIn(text string, err error) string {
	if err != nil {
		return "fails"
	}
	var names []string
	for _, m := range regexp.MustCompile(`is/([a-z]+/[v0-9.+a-z-]+)`).FindAllStringSubmatch(text, -1) {
		names = append(names, m[1])
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

func namedPackage(t *testing.T, name, version string, more ...member) []byte {
	t.Helper()
	return archive(t, append(more, member{name: name + "/Chart.yaml", data: chartYAML(name, version)},
		member{name: name + "/templates/named.yaml", data: namedTemplate})...)
}

// TestHelmProgramPulls holds the Store to helm pull, with which Argo CD gets a chart.
func TestHelmProgramPulls(t *testing.T) {
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	const entry = "{name: web, version: 1.0.0, urls: [web.tgz]"
	index := func(entries string) string { return "apiVersion: v1\nentries: {web: [" + entries + "]}\n" }
	encoded := func(w http.ResponseWriter, _ *http.Request) bool {
		w.Header().Set("Content-Encoding", "gzip")
		return true
	}
	for name, tc := range map[string]struct {
		index, suffix, revision string
		more                    []member
		serves                  func(http.ResponseWriter, *http.Request) bool // reports whether the package is sent
		fails                   bool
	}{
		"a stale digest":              {index: index(entry + ", digest: " + sum(nil) + "}")},
		"a digest that is none":       {index: index(entry + ", digest: ../unknown}")},
		"a JSON index":                {index: `{"apiVersion": "v1", "entries": {"web": [{"name": "web", "version": "1.0.0", "urls": ["web.tgz"]}]}}`},
		"an invalid entry beside":     {index: index("{name: web, version: next, urls: [none.tgz]}, " + entry + "}")},
		"an unknown field":            {index: index(entry + ", stars: 5}"), fails: true},
		"no apiVersion":               {index: "entries: {web: [" + entry + "}]}", fails: true},
		"only the first URL counts":   {index: index("{name: web, version: 1.0.0, urls: [none.tgz, web.tgz]}"), fails: true},
		"the newest has no URL":       {index: index("{name: web, version: 1.1.0}, " + entry + "}"), revision: "1.x", fails: true},
		"a URL from the root":         {index: index("{name: web, version: 1.0.0, urls: [/charts/web.tgz]}")},
		"an empty entry beside":       {index: index(entry + "}, {}")},
		"a leading v":                 {index: index("{name: web, version: v1.0.0, urls: [web.tgz]}")},
		"a trailing slash":            {suffix: "/"},
		"a colon and dots in a name":  {more: []member{{name: "web/files/system:auth..yaml"}}},
		"a file twice":                {more: []member{{name: "web/Chart.yaml", data: chartYAML("web", "0.0.1-longer")}}},
		"packed on macOS":             {more: []member{{name: "._web"}, {name: "web/", kind: tar.TypeDir}}},
		"a package labelled as coded": {serves: encoded},
		"a token in the query":        {suffix: "?key=1", serves: func(_ http.ResponseWriter, r *http.Request) bool { return r.FormValue("key") == "1" }},
		"a server that negotiates": {serves: func(_ http.ResponseWriter, r *http.Request) bool {
			return strings.Contains(r.Header.Get("Accept"), "application/octet-stream") && strings.HasPrefix(r.UserAgent(), "Helm/")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			h, data := newHelmProgram(t, nil), namedPackage(t, "web", "1.0.0", tc.more...)
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				switch {
				case r.URL.Path == "/charts/index.yaml":
					_, _ = w.Write([]byte(cmp.Or(tc.index, index(entry+"}"))))
				case r.URL.Path == "/charts/web.tgz" && (tc.serves == nil || tc.serves(w, r)):
					_, _ = w.Write(data)
				default:
					http.NotFound(w, r)
				}
			}))
			defer server.Close()
			source := chart.Source{RepoURL: server.URL + "/charts" + tc.suffix, Chart: "web", Revision: cmp.Or(tc.revision, "1.0.0")}
			h.comparePull(source, "--repo '"+source.RepoURL+"' web", tc.fails)
		})
	}
	registry := newRegistry(t)
	registry.push(t, "renamed/web", "1.0.0", chartLayer, namedPackage(t, "shop", "1.0.0"))
	for _, folder := range []string{"/charts/", "/renamed"} {
		t.Run("registry "+folder, func(t *testing.T) {
			source := chart.Source{RepoURL: registry.host + folder, Chart: "web", Revision: "1.0.0"}
			newHelmProgram(t, nil).comparePull(source, "--plain-http oci://"+source.RepoURL+"/web", true)
		})
	}
	for _, tag := range []string{"1.0.0", "v2.0.0", "3.0.0_b", "latest"} {
		registry.push(t, "charts/web", tag, chartLayer, namedPackage(t, "web", "1.0.0"))
	}
	for revision, fails := range map[string]bool{"1.x": false, "v2.0.0": false, "3.0.0+b": false, "2.0.0": true, "1.0": true, "latest": true} {
		t.Run("registry at "+revision, func(t *testing.T) {
			source := chart.Source{RepoURL: registry.host + "/charts", Chart: "web", Revision: revision}
			newHelmProgram(t, nil).comparePull(source, "--plain-http oci://"+source.RepoURL+"/web", fails)
		})
	}
}

func (h helmProgram) comparePull(source chart.Source, arguments string, fails bool) {
	want := map[bool]string{false: "web/1.0.0", true: "fails"}[fails]
	theirs := chartsIn(h.run("helm pull --version '" + source.Revision + "' " + arguments + "; tar -xzf *.tgz; helm template web"))
	if ours, _ := h.renderedBy(source); ours != want || theirs != want {
		h.t.Errorf("we render %q and Helm %q, want %q", ours, theirs, want)
	}
}

// TestHelmProgramBuilds holds the dependencies to Argo CD's steps: helm template, and if a dependency is missing, helm
// dependency build and helm template again.
func TestHelmProgramBuilds(t *testing.T) {
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	r, registry := newHelmRepo(t), newRegistry(t)
	index := "apiVersion: v1\nentries:\n  db:\n  - {name: db, version: 3.1.0}\n"
	for _, version := range []string{"1.0.5", "1.2.0", "2.0.0", "3.0.0"} {
		r.files["/db-"+version+".tgz"] = namedPackage(t, "db", version)
		index += fmt.Sprintf("  - {name: db, version: %[1]s, urls: [db-%[1]s.tgz]}\n", version)
	}
	r.files["/index.yaml"] = []byte(index)
	for _, version := range []string{"1.0.0", "v1.5.0"} {
		registry.push(t, "charts/db", version, chartLayer, namedPackage(t, "db", version))
	}
	const (
		db     = "{name: db, version: 1.x, repository: $REPO}"
		add    = "helm repo add ours $REPO; "
		lock   = add + "helm dependency update web; rm web/charts/*; "
		packed = "tar -czf web/charts/old-1.0.0.tgz old; "
		v1     = "tail -1 web/Chart.yaml > web/requirements.yaml; sed -i 's/v2/v1/; $d' web/Chart.yaml; "
	)
	for name, tc := range map[string]struct{ dependencies, prepare, want, caveat string }{
		"a range":                       {db, "", "db/1.2.0", ""},
		"a version without a package":   {"{name: db, version: 3.x, repository: $REPO}", "", "db/3.0.0", ""},
		"no version":                    {"{name: db, repository: $REPO}", "", "fails", ""},
		"a range in a registry":         {"{name: db, version: 1.x, repository: $OCI}", "", "db/1.0.0", ""},
		"a registry with a final slash": {"{name: db, version: 1.0.0, repository: 'oci://" + registry.host + "/charts/'}", "", "fails", ""},
		"a tag with v":                  {"{name: db, version: v1.5.0, repository: $OCI}", "", "db/v1.5.0", ""},
		"two aliases":                   {"{name: db, alias: one, version: 1.x, repository: $REPO}, {name: db, alias: two, version: 2.x, repository: $REPO}", "", "one/1.2.0 two/2.0.0", ""},
		"overlapping aliases":           {"{name: db, alias: one, version: 1.x, repository: $REPO}, {name: db, alias: two, version: 1.0.x, repository: $REPO}", "", "one/1.0.5 two/1.0.5", "at random"},
		"an unlisted package":           {db, packed, "db/1.2.0", ""},
		"an unlisted folder":            {db, "cp -r old web/charts", "db/1.2.0 old/1.0.0", ""},
		"nothing is missing":            {db, packed + "cp -r db web/charts", "db/1.9.0 old/1.0.0", ""},
		"a folder beside its package":   {db + ", {name: old, version: 1.x, repository: 'file://../old'}", "cp -r db web/charts", "db/1.9.0 old/1.0.0", "at random"},
		"no repository, a folder":       {db + ", {name: old, version: 1.x}", "cp -r old web/charts", "db/1.2.0 old/1.0.0", ""},
		"no repository, a package":      {db + ", {name: old, version: 1.x}", packed, "fails", ""},
		"no repository, too old":        {db + ", {name: old, version: 2.x}", "cp -r old web/charts", "fails", ""},
		"packages are ignored":          {db, "echo '*.tgz' > web/.helmignore", "fails", ""},
		"charts/ is ignored":            {db, "echo charts/ > web/.helmignore", "fails", ""},
		"other packages are ignored":    {db, "echo '/*.tgz' > web/.helmignore", "db/1.2.0", ""},
		"a lock":                        {"{name: db, version: '>=1 <2', repository: $REPO, tags: [a], import-values: [b]}", lock, "db/1.2.0", "https://"},
		"a lock and @NAME":              {"{name: db, version: 1.x, repository: '@ours'}", lock, "db/1.2.0", ""},
		"a lock of two aliases":         {"{name: db, alias: one, version: 2.x, repository: $REPO}, {name: db, alias: two, version: 1.x, repository: $REPO}", lock, "one/2.0.0 two/1.2.0", "https://"},
		"a lock before a new range":     {db, lock + "sed -i s/1.x/1.2.x/ web/Chart.yaml", "fails", "https://"},
		"a lock before a condition":     {db, lock + "sed -i 's/{name/{condition: a, name/' web/Chart.yaml", "fails", "https://"},
		"an edited lock":                {db, lock + "sed -i s/1.2.0/1.0.5/ web/Chart.lock", "fails", "https://"},
		"a lock before a new folder":    {"{name: db, version: 1.x, repository: 'file://../db'}", lock + "sed -i s/1.9.0/1.9.1/ db/Chart.yaml", "fails", ""},
		"requirements.lock":             {db, v1 + lock, "db/1.2.0", "https://"},
		"a lock of Helm 2": {db, v1 + lock + `sum=$(printf '{"dependencies":[{"name":"db","version":"1.x","repository":"%s"}]}' $REPO | sha256sum | cut -c-64)
			sed -i "s/1.2.0/1.0.5/; s/sha256:.*/sha256:$sum/" web/requirements.lock`, "db/1.0.5", "https://"},
	} {
		t.Run(name, func(t *testing.T) {
			dependencies := strings.NewReplacer("$REPO", "'"+r.URL+"'", "$OCI", "'oci://"+registry.host+"/charts'").Replace(tc.dependencies)
			h := newHelmProgram(t, map[string]string{
				"web/Chart.yaml": chartYAML("web", "1.0.0") + "dependencies: [" + dependencies + "]\n", "web/charts/.keep": "",
				"db/Chart.yaml": chartYAML("db", "1.9.0"), "db/templates/named.yaml": namedTemplate,
				"old/Chart.yaml": chartYAML("old", "1.0.0"), "old/templates/named.yaml": namedTemplate,
			}, "REPO="+r.URL, "HELM_REPOSITORY_CONFIG=repositories.yaml")
			if _, err := h.run(tc.prepare); err != nil {
				t.Fatal(err)
			}
			ours, caveat := h.renderedBy(chart.Source{Path: "web"}, chart.WithFolder(h.dir))
			if ours != tc.want || (caveat == "") != (tc.caveat == "") || !strings.Contains(caveat, tc.caveat) {
				t.Errorf("we render %q with the caveat %q, want %q and %q", ours, caveat, tc.want, tc.caveat)
			}
			out, err := h.run("helm template web")
			if _, failed := errors.AsType[*exec.ExitError](err); failed && strings.Contains(out, "missing in charts/") {
				out, err = h.run("helm dependency build --plain-http web; helm template web")
			}
			for try := 0; tc.caveat == "at random" && chartsIn(out, err) != tc.want && try < 30; try++ {
				out, err = h.run("helm template web")
			}
			if theirs := chartsIn(out, err); theirs != tc.want {
				t.Errorf("Helm renders %q, want %q", theirs, tc.want)
			}
		})
	}
}
