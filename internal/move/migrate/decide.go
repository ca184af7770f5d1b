package migrate

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// planApps plans the Applications on all cores, and returns the decisions in the order of the input.
func (p *planner) planApps(ctx context.Context) ([]*decision, error) {
	planning, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	decisions := make([]*decision, len(p.in.Applications))
	err := concurrent.EachReporting(planning, p.options.Progress, "planning", p.in.Applications, func(i int, a *argocd.Application) {
		decided, err := p.planApp(planning, a)
		if err != nil {
			stop(err)
		}
		decisions[i] = decided
	})
	switch {
	case ctx.Err() != nil:
		return nil, fmt.Errorf("plan: %w", ctx.Err())
	case err != nil:
		return nil, context.Cause(planning)
	}
	return decisions, nil
}

// planApp plans the migration of one Application. It returns an error only if the repo or the cluster cannot be read.
func (p *planner) planApp(ctx context.Context, a *argocd.Application) (*decision, error) {
	id, idErr := a.ID()
	d := &decision{planner: p, source: a, noted: map[string]bool{}, App: App{
		Application: a.Name(),
		Custom:      []string{}, Introduced: []Introduced{}, Findings: []finding.Finding{}, Files: []File{},
	}}
	if class, _ := a.Class(); idErr == nil && (class == argocd.Platform || class == argocd.Team) {
		d.App.App, d.id = id.String(), id
		r, _ := p.in.Registry.Get(id)
		d.chartRelease = class == argocd.Platform && !r.Artifacts()
	}
	if reason := p.skipReason(a, id, idErr); reason != "" {
		d.Action, d.Reason = Skipped, reason
		if p.named[a] {
			d.block("not-movable", "cannot be migrated: "+reason, finding.Prose(p.notMovableNext(id)))
		}
		return d, nil
	}
	if idErr != nil {
		d.block("application-identity", idErr.Error(), "fix the live Application")
		return d, nil
	}
	d.warnOfGitHost()
	err := d.run(ctx)
	if p.options.Verify != VerifyManifests && len(d.Introduced) == 0 { // the parsed values are no longer needed
		d.live, d.managed = nil, nil
	}
	d.computed, d.diff = nil, nil
	slices.SortFunc(d.Findings, finding.Compare)
	return d, err
}

// decision holds the state of an App while it is planned. Any stage can block the app. If an early stage does, the
// app's planning ends. If a later stage does, planning continues in order to collect more findings.
type decision struct {
	App
	*planner
	source *argocd.Application

	live, managed *values.Document
	computed      *values.Document // the managed values without the user's _rawValues
	diff          *values.Diff
	custom        map[string]any   // the values of the custom file; nil until the files are composed
	kept          *values.Document // the existing custom file, if it conflicts with the planned one

	loaded           *chart.Chart    // the app's chart; nil until it is needed
	overridesChecked bool            // checkOverrides has run
	noted            map[string]bool // the chart notes that were already reported
}

// block adds an error and marks the app as blocked. The first error becomes the app's Reason.
func (d *decision) block(rule, message string, next finding.Advice) {
	d.add(finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next})
}

// add records a finding. An error blocks the app.
func (d *decision) add(f finding.Finding) {
	f.App = d.App.App
	d.Findings = append(d.Findings, f)
	if f.Severity == finding.Error && d.Action != Blocked {
		d.Action, d.Reason = Blocked, strings.TrimPrefix(f.Path+": ", ": ")+f.Message
	}
}

func (d *decision) blocked() bool { return d.Action == Blocked }

