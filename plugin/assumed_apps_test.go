package plugin_test

import (
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// repoOf returns a repository that has only some files, and no root Application.
func repoOf(t *testing.T, files map[string]string) *remoteRepo {
	t.Helper()
	r := &remoteRepo{dir: t.TempDir(), cache: t.TempDir()}
	r.writeAll(t, files)
	commitAll(t, r.dir)
	addOrigin(t, r.dir, teamRepoURL)
	return r
}

// get -o wide, set and diff --base have the same assumed apps. Each layout is tried with the Applications that git shows, and with none.
//
//test:seeds
func TestCommandsAssumeTheSameApps(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	for _, seed := range drawnSeeds(t, 4*layoutKinds, layoutKinds) {
		l := newHiddenLayout(seed)
		files := previewtest.Join(l.files, furtherFiles(l))
		t.Run(strconv.Itoa(seed), func(t *testing.T) { checkAssumedApps(t, files, l.workload) })
		maps.DeleteFunc(files, func(name, _ string) bool { return strings.HasPrefix(name, "argo/") })
		t.Run(strconv.Itoa(seed)+" without Applications", func(t *testing.T) { checkAssumedApps(t, files, l.workload) })
	}
}

// furtherFiles returns files that are no apps, and a value file in a folder of the layout's chart if it has one.
func furtherFiles(l *hiddenLayout) map[string]string {
	files := map[string]string{
		"setup/site.yaml": "- hosts: all\n  tasks:\n  - k8s: {definition: {apiVersion: v1, kind: Namespace, metadata: {name: web}}}\n",
		"logs/web.json":   `{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "uid": "7c1e"}}`,
	}
	if l.files[webChart+"/Chart.yaml"] != "" {
		files[webChart+"/values/canary.yaml"] = "host: canary\n"
	}
	if overlay := l.environments[len(l.environments)-1].overlay; overlay != "" {
		files[overlay+"/old.yaml"] = plainWeb
	}
	return files
}

func checkAssumedApps(t *testing.T, files map[string]string, workload string) {
	r := repoOf(t, files)
	var list argoapps.List
	_, out := r.runAnyBuild(t, "get", "-o", "json")
	fixture.Check(t, json.Unmarshal([]byte(out), &list))
	_, wide := r.runAnyBuild(t, "get", "-o", "wide")
	var rendering []string
	for _, a := range list.Assumed {
		if !strings.Contains(wide, "  "+a.App+" ") {
			t.Errorf("get -o wide lacks %s:\n%s", a.App, wide)
		}
		if _, out := r.runAnyBuild(t, "set", "replicas", workload, "70", "--app", a.App); strings.Contains(out, "no app is named") {
			t.Errorf("set does not know %s:\n%s", a.App, out)
		}
		if isByPath := a.Set == "" && !strings.Contains(a.App, "@"); isByPath && a.Path != "" {
			rendering = append(rendering, a.App)
		}
	}
	for _, name := range []string{"setup", "logs"} {
		r.expect(t, "set replicas "+workload+" 70 --offline --app "+name, plugin.ExitFailed, "no app is named")
	}

	r.changeAll(t, files)
	var diff result.Report
	_, out, _ = runMain(t, "diff", "--base", "HEAD", "--repo", r.dir, "--offline", "-o", "json")
	fixture.Check(t, json.Unmarshal([]byte(out), &diff))
	var compared []string
	for _, a := range diff.Apps {
		if isByPath := strings.HasPrefix(a.Name, a.File); isByPath && !a.IsFile() {
			compared = append(compared, a.Name)
		}
	}
	slices.Sort(rendering)
	fixture.Same(t, "the assumed apps of diff --base", compared, rendering)
}

// changeAll changes each file of the work tree, in a way that gives each app another object.
func (r *remoteRepo) changeAll(t *testing.T, files map[string]string) {
	t.Helper()
	for name, text := range files {
		switch {
		case path.Base(name) == "kustomization.yaml":
			text += "labels: [pairs: {changed: 'yes'}]\n"
		case strings.Contains(name, "/templates/"):
			text += "---\n" + previewtest.ConfigMap("changed", "1")
		}
		r.write(t, r.path(name), strings.Replace(text, "metadata: {name: other}", "metadata: {name: another}", 1)+"\n")
	}
}

func TestValueFilesInAFolderOfTheChart(t *testing.T) {
	t.Parallel()
	r := repoOf(t, previewtest.Join(previewtest.Chart("web", "size: 1\n", previewtest.ConfigMap("web", "{{ .Values.size }}")), previewtest.Files{
		"web/values/eu.yaml": "size: 2\n", "web/values/us.yaml": "{}\n",
	}))
	r.expect(t, "values web --set size=5 --write --no-commit --offline", plugin.ExitFinding, "^Refused.*web/values/eu.yaml, web/values/us.yaml")
	r.expect(t, "values web/values/us.yaml --set size=5 --write --no-commit --offline", plugin.ExitDone, "^Warning: no known Application deploys")
	fixture.Same(t, "the changed files", strings.TrimSpace(gittest.Repo{Dir: r.dir}.Git(t, "diff", "--name-only")), "web/values/us.yaml")
}

func TestValidateWithoutApplications(t *testing.T) {
	t.Parallel()
	type files = previewtest.Files
	withHost := previewtest.Chart("web", "", previewtest.ConfigMap("web", "{{ required `a host` .Values.host }}"))
	for name, tc := range map[string]struct {
		files files
		paths string
		code  int
		want  string
	}{
		"overlays":            {nil, "", 0, "^PASSED.*Rendered 3 of 3 apps"},
		"the whole folder":    {nil, ".", 0, "^PASSED.*Rendered 3 of 3 apps"},
		"a broken overlay":    {files{"blue/kustomization.yaml": "resources: [../bsae]"}, "", 1, "blue.*preview.ignore"},
		"an invalid object":   {files{"jobs/a.yaml": strings.Replace(plainWeb, "replicas: 2", "replicas: many", 1)}, "", 1, "jobs/a.yaml"},
		"a chart's releases":  {previewtest.Join(withHost, files{"web/values/eu.yaml": "host: eu"}), "", 0, "^PASSED.*Rendered 4 of 4 apps"},
		"a missing value":     {withHost, "", 0, "1 app could not be checked.*Application is not in git.*app-unchecked"},
		"a broken value file": {previewtest.Join(withHost, files{"web/values/eu.yaml": "host: [eu"}), "", 1, "web/values/eu.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			r := repoOf(t, previewtest.Join(threeOverlays(), tc.files))
			if tc.paths != "" {
				tc.paths = r.path(tc.paths)
			}
			r.expect(t, "validate --offline "+tc.paths, tc.code, tc.want)
		})
	}
}
