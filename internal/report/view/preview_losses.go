package view

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// AcceptedLosses returns a line for each app whose loss of data the change accepts. If a loss blocks the change, it adds the entry of
// .apl.yaml for each other app.
func AcceptedLosses(p *result.Report, isBlocked bool) (g report.Group) {
	for _, a := range p.Apps {
		name := a.UniqueName()
		switch {
		case a.AcceptedLoss != "":
			g.Line("The change accepts that %s loses data: %s", name, phrase.Printable(a.AcceptedLoss))
		case isBlocked && a.LosesData():
			g.Line(`If %s is meant to lose data, add to .apl.yaml in this change: preview: {dataLoss: [{app: %s, reason: "..."}]}`, name, phrase.JSON(name))
		}
	}
	return g
}
