package migrate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func (p *Plan) subject() string {
	applications := func(change FileChange) bool {
		return slices.ContainsFunc(p.Apps, func(a App) bool {
			return slices.ContainsFunc(a.Files, func(f File) bool { return f.Change == change && inventory.IsApplication(f.Path) })
		})
	}
	if others := p.Parts.subject(); len(others) > 0 {
		if p.Summary.Migrate > 0 {
			others = append([]string{finding.Count(p.Summary.Migrate, "app")}, others...)
		}
		return "Move to git: " + strings.Join(others, ", ")
	}
	if applications(Update) && !applications(Create) {
		return fmt.Sprintf("Update the files of %s", finding.Count(p.Summary.Migrate, "app"))
	}
	return fmt.Sprintf("Move %s to managed and custom values", finding.Count(p.Summary.Migrate, "app"))
}

// Message returns the commit message. It lists the migrated apps with their custom and introduced keys, and the blocked
// apps. Names that contain control characters are quoted.
func (p *Plan) Message() string {
	var b strings.Builder
	b.WriteString(p.subject() + "\n\n")
	exceptions := "introduced and accepted"
	if slices.ContainsFunc(p.Apps, func(a App) bool { return a.Action == Migrate && len(a.restored) > 0 }) {
		exceptions += ", or as restored"
	}
	b.WriteString("Written by kubectl apl migrate from the live Applications. What runs does not change, but for keys\nlisted as " + exceptions + ".\n\n")
	for _, a := range p.Apps {
		if a.Action != Migrate {
			continue
		}
		b.WriteString("* " + phrase.Printable(a.App) + "\n")
		if len(a.Custom) > 0 {
			b.WriteString("  custom: " + phrase.Printable(strings.Join(a.Custom, ", ")) + "\n")
		}
		for _, i := range a.Introduced {
			fmt.Fprintf(&b, "  introduced (%s): %s\n", i.Effect, phrase.Printable(i.Path))
		}
		if len(a.restored) > 0 {
			var keys []string
			for _, difference := range a.restored {
				keys = append(keys, difference.Path)
			}
			b.WriteString("  restored, which changes what runs: " + phrase.Printable(strings.Join(keys, ", ")) + "\n")
		}
		if len(a.accepted) > 0 {
			b.WriteString("  secrets accepted by .apl.yaml: " + phrase.Printable(strings.Join(a.accepted, ", ")) + "\n")
		}
	}
	b.WriteString(p.Parts.message())
	if p.Summary.Blocked > 0 {
		b.WriteString("\nNot moved:\n")
		for _, a := range p.Apps {
			if a.Action == Blocked {
				b.WriteString("* " + phrase.Printable(cmp.Or(a.App, a.Application)) + ": " + phrase.Printable(a.Reason) + "\n")
			}
		}
	}
	return b.String()
}
