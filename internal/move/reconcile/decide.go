package reconcile

import (
	"context"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// decision holds the state of an App while it is planned.
type decision struct {
	App
	*planner
	id      app.ID
	release release.Release
	file    *applicationFile // nil if the repo has none
	version string           // the chart revision that the platform wants; "" if unknown
	fields  []values.Leaf    // the other fields of the Application that the operator has written
	custom  *values.Document // the custom file, if it has values
	managed *values.Document // the new managed values, once they are planned
	hidden  []hiddenValue
	// withNewDefault holds the shown keys of the overrides that have got the change of their default in the new chart.
	withNewDefault []string
}

// run plans one release, and checks that plan.
func (d *decision) run(ctx context.Context) error {
	if slices.Contains(d.dormant, d.id) {
		return d.planPlaceholder(ctx)
	}
	if err := d.decide(ctx); err != nil {
		return err
	}
	if err := d.checkUserFiles(); err != nil {
		return err
	}
	if err := d.guardApplication(ctx); err != nil {
		return err
	}
	if err := d.decideUnattended(ctx); err != nil {
		return err
	}
	if err := d.followOverrides(ctx); err != nil {
		return err
	}
	return d.review(ctx)
}

// review checks the planned files against the app's chart.
func (d *decision) review(ctx context.Context) error {
	writesFiles := d.Action == Add || d.Action == Update
	if d.in.Reviewer == nil || !writesFiles {
		return nil
	}
	findings, err := d.in.Reviewer.Review(ctx, d.id, d.changes)
	for _, f := range findings {
		if f.Rule != overridestate.RuleStale || !slices.Contains(d.withNewDefault, f.Path) {
			d.add(f)
		}
	}
	return err
}

// decide plans one release. It sets no action for apl-operator, teams and artifacts that do not move as apps, or for a
// disabled release without an Application file. It returns an error only if the repo cannot be read.
func (d *decision) decide(ctx context.Context) error {
	reason, excluded := d.in.Config.Excluded(d.id)
	_, listed := d.in.Registry.Get(d.id)
	switch {
	case !listed && d.applied == nil:
		return nil // warnOfOrphans reports it
	case liveapps.IsOperator(d.id), app.IsTeam(d.id.Namespace), d.inlineArtifacts() && !d.withArtifacts:
		return nil
	case excluded:
		d.Action, d.Reason = Skipped, "excluded by "+layout.ConfigFile+": "+reason
		return nil
	case d.skipArtifactsWithSecret():
		return nil
	}
	if asManifests, err := d.hasManifests(); err != nil || asManifests {
		return err
	}
	if d.applied != nil {
		return d.followOperator(ctx)
	}
	on := d.release.Present()
	if d.checkGate(on) {
		return nil
	}
	if on && strings.HasPrefix(d.release.Chart, chartsPrefix) && (!fs.ValidPath(d.chartPath()) || d.chartPath() == ".") {
		d.block(ruleCharts, fmt.Sprintf("invalid chart path %q in the registry", d.release.Chart),
			"regenerate the registry with helmfile")
		return nil
	}
	switch {
	case on && d.file == nil, on && d.hasPlaceholder():
		return d.planAdd(ctx)
	case on:
		return d.planUpdate(ctx)
	case d.file != nil:
		return d.planRemove()
	}
	return nil
}

// planAdd plans the files of an enabled app that has no Application file. An existing custom file shows that the app
// was migrated before. Without a custom file, the app must be confirmed as new, or its live overrides could be lost.
func (d *decision) planAdd(ctx context.Context) error {
	_, known, err := d.readOrFollow(layout.CustomFile(d.id))
	if err != nil {
		return err
	}
	accepted := d.options.AcceptAll || slices.Contains(d.options.Accept, d.id)
	switch {
	case d.in.Live[d.id] && !known:
		d.skipNotMigrated()
		return nil
	case !known && !accepted && d.in.Live == nil:
		d.Action, d.Reason = Skipped, "not in git: new, or not migrated yet"
		d.add(finding.Finding{Rule: ruleNew, Severity: finding.Warning,
			Message: "the app is enabled but has no files: it is new, or not migrated yet",
			Next: "run " + finding.Command("kubectl apl migrate", d.id.String()) +
				" to keep its values; if it is new, pass --accept-new=" + finding.Prose(d.id.String())})
		return nil
	}
	d.Action, d.Reason = Add, "enabled"
	if blocked, err := d.blockIfFileConflict(); blocked || err != nil {
		return err
	}
	inline, form := d.template()
	if inline == nil {
		d.block(ruleCharts, "cannot determine the charts repo, chart version or values repo",
			"set --charts-repo-url, --revision, --values-repo-url and --values-revision")
		return nil
	}
	if form.ValuesRepoURL == "" || argocd.RedactURL(form.ValuesRepoURL) != form.ValuesRepoURL {
		d.block(ruleCharts, "cannot determine a values repo URL without credentials", "run "+
			finding.Command("kubectl apl migrate", d.id.String(), "--values-repo-url", "URL"))
		return nil
	}
	object, _, err := inline.Build(form)
	if err != nil {
		d.block(ruleOtherFile, err.Error(), "")
		return nil
	}
	text, err := values.Marshal(object)
	if err != nil {
		return fmt.Errorf("write the Application of %s: %w", d.id, err)
	}
	for _, f := range d.scanner.Object(d.id, layout.ApplicationFile(d.id), object) {
		d.add(f)
	}
	if err := d.planValues(ctx); err != nil {
		return err
	}
	var existing []byte
	if d.hasPlaceholder() {
		existing = d.file.text
	}
	d.write(layout.ApplicationFile(d.id), existing, text, "")
	return nil
}

// template returns the inline Application from which to build a missing Application file, and the values repo for that
// file. The Application is nil if a repo or a revision is unknown.
func (d *decision) template() (*argocd.Application, argocd.Form) {
	form := d.form
	form.ID = d.id
	if d.applied != nil {
		written, _ := d.applied.Get(d.id)
		if live, moved := written.Live.InNewForm(); moved && d.in.ValuesRepo.URL == "" {
			return written.Inline, live
		}
		return written.Inline, form
	}
	if d.chartPath() == "" || d.charts == "" || form.ValuesRepoURL == "" || form.ValuesRevision == "" || d.version == "" {
		return nil, form
	}
	return argocd.Made(d.id, d.charts, d.chartPath(), d.version), form
}

func (d *decision) skipNotMigrated() {
	d.Action, d.Reason = Skipped, "live, but not migrated yet"
	d.add(finding.Finding{Rule: ruleNew, Severity: finding.Warning, Message: "the app is live, but not migrated yet",
		Next: finding.Command("kubectl apl migrate", d.id.String())})
}

// chartsPrefix is the prefix of local chart paths in the registry, which are relative to the helmfile.
const chartsPrefix = "../"

// chartPath returns the chart's folder in its repo, or "" for a chart from a Helm repository.
func (d *decision) chartPath() string {
	if path, isFolder := strings.CutPrefix(d.release.Chart, chartsPrefix); isFolder {
		return path
	}
	return ""
}

// planUpdate brings the files of an app up to date.
func (d *decision) planUpdate(ctx context.Context) error {
	d.Action, d.Reason = Same, "up to date"
	if d.file.application == nil {
		return d.blockInvalidFile()
	}
	if d.blockIfNameClash() {
		return nil
	}
	if err := d.planValues(ctx); err != nil {
		return err
	}
	d.readFields()
	return d.planChart()
}

// blockInvalidFile blocks an app whose Application file is invalid. It returns the error if it could not be read.
func (d *decision) blockInvalidFile() error {
	if d.file.unreadable != nil {
		return d.file.unreadable
	}
	d.block(ruleOtherFile, "cannot read the Application file", finding.Prose("fix "+d.file.path))
	return nil
}

// planChart sets the chart in the Application file to the platform's version, as the operator does, and the fields
// of readFields. It keeps a chart from another repo, because a user chose that chart.
func (d *decision) planChart() error {
	source, err := d.file.application.ChartSource()
	if err != nil {
		d.block(ruleOtherFile, err.Error(), finding.Prose("fix "+d.file.path))
		return nil
	}
	ownChart := source.Path == "" || source.RepoURL != d.charts || !strings.HasPrefix(d.release.Chart, chartsPrefix)
	if d.applied == nil && (d.version == "" || ownChart) { // with d.applied, followOperator checked the repo
		return d.planApplicationFile(d.file.text, reasonUncommitted)
	}
	text, rewritten, err := d.updated(d.file.text)
	if err != nil {
		d.block(ruleOtherFile, err.Error(), finding.Prose("fix "+d.file.path))
		return nil
	}
	if !argocd.SameRevision(source.TargetRevision, d.version) {
		d.inputs = append(d.inputs, valuefile.Inputs{Version: source.TargetRevision}.Changed(valuefile.Inputs{Version: d.version})...)
	}
	if rewritten {
		d.add(finding.Finding{Rule: ruleOtherFile, Severity: finding.Warning, File: d.file.path,
			Message: "the file is rewritten and loses its comments"})
	}
	reason := reasonChart
	if d.version == "" || source.Path == d.chartPath() && argocd.SameRevision(source.TargetRevision, d.version) {
		reason = reasonFields
	}
	if err := d.planApplicationFile(text, reason); err != nil {
		return err
	}
	return d.planUncommittedChart()
}

// planApplicationFile writes the Application file if text differs from it, or if HEAD lacks it. It leaves other
// uncommitted edits of a tracked file for the user to commit.
func (d *decision) planApplicationFile(text []byte, reason string) error {
	committed, err := d.inHead(d.file.path)
	if err != nil {
		return err
	}
	if !committed {
		d.scanUncommitted(d.file.path, text)
	}
	switch {
	case !yamltext.SameText(d.file.text, text):
		d.write(d.file.path, d.file.text, text, reason)
	case !committed:
		d.write(d.file.path, d.file.text, text, reasonUncommitted)
	}
	return nil
}

// inHead reports whether HEAD has a file. It is always true with Options.WorkTree, which makes no commit.
func (d *decision) inHead(path string) (bool, error) {
	if d.options.WorkTree {
		return true, nil
	}
	_, found, err := d.in.Repo.HeadFile(path)
	if err != nil {
		return false, &readError{path, err}
	}
	return found, nil
}

// planRemove deletes the Application file of a disabled app. It blocks the app if the Application is unprotected,
// because Argo CD would then delete it with its resources, or if the file also defines other objects.
func (d *decision) planRemove() error {
	d.Action, d.Reason = Remove, "disabled"
	if d.file.application == nil {
		return d.blockInvalidFile()
	}
	if !d.file.application.Protected() {
		d.block(ruleRemoved, "the app is disabled and unprotected: removing its file would delete its resources",
			finding.Advicef("set the annotation %s: %s in %s, sync, and retry",
				argocd.SyncOptionsAnnotation, d.file.application.Protection(), d.file.path))
		return nil
	}
	if hasMoreDocuments(d.file.text) {
		d.block(ruleOtherFile, "the app is disabled, but its Application file has other resources",
			finding.Prose("move the rest of "+d.file.path+" to separate files"))
		return nil
	}
	if d.in.Gate != nil {
		if on, known, why := d.in.Gate(d.id); known && !on {
			d.Reason = "disabled: " + why
		}
	}
	d.changes = append(d.changes, gitrepo.Change{Path: layout.ApplicationFile(d.id), Delete: true})
	d.Files = append(d.Files, File{Path: layout.ApplicationFile(d.id), Change: DeleteFile})
	d.add(finding.Finding{Rule: ruleRemoved, Severity: finding.Info, File: layout.ApplicationFile(d.id),
		Message: "a running apl-operator deletes a disabled app with its data; its value files stay in git",
		Next:    "if the Application is still there once the commit is synced: " + finding.Command("kubectl apl remove", d.id.String())})
	return nil
}

// write adds a file change to the plan. existing is nil for a new file.
func (d *decision) write(path string, existing, data []byte, reason string) {
	change := UpdateFile
	if existing == nil {
		change = CreateFile
	}
	d.changes = append(d.changes, gitrepo.Change{Path: path, Data: data})
	d.Files = append(d.Files, File{Path: path, Change: change})
	if d.Action == Same {
		d.Action, d.Reason = Update, reason
	}
}

func (d *decision) block(rule, message string, next finding.Advice) {
	d.add(finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next})
}

// add records a finding. An error blocks the app, and none of its files are written.
func (d *decision) add(f finding.Finding) {
	f.App = d.App.App
	d.Findings = append(d.Findings, f)
	if f.Severity == finding.Error && d.Action != Blocked {
		d.Action, d.Reason = Blocked, strings.TrimPrefix(f.Path+": ", ": ")+f.Message
	}
}
