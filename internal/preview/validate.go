package preview

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/relations"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rules of Validate, beside those of the preview's own findings.
const (
	ruleUnavailable = "chart-missing"
	ruleUnchecked   = "app-unchecked"
	ruleAtRisk      = "app-at-risk"
)

// Selection limits Validate to some apps. The zero value selects all.
type Selection struct {
	// Paths holds files and folders of the repo. They select the apps that read them, beside the apps of Request.Apps.
	Paths []string
	// Names, if it has any, selects only the apps that a report lists by these names. The name of a source, such as
	// shop:redis, selects its app. It may have names that no app has.
	Names []string
	// OnlyAddOns leaves out all but the add-ons of a values repo, whose other apps and files have checks of their own.
	OnlyAddOns bool
	// OnlyChanged leaves out the apps that have the same input in the base.
	OnlyChanged bool
	// WithProjects lets OnlyChanged keep the apps whose AppProject has changed.
	WithProjects bool
	// MayLackCharts makes a chart or a repo that is not available a warning.
	MayLackCharts bool
}

// Validation is what Validate has found and checked.
type Validation struct {
	// Apps holds all apps of the work tree, also those that are not selected. They can be rendered until it is closed.
	*Apps
	Entries []Entry
	// Definitions finds the CRDs that the objects were judged by.
	Definitions dryrun.Definitions
	// Checked lacks the apps that could not be rendered here, which Unchecked counts.
	Checked   []finding.Unit
	Unchecked int
	// Others counts the apps of the map that are not known, if the whole repo was checked. It is 0 if those were checked in place of known ones.
	Others  int
	Objects syncrisk.Counts
}

// Entry holds the findings about one app.
type Entry struct {
	// Pair is nil if the app was not compared at all.
	Pair *graph.Pair
	// IsSelected is false for an app that only has an entry because a selected one breaks it.
	IsSelected bool
	// IsChecked is false if the app cannot be rendered here.
	IsChecked bool
	Findings  []Finding
	// Hide masks the secrets of the app in a text. It is nil if Pair is.
	Hide func(string) string
}

// Finding is a finding with what it is about.
type Finding struct {
	finding.Finding
	Subject
}

// Validate reports as findings what Run would say if each selected app of the work tree were new. The caller must call Close.
func Validate(ctx context.Context, repo *source.Repo, request Request, selection Selection) (*Validation, error) {
	request.LongNames = true
	request.KeysChecked = true // Without an earlier state, no key is new.
	// An app often has the name of its folder.
	request.FetchFor = slices.Concat(request.Apps, selection.Paths, selection.Names)
	request.checksChange = selection.OnlyChanged
	request.followsProjects = selection.OnlyChanged && selection.WithProjects
	if !selection.OnlyChanged {
		request.Assumed = slices.Concat(selection.Paths, selection.Names)
		request.mayCheckAssumed = len(request.Apps)+len(selection.Names) == 0
	}
	isWhole := !selection.OnlyChanged && !selection.OnlyAddOns && len(request.FetchFor) == 0
	request.checksParents = isWhole
	isSelected := map[string]bool{}
	request.isNew = func(p *graph.Pair, changedProjects map[string]bool) bool {
		isSelected[p.Name()] = selection.has(p, request.Apps, changedProjects)
		return isSelected[p.Name()]
	}
	v := &Validation{Apps: &Apps{Workers: request.Workers, borrowsWorkers: request.Workers != nil}}
	if !v.borrowsWorkers {
		v.Workers = runner.New(request.Worker)
	}
	described := map[string]*description{}
	request.described = func(run Request, found *assume.Map, pairs []*graph.Pair, descriptions []*description, definitions dryrun.Definitions) {
		if v.Map != nil { // A second comparison is for an older Argo CD.
			return
		}
		v.Map = found
		v.ArgoCD = run.Cluster.ArgoCD
		v.Pairs = pairs
		v.Definitions = definitions
		for _, c := range descriptions {
			described[entryKey(c.App)+c.Application] = c
		}
	}
	report, err := runWith(ctx, repo, request, v.Workers)
	if err != nil {
		v.Close()
		return nil, err
	}
	isBesideKnownApps := isWhole && len(v.Map.Deployed()) > 0
	if isBesideKnownApps {
		v.Others = len(group.Where(v.Map.Others(), func(p *graph.Pair) bool { return !isOfAssumedParent(p) || !isSelected[p.Name()] }))
	}
	v.addUnparsed(selection, isWhole)
	for _, a := range report.Apps {
		switch c := described[entryKey(a)+a.Application]; {
		case selection.OnlyAddOns && (c == nil || c.Pair.IsOnDemand()):
		case c == nil && a.IsFile():
			v.addUnread(a, selection)
		case isBesideKnownApps && c != nil && isOfAssumedParent(c.Pair) && a.Result == result.Failed:
			v.add(ctx, asUnchecked(a), c, selection)
		case isSelected[a.Name], a.Result != result.NotCompared: // An app that is not selected has an entry if a selected one breaks it.
			v.add(ctx, a, c, selection)
		}
	}
	return v, nil
}

