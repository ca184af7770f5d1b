package overridestate

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// State is whether an override still does what its author meant.
type State string

// The states.
const (
	OK        State = "ok"
	Following State = "following" // Its edits are made again whenever the platform changes the value.
	Stale     State = "stale"     // The managed value has changed since the override was written or kept.
	Conflict  State = "conflict"  // A followed edit no longer fits.
	Dead      State = "dead"      // The chart does not read the key.
	Idle      State = "idle"      // The chart reads the key, but it reaches no object now.
	Redundant State = "redundant" // It equals what applies without it.
	Reverted  State = "reverted"  // apl-operator undoes it in every round.
	Invalid   State = "invalid"   // It breaks the chart's schema, a template or an object, so that the app cannot sync.
	Unknown   State = "unknown"   // The history or the chart is missing.
)

// The rules of the findings.
const (
	RuleStale     = "custom-hides-update"
	RuleConflict  = "override-conflict"
	RuleConsole   = "override-in-console"
	RuleDead      = "custom-without-effect"
	RuleIdle      = "override-idle"
	RuleRedundant = "override-redundant"
	RuleReverted  = "override-reverted"
	RuleUnknown   = "override-unknown"
	RuleParse     = "overrides-parse"
	ruleRefused   = "values-refused"
	ruleSecret    = "values-secret"
)

// App is what the states of an app's overrides depend on.
type App struct {
	ID app.ID
	// Managed and Custom must not be nil.
	Managed, Custom *values.Document
	Choices         Choices
	Past            Past
	// Chart is nil if the chart was not loaded. An override that would be dead or ok is then unknown.
	Chart *Chart
	// FindIdle picks out the keys that reach no object. It renders the app, and may be nil.
	FindIdle func(keys []values.Path) []IdleKey
	// FindInvalid returns the keys for which the app cannot sync. It renders the app, and may be nil.
	FindInvalid func() []InvalidKey
	// Trace tells which values the messages must not quote. If it is nil, they quote nothing that looks generated.
	Trace secretvalues.Tracer
	// WarningsOnly leaves the state unknown where the history could only lead to a note. That saves reading it.
	WarningsOnly bool

	// Only Load sets these two. raw holds the managed values that come from the console.
	raw []rawvalues.Raw
	// isUncommitted reports whether the custom file has other values than in the last commit.
	isUncommitted func() bool
}

// Chart is what an app's chart says about its overrides.
type Chart struct {
	// Without returns the values that the templates see without the custom file, which must not be modified. It is
	// slow, and an override of a managed value does not need it.
	Without func() map[string]any
	// Unread has a finding for each key that the chart does not read, with the likely name as its next step.
	Unread []finding.Finding
}

// Override is a leaf of a custom file or a removed key, with its state. Why and Next are free of secrets.
type Override struct {
	values.Leaf
	// IsRemoval is true for a key that overrides.yaml removes. It has no value.
	IsRemoval bool
	State     State
	// Why explains the state, and Next is the command that answers it.
	Why  string
	Next finding.Advice
	// Severity is that of its finding, or "" if there is nothing to report.
	Severity finding.Severity
}

// NeedsAttention reports whether someone should answer the override's state.
func (o Override) NeedsAttention() bool { return o.Severity == finding.Warning }

// judge finds the states of one app's overrides.
type judge struct {
	App
	detector *secret.Detector
	masker   func() *mask.Masker // It is slow, and most overrides do not need it.
	// secretKeys returns the custom keys that reach a Secret. It needs a Trace.
	secretKeys func() mask.Contents
	traced     int
}

func (a App) newJudge(detector *secret.Detector) *judge {
	masker := sync.OnceValue(func() *mask.Masker { return mask.New(detector, a.Managed.Values, a.Custom.Values) })
	secretKeys := sync.OnceValue(func() mask.Contents { return a.Trace.Keys(a.Managed.Values, a.Custom.Values) })
	return &judge{App: a, detector: detector, masker: masker, secretKeys: secretKeys}
}

// Overrides returns the app's overrides, sorted by key.
func (a App) Overrides(ctx context.Context, detector *secret.Detector) []Override {
	return a.newJudge(detector).overrides(ctx)
}

func (j *judge) overrides(ctx context.Context) (all []Override) {
	for _, leaf := range values.Leaves(j.Custom.Values, nil) {
		if len(leaf.Path) > 0 {
			o := j.state(ctx, leaf)
			o.Leaf = leaf
			all = append(all, o)
		}
	}
	for _, key := range j.Choices.For(j.Custom.Values).Removed() {
		o := j.removal(key)
		o.Path = key
		o.IsRemoval = true
		all = append(all, o)
	}
	slices.SortStableFunc(all, func(a, b Override) int { return a.Path.Compare(b.Path) })
	j.markInvalid(all)
	j.markIdle(all)
	return all
}

