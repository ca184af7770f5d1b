package view

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Behind returns the warning that a preview shows more than a merge would do, or "" if it does not.
func Behind(p *result.Report) string {
	switch {
	case p.Behind == nil:
		return ""
	case p.Behind.Commits == 0:
		return fmt.Sprintf("This shallow clone cannot tell whether the work tree is behind %s, so this report may show newer commits as if you reverted them. "+
			"Run git fetch --unshallow.", p.Behind.Revision)
	}
	return fmt.Sprintf("The work tree is %s behind %s, so this report shows the newer commits as if you reverted them. Pass --merge-base to see what a merge would do.",
		finding.Count(p.Behind.Commits, "commit"), p.Behind.Revision)
}
