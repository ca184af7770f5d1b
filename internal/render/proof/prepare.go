package proof

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Prepare lets the side render although its schema has a remote reference; see helmtemplate.Input.Prepare.
func (s *Side) Prepare(schemas *schema.Cache, warn func(finding.Finding)) (err error) {
	s.Schemas = schemas
	s.Rendering, err = s.Checked(warn)
	if err != nil {
		return fmt.Errorf("%s: %w", s.Name, err)
	}
	return nil
}
