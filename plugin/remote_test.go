package plugin_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/chartserver"
)

// remoteRepo is a repository with remote charts, and a chart cache that starts empty.
type remoteRepo struct {
	platformRepo
	cache string
	// silenceLimit is that of fetch.Run.
	silenceLimit time.Duration
}

func newRemoteRepo(t *testing.T, files map[string]string, apps ...remoteApp) *remoteRepo {
	t.Helper()
	r := &remoteRepo{dir: t.TempDir(), cache: t.TempDir()}
	r.write(t, r.path("root.yaml"), teamApplication("root", folderSource("apps")))
	for _, a := range apps {
		r.writeAll(t, a.files())
	}
	r.writeAll(t, files)
	commitAll(t, r.dir)
	addOrigin(t, r.dir, teamRepoURL)
	return r
}

// expect runs a command, and holds it to an exit code and to a pattern for its output.
func (r *remoteRepo) expect(t *testing.T, command string, code int, pattern string) {
	t.Helper()
	args := append(strings.Fields(command), "--repo", r.dir, "--charts-cache", r.cache)
	got, out, errOut := runInPool(t, sharedCommand{Args: args, Variables: quietEnv(t), SilenceLimit: r.silenceLimit})
	out += errOut
	if got != code || !regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(out), " ")) {
		t.Errorf("%s: exit code %d, want %d and %q:\n%s", command, got, code, pattern, out)
	}
}

// publishWeb adds a chart with one Deployment, whose image has the chart's version. It also renders the objects of extra.
func publishWeb(t *testing.T, server *chartserver.Server, version string) {
	t.Helper()
	server.Add(t, chartserver.Chart(t, "web", version, map[string]string{
		"values.yaml":          "replicas: 1\nextra: []\n",
		"templates/extra.yaml": "{{ range .Values.extra }}\n---\n{{ toYaml . }}\n{{ end }}",
		"templates/web.yaml": `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "web:{{ .Chart.Version }}"}]
`,
	}))
}

func webServer(t *testing.T) *chartserver.Server {
	t.Helper()
	server := chartserver.New(t)
	publishWeb(t, server, "1.0.0")
	return server
}

func webApp(name string, form chartForm, repository, version string) remoteApp {
	return remoteApp{name: name, form: form, repository: repository, chart: "web", version: version, values: "replicas: 2"}
}

// webApps returns an app of each form from the server's Helm repository, and one from its registry.
func webApps(prefix string, server *chartserver.Server) (apps []remoteApp) {
	for _, form := range []chartForm{asWrapper, asPinned, asHelmCharts} {
		for _, repository := range []string{server.URL, "oci://" + server.Registry} {
			apps = append(apps, webApp(fmt.Sprint(prefix, len(apps)), form, repository, "1.0.0"))
		}
	}
	return apps
}

func expectRequests(t *testing.T, server *chartserver.Server, want ...string) {
	t.Helper()
	if got := server.Requests(); !slices.Equal(got, want) {
		t.Errorf("got the requests %q, want %q", got, want)
	}
}

func TestCachedVersionNeedsNoRequest(t *testing.T) {
	t.Parallel()
	server := webServer(t)
	r := newRemoteRepo(t, nil, webApps("shop", server)...)
	r.expect(t, "validate --fetch --fail-on warning", 0, "7 apps")
	server.Requests()
	if err := os.RemoveAll(filepath.Join(r.cache, "summaries")); err != nil { // An older release has none.
		t.Fatal(err)
	}
	r.expect(t, "validate --fetch --fail-on warning", 0, "7 apps")
	r.expect(t, "validate --fail-on warning", 0, "7 apps")
	r.expect(t, "set replicas deployment/shop0 3 --fetch", 0, "^OK")
	expectRequests(t, server)
}

func TestMissingVersionFails(t *testing.T) {
	t.Parallel()
	for _, a := range webApps("shop", webServer(t)) {
		r := newRemoteRepo(t, nil, a)
		a.version = "1.0.9"
		r.writeAll(t, a.files())
		r.expect(t, "diff --base HEAD --fetch --fail-on failed", 1, "no such chart or version")
		r.expect(t, "diff --base HEAD --fail-on failed", 0, "pass --fetch")
	}
}

