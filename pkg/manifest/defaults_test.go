package manifest_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

func TestSpellingOutADefault(t *testing.T) {
	deployment := func(strategy string) []manifest.Text {
		return []manifest.Text{{Content: "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec:\n  replicas: 1\n  " + strategy}}
	}
	for strategy, differs := range map[string]bool{"strategy: {type: RollingUpdate}": false, "strategy: {type: Recreate}": true} {
		differences, err := manifest.Compare(deployment(""), deployment(strategy))
		if err != nil || (len(differences) > 0) != differs {
			t.Errorf("%s: got %+v, %v", strategy, differences, err)
		}
	}
}