// run plans one app: it checks the preconditions, reads live and managed values, splits them and composes the files.
func (d *decision) run(ctx context.Context) error {
	d.checkPreconditions()
	if d.blocked() {
		return nil
	}
	form := d.form
	form.ID = d.id
	if d.source.Moved(form) || d.readsFormerRepo() {
		d.Action, d.Reason = Unchanged, "already reads its values from git"
		d.warnOfFormerRepo(form)
		// Do not warn about spec.source while a running apl-operator keeps it current. The reconcile and rollback
		// commands read it.
		current := applied.OperatorOwns(d.source) && (d.applied != nil || d.source.HasManagedFields()) &&
			(d.in.Cluster == nil || liveapps.CheckOperator(d.in.Cluster.Operator).Active)
		for _, f := range d.source.LiveValues().Warnings {
			if f.Rule != argocd.RuleDeadSource || !current {
				d.add(f)
			}
		}
		return d.checkMigratedFiles()
	}
	if file, found := d.renamed[d.id.Name()]; found {
		d.block("application-file", "the Application is already defined in "+file,
			finding.Prose("rename that file to "+layout.ApplicationFile(d.id)+", or remove it"))
	}
	if d.source.Syncing() {
		d.add(finding.Finding{Rule: "app-syncing", Severity: finding.Warning, Message: "the app is in the middle of a sync",
			Next: "let the sync end before you push; if it is stuck, end it with argocd app terminate-op"})
	}
	d.checkRevisions()
	if err := d.readLive(ctx); err != nil {
		return err
	}
	d.readManaged()
	d.findChart(ctx)
	if d.live == nil || d.managed == nil {
		return nil
	}
	raw, err := rawvalues.Read(d.id, d.in.Repo.ReadFile)
	if err != nil {
		d.unreadable(err, "fix the file so that its _rawValues can be migrated")
		return nil
	}
	d.split(ctx, raw)
	if d.options.Verify == VerifyManifests {
		d.needChart(ctx)
	}
	d.checkIntegers(ctx)
	return d.compose(ctx, form)
}

// checkPreconditions blocks an Application that cannot be migrated, regardless of its values.
func (d *decision) checkPreconditions() {
	if owner, owned := d.source.Owner(); owned {
		d.block("application-owned", fmt.Sprintf("ApplicationSet %s owns the Application and would revert it", owner),
			"exclude the app in .apl.yaml")
	}
	if all := d.shared[d.id]; len(all) > 1 {
		next := "keep only one, or check -f for duplicates"
		if d.remote[d.id] {
			next = "a values repo serves one cluster: remove the label " + argocd.OwnerLabel + " from Applications for other clusters"
		}
		d.block("identity-twice", fmt.Sprintf("%d Applications deploy %s: %s", len(all), d.id, strings.Join(all, ", ")), finding.Prose(next))
	}
	if other, clash := d.clashes[d.id]; clash {
		d.block("app-name-twice", fmt.Sprintf("%s and %s have the same app name %s", d.id, other, d.id.Name()),
			"rename one of the releases")
	}
	if _, err := d.source.ChartSource(); err != nil {
		// The checks below need the app ID, which comes from the chart source.
		from := d.source.LiveValues()
		for _, f := range slices.Concat(from.Blocking, from.Warnings) {
			d.add(f)
		}
		return
	}
	if d.source.Name() != d.id.Name() {
		d.block("application-name", fmt.Sprintf("the Application of %s is named %s, expected %s",
			d.id, d.source.Name(), d.id.Name()),
			"Applications cannot be renamed; exclude it in "+layout.ConfigFile)
	}
	r, known := d.in.Registry.Get(d.id)
	switch {
	case d.applied != nil: // nothing to check: the release registry was built from these Applications
	case !known:
		d.block("application-without-release", "release not found in the registry",
			"check that --releases matches this platform; apl-operator removes such Applications")
	case !r.Present():
		d.block("release-not-installed", "the release is not installed by the platform",
			"enable the release, or let apl-operator remove the Application")
	}
}

