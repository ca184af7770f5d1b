package dryrun_test

import (
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

func TestFindIn(t *testing.T) {
	const crd = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: %s}\nspec:\n  group: example.test\n  names:\n    kind: %s\n"
	texts := []manifest.Text{
		{Content: "---\n" + fmt.Sprintf(crd, "a", "Cache") + "--- # the next\r\n" + fmt.Sprintf(crd, "b", `"CacheSet"`)},
		{Content: "---\n" + fmt.Sprintf(crd, "a", "Cache") + "---\n" + fmt.Sprintf(crd, "c", "CacheSet")},
		{Content: `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","spec":{"group":"example.test","names":{"kind":"Queue"}}}`},
		{Content: "apiVersion: v1\nkind: ConfigMap\ndata: {note: CustomResourceDefinition, group: example.test, kind: Topic}\n"},
	}
	for kind, want := range map[string]int{"Cache": 1, "CacheSet": 2, "Queue": 1, "Topic": 0, "Set": 0} {
		got := dryrun.FindIn(texts, "example.test", kind)
		if len(got) != want {
			t.Errorf("%s has %d CRDs, want %d", kind, len(got), want)
		}
	}
	if got := dryrun.FindIn(texts, "other.test", "Cache"); len(got) != 0 {
		t.Errorf("another group has %d CRDs", len(got))
	}
}
