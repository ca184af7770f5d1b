package reconcile

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkAcceptSecrets refuses an app that has no exception, since the consent would have no effect.
func (p *planner) checkAcceptSecrets() error {
	for _, id := range p.options.AcceptSecrets {
		if !slices.ContainsFunc(p.in.Config.Secrets, func(e config.Exception) bool { return e.App == id }) {
			return fmt.Errorf("--accept-secrets: %s has no exception for %s; check the name, or add the place under secrets: there", layout.ConfigFile, id)
		}
	}
	return nil
}

// checkExcepted compares the secrets at the excepted places of an update with those in git. A finding for another
// value is an error, unless the options accept it.
func (p *planner) checkExcepted(ctx context.Context, update scan.Update) (scan.GuardResult, error) {
	guard := scan.Guard{Config: p.in.Config, Detector: p.detector, Read: p.readCommitted, History: p.in.Repo}
	result, err := guard.Check(ctx, update)
	for i := range result.Changed {
		f := &result.Changed[i]
		if slices.Contains(p.options.AcceptSecrets, update.App) {
			f.Severity = finding.Info
			f.Message = "another value is accepted by --accept-secrets, and committed as is"
			continue
		}
		f.Next = scan.AdviceForExcepted(update.App)
	}
	return result, err
}

// readCommitted returns a file of HEAD. It falls back to the work tree, where an earlier run may have left the file.
func (p *planner) readCommitted(path string) (data []byte, found bool, err error) {
	if !p.options.WorkTree {
		data, found, err = p.in.Repo.HeadFile(path)
		if err != nil {
			return nil, false, &readError{path, err}
		}
		if found {
			return data, true, nil
		}
	}
	return p.readOrFollow(path)
}

// guardManaged checks new managed values for secrets. It returns their file, with the moves of accepted values.
func (d *decision) guardManaged(ctx context.Context, doc *values.Document, file []byte, above int) ([]byte, error) {
	result, err := d.checkExcepted(ctx, scan.Update{App: d.id, File: layout.ManagedFile(d.id), Text: []byte(doc.Text())})
	if err != nil {
		return nil, err
	}
	file = result.Moves.AddTo(file)
	d.scanManaged(doc, file, above)
	d.addChanged(result.Changed)
	return file, nil
}

// scanManaged scans managed values, which start below the given number of lines in their file. It parses the file
// again only if the header has moves, which the scan must see.
func (d *decision) scanManaged(doc *values.Document, file []byte, above int) {
	path := layout.ManagedFile(d.id)
	if scan.ReadMoves(string(file)) != nil {
		d.scanUncommitted(path, file)
		return
	}
	for _, f := range d.scanner.Values(d.id, path, doc, above) {
		d.add(f)
	}
}

// guardApplication blocks the app if its planned Application file has another value at an excepted place.
func (d *decision) guardApplication(ctx context.Context) error {
	for _, c := range d.changes {
		if c.Delete || !inventory.IsApplication(c.Path) {
			continue
		}
		result, err := d.checkExcepted(ctx, scan.Update{App: d.id, File: c.Path, Text: c.Data})
		if err != nil {
			return err
		}
		d.addChanged(result.Changed)
	}
	return nil
}

// addChanged adds the findings for changed secrets. If they block the app, it drops the scan's notes that the accepted
// values are committed.
func (d *decision) addChanged(changed []finding.Finding) {
	if finding.HasError(changed) {
		d.Findings = slices.DeleteFunc(d.Findings, func(f finding.Finding) bool { return f.Secret.IsAccepted })
	}
	for _, f := range changed {
		d.add(f)
	}
}

// guardArtifacts blocks the artifacts if a planned file has another value at an excepted place.
func (p *planner) guardArtifacts(ctx context.Context) error {
	if p.in.Artifacts == nil || len(p.in.Config.Secrets) == 0 {
		return nil
	}
	planned := map[string][]byte{}
	for _, c := range p.in.Artifacts.Changes() {
		planned[c.Path] = c.Data
	}
	for _, r := range p.in.Artifacts.Releases {
		id, err := app.Parse(r.App)
		if err != nil {
			continue // only a release can have exceptions
		}
		for _, o := range r.Objects {
			if len(planned[o.File]) == 0 {
				continue
			}
			result, err := p.checkExcepted(ctx, scan.Update{App: id, File: o.File, Text: planned[o.File], Object: o.Object})
			if err != nil {
				return err
			}
			p.plan.Findings = append(p.plan.Findings, result.Changed...)
		}
	}
	return nil
}
