package artifact_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
)

func TestHoldsData(t *testing.T) {
	for kind, want := range map[artifact.GroupKind]bool{
		{Kind: "PersistentVolumeClaim"}: true,
		{Kind: "PersistentVolume"}:      true,
		{Kind: "Namespace"}:             true,
		artifact.CRDKind():              true,
		{Kind: "ConfigMap"}:             false,
	} {
		if got := kind.HoldsData(); got != want {
			t.Errorf("%v: got %t, want %t", kind, got, want)
		}
	}
}
