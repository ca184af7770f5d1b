package settings

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// maxNamed limits the raw values listed per app in the commit message. The plan lists all of them.
const maxNamed = 10

// Message returns the commit message: the subject, a line naming the command, and the body. Secrets are masked.
func (p *Plan) Message() string {
	var b strings.Builder
	b.WriteString(p.Subject() + "\n\nWritten by kubectl apl settings migrate from " + layout.AppsDir + ".\n" + p.Body())
	return b.String()
}

// Body returns the details of the commit message: whether env/apps is removed, where each app's _rawValues are kept,
// and which secrets were accepted.
func (p *Plan) Body() string {
	var b strings.Builder
	if len(p.Removed) > 0 {
		fmt.Fprintf(&b, "%s is removed, since the platform reads %s.\n", layout.AppsDir, p.File)
	}
	for _, a := range p.Apps {
		if len(a.Raw) == 0 {
			continue
		}
		b.WriteString("\n* " + a.Name + ": " + rawKey + " " + a.rawDestination() + "\n")
		for i, r := range a.Raw {
			if i == maxNamed {
				fmt.Fprintf(&b, "  and %d more\n", len(a.Raw)-i)
				break
			}
			b.WriteString("  " + phrase.Printable(r.Path) + ": " + phrase.Printable(r.Value))
			if r.State == RawDiffers {
				b.WriteString(" (set otherwise there, or taken out)")
			}
			b.WriteString("\n")
		}
	}
	if len(p.accepted) > 0 {
		b.WriteString("\nSecrets accepted by " + layout.ConfigFile + ": " + phrase.Printable(strings.Join(p.accepted, ", ")) + "\n")
	}
	return b.String()
}

// Subject returns the first line of the commit message.
func (p *Plan) Subject() string {
	apps := finding.Count(len(p.Apps), "app")
	switch {
	case p.Effect == Create:
		return "Gather the settings of " + apps + " in " + p.File
	case p.Effect == Update:
		return "Update the settings of " + apps + " in " + p.File
	}
	return "Remove the settings of " + apps + " from " + layout.AppsDir
}

// rawDestination describes where the app's _rawValues are kept after the migration.
func (a App) rawDestination() string {
	r := a.Raw[0]
	switch {
	case r.State == RawNoEffect:
		return "never had an effect"
	case r.State == RawUnknown:
		return "go nowhere that is known"
	case r.State == RawPending:
		return "go to " + r.File + " when " + r.App + " is moved"
	}
	return "live on in " + r.File
}
