package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/confignames"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Rule IDs of the findings in a Plan.
const (
	RuleOperator   = "handover-operator"
	RuleOwned      = "handover-owned"
	RuleDeleting   = "handover-deleting"
	RuleNoFile     = "handover-no-file"
	RuleTwoFiles   = "handover-two-files"
	RuleUnreadable = "handover-unreadable"
	RuleUnpushed   = "handover-unpushed"
	RuleAdopter    = "handover-adopter"
	RuleMissing    = "handover-adopter-missing"
	RuleNotAdopted = "handover-not-adopted"
	RuleGone       = "handover-gone"
	RuleStatus     = "handover-status"
)

// New plans the handover of the selected -artifacts Applications and writes nothing. Failed preconditions are findings
// of the plan. New returns an error if a requested app is not an -artifacts release, if HEAD lacks manifests of the
// upstream branch, or if the cluster, the repo or its remote cannot be read.
func New(ctx context.Context, in Input, options Options) (*Plan, error) {
	p := &Plan{APIVersion: APIVersion, Kind: Kind, Apps: []App{}, Findings: []finding.Finding{}, Next: []finding.Advice{}, in: in, options: options}
	if err := p.selectApps(); err != nil {
		return nil, err
	}
	if p.Pending() == 0 {
		return p, nil
	}
	p.Findings = append(p.Findings, confignames.UnknownApps(in.Config, in.Registry)...)
	var err error
	if p.Tracking, err = in.Cluster.Tracking(ctx, in.Namespace); err != nil {
		return nil, fmt.Errorf("read Argo CD's tracking method: %w", err)
	}
	if p.files, err = readInventory(ctx, in.Repo); err != nil {
		return nil, err
	}
	if err := p.scanTracked(ctx); err != nil {
		return nil, err
	}
	if err := p.eachPending(func(a *App) error { return p.planApp(ctx, a) }); err != nil {
		return nil, err
	}
	if !options.HoldOnly {
		p.reportAdoptBlockers()
	}
	if p.Pending() > 0 {
		if err := p.checkOperator(ctx); err != nil && !errors.Is(err, ErrRefused) {
			return nil, err
		}
	}
	p.setNext()
	return p, nil
}

// reportAdoptBlockers refuses the apps whose objects cannot be adopted yet. If any app still needs the Mark or Hold
// step, the blockers are only warnings, so that those steps can run first.
func (p *Plan) reportAdoptBlockers() {
	holding := slices.ContainsFunc(p.Apps, func(a App) bool { return a.Action == HandOver && rank(a.pending[0].Name) <= rank(Hold) })
	for i := range p.Apps {
		a := &p.Apps[i]
		if a.Action != HandOver {
			continue
		}
		for _, f := range a.adoptBlockers {
			if holding {
				f.Severity, f.Message = finding.Warning, f.Message+"; the old Application is marked and held first"
				a.Findings = append(a.Findings, f)
				continue
			}
			a.refuse(f.Rule, f.Message, f.Next)
		}
	}
}

// refuseBlocked refuses the apps that have unpushed files or lack an adopting Application. Call it after the Hold step.
func (p *Plan) refuseBlocked() error {
	var stopped []string
	for i := range p.Apps {
		a := &p.Apps[i]
		for _, f := range a.adoptBlockers {
			a.refuse(f.Rule, f.Message, f.Next)
		}
		if a.Action == Refused {
			stopped = append(stopped, a.App)
		}
	}
	if len(stopped) == 0 {
		return nil
	}
	return fmt.Errorf("%w by pending steps for %s; the old Applications are held", ErrRefused, shortList(stopped))
}

