package bootstrap

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Rule IDs of this package's findings. A plan can also contain findings from package preflight.
const (
	RuleSettings  = "bootstrap-settings"
	RuleFolder    = "bootstrap-folder"
	RuleNotPushed = "bootstrap-not-pushed"
	RulePlace     = "bootstrap-other-place"
	RuleDeleting  = "bootstrap-deleting"
	RuleManual    = "bootstrap-manual"
	RuleOperator  = "bootstrap-operator"
	RuleConflict  = "bootstrap-conflict"
	RuleMissing   = "bootstrap-missing"
	RuleProject   = "bootstrap-project"
	RuleCustomCA  = "bootstrap-custom-ca"
	RuleUnseen    = "bootstrap-unseen"
)

// New plans the bootstrap and writes nothing. Unless this is a client dry run or the plan already has errors, it tests
// each write with a server-side dry run. Problems that block the plan are reported as findings. New returns an error if
// the root app name is invalid, the values repo URL is unknown, or the repo or the cluster cannot be read.
func New(ctx context.Context, in Input, options Options) (*Plan, error) {
	options.RootApp = cmp.Or(options.RootApp, argocd.RootApp)
	p := &Plan{APIVersion: APIVersion, Kind: Kind, RootApp: options.RootApp, Objects: []Object{}, Findings: []finding.Finding{}, in: in, options: options}
	if options.DryRun != cluster.DryRunNone {
		p.DryRun = options.DryRun
	}
	if err := p.checkRootApp(); err != nil {
		return nil, err
	}
	if err := p.valuesRepo(); err != nil {
		return nil, err
	}
	files, err := in.Repo.HeadFiles(ctx, layout.ManifestsDir)
	if err != nil {
		return nil, err
	}
	p.preflightFindings = preflight.Check(preflight.Input{
		Cluster: &in.Facts, Applications: in.Applications,
		ValuesRepoURL: p.ValuesRepo.URL, ValuesRevision: p.ValuesRepo.Revision, RootApp: p.RootApp,
	})
	if err := p.customCA(ctx); err != nil {
		return nil, err
	}
	for _, f := range p.folders(files) {
		p.Objects = append(p.Objects, p.planApplication(f))
	}
	if err := p.checkPreconditions(ctx, files); err != nil {
		return nil, err
	}
	if !p.Refused() && options.DryRun != cluster.DryRunClient {
		if err := p.probe(ctx); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(p.Findings, func(a, b finding.Finding) int { return cmp.Compare(weight(a.Severity), weight(b.Severity)) })
	return p, nil
}

func weight(s finding.Severity) int {
	return slices.Index([]finding.Severity{finding.Error, finding.Warning, finding.Info}, s)
}

// checkRootApp rejects an invalid root app name, and a name that would collide with another folder's Application.
func (p *Plan) checkRootApp() error {
	if _, ok := layout.Parse(layout.Application{Name: p.RootApp}.Path()); !ok {
		return fmt.Errorf("%q: %w", p.RootApp, ErrRootApp)
	}
	if p.RootApp == argocd.GlobalApp || p.RootApp != argocd.RootApp && strings.HasPrefix(p.RootApp, argocd.NamespaceApp("")) {
		return fmt.Errorf("%q: %w: reserved for another folder; use %s or a different name",
			p.RootApp, ErrRootApp, argocd.RootApp)
	}
	return nil
}

// valuesRepo chooses the URL and revision at which Argo CD reads the values repo.
func (p *Plan) valuesRepo() error {
	data, found, err := p.in.Repo.HeadFile(layout.SettingsFile)
	if err != nil {
		return fmt.Errorf("read %s in HEAD: %w", layout.SettingsFile, err)
	}
	var settings argocd.Settings
	if found {
		if settings, err = argocd.ReadSettings(data); err != nil {
			return err
		}
	}
	flags := argocd.ValuesRepo{URL: p.options.ValuesRepoURL, Revision: p.options.ValuesRevision}
	choice, err := argocd.ChooseValuesRepo(p.in.Applications, flags, settings.Repo)
	if err != nil {
		return err
	}
	p.ValuesRepo = ValuesRepo{URL: choice.URL, Revision: choice.Revision, Source: choice.Source}
	p.Findings = append(p.Findings, choice.Findings...)
	if choice.FromSettings() {
		p.add(finding.Finding{
			Rule: RuleSettings, Severity: finding.Warning, File: layout.SettingsFile, Path: "spec.git",
			Message: fmt.Sprintf("using %s at %s from the settings, which may be outdated", choice.URL, choice.Revision),
			Next:    "confirm with --values-repo-url and --values-revision",
		})
	}
	return nil
}

// probe dry-runs each write on the server, so that all conflicts are found before the first object is written.
func (p *Plan) probe(ctx context.Context) error {
	for i := range p.Objects {
		o := &p.Objects[i]
		if !o.pending() {
			continue
		}
		_, err := p.in.Cluster.ServerSideApply(ctx, o.want, cluster.WriteOptions{Manager: Manager, DryRun: true}, false)
		var conflict *cluster.ConflictError
		switch {
		case errors.As(err, &conflict):
			p.conflict(o, conflict)
		case errors.Is(err, cluster.ErrNotFound):
			p.add(finding.Finding{
				Rule: RuleMissing, Severity: finding.Error, App: o.Name,
				Message: fmt.Sprintf("namespace %s not found for %s %s", o.Namespace, o.Kind, o.Name),
				Next:    "install its component first, or run " + finding.Command("kubectl create namespace", o.Namespace),
			})
		case err != nil:
			return fmt.Errorf("check %s %s: %w", o.Kind, o.Name, err)
		default:
			o.Done = p.options.DryRun == cluster.DryRunServer
		}
	}
	return nil
}

// conflict adds a finding for each field that another field manager owns.
func (p *Plan) conflict(o *Object, conflict *cluster.ConflictError) {
	for _, c := range conflict.Conflicts {
		f := finding.Finding{
			Rule: RuleConflict, Severity: finding.Error, App: o.Name, Path: c.Field,
			Message: "this field of the " + o.Kind + " belongs to field manager " + c.Manager,
			Next:    finding.Prose("review the field, then pass --force-conflicts to take it from " + c.Manager),
		}
		if c.Manager == preflight.OperatorManager {
			f.Next += ", which restores it unless paused"
		}
		syncOptions := o.app != nil && c.Field == "spec.syncPolicy.syncOptions"
		if syncOptions && o.app.root && p.stalls() {
			f.Next += "; or keep " + argocd.StallOption + " and set ignoreResourceStatusField: none in resource.compareoptions of argocd-cm"
		}
		switch {
		case p.options.Force:
			f.Severity, f.Next = finding.Warning, ""
			f.Message += "; taken over (--force-conflicts)"
		case syncOptions && c.Manager == preflight.OperatorManager: // set by apl-operator, not by a user
			o.takeOver = true
			f.Severity, f.Next = finding.Warning, "keep apl-operator paused, or it restores its options"
			f.Message += "; bootstrap takes it over"
		}
		p.add(f)
	}
}
