package rollback

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Rule IDs of the findings in a Plan.
const (
	RuleGone     = "rollback-gone"
	RuleDeleting = "rollback-deleting"
	RuleChanged  = "rollback-changed"
	RuleFiles    = "rollback-files-changed"
	RuleOwner    = "rollback-owner-unknown"
	RuleForm     = "rollback-form"
	RuleTracked  = "rollback-tracked"
	RuleRootApp  = "rollback-root-app"
	RuleOperator = "rollback-operator"
	RuleAnew     = "rollback-recreated"
)

// New plans the rollback of the selected apps and writes nothing. An app that cannot be rolled back gets the action
// Refused. New returns an error if it cannot plan at all, for example for an unknown app or an unreadable cluster.
func New(ctx context.Context, in Input, options Options) (*Plan, error) {
	p := &Plan{APIVersion: APIVersion, Kind: Kind, Apps: []App{}, Files: []string{}, Next: []finding.Advice{}, in: in, options: options}
	if err := p.selectApps(ctx); err != nil {
		return nil, err
	}
	var err error
	if p.RootApp, err = p.rootApp(); err != nil {
		return nil, err
	}
	if p.label, err = in.Cluster.InstanceLabel(ctx, in.Namespace); err != nil {
		if errors.Is(err, cluster.ErrNotFound) {
			err = fmt.Errorf("%w; check that --context and -n point to Argo CD", err)
		}
		return nil, fmt.Errorf("read Argo CD's tracking method: %w", err)
	}
	for i := range p.Apps {
		if err := ctx.Err(); err != nil {
			return nil, fmt.Errorf("plan: %w", err)
		}
		if err := p.planApp(ctx, &p.Apps[i]); err != nil {
			return nil, err
		}
		if err := p.checkPreconditions(ctx, &p.Apps[i]); err != nil {
			return nil, err
		}
	}
	if err := p.planFileRemoval(); err != nil {
		return nil, err
	}
	if err := p.planGuardRemoval(ctx); err != nil {
		return nil, err
	}
	if p.pushes() {
		if err := p.keepFolder(ctx); err != nil {
			return nil, err
		}
	}
	p.setNext()
	return p, nil
}

// selectApps fills p.Apps with the platform Applications that p.candidates returns and with the disabled apps, filtered
// by Options.Apps.
func (p *Plan) selectApps(ctx context.Context) error {
	seen := map[app.ID]bool{}
	entries, err := p.candidates()
	if err != nil {
		return err
	}
	disabled, err := p.disabledApps(ctx)
	if err != nil {
		return err
	}
	known, err := p.expandNames(entries, disabled)
	if err != nil {
		return err
	}
	for _, e := range entries {
		id, err := e.Application.ID()
		if class, _ := e.Application.Class(); err != nil || class != argocd.Platform {
			continue // a backup may be a dump of all Applications
		}
		if !p.selects(id) {
			continue
		}
		if seen[id] {
			return fmt.Errorf("the backup contains %s twice; pass only one backup", id)
		}
		seen[id] = true
		p.Apps = append(p.Apps, App{App: id.String(), Application: e.Application.Name(), Steps: []Step{}, Findings: []finding.Finding{}, id: id, entry: e})
	}
	for _, id := range disabled {
		if p.selects(id) {
			p.Apps = append(p.Apps, App{App: id.String(), Application: id.Name(), Action: actionDisabled,
				Reason: "only its value files are left", Steps: []Step{}, Findings: []finding.Finding{}, id: id})
		}
	}
	notFound := ErrApp
	if p.withoutBackup() {
		notFound = errNotLive
	}
	for _, name := range p.options.Apps {
		if !slices.ContainsFunc(known, func(id app.ID) bool { return liveapps.Named(id, name) }) {
			return fmt.Errorf("%s: %w%s", name, notFound, inventory.NameHint(name, known))
		}
	}
	if len(p.Apps) == 0 && !p.withoutBackup() {
		wanted := "platform Applications"
		if p.options.OnlyArtifacts {
			wanted = "-artifacts Applications"
		}
		return fmt.Errorf("%s %w; use the backup that migrate wrote", wanted, ErrApp)
	}
	slices.SortFunc(p.Apps, func(a, b App) int { return app.Compare(a.id, b.id) })
	return nil
}

