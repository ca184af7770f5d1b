package plugin_test

import (
	"cmp"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	helmvalues "helm.sh/helm/v3/pkg/cli/values"
	"helm.sh/helm/v3/pkg/engine"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// After set, each environment that was not named has the same objects, whether or not git shows its Application. HIDDEN_SEEDS is
// the number of repositories, and JUDGE_PLUGIN another build of the plugin.
func TestSetLeavesOtherEnvironmentsAlone(t *testing.T) {
	seeds := fixture.Must(strconv.Atoi(cmp.Or(os.Getenv("HIDDEN_SEEDS"), "45")))
	if part.IsQuick() {
		seeds = 6
	}
	edits := [][]string{{"image", "main=shop:1.70"}, {"replicas", "70"}, {"resources", "--limits=memory=7070Mi"}, {"env", "LEVEL=70"}}
	written := 0
	for seed := range seeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			l := newHiddenLayout(seed)
			r := &remoteRepo{platformRepo: platformRepo{dir: t.TempDir()}}
			r.writeAll(t, l.files)
			commitAll(t, r.dir)
			addOrigin(t, r.dir, teamRepoURL)
			before := r.objectsOfAll(t, l.environments)
			named, edit := r.chooseEnvironment(t, l), edits[l.IntN(len(edits))]

			code, out := r.runAnyBuild(t, "set", edit[0], "deployment/web", edit[1], "--app", named.app, "--write")

			after := r.objectsOfAll(t, l.environments)
			changes := gittest.Repo{Dir: r.dir}.Git(t, "log", "--skip=1", "--format=%s")
			switch {
			case code != plugin.ExitDone && changes != "", code > plugin.ExitFinding:
				t.Errorf("exit code %d, after %q:\n%s", code, changes, out)
			case code == plugin.ExitDone && !strings.Contains(after[named.name], "70"):
				t.Errorf("%s lacks the field:\n%s", named.name, out)
			case code == plugin.ExitDone:
				written++
			}
			for _, e := range l.environments {
				if e.name != named.name && after[e.name] != before[e.name] {
					t.Errorf("set --app %s has changed %s too:\n%s", named.app, e.name, out)
				}
			}
		})
	}
	if t.Logf("%d of %d edits were written", written, seeds); 3*written < seeds {
		t.Error("too few edits were written to show anything")
	}
}

// chooseEnvironment returns an environment that --app can name.
func (r *remoteRepo) chooseEnvironment(t *testing.T, l *hiddenLayout) environment {
	t.Helper()
	first := l.environments[0]
	if first.applications == "" {
		nameable := group.Where(l.environments, func(e environment) bool { return e.app != "" })
		return nameable[l.IntN(len(nameable))]
	}
	// The name of an overlay's Application depends on how it differs from the others.
	built := r.build(t, first.applications)
	var list argoapps.List
	_, out := r.runAnyBuild(t, "get", "-o", "json")
	fixture.Check(t, json.Unmarshal([]byte(out), &list))
	same := group.Where(list.Items, func(a argoapps.Listed) bool {
		name, _, _ := strings.Cut(a.App, "@")
		return name == built.ID.Name && a.Namespace == kube.NestedString(built.Tree, "spec", "destination", "namespace")
	})
	i := slices.IndexFunc(same, func(a argoapps.Listed) bool { return strings.HasSuffix(a.App, first.name) })
	first.app = same[max(i, 0)].App
	return first
}

// runAnyBuild runs a command with this build of the plugin, or with that of JUDGE_PLUGIN.
func (r *remoteRepo) runAnyBuild(t *testing.T, args ...string) (code int, out string) {
	t.Helper()
	args = append(args, "--repo", r.dir, "--offline")
	if os.Getenv("JUDGE_PLUGIN") == "" {
		code, out, errOut := runMain(t, args...)
		return code, out + errOut
	}
	cmd := exec.CommandContext(t.Context(), os.Getenv("JUDGE_PLUGIN"), args...)
	for name, value := range quietEnv(t) {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	text, _ := cmd.CombinedOutput() // The exit code says more.
	return cmd.ProcessState.ExitCode(), string(text)
}

// objectsOfAll returns the objects of each environment. It runs the programs kustomize and helm, or else their libraries.
func (r *remoteRepo) objectsOfAll(t *testing.T, environments []environment) map[string]string {
	t.Helper()
	objects := map[string]string{}
	for _, e := range environments {
		switch {
		case e.overlay != "":
			objects[e.name] = r.kustomizeBuild(t, e.overlay)
		case e.applications != "":
			application := fixture.Tree(t, r.kustomizeBuild(t, e.applications))
			helm := kube.NestedMap(kube.Nested[[]any](application, "spec", "sources")[0], "helm")
			inline := filepath.Join(t.TempDir(), "inline.yaml")
			r.write(t, inline, phrase.JSON(helm["valuesObject"]))
			objects[e.name] = r.helmTemplate(t, r.path(kube.Nested[[]any](helm, "valueFiles")[0].(string)), inline)
		default:
			objects[e.name] = r.helmTemplate(t, r.path(e.valueFiles[0]), r.path(e.valueFiles[1]))
		}
	}
	return objects
}

func (r *remoteRepo) kustomizeBuild(t *testing.T, dir string) string {
	t.Helper()
	if program, err := exec.LookPath("kustomize"); err == nil {
		return string(fixture.Must(exec.CommandContext(t.Context(), program, "build", r.path(dir)).Output()))
	}
	return phrase.JSON(r.build(t, dir).Tree)
}

func (r *remoteRepo) helmTemplate(t *testing.T, valueFiles ...string) string {
	t.Helper()
	if program, err := exec.LookPath("helm"); err == nil {
		command := exec.CommandContext(t.Context(), program, "template", "web", r.path(webChart), "--values", strings.Join(valueFiles, ","))
		return string(fixture.Must(command.Output()))
	}
	chart := fixture.Must(loader.Load(r.path(webChart)))
	supplied := fixture.Must((&helmvalues.Options{ValueFiles: valueFiles}).MergeValues(nil))
	all := fixture.Must(chartutil.ToRenderValues(chart, supplied, chartutil.ReleaseOptions{Name: "web"}, nil))
	return phrase.JSON(fixture.Must(engine.Render(chart, all)))
}
