package pause

import (
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

func TestDamagedMarkIsOverdue(t *testing.T) {
	a, err := argocd.New(map[string]any{"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "spec": map[string]any{},
		"metadata": map[string]any{"name": "shop-web", "annotations": map[string]any{argocd.Paused: "until Monday"}}})
	if err != nil {
		t.Fatal(err)
	}
	if mark, marked := MarkOf(a); !marked || !mark.Overdue(time.Now()) {
		t.Errorf("got %v, %t", mark, marked)
	}
}