// state returns the state of one override. The first state that applies wins.
func (j *judge) state(ctx context.Context, leaf values.Leaf) Override {
	key := leaf.Path
	if reverted, isReverted := j.reverted(leaf); isReverted {
		return reverted
	}
	if dead, isDead := j.dead(key); isDead {
		return dead
	}
	if j.followsDefault(ctx, leaf) {
		return j.followedDefault(leaf)
	}
	if j.followsPlatform(ctx, key) {
		return j.followed(ctx, leaf)
	}
	managed := values.At(j.Managed.Values, key)
	keptDigest, isKept := j.Choices.keep[key.String()]
	if keptDigest == digestOf(managed) { // The managed value has not changed since the user ran --keep.
		return j.unlessChartIsMissing(Override{State: OK, Why: "it replaces the whole value, as chosen with --keep"})
	}
	if file := rawvalues.FileOf(j.raw, key); file != "" && same(managed, leaf.Value) {
		const next = "to remove the override, first remove the key from the app's Raw values in the web console"
		return j.unlessChartIsMissing(Override{State: OK, Why: "the same value is also set in the web console, which stores it in " + file, Next: next})
	}
	if redundant, isRedundant := j.redundant(leaf); isRedundant && !isKept {
		return redundant
	}
	if j.WarningsOnly && !IsMergeable(leaf.Value) { // The history could only lead to a note, so do not read it.
		return Override{State: Unknown}
	}
	// origin.Managed is the managed value at the time when the override was written.
	origin := j.Past.Origin(ctx, key, leaf.Value)
	switch {
	case !same(origin.Managed, managed) && !same(managed, leaf.Value):
		return j.stale(leaf, "the platform", origin.Managed, managed)
	case !origin.IsExact:
		return j.withoutHistory(leaf)
	}
	if IsMergeable(leaf.Value) && !same(managed, leaf.Value) {
		if before, hides := j.hiddenSince(key, origin); hides {
			return j.stale(leaf, "the platform", before, managed)
		}
	}
	return j.unlessChartIsMissing(Override{State: OK})
}

// unlessChartIsMissing returns o if the chart is loaded, and the state Unknown otherwise.
func (j *judge) unlessChartIsMissing(o Override) Override {
	if j.Chart == nil {
		return Override{State: Unknown, Why: "without the chart, it is not known whether the key is read", Next: "pass --charts DIR, or --fetch"}
	}
	return o
}

// withoutHistory returns the state Unknown, for an override whose git history is missing.
func (j *judge) withoutHistory(leaf values.Leaf) Override {
	o := Override{
		State: Unknown,
		Why:   "cannot tell whether the platform has changed this value since you overrode it, because " + ErrNoHistory.Error(),
		Next:  "use a clone with the whole history: " + finding.Command("git fetch --unshallow"),
	}
	if j.isListOrTextOverManaged(leaf) {
		o.Severity = finding.Info // Only such an override is worth reporting, because its history could reveal a warning.
	}
	return o
}

// isListOrTextOverManaged reports whether an override is a list or a multi-line text for a key that the platform sets too.
func (a App) isListOrTextOverManaged(leaf values.Leaf) bool {
	managed := values.At(a.Managed.Values, leaf.Path)
	return IsMergeable(leaf.Value) && !treediff.IsAbsent(managed)
}

// dead reports whether key is at or below a key that the chart does not read. If so, it also returns the state Dead.
func (j *judge) dead(key values.Path) (Override, bool) {
	if j.Chart == nil {
		return Override{}, false
	}
	for _, f := range j.Chart.Unread {
		if unread := keyOf(f.Path); len(unread) > 0 && key.HasPrefix(unread) {
			newKey := cmp.Or(likelyName(unread, f.Next), "NEW") // The finding's advice may suggest the right spelling.
			shown := finding.ShellQuote(f.Path + "=" + newKey)
			return Override{
				State: Dead, Severity: finding.Warning, Why: "the chart does not read " + phrase.Named("the key", f.Path) + "; " + f.Next.String(),
				Next: j.commandWith("--rename "+shown) + ", or --unset",
			}, true
		}
	}
	return Override{}, false
}

// redundant reports whether an override equals the value that would apply without it: the managed value, or else the chart's
// default. If so, it also returns the state Redundant.
func (j *judge) redundant(leaf values.Leaf) (Override, bool) {
	o := Override{State: Redundant, Why: "the override is the same as the value that the platform sets"}
	below := values.At(j.Managed.Values, leaf.Path)
	mayRepeatDefault := j.Chart != nil && leaf.Value != nil // A null deletes a default, even one that is null.
	if treediff.IsAbsent(below) && mayRepeatDefault {
		withoutOverrides := j.Chart.Without()
		below = values.At(withoutOverrides, leaf.Path)
		o.Why = "the override is the same as the chart's default"
		o.Severity = finding.Info // Only this case is reported. The rule shadowed-managed covers a repeated managed value.
	}
	if !same(below, leaf.Value) {
		return Override{}, false
	}
	o.Next = j.command("--unset", j.shownKey(leaf))
	return o, true
}

