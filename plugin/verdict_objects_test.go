package plugin_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// layoutManifest is what the chart of the layouts renders.
const layoutManifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: web
        image: web:1
`

// objectLayouts returns the files of each repo that deploys that workload, with or without a chart.
func objectLayouts(t *testing.T) map[string]map[string]string {
	layouts := map[string]map[string]string{
		"a folder of manifests": {"app.yaml": ofFolder, "web/web.yaml": layoutManifest},
		"an overlay on a base": {
			"app.yaml": ofFolder, "web/kustomization.yaml": "resources:\n- ../base\n",
			"base/kustomization.yaml": "resources:\n- web.yaml\n", "base/web.yaml": layoutManifest,
		},
	}
	shared := maps.Clone(layouts["an overlay on a base"])
	shared["staging/kustomization.yaml"] = shared["web/kustomization.yaml"]
	layouts["an overlay on a shared base"] = shared
	for name, l := range valuesLayouts(t) {
		layouts[name] = l.files()
	}
	return layouts
}

// objectStep is a command on that workload. It starts from the commits of the earlier steps.
type objectStep struct {
	// set holds the arguments of set, without the target. Otherwise sed is a script that takes the place of an editor.
	set, sed string
	// want is the exit code, and each warning and error with its line. It is "exit 0" if it is empty.
	want string
	// After the step, why shows this value of the field. Its line has the value too, unless that is "<nil>".
	field, value string
}

func objectSteps() []objectStep {
	const gone = "<nil>"
	return []objectStep{
		{set: "resources --limits=cpu=500m --requests=cpu=100m", field: "resources.limits.cpu", value: "500m"},
		{set: "resources --limits=cpu=700m", field: "resources.limits.cpu", value: "700m"},
		{set: "resources --requests=cpu=900m", want: "exit 1, error values-refused at cpu: 900m", field: "resources.requests.cpu", value: "100m"},
		{sed: "s/cpu: 700m/cpu: 2GB/", want: "exit 1, error values-refused at cpu: 2GB"},
		{sed: "s/replicas: 1/replicas: -1/", want: "exit 1, error values-refused at -1"},
		{set: "resources --limits=cpu=0", field: "resources.limits.cpu", value: gone},
		{set: "resources --limits=cpu=0", field: "resources.requests.cpu", value: "100m"},
		{set: "resources --requests=cpu=0", field: "resources.requests.cpu", value: gone},
		{set: "env HOST=db LEVEL=info", field: "env[name=LEVEL].value", value: "info"},
		{set: "env LEVEL=debug", field: "env[name=LEVEL].value", value: "debug"},
		{set: "env --from-secret LEVEL=web/level", field: "env[name=LEVEL].valueFrom.secretKeyRef.key", value: "level"},
		{set: "env HOST=$(LEVEL)", want: "exit 1"},
		{set: "env URL=$(PORT) PORT=80", field: "env[2].value", value: "80"},
		{set: "env URL- PORT-"},
		{set: "env PASSWORD=warm-kettle-19", want: "exit 1"},
		{set: "env LEVEL-", field: "env[name=HOST].value", value: "db"},
		{set: "env HOST-", field: "env[0]", value: gone},
		{set: "image web=web:1.10", field: "image", value: "web:1.10"},
		{set: "replicas 7", field: "replicas", value: "7"},
		{set: "replicas 0", field: "replicas", value: "0"},
		{set: "node-selector pool=infra", field: "nodeSelector.pool", value: "infra"},
		{set: "node-selector pool-", field: "nodeSelector.pool", value: gone},
		{set: "toleration pool=infra:NoSchedule", field: "tolerations[0].value", value: "infra"},
		{set: "toleration pool:NoSchedule-", field: "tolerations[0]", value: gone},
		{set: "pod-annotation owner=docs", field: "spec.template.metadata.annotations.owner", value: "docs"},
		{set: "pod-annotation url=postgres://shop:Xk29fjq7Lm3pQw8z@db/shop", want: "exit 1"},
		{set: "pod-annotation owner-", field: "spec.template.metadata.annotations.owner", value: gone},
		{set: "registry docker.io=a.test/hub", field: "image", value: "a.test/hub/library/web:1.10"},
		{set: "resources --limits=cpu=500m"},
		{sed: "s/limits:/limit:/", want: "exit 1, warning values-dropped at limit:"},
	}
}

// testObjectsOfLayouts holds set, edit and why to one answer for the same workload, whether or not it has a chart.
func testObjectsOfLayouts(t *testing.T) {
	t.Parallel()
	for name, files := range objectLayouts(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			site := newLayoutSite(t, files)
			for _, step := range objectSteps() {
				if got, want := step.run(t, site), cmp.Or(step.want, "exit 0"); got != want {
					t.Errorf("%s%s gives %q, want %q", step.set, step.sed, got, want)
				}
				if step.field != "" {
					step.checkWhy(t, site)
				}
			}
			fixture.Same(t, "the uncommitted changes", site.Git(t, "status", "--porcelain"), "")
		})
	}
}

// run returns the result of the step in the form of its want.
func (s objectStep) run(t *testing.T, site verdictSite) string {
	var code int
	var stdout []byte
	if s.set != "" {
		words := slices.Insert(strings.Fields(s.set), 1, "deployment/web")
		code, stdout, _ = site.apl(t, slices.Concat([]string{"set"}, words, []string{"--write", "-o", "json"})...)
	} else {
		cmd := exec.CommandContext(t.Context(), program(t), "edit", "deployment/web", "--repo", site.Dir, "-o", "json")
		cmd.Env = append(site.Environ(), "KUBE_EDITOR=sed -i.old '"+s.sed+"'", "TMPDIR="+t.TempDir())
		stdout, _ = cmd.Output() // The exit code is the result.
		code = cmd.ProcessState.ExitCode()
	}
	var edits appedit.Edits
	if err := json.Unmarshal(stdout, &edits); err != nil {
		return fmt.Sprintf("exit %d: %v", code, err)
	}
	text := fmt.Sprint("exit ", code)
	for _, edited := range edits.Apps {
		for _, f := range edited.Change.Findings {
			if f.Severity != finding.Info && f.Rule != "values-secret" { // Without a chart, a secret is a field that is missed.
				text += fmt.Sprintf(", %s %s at %s", f.Severity, f.Rule, addedLine(edited, f))
			}
		}
	}
	return text
}

// addedLine returns the line of a finding among those that an edit adds, without a key for replicas.
func addedLine(edited *appedit.EditResult, f finding.Finding) string {
	for _, file := range append(edited.OtherFiles, appedit.EditedFile{File: edited.Change.File, Lines: edited.Change.Lines}) {
		for _, line := range file.Lines {
			if file.File == f.File && line.Number == f.Line && !line.Gone {
				return strings.NewReplacer("replicas: ", "", "count: ", "").Replace(strings.TrimSpace(line.Text))
			}
		}
	}
	return f.Place()
}

func (s objectStep) checkWhy(t *testing.T, site verdictSite) {
	var why objects.FieldOrigin
	_, stdout, stderr := site.apl(t, "why", "deployment/web", s.field, "-o", "json")
	if json.Unmarshal(stdout, &why) != nil || fmt.Sprint(why.Value) != s.value {
		t.Errorf("after %s, %s is %v, want %s: %s", s.set, s.field, why.Value, s.value, stderr)
	}
	hasValue := func(key objects.FieldKey) bool {
		if key.Origin == nil || key.Origin.Line == 0 || !strings.Contains(s.value, fmt.Sprint(key.Value)) {
			return false
		}
		return strings.Contains(strings.Split(site.Read(t, key.Origin.File), "\n")[key.Origin.Line-1], fmt.Sprint(key.Value))
	}
	if why.Value != nil && !slices.ContainsFunc(why.Keys, hasValue) {
		t.Errorf("after %s, why names no line with %s:\n%s", s.set, s.value, stdout)
	}
}
