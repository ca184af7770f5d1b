package plugin_test

import (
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

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// repeatedEdit is a subcommand of set with two arguments, which are set one after the other. The objects have 70 after the first,
// and 71 in its place after the second, unless that is a removal.
type repeatedEdit struct{ subcommand, first, second string }

func repeatedEdits() []repeatedEdit {
	return []repeatedEdit{
		{"image", "main=shop:1.70", "main=shop:1.71"},
		{"replicas", "70", "71"},
		{"resources", "--limits=memory=70Gi", "--limits=memory=71Gi"},
		{"env", "LEVEL=70", "LEVEL=71"},
		{"env", "WORKERS=70", "WORKERS=71"},
		{"node-selector", "pool=p70", "pool=p71"},
		{"toleration", "pool=p70:NoSchedule", "pool:NoSchedule-"},
		{"pod-annotation", "build=b70", "build=b71"},
		{"registry", "docker.io=m70.test", "m70.test=m71.test"},
		{"resources", "--limits=memory=70Gi", "--limits=memory=0"},
		{"env", "LEVEL=70", "LEVEL-"},
	}
}

// After set, each environment that was not named has the same objects, whatever git shows of it. An overlay is hardly ever refused.
// If an own file has the line, no second one is added.
// The same holds for a promotion from another environment.
// HIDDEN_SEEDS is the number of repositories, and JUDGE_PLUGIN another build of the plugin.
//
//test:seeds
func TestSetLeavesOtherEnvironmentsAlone(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	type count struct{ tried, written int }
	var ofOverlays, ofCharts, promotions count
	for _, seed := range drawnSeeds(t, 55, layoutKinds) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			l := newHiddenLayout(seed)
			named, isNameable := l.chooseEnvironment()
			if !isNameable {
				return
			}
			l.maybeBreakOther(named)
			r := &remoteRepo{dir: t.TempDir()}
			r.writeAll(t, l.files)
			commitAll(t, r.dir)
			addOrigin(t, r.dir, teamRepoURL)
			edits := repeatedEdits()
			edit := edits[seed/layoutKinds%len(edits)]
			counted := &ofCharts
			switch {
			case named.applications != "":
				named.app = r.nameOfPatchedApplication(t, named)
			case named.isBuiltOn: // Its overlay is shared, so a refusal is right.
				counted = &count{}
			case named.overlay != "":
				counted = &ofOverlays
			}
			if named.sharesOverlay { // Only the name of the set stands for all that read the overlay.
				_, written := r.setTwice(t, l, named, edit)
				fixture.Same(t, "the edits for one cluster of a shared overlay", written, 0)
				named.app = "fleet-" + named.name
			}
			tried, written := r.setTwice(t, l, named, edit)
			counted.tried += tried
			counted.written += written
			tried, written = r.promoteTwice(t, l, named)
			promotions.tried += tried
			promotions.written += written
		})
	}
	t.Logf("overlays: %+v, charts: %+v, promotions: %+v", ofOverlays, ofCharts, promotions)
	if testing.Short() {
		return // A few repositories do not tell how often edits are refused.
	}
	if 20*(ofOverlays.tried-ofOverlays.written) > ofOverlays.tried {
		t.Error("more than one edit of an overlay in twenty was refused")
	}
	if 3*ofCharts.written < ofCharts.tried {
		t.Error("too few edits of charts were written to show anything")
	}
	if 2*promotions.written <= promotions.tried {
		t.Error("too few promotions were written to show anything")
	}
}