// checkMigratedFiles warns about missing files of a migrated app, and lists the keys in its custom file.
func (d *decision) checkMigratedFiles() error {
	for _, path := range paths(d.id) {
		data, ok, err := inventory.ReadOrFollow(d.in.Repo, path)
		if err != nil {
			return fmt.Errorf("read %s: %w", path, err)
		}
		if !ok {
			d.add(finding.Finding{Rule: "file-missing", Severity: finding.Warning, File: path,
				Message: "the app is migrated, but this file is missing", Next: "check that --repo is up to date"})
			continue
		}
		d.Files = append(d.Files, File{Path: path, Change: Same})
		if path != layout.CustomFile(d.id) {
			continue
		}
		doc, err := valuesinput.For(d.helm).Parse(path, data)
		if err != nil {
			d.add(finding.Finding{Rule: "values-parse", Severity: finding.Warning, Message: err.Error(),
				Next: "fix the file so that Argo CD can render the app"})
			continue
		}
		var managed map[string]any
		if d.options.ListOverrides {
			text, _, _ := d.in.Repo.ReadFile(layout.ManagedFile(d.id)) // read errors were handled above
			managed, _ = values.DecodeObject("", text)                 // kubectl apl validate reports a bad file
		}
		d.listCustom(managed, doc)
	}
	return nil
}

func paths(id app.ID) []string {
	return []string{layout.ManagedFile(id), layout.CustomFile(id), layout.ApplicationFile(id)}
}

// readManaged reads the values that the platform computes for the app.
func (d *decision) readManaged() {
	doc, problem := valuesinput.For(d.helm).Managed(d.in.Managed.Read(d.id))
	if doc == nil {
		if d.applied == nil || d.live != nil { // otherwise readLive has reported the same error
			d.blockAt(problem)
		}
		return
	}
	d.warn(doc)
	d.managed = doc
}

func (d *decision) unreadable(err error, next finding.Advice) {
	d.blockAt(valuesinput.Unreadable(err, next))
}

// blockAt adds a finding. If its message becomes the app's Reason, the Reason starts with the file and position.
func (d *decision) blockAt(f finding.Finding) {
	d.add(f)
	if d.Reason == f.Message && f.File != "" {
		d.Reason = f.Place() + ": " + f.Message
	}
}

func (d *decision) warn(doc *values.Document) {
	for _, w := range slices.Concat(doc.Warnings, doc.Renamed) {
		d.add(finding.Finding{Rule: "values-parse", Severity: finding.Warning, File: doc.Name, Line: w.Line, Column: w.Column, Message: w.Message})
	}
}

// fileState compares the planned content of a file with the work tree and, unless Options.WorkTree is set, with HEAD.
func (d *decision) fileState(path string, data []byte) (state FileChange, existing []byte, err error) {
	existing, found, err := d.in.Repo.ReadFile(path)
	if err != nil {
		return "", nil, fmt.Errorf("read %s: %w", path, err)
	}
	committed, inHead := existing, found
	if !d.options.WorkTree {
		if committed, inHead, err = d.in.Repo.HeadFile(path); err != nil {
			return "", nil, fmt.Errorf("read %s in HEAD: %w", path, err)
		}
	}
	switch {
	case !found && !inHead:
		return Create, nil, nil
	case found && inHead && sameFile(path, existing, data) && sameFile(path, committed, data):
		return Same, existing, nil
	case !inHead:
		return Create, existing, nil
	}
	return Update, existing, nil
}

// sameFile reports whether a file needs no rewrite. Managed files are compared by their parsed values, because the
// operator and helmfile format them differently, and the header changes with unrelated settings.
func sameFile(path string, a, b []byte) bool {
	if yamltext.SameText(a, b) {
		return true
	}
	place, _ := layout.Parse(path)
	if v, ok := place.(layout.Values); !ok || v.Layer != layout.Managed {
		return false
	}
	body, _, intact := valuefile.ReadManaged(a)
	other, _, otherIntact := valuefile.ReadManaged(b)
	return intact && otherIntact && (yamltext.SameText(body, other) || valuesinput.SameMeaning(body, other))
}

var _ Managed = release.Managed{}
