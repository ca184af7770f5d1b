package proof

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/trial"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
)

// Prepare lets the side render although its schema has a remote reference; see trial.App.Prepare.
func (s *Side) Prepare(schemas *schema.Cache, warn func(finding.Finding)) (err error) {
	if s.Rendering, err = (trial.App{Chart: s.Chart, Rendering: s.Rendering, Schemas: schemas}).Checked(warn); err != nil {
		return fmt.Errorf("%s: %w", s.Name, err)
	}
	return nil
}
