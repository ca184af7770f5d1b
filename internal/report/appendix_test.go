package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestAppendixEndsACommentThatIsCut(t *testing.T) {
	t.Parallel()
	const limit = 4000
	var many []finding.Finding
	for i := range 200 {
		many = append(many, finding.Finding{Rule: fmt.Sprint("rule-", i), Severity: finding.Warning, Message: "it is doubtful"})
	}
	for name, main := range map[string][]finding.Finding{"in the appendix": nil, "before the appendix": many} {
		text := MarkdownWithin(&Report{Groups: []Group{{Findings: main}, {Title: "Old", Findings: many, Appendix: true}}}, limit)
		isFolded := strings.Contains(text, "\n<details><summary>Old</summary>\n") && strings.HasSuffix(text, " more lines.\n\n</details>\n")
		if !isFolded || len(text) > limit {
			t.Errorf("cut %s, the comment has %d bytes:\n%s", name, len(text), text)
		}
	}
}
