package plugin_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// promoteTwice gives another environment a new tag, and promotes that to the named one. It does so for two tags, and stops at a refusal.
func (r *remoteRepo) promoteTwice(t *testing.T, l *hiddenLayout, target environment) (tried, written int) {
	source, isFound := r.chooseSource(t, l, target)
	if !isFound {
		return 0, 0
	}
	for i, tag := range []string{"1.80", "1.81"} {
		if code, _ := r.runAnyBuild(t, "set", "image", l.workload, "main=shop:"+tag, "--app", source.app, "--write"); code != plugin.ExitDone {
			return i, i // The source shares its files.
		}
		if !r.promote(t, l, source, target, tag) {
			return i + 1, i
		}
	}
	return 2, 2
}

// chooseSource returns an environment beside the target that renders, and that --from can name. Kustomize alone does not see the options of
// an Application, which can take the edit of an environment that others build on.
func (r *remoteRepo) chooseSource(t *testing.T, l *hiddenLayout, target environment) (source environment, isFound bool) {
	t.Helper()
	i := slices.IndexFunc(l.environments, func(e environment) bool {
		isBroken := l.outside[e.overlay+"/kustomization.yaml"] != ""
		isShownApplication := e.applications != "" && l.files["argo/"+e.name+".yaml"] != ""
		isNameable := e.app != "" || isShownApplication
		isFit := isNameable && !isBroken && !e.isBuiltOn
		return isFit && e.name != target.name
	})
	if i < 0 || target.isBuiltOn {
		return environment{}, false
	}
	source = l.environments[i]
	if source.applications != "" {
		source.app = r.nameOfPatchedApplication(t, source)
	}
	return source, true
}

// promote checks that the target gets the source's tag, that nothing else changes, and that a second run has nothing to do. It reports
// false after a refusal.
func (r *remoteRepo) promote(t *testing.T, l *hiddenLayout, source, target environment, tag string) bool {
	t.Helper()
	git := gittest.Repo{Dir: r.dir}
	command := []string{"set", "image", "--from", source.app, "--app", target.app, "--write"}
	want := r.withFiles(t, l.outside).objectsOfAll(t, l.environments)
	code, out := r.runAnyBuild(t, command...)
	if code == plugin.ExitDone {
		image := imagesIn(want[target.name])
		repository, _, _ := strings.Cut(image, ":")
		want[target.name] = strings.Replace(want[target.name], image, repository+":"+tag, 1)
	}
	fixture.Same(t, "the objects after\n"+out, r.withFiles(t, l.outside).objectsOfAll(t, l.environments), want)
	fixture.Same(t, "the uncommitted changes", git.Git(t, "status", "--porcelain"), "")
	if code != plugin.ExitDone {
		t.Logf("the promotion is refused:\n%s", out)
		fixture.Same(t, "the exit code", code, plugin.ExitFinding)
		return false
	}
	head := git.Git(t, "rev-parse", "HEAD")
	code, out = r.runAnyBuild(t, command...)
	if code != plugin.ExitDone || git.Git(t, "rev-parse", "HEAD") != head {
		t.Errorf("the same promotion again has something to do:\n%s", out)
	}
	return true
}