// expandNames replaces the short names in the options, and returns the apps that they can stand for.
func (p *Plan) expandNames(entries []backup.Entry, disabled []app.ID) (known []app.ID, err error) {
	var applications []*argocd.Application
	for _, e := range entries {
		applications = append(applications, e.Application)
	}
	known = append(inventory.PlatformApps(applications), disabled...)
	p.options.Apps, err = inventory.ExpandNames(p.options.Apps, known)
	if err != nil {
		return nil, err
	}
	p.options.Downgrade, err = inventory.ExpandNames(p.options.Downgrade, known)
	return known, err
}

func (p *Plan) selects(id app.ID) bool {
	if p.options.OnlyArtifacts && !artifactapps.Named(id) {
		return false
	}
	return len(p.options.Apps) == 0 || liveapps.Named(id, p.options.Apps...)
}

// rootApp returns the root app's name: from the options, else from the backup, else the default.
func (p *Plan) rootApp() (string, error) {
	if p.options.RootApp != "" {
		return p.options.RootApp, nil
	}
	var recorded []string
	for i := range p.Apps {
		if r := p.Apps[i].entry.Record; r != nil && r.RootApp != "" && !slices.Contains(recorded, r.RootApp) {
			recorded = append(recorded, r.RootApp)
		}
	}
	if len(recorded) > 1 {
		return "", fmt.Errorf("the backup has several root apps: %s; select the apps of one, or set --root-app",
			strings.Join(recorded, ", "))
	}
	return cmp.Or(strings.Join(recorded, ""), argocd.RootApp), nil
}

// planApp reads the live Application of one app and plans its rollback.
func (p *Plan) planApp(ctx context.Context, a *App) error {
	if a.Action == actionDisabled {
		return p.nameDeletedKeys(a)
	}
	live, err := p.in.Cluster.Application(ctx, p.in.Namespace, a.Application)
	if errors.Is(err, cluster.ErrNotFound) {
		a.refuse(RuleGone, "Application not found in the cluster",
			"recreate it from the backup with kubectl apply (its uid and history are lost)")
		return nil
	}
	if err != nil {
		return err
	}
	if isAbandoned, err := p.leaveAbandoned(ctx, a, live); isAbandoned || err != nil {
		return err
	}
	if err := p.decide(a, live); err != nil {
		return err
	}
	switch {
	case p.in.Repo == nil, a.Action == Refused:
	case p.pushes() && live.HasSources():
		err = p.checkValues(ctx, a)
	case p.pushes(), p.withoutBackup(), p.options.Force:
		// In the remaining case, checkValueFiles refuses a custom file that has anything that the backup lacks.
		err = p.nameDeletedKeys(a)
	}
	if err != nil {
		return err
	}
	return p.checkValueFiles(a)
}