// setTwice makes both edits in the named environment, and checks the objects of all environments after each. It stops at a refusal.
func (r *remoteRepo) setTwice(t *testing.T, l *hiddenLayout, named environment, edit repeatedEdit) (tried, written int) {
	git := gittest.Repo{Dir: r.dir}
	before := r.withFiles(t, l.outside).objectsOfAll(t, l.environments)
	for i, argument := range []string{edit.first, edit.second} {
		head := strings.TrimSpace(git.Git(t, "rev-parse", "HEAD"))
		hasLine := r.ownFileWithLine(t, named, edit)
		code, out := r.runAnyBuild(t, "set", edit.subcommand, l.workload, argument, "--app", named.app, "--write")
		whole := r.withFiles(t, l.outside)
		after := whole.objectsOfAll(t, l.environments)
		for _, e := range l.environments {
			if e.name != named.name && after[e.name] != before[e.name] {
				t.Errorf("set --app %s has changed %s too:\n%s", named.app, e.name, out)
			}
		}
		fixture.Same(t, "the uncommitted changes", git.Git(t, "status", "--porcelain"), "")
		if code != plugin.ExitDone {
			t.Logf("exit code %d:\n%s", code, out)
			if code > plugin.ExitFinding || !strings.HasPrefix(git.Git(t, "rev-parse", "HEAD"), head) {
				t.Error("that is no clean refusal")
			}
			return i + 1, i
		}
		if named.isBuiltOn && strings.HasPrefix(git.Git(t, "diff", "--name-only", head), "argo/") {
			continue // The options of the Application have taken the edit, and kustomize alone does not see those.
		}
		for _, value := range []string{"70", "71"} {
			if has, want := strings.Contains(after[named.name], value), strings.Contains(argument[strings.LastIndex(argument, "=")+1:], value); has != want {
				t.Errorf("after %s, whether %s has %s is %t:\n%s", argument, named.name, value, has, out)
			}
		}
		isRemoval := !strings.Contains(argument, "7")
		if hasLine != "" && !isRemoval {
			changedOnlyLine(t, git, head, hasLine)
		}
		if added := git.Git(t, "diff", "--name-only", "--diff-filter=A", head); i > 0 && !isRemoval && added != "" {
			t.Errorf("the second edit has added %s", added)
		}
		if named.overlay != "" && !whole.takesNewTag(t, named.overlay) {
			t.Errorf("after %s, a new tag in the images of %s no longer arrives:\n%s", argument, named.overlay, out)
		}
	}
	return 2, 2
}

// withFiles returns a copy of the work tree that has some further files, or other texts.
func (r *remoteRepo) withFiles(t *testing.T, files map[string]string) *remoteRepo {
	t.Helper()
	copied := &remoteRepo{dir: t.TempDir()}
	for file := range strings.FieldsSeq(gittest.Repo{Dir: r.dir}.Git(t, "ls-files")) {
		copied.write(t, copied.path(file), r.read(t, file))
	}
	copied.writeAll(t, files)
	return copied
}

// takesNewTag gives the first entry of an overlay's images another tag, as a pipeline would. It reports whether the container gets
// that tag, or the overlay has none.
func (r *remoteRepo) takesNewTag(t *testing.T, overlay string) bool {
	t.Helper()
	file := overlay + "/kustomization.yaml"
	before, after, hasTag := strings.Cut(r.read(t, file), "newTag:")
	if !hasTag {
		return true
	}
	r.write(t, r.path(file), before+"newTag: next #"+after)
	return strings.Contains(r.kustomizeBuild(t, overlay), ":next")
}

// chooseEnvironment returns an environment that --app can name, and reports whether the layout has one.
func (l *hiddenLayout) chooseEnvironment() (environment, bool) {
	if first := l.environments[0]; first.applications != "" {
		return first, true
	}
	nameable := group.Where(l.environments, func(e environment) bool {
		mayBeReadUnseen := e.isBuiltOn && e.overlay == "" // No value file says which ones come before it.
		return e.app != "" && !mayBeReadUnseen
	})
	if len(nameable) == 0 {
		return environment{}, false
	}
	return nameable[l.IntN(len(nameable))], true
}

// nameOfPatchedApplication returns what --app calls the Application of an overlay, which depends on how it differs from the others.
func (r *remoteRepo) nameOfPatchedApplication(t *testing.T, e environment) string {
	t.Helper()
	built := r.build(t, e.applications)
	var list argoapps.List
	_, out := r.runAnyBuild(t, "get", "-o", "json")
	fixture.Check(t, json.Unmarshal([]byte(out), &list))
	same := group.Where(list.Items, func(a argoapps.Listed) bool {
		name, _, _ := strings.Cut(a.App, "@")
		return name == built.ID.Name && a.Namespace == kubefields.NestedString(built.Tree, "spec", "destination", "namespace")
	})
	i := slices.IndexFunc(same, func(a argoapps.Listed) bool { return strings.HasSuffix(a.App, e.name) })
	return same[max(i, 0)].App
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
			helm := kubefields.NestedMap(kubefields.Nested[[]any](application, "spec", "sources")[0], "helm")
			inline := filepath.Join(t.TempDir(), "inline.yaml")
			r.write(t, inline, phrase.JSON(helm["valuesObject"]))
			objects[e.name] = r.helmTemplate(t, r.path(kubefields.Nested[[]any](helm, "valueFiles")[0].(string)), inline)
		default:
			var valueFiles []string
			for _, file := range e.valueFiles {
				valueFiles = append(valueFiles, r.path(file))
			}
			objects[e.name] = r.helmTemplate(t, valueFiles...)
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