func TestRangeMovesWithFetch(t *testing.T) {
	t.Parallel()
	for _, form := range []chartForm{asWrapper, asPinned, asHelmCharts} {
		server := webServer(t)
		r := newRemoteRepo(t, nil, webApp("shop", form, server.URL, "1.0"))
		r.expect(t, "render shop --fetch", 0, "web:1.0.0")
		publishWeb(t, server, "1.0.1")
		r.expect(t, "render shop", 0, "web:1.0.0")
		server.Requests()
		r.expect(t, "set replicas deployment/shop 3 --app shop --fetch", 0, "^OK")
		expectRequests(t, server, "/index.yaml", "/web-1.0.1.tgz")
		r.expect(t, "render shop", 0, "web:1.0.1")
	}
}

func TestBranchMovesWithFetch(t *testing.T) {
	t.Parallel()
	other := &platformRepo{dir: t.TempDir()}
	source := fmt.Sprintf("{repoURL: %q, targetRevision: main, path: shop}", "file://"+filepath.ToSlash(other.dir))
	r := newRemoteRepo(t, map[string]string{"apps/shop.yaml": teamApplication("shop", source)})
	for _, name := range []string{"first", "second"} {
		other.write(t, other.path("shop/map.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: "+name+"}}")
		commitAll(t, other.dir)
		r.expect(t, "render shop --fetch", 0, "name: "+name)
	}
}

func TestQuestionAboutOneAppFetchesForIt(t *testing.T) {
	t.Parallel()
	unrelated := webServer(t)
	apps := webApps("shop", webServer(t))
	r := newRemoteRepo(t, nil, slices.Concat(apps, webApps("blog", unrelated))...)
	for i, command := range []string{
		"set replicas deployment/%[1]s 3 --app %[1]s", "why deployment/%[1]s replicas --app %[1]s", "validate %s",
		"values %s --set replicas=3", "render %s", "set replicas %s 3",
	} {
		r.cache = t.TempDir()
		r.expect(t, fmt.Sprintf(command, apps[i].name)+" --fetch", 0, "^OK|^PASSED|replicas")
		expectRequests(t, unrelated)
	}
}

func TestEditFetchesForEachReaderOfItsFile(t *testing.T) {
	t.Parallel()
	blog := webApp("blog", asPinned, webServer(t).URL, "1.0.0").files()["apps/blog.yaml"]
	shared := map[string]string{"apps/blog.yaml": strings.Replace(blog, "blog/values", "shop/values", 1)}
	r := newRemoteRepo(t, shared, webApp("shop", asPinned, webServer(t).URL, "1.0.0"))
	r.expect(t, "set replicas deployment/shop 3 --app shop --file shop/values.yaml --fetch", 0, "Deployment blog")
}

func TestWrapperCanMakeApplications(t *testing.T) {
	t.Parallel()
	server := webServer(t)
	shop := webApp("shop", asPinned, server.URL, "1.0.0").files()
	application := shop["apps/shop.yaml"]
	server.Add(t, chartserver.Chart(t, "maker", "1.0.0", map[string]string{"templates/shop.yaml": application}))
	for name, owner := range map[string]remoteApp{
		"by its dependency": {chart: "maker", values: "{}"},
		"by its values":     {chart: "web", values: "extra:\n- " + strings.ReplaceAll(application, "\n", "\n  ")},
	} {
		t.Run(name, func(t *testing.T) {
			owner.name, owner.form, owner.repository, owner.version = "owner", asWrapper, server.URL, "1.0.0"
			r := newRemoteRepo(t, map[string]string{"shop/values.yaml": shop["shop/values.yaml"]}, owner)
			r.expect(t, "set replicas deployment/shop 3 --app shop --fetch", 0, "^OK")
			r.expect(t, "get", 0, "shop/values.yaml")
		})
	}
}

func TestSilentServerStopsOnlyItsApps(t *testing.T) {
	t.Parallel()
	silent := webServer(t)
	silent.Silence()
	r := newRemoteRepo(t, nil, slices.Concat(webApps("shop", webServer(t)), webApps("blog", silent))...)
	r.expect(t, "validate shop0 shop1 shop2 shop3 shop4 shop5 --fetch", 0, "6 apps") // No answer has to beat the short limit.
	r.silenceLimit = 100 * time.Millisecond
	r.expect(t, "validate --fetch", 1, "6 errors.*the server sent nothing for 100ms")
}
