package migrate

import (
	"bytes"
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// warnOfDefinitions warns if a committed file outside the Applications folder also defines a migrated Application, as
// in an app-of-apps repo. It does not block the app, because such a file can be an unused dump.
func (p *planner) warnOfDefinitions(ctx context.Context, decisions []*decision) error {
	moved := map[string]*decision{}
	for _, d := range decisions {
		if d.Action == Migrate || d.Action == Unchanged {
			moved[d.source.Name()] = d
		}
	}
	files, err := p.in.Repo.HeadFiles(ctx, ".")
	for _, file := range files {
		if !inventory.IsManifest(file) || inventory.IsApplication(file) || strings.HasPrefix(file, layout.ValuesDir+"/") {
			continue
		}
		text, _, _ := p.in.Repo.HeadFile(file) // skip unreadable files
		if !bytes.Contains(text, []byte(argocd.APIVersion)) {
			continue
		}
		_, _ = argocd.Read(file, bytes.NewReader(text), func(a *argocd.Application) error { // skip unparsable files
			if d := moved[a.Name()]; d != nil && (a.Namespace() == argocd.Namespace || a.Namespace() == "") {
				d.add(finding.Finding{Rule: "application-file", Severity: finding.Warning, File: file, Line: a.Line,
					Message: "the repo has a second definition of the Application, which can undo the move",
					Next:    "if anything applies that file, remove the Application from it without pruning the live one"})
			}
			return nil
		})
	}
	return err
}
