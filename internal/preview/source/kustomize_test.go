package source

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// build returns the objects of the kustomization in the folder web, as one text.
func build(t *testing.T, side *Side) (text string, err error) {
	const manifest = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {source: {repoURL: %q, path: web}}}"
	app := fixture.Application(t, fmt.Sprintf(manifest, ownURL))
	loader := &render.Loader{KubeVersion: "1.34.0", Kustomize: runner.New("")}
	documents, err := loader.Load(t.Context(), side.Reader(), app, "", fixture.Must(render.Sources(app))[0]).Render(t.Context(), render.Options{})
	for _, d := range documents {
		text += d.Text
	}
	return text, err
}

func TestKustomizeUsesTheNetworkOnlyWithFetch(t *testing.T) {
	home(t)
	const configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: remote}}"
	backend := gitserver.Start(t, gitserver.Options{})
	backend.Commit(t, "base", files{"base/kustomization.yaml": "resources: [a.yaml]", "base/a.yaml": configMap})
	repo := record(t, backend.ServeHTTP)
	charts := record(t, helmRepository(""))
	web := record(t, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, configMap) })
	for _, c := range []struct {
		server       *recorder
		fields, want string
	}{
		{repo, "resources: ['URL/values.git//base?ref=main']", "name: remote"},
		{web, "resources: ['URL/a.yaml']", "name: remote"},
		{web, "resources: ['URL/o/r/latest']", "name: remote"},
		{web, "configMapGenerator: [{name: g, files: ['URL/a.txt']}]", "a.txt: '{apiVersion"},
		{charts, "helmCharts: [{name: lib, repo: 'URL', version: 1.0.0, valuesInline: {a: b}, valuesMerge: replace}]", ""},
	} {
		o := Options{Dir: newClone(t, ownURL, files{"web/kustomization.yaml": strings.ReplaceAll(c.fields, "URL", c.server.URL)}), Cache: t.TempDir()}
		if _, err := build(t, open(t, o).Work); !errors.Is(err, ErrUnavailable) || !strings.Contains(err.Error(), "--fetch") {
			t.Errorf("%s: got %v", c.fields, err)
		}
		c.server.check(t, false, false)
		o.Fetch = true
		if got, err := build(t, open(t, o).Work); err != nil || !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, %v", c.fields, got, err)
		}
		c.server.check(t, true, false)
	}
}

func TestRemoteBaseGetsCredentialsOnlyIfTheBaseNamesIt(t *testing.T) {
	write(t, home(t), files{".gitconfig": "[http]\nextraHeader = X-Token: p\n"})
	server := record(t, askForLogin)
	dir := newClone(t, ownURL, files{"web/kustomization.yaml": "resources: []"})
	write(t, dir, files{"web/kustomization.yaml": "resources: ['" + server.URL + "/o/r?ref=main']"})
	for _, inBase := range []bool{false, true} {
		r := open(t, Options{Dir: dir, Fetch: true})
		_, _ = build(t, r.Base)
		if _, err := build(t, r.Work); !errors.Is(err, ErrUnavailable) {
			t.Errorf("got %v", err)
		}
		server.check(t, true, inBase)
		commit(t, dir, nil)
	}
}

func TestFailedDownload(t *testing.T) {
	home(t)
	r := open(t, Options{Dir: newClone(t, ownURL, nil), Fetch: true})
	for status, isUnavailable := range map[int]bool{http.StatusNotFound: false, http.StatusBadGateway: true} {
		server := record(t, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) })
		_, err := r.Work.Reader().Download(t.Context(), server.URL+"/a.yaml?token=hunter2")
		if err == nil || errors.Is(err, ErrUnavailable) != isUnavailable || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%d: got %v", status, err)
		}
	}
}