// selectAsNew takes the pairs that Validate selects for new ones.
func (r Request) selectAsNew(ctx context.Context, found *assume.Map, pairs []*graph.Pair) {
	var changedProjects map[string]bool
	if r.followsProjects {
		changedProjects = relations.ChangedProjects(ctx, found.Graph, pairs)
	}
	graph.SelectAsNew(pairs, func(p *graph.Pair) bool { return r.isNew(p, changedProjects) })
}

// isOfAssumedParent reports whether a pair is an Application that an app renders which is only assumed on demand.
func isOfAssumedParent(p *graph.Pair) bool { return p.IsOnDemand() && p.Owner != nil && !p.IsSet() }

// asUnchecked returns the entry of an app that fails to render as that of an app which was not checked. The real Application of its
// parent may give it the value that it lacks.
func asUnchecked(a result.App) result.App {
	cause := "the app does not render with the values that were guessed for its parent chart"
	if i := slices.IndexFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == result.RuleFailed }); i >= 0 {
		cause += ": " + a.Findings[i].WithRemark("").Message
	}
	a.SetReason(finding.WithNext(errors.New(cause), "pass the Application of the parent chart with -f"))
	a.Findings = nil
	return a
}

// addUnparsed warns of each selected file that looks like an Application or an ApplicationSet, and that no app stands for because it
// is not YAML.
func (v *Validation) addUnparsed(selection Selection, isWhole bool) {
	named := changeset.Paths{}
	named.Add(selection.Paths...)
	for _, file := range v.Map.Unparsed() {
		isChanged := selection.OnlyChanged && v.Map.Changes.Touch(file.File)
		if isWhole || isChanged || named.Covers(file.File) {
			f := finding.Finding{Rule: ruleUnchecked, Severity: finding.Warning, File: file.File, Line: file.Line}
			f.Message, f.Next = "not checked: "+graph.UnparsedCause, graph.UnparsedAdvice
			v.Entries = append(v.Entries, Entry{Findings: []Finding{{Finding: f}}})
		}
	}
}

// addUnread warns of a changed file that an app may deploy, and that no app of the map reads. It does the same for an assumed app that
// does not render without its Application.
func (v *Validation) addUnread(a result.App, selection Selection) {
	named := changeset.Paths{}
	named.Add(selection.Paths...)
	if a.Reach != result.Reached || a.Reason == "" || (len(named) > 0 && !named.Covers(a.File)) {
		return
	}
	f := notChecked(a, true)
	f.File = a.File
	if a.IsAssumed {
		v.Unchecked++
	}
	v.Entries = append(v.Entries, Entry{Findings: []Finding{{Finding: f}}})
}

// has reports whether a pair is selected. graph.Select has marked the pairs of the named apps.
func (s Selection) has(p *graph.Pair, names []string, changedProjects map[string]bool) bool {
	if s.OnlyAddOns && !p.IsAddOn() {
		return false
	}
	if len(s.Names) > 0 {
		return slices.ContainsFunc(s.Names, func(name string) bool { return name == p.Name() || strings.HasPrefix(name, p.Name()+":") })
	}
	isChanged := !p.SameInput() || !p.SameSpec() || (p.After.MayBeReached() && !p.IsShownByOthers())
	hasChangedProject := p.After.App != nil && !p.After.Guessed && changedProjects[p.After.App.Project()]
	isAffected := isChanged || hasChangedProject
	if s.OnlyChanged && !isAffected && !p.After.ChangesUnderOtherURL() {
		return false
	}
	if len(names)+len(s.Paths) == 0 {
		return true
	}
	isNamed := len(names) > 0 && p.Interest == graph.Selected
	isNamedLikePath := slices.Contains(s.Paths, p.After.Name) // A folder can have the name of an app that does not read it.
	return isNamed || isNamedLikePath || readsAny(p.After, s.Paths)
}

// readsAny reports whether a node has its manifest or one of its inputs at, above or below one of some paths.
func readsAny(n *graph.Node, paths []string) bool {
	inputs := []string{n.File}
	for _, reader := range n.Readers() {
		inputs = append(inputs, reader.Paths...)
	}
	read, named := changeset.Paths{}, changeset.Paths{}
	read.Add(inputs...)
	named.Add(paths...)
	return slices.ContainsFunc(paths, read.Covers) || slices.ContainsFunc(inputs, named.Covers)
}

