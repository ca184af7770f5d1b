package kustomize

import (
	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Parsed keeps kustomizations by their name and text. The zero value is empty, and a nil pointer keeps nothing. It is safe for
// concurrent use.
type Parsed struct {
	byText concurrent.Cache[[2]string, *types.Kustomization]
}

// Parse is like the function Parse, but parses a file once. The caller may modify the result.
func (p *Parsed) Parse(name string, text []byte) (*types.Kustomization, error) {
	if p == nil {
		return Parse(name, text)
	}
	parsed, err := p.byText.Try([2]string{name, string(text)}, func() (*types.Kustomization, error) { return Parse(name, text) })
	if err != nil {
		return nil, err
	}
	return values.CopyDecoded(parsed), nil
}