// decide sets the app's action, findings and steps from its live Application.
func (p *Plan) decide(a *App, live *argocd.Application) (err error) {
	a.Findings, a.Steps, a.Action, a.Reason, a.live = []finding.Finding{}, []Step{}, "", "", live
	if p.withoutBackup() {
		if spec(live)["source"] == nil {
			a.refuse(ruleSource, "the Application has no spec.source to go back to",
				"wait for a round of apl-operator, which writes it for enabled apps, or pass a backup as -f")
			return nil
		}
		if a.entry, err = p.inlineEntry(live); err != nil {
			return err
		}
	}
	t, err := newTarget(a.entry, p.RootApp)
	if err != nil {
		return fmt.Errorf("read the backup of %s: %w", a.App, err)
	}
	if live.Deleting() {
		a.refuse(RuleDeleting, "the Application is being deleted",
			"wait until it is gone, or remove its finalizers to keep its resources")
		return nil
	}
	if spec(t.app)["sources"] != nil || spec(t.app)["source"] == nil {
		a.refuse(RuleForm, "the backup is not in inline form: expected spec.source without spec.sources",
			"use the backup from the run that migrated the app")
		return nil
	}
	if mask.In(t.plain) {
		a.refuse("recording-masked", "the recording has masked secrets", "use the backup that migrate wrote")
		return nil
	}
	owner, known := chooseOwner(a.entry, live, p.options.Manager)
	if !known {
		a.refuse(RuleOwner, "cannot tell which field manager owned spec.source", "name it, e.g. --field-manager=apl-operator")
		return nil
	}
	t.owner, t.cluster = owner, p.in.Cluster
	a.target, a.Manager = t, owner.Name
	if was := a.entry.UID(); was != "" && was != live.UID() {
		p.refuseOtherUID(a)
	}
	steps := t.pending(live, p.label)
	for _, s := range steps {
		a.Steps = append(a.Steps, Step{Name: s.Name, Text: s.Text})
	}
	if _, _, by := t.tracked(live, p.label); by != "" && !trackedByRoot(live, by, p.RootApp) {
		a.refuse(RuleTracked, fmt.Sprintf("Application %s syncs it, not the root app %s", by, p.RootApp),
			finding.Prose("pass --root-app="+by+" if that is the root app"))
		return nil
	}
	switch otherRevision := p.checkChart(a, live); {
	case !p.withoutBackup():
		p.refuseLoss(a, t.changed(live), RuleChanged, "the live Application changed since the migration: ",
			"copy the changes to the backup, or discard them with --force")
	case !otherRevision: // at another revision, the chart's path may differ legitimately
		p.refuseLoss(a, t.otherChart(live), RuleChanged, "spec.sources renders another chart than spec.source: ",
			"undo that in the Application's file, or discard it with --force")
	}
	switch {
	case a.Action == Refused:
	case len(steps) == 0 && p.withoutBackup():
		a.Action, a.Reason = Restored, "already inline"
	case len(steps) == 0:
		a.Action, a.Reason = Restored, "already matches the backup"
	default:
		a.Action, a.Reason = Restore, finding.Count(len(steps), "step")
	}
	return nil
}

// refuseOtherUID refuses an Application whose uid differs from the backup, unless Force is set. The backup may come
// from another cluster, where the app has the same name but usually different values.
func (p *Plan) refuseOtherUID(a *App) {
	const message = "the live Application's uid differs from the backup"
	if p.options.Force {
		a.add(finding.Finding{Rule: RuleAnew, Severity: finding.Warning, Message: message + " (--force)"})
		return
	}
	a.refuse(RuleAnew, message, "check --context; if the Application was recreated, pass --force")
}

// trackedByRoot reports whether the parent is the root app. The by argument is the parent's name or instance label.
func trackedByRoot(live *argocd.Application, by, root string) bool {
	return by == root || live.TrackedBy() == "" && argocd.LabelNames(by, root)
}

// refuseLoss refuses an app if the rollback would discard changes at the given places. With Force, it only warns.
func (p *Plan) refuseLoss(a *App, places []string, rule, message string, next finding.Advice) {
	if len(places) == 0 {
		return
	}
	message += strings.Join(places, ", ")
	if p.options.Force {
		a.add(finding.Finding{Rule: rule, Severity: finding.Warning, Message: message + "; discarded (--force)"})
		return
	}
	a.refuse(rule, message, next)
}

func (a *App) add(f finding.Finding) {
	f.App = a.App
	a.Findings = append(a.Findings, f)
}

// refuse adds an error and marks the app as refused. The first error becomes the app's Reason.
func (a *App) refuse(rule, message string, next finding.Advice) {
	a.add(finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next})
	if a.Action != Refused {
		a.Action, a.Reason = Refused, message
	}
}

var _ Cluster = (*cluster.Client)(nil)