// followed returns the state of an override that follows the platform. The state is Following if the user's edits, applied
// to today's managed value, give the override. Otherwise it is Conflict, or Unknown if the history is missing.
func (j *judge) followed(ctx context.Context, leaf values.Leaf) Override {
	m, err := j.Merge(ctx, leaf.Path, values.At(j.Managed.Values, leaf.Path))
	shown := j.shownKey(leaf)
	o := Override{State: Conflict, Severity: finding.Warning}
	switch {
	case len(m.Conflicts) > 0:
		o.Why = "the override conflicts with a platform change, and keeps its own value: " + j.describeConflicts(leaf, m)
		o.Next = j.answers(shown, m)
	case err != nil:
		o = j.withoutHistory(leaf)
		o.Severity = finding.Warning
		o.Why = "it no longer follows the platform: it differs from its recorded edits, and " + err.Error()
	case !same(m.Value, leaf.Value):
		o.Why = "the platform has changed this value, but your override does not contain that change yet"
		o.Next = j.command("--follow", shown) + ", or --keep to stop following"
	default:
		return Override{State: Following}
	}
	return o
}

// stale returns the state Stale, for an override that hides a change of the value underneath it.
// The message names who made the change, such as "the platform".
func (j *judge) stale(leaf values.Leaf, who string, before, after any) Override {
	shown := j.shownKey(leaf)
	o := Override{State: Stale, Severity: finding.Info, Next: j.command("--keep", shown) + ", or --unset"}
	o.Why = who + " " + j.describeChanges(leaf, before, after) + ", but your override blocks that update"
	if IsMergeable(leaf.Value) {
		o.Severity = finding.Warning
		o.Next = j.command("--follow", shown) + ", or use --keep instead of --follow to keep your value as it is"
	}
	return o
}

func (a App) command(flag string, key values.Path) finding.Advice {
	return a.commandWith(flag + " " + finding.ShellQuote(key.String()))
}

func (a App) commandWith(flag string) finding.Advice {
	command := finding.Command("kubectl apl values "+a.ID.String()+" "+flag, "--write")
	if a.isUncommitted != nil && a.isUncommitted() { // An edit that commits starts from the committed file.
		return command.With("--no-commit")
	}
	return command
}

// Findings returns a finding for each override whose state has to be reported.
func (a App) Findings(ctx context.Context, detector *secret.Detector) (findings []finding.Finding) {
	j := a.newJudge(detector)
	for _, o := range j.overrides(ctx) {
		if o.Severity != "" {
			findings = append(findings, j.finding(o))
		}
	}
	return findings
}

func (j *judge) finding(o Override) finding.Finding {
	rule := map[State]string{
		Stale: RuleStale, Conflict: RuleConflict, Dead: RuleDead, Idle: RuleIdle,
		Redundant: RuleRedundant, Reverted: RuleReverted, Unknown: RuleUnknown, Invalid: ruleRefused,
	}[o.State]
	f := finding.Finding{
		Rule: rule, Severity: o.Severity, App: j.ID.String(), File: j.Custom.Name, Path: j.shownKey(o.Leaf).String(),
		Message: o.Why, Next: o.Next,
	}
	f.Line, f.Column = j.Custom.Position(o.Path)
	if o.IsRemoval {
		f.File, f.Line, f.Column = settings.OverridesFile(j.ID), 0, 0
	}
	return f
}

// HiddenDefaults returns a finding for each override that hides a change of the chart's default. before and after are the
// defaults of the old chart and the new chart. It uses neither a.Past nor a.Chart.
func (a App) HiddenDefaults(before, after map[string]any, detector *secret.Detector) (findings []finding.Finding) {
	j := a.newJudge(detector)
	for _, leaf := range values.Leaves(a.Custom.Values, nil) {
		old, now := values.At(before, leaf.Path), values.At(after, leaf.Path)
		_, isMap := leaf.Value.(map[string]any)
		replacesDefault := !isMap && treediff.IsAbsent(values.At(a.Managed.Values, leaf.Path))
		isHidden := replacesDefault && !same(now, leaf.Value) && !isSameImage(leaf, now)
		bothHaveDefault := !treediff.IsAbsent(old) && !treediff.IsAbsent(now)
		defaultChanges := bothHaveDefault && !same(old, now)
		if !isHidden || !defaultChanges {
			continue
		}
		o := j.stale(leaf, "the chart's default", old, now)
		o.Leaf = leaf
		o.Next = "copy the change into the override if you want it"
		findings = append(findings, j.finding(o))
	}
	return findings
}
