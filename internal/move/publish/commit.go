package publish

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Message returns the commit message: a subject that counts the files, an explanation, and the result of p.Body.
func (p *Plan) Message() string {
	s := p.Summary
	var b strings.Builder
	switch {
	case s.Add+s.Change == 0:
		fmt.Fprintf(&b, "Remove %s that no release renders any more\n\n", finding.Count(s.Remove, "artifact"))
	case s.Add == 0:
		fmt.Fprintf(&b, "Update %s\n\n", finding.Count(s.Change+s.Remove, "artifact"))
	default:
		fmt.Fprintf(&b, "Write %s, one object a file\n\n", finding.Count(s.Add+s.Change, "artifact"))
	}
	b.WriteString("Written by kubectl apl artifacts from what the releases render.\n\n" + p.Body())
	return b.String()
}

// Body returns the lines of the commit message that count each release's changes and list the objects left out of git.
func (p *Plan) Body() string {
	var b strings.Builder
	for _, r := range p.Releases {
		var counts []string
		for _, action := range []Action{Add, Change, Remove} {
			if n := r.count(action); n > 0 {
				counts = append(counts, fmt.Sprintf("%s %d", action, n))
			}
		}
		if len(counts) > 0 {
			fmt.Fprintf(&b, "* %s: %s\n", r.App, strings.Join(counts, ", "))
		}
		for _, o := range r.Objects {
			if o.Action == Left {
				fmt.Fprintf(&b, "* %s: left out: %q\n", r.App, o.Object)
			}
		}
	}
	return b.String()
}

func (r *Release) count(action Action) (n int) {
	for _, o := range r.Objects {
		if o.Action == action {
			n++
		}
	}
	return n
}