// selectApps fills p.Apps with the Applications of -artifacts releases, filtered by Options.Apps.
func (p *Plan) selectApps() error {
	var known []app.ID
	for r := range p.in.Registry.All() {
		if r.Artifacts() {
			known = append(known, r.ID)
		}
	}
	names, err := inventory.ExpandNames(p.options.Apps, known)
	if err != nil {
		return err
	}
	all := len(names) == 0
	wanted := func(id app.ID) bool { return all || liveapps.Named(id, names...) }
	live := map[app.ID]bool{}
	for _, a := range p.in.Applications {
		id, err := a.ID()
		class, _ := a.Class()
		if err != nil || class != argocd.Platform || a.Namespace() != p.in.Namespace {
			continue
		}
		if r, ok := p.in.Registry.Get(id); !ok || !r.Artifacts() || !wanted(id) {
			continue
		}
		live[id] = true
		p.add(id, a.Name(), HandOver, "")
		if reason, ok := p.in.Config.Excluded(id); ok {
			last := &p.Apps[len(p.Apps)-1]
			last.Action, last.Reason = Skipped, "excluded by "+layout.ConfigFile+": "+reason
		}
	}
	for r := range p.in.Registry.All() {
		if !all && r.Artifacts() && !live[r.ID] && wanted(r.ID) {
			p.add(r.ID, r.ID.Name(), Done, "no Application")
		}
	}
	for _, name := range names {
		if !slices.ContainsFunc(known, func(id app.ID) bool { return liveapps.Named(id, name) }) {
			return fmt.Errorf("%s: %w in the registry%s", name, ErrApp, inventory.NameHint(name, known))
		}
	}
	slices.SortFunc(p.Apps, func(a, b App) int { return cmp.Or(app.Compare(a.id, b.id), cmp.Compare(a.Application, b.Application)) })
	return nil
}

func (p *Plan) add(id app.ID, application string, action Action, reason string) {
	p.Apps = append(p.Apps, App{App: id.String(), Application: application, Action: action, Reason: reason,
		Objects: []Object{}, Steps: []Step{}, Findings: []finding.Finding{}, id: id})
}

// scanTracked searches the cluster for the objects that the plan's Applications track, because an Application's status
// may be out of date. It lists every kind that appears in such a status or in the values repo.
func (p *Plan) scanTracked(ctx context.Context) error {
	type kind struct{ group, name string }
	kinds := map[kind]bool{}
	for _, ref := range p.files.refs() {
		kinds[kind{ref.Group, ref.Kind}] = true
	}
	for _, a := range p.in.Applications {
		if !slices.ContainsFunc(p.Apps, func(other App) bool { return other.Application == a.Name() }) {
			continue
		}
		for _, r := range a.Resources() {
			kinds[kind{r.Group, r.Kind}] = true
		}
	}
	p.tracked = map[string][]argocd.ObjectRef{}
	for k := range kinds {
		list, err := p.in.Cluster.ListMetadata(ctx, k.group, k.name)
		if errors.Is(err, cluster.ErrUnserved) {
			continue
		}
		if err != nil {
			return fmt.Errorf("list tracked resources: %w", err)
		}
		for _, m := range list {
			for i := range p.Apps {
				// Argo CD ignores an object with an owner reference, because the owner creates and deletes it.
				if a := &p.Apps[i]; !m.Owned && a.Action == HandOver && p.Tracking.Owns(a.Application, m.Labels, m.Annotations) {
					p.tracked[a.Application] = append(p.tracked[a.Application], m.ObjectRef)
				}
			}
		}
	}
	return nil
}

func (p *Plan) setNext() {
	p.Next = []finding.Advice{}
	if len(p.Apps) == 0 || p.Refused() {
		return
	}
	p.Next = append(p.Next, "keep apl-operator paused until the platform version no longer creates these Applications, then resume it: "+argocd.ResumeOperator())
}

func (a *App) add(severity finding.Severity, rule string, next finding.Advice, format string, args ...any) {
	a.Findings = append(a.Findings, a.finding(severity, rule, next, fmt.Sprintf(format, args...)))
}

func (a *App) finding(severity finding.Severity, rule string, next finding.Advice, message string) finding.Finding {
	return finding.Finding{Rule: rule, Severity: severity, App: a.App, Message: message, Next: next}
}

// refuse adds an error and marks the app as refused. The first error becomes the app's Reason.
func (a *App) refuse(rule, message string, next finding.Advice) {
	a.add(finding.Error, rule, next, "%s", message)
	if a.Action != Refused {
		a.Action, a.Reason = Refused, message
	}
}

// maxNamed limits how many objects or files a message lists.
const maxNamed = 5

func shortList(names []string) string { return phrase.List(names, maxNamed) }

var _ Cluster = (*cluster.Client)(nil)