// add records the entry of one app, whose description can be nil. A finding without a place gets that of the Application.
func (v *Validation) add(ctx context.Context, a result.App, c *description, selection Selection) {
	if c != nil {
		a = withDoubtOfRepo(a, c.Pair.After)
	}
	entry := Entry{IsChecked: a.Reason == ""}
	if c != nil {
		entry.Pair = c.Pair
		entry.IsSelected = c.Pair.Interest == graph.Selected
		entry.Hide = c.mask.Hide
		entry.Findings = c.findingsWithSubjects(ctx, a)
	}
	isAssumed := c != nil && c.Pair.IsOnDemand()
	isCounted := v.Others == 0 || c == nil || assume.IsKnownApp(c.Pair) || isOfAssumedParent(c.Pair)
	if entry.IsChecked {
		if isCounted {
			v.Checked = append(v.Checked, finding.Unit{App: a.Name, File: a.File})
		}
		v.Objects.Add(a.Judged)
		if a.Result == result.Failed {
			v.Objects.FailedRenders++
		}
	} else {
		if isCounted {
			v.Unchecked++
		}
		entry.Findings = append(entry.Findings, Finding{Finding: notChecked(a, selection.MayLackCharts || isAssumed)})
	}
	for i := range entry.Findings {
		f := &entry.Findings[i]
		f.App = a.Name
		if f.File == "" {
			f.File, f.Line = a.File, a.Line
		}
		if isAssumed && c.Pair.Root().StandsFor == nil && f.Severity == finding.Error {
			f.Next = cmp.Or(f.Next, "correct it") + "; " + finding.Prose(result.IgnoreAdvice(c.Pair.Root().Name()))
		}
	}
	v.Entries = append(v.Entries, entry)
}

// withDoubtOfRepo marks an app as not checked if the server's copy of this repo may have been rendered in place of the work
// tree. If the app's files have changed here, that counts like a missing chart.
func withDoubtOfRepo(a result.App, n *graph.Node) result.App {
	doubt := n.DoubtOfRepo()
	if a.Cause == result.CauseUnavailable {
		doubt = n.OtherURL()
	}
	if doubt != nil {
		a.SetReason(doubt)
	}
	if n.ChangesUnderOtherURL() {
		a.Cause = result.CauseUnavailable
	}
	return a
}

// findingsWithSubjects returns the findings and the risks of the app's entry in the report, which has the masks of all apps.
func (c *description) findingsWithSubjects(ctx context.Context, a result.App) (found []Finding) {
	manifests := &manifestFinder{node: c.After.Node}
	add := func(subject Subject, findings ...finding.Finding) {
		for _, f := range findings {
			if len(subject.Field) > 0 {
				f.Identity = sha256.Sum256([]byte(dryrun.Identity(subject.Object, subject.Field)))
			}
			found = append(found, manifests.place(ctx, Finding{Finding: f, Subject: subject}))
		}
	}
	for i, f := range a.Findings {
		add(c.subjects[i], f)
	}
	for _, r := range a.Risks {
		field, _ := values.ParsePath(r.Detail) // A list of several fields has no one line.
		add(Subject{Object: c.After.Tree, Field: field}, findingsOf("the Application", r)...)
	}
	for i, o := range a.Objects {
		plain := c.synced.Objects[i]
		for j, r := range o.Risks {
			if r.Kind == syncrisk.Immutable && c.Pair.Before != nil { // Only the preview judges an update.
				continue
			}
			subject := Subject{Object: plain.After}
			if paths := plain.Risks[j].Paths; len(paths) > 0 {
				subject.Field = paths[0]
			}
			add(subject, findingsOf(phrase.Named(o.Kind, o.Name), r)...)
		}
	}
	return found
}

func notChecked(a result.App, mayLackCharts bool) finding.Finding {
	f := finding.Finding{Rule: ruleUnchecked, Severity: finding.Warning, Message: "not checked: " + a.Why(), Next: a.Next}
	if a.Cause == result.CauseUnavailable && !mayLackCharts {
		f.Rule = ruleUnavailable
		f.Severity = finding.Error
		f.Next = finding.JoinAdvice(", or ", f.Next, "pass --skip-charts to check only the other apps")
	}
	return f
}

// findingsOf returns the finding for a risk of a new object, or none if the risk is only that of a change.
func findingsOf(subject string, r syncrisk.Risk) []finding.Finding {
	f := finding.Finding{Rule: ruleAtRisk, Severity: finding.Warning, Next: r.Next, NamesObject: true}
	f.Message = phrase.Join(": ", subject, r.Detail, r.Reason)
	if r.Condition != "" {
		f.Message += " (" + r.Condition + ")"
	}
	switch r.Kind {
	case syncrisk.Refused, syncrisk.Immutable:
		f.Rule = dryrun.RuleRefused
		if r.FailsSync() || r.Condition == result.IfDeployed {
			f.Severity = finding.Error
		}
	case syncrisk.BrokenReference, syncrisk.PodSecurity, syncrisk.LimitRange, syncrisk.BreakingCRD:
	default:
		return nil
	}
	return []finding.Finding{f}
}
