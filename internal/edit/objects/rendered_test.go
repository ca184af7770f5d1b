package objects

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestPlainKind(t *testing.T) {
	t.Parallel()
	for document, want := range map[string]manifest.ID{
		"apiVersion: apps/v1\nkind: Deployment\n":               {Group: "apps", Kind: "Deployment"},
		"kind: \"Service\" # A comment.\r\napiVersion: v1\r\n":  {Kind: "Service"},
		"apiVersion: v1\nkind: List\n":                          {},
		"{apiVersion: v1, kind: Service}":                       {},
		"apiVersion: v1\nkind: Service\n---\nkind: ConfigMap\n": {},
	} {
		got, isPlain := plainKind(document)
		fixture.Same(t, document, got, want)
		fixture.Same(t, document, isPlain, want.Kind != "")
	}
}
