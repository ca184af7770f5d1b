package manifest_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

func TestObjectsThatArgoCDMakesAnewHaveNoImmutableFields(t *testing.T) {
	const (
		job     = "apiVersion: batch/v1\nkind: Job\nmetadata: {%s}\nspec: {template: {spec: {serviceAccountName: %s}}}\n"
		claim   = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {%s}\nspec: {storageClassName: %s}\n"
		hook    = "argocd.argoproj.io/hook: PreSync"
		policy  = hook + ", argocd.argoproj.io/hook-delete-policy: "
		options = "argocd.argoproj.io/sync-options: "
	)
	named := func(annotations string) string { return "name: x, annotations: {" + annotations + "}" }
	for name, c := range map[string]struct {
		object, before, after string
		immutable             bool
	}{
		"a plain Job is updated":               {job, named(""), "", true},
		"a hook is deleted first by default":   {job, named(hook), "", false},
		"so is Helm's":                         {job, named("helm.sh/hook: pre-upgrade"), "", false},
		"and one that has only now become one": {job, named(""), named(hook), false},
		"a former hook is still there":         {job, named(hook), named(""), true},
		"a hook that succeeded is gone":        {job, named(policy + "HookSucceeded"), "", false},
		"but not under its new policy":         {job, named(hook), named(policy + "HookSucceeded"), true},
		"one deleted on failure stays":         {job, named(policy + "HookFailed"), "", true},
		"also by Helm's policy":                {job, named("helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-failed"), "", true},
		"unless its name is generated":         {job, "generateName: x-, annotations: {" + policy + "HookFailed}", "", false},
		"a skipped object is not applied":      {job, named("argocd.argoproj.io/hook: Skip"), "", false},
		"nor is a hook for deletion":           {job, named("helm.sh/hook: pre-delete, helm.sh/hook-delete-policy: hook-failed"), "", false},
		"Replace with Force recreates":         {job, named(options + `"Force=true,Replace=true"`), "", false},
		"Replace alone updates":                {job, named(options + "Replace=true"), "", true},
		"Force alone recreates":                {job, named(options + "Force=true"), "", false},
		"a claim stays a risk":                 {claim, named(options + `"Force=true,Replace=true"`), "", true},
	} {
		if c.after == "" {
			c.after = c.before
		}
		found, err := manifest.Compare(
			[]manifest.Text{{Content: fmt.Sprintf(c.object, c.before, "a")}}, []manifest.Text{{Content: fmt.Sprintf(c.object, c.after, "b")}})
		if got := slices.ContainsFunc(found, func(d manifest.Difference) bool { return d.Immutable }); err != nil || len(found) == 0 || got != c.immutable {
			t.Errorf("%s: immutable is %v in %d differences: %v", name, got, len(found), err)
		}
	}
}
