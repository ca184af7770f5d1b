package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// These constants limit the parts of a report's first line.
const (
	maxInHeading = 140 // for a path or an image
	maxCause     = 170 // for a message or a reason
)

// isOnlyOldFailure reports whether an entry has nothing to say but that its app still does not render.
func isOnlyOldFailure(a result.App) bool {
	return a.IsOldFailure() && len(a.Risks) == 0 && !finding.HasError(a.Findings)
}

// worstEffect returns the words with which a preview begins, such as "This change deletes the Service shop/web". What breaks or is lost
// comes first, then what is doubtful or unknown, and then what the change simply does.
func worstEffect(apps []result.App) string {
	noEffect := "Nothing changes in the rendered objects"
	if slices.ContainsFunc(apps, isPassedBy) || slices.ContainsFunc(apps, result.App.IsOldFailure) {
		noEffect += " of the apps that could be compared"
	}
	apps = group.Where(apps, func(a result.App) bool { return concernsChange(a) && !isOnlyOldFailure(a) })
	return cmp.Or(
		riskWords(apps, syncrisk.DataLoss, syncrisk.OlderDatabase, syncrisk.NewerDatabase),
		newFailureWords(apps),
		riskWords(apps, syncrisk.Refused, syncrisk.Immutable, syncrisk.BrokenReference),
		riskWords(apps, syncrisk.PodSecurity, syncrisk.LimitRange, syncrisk.Conflict, syncrisk.BreakingCRD, syncrisk.LeavesNodes),
		remainingFailureWords(apps),
		findingWords(apps, "Error", isError),
		findingWords(apps, "Warning", mayFail),
		appWords(apps, func(a result.App) bool { return a.Result == result.Removed }, "removes "),
		riskWords(apps, syncrisk.Prune),
		appWords(apps, func(a result.App) bool { return a.Result == result.Added }, "adds "),
		appWords(apps, func(a result.App) bool { return a.Rendering == result.Repaired }, "fixes the rendering of "),
		unknownWords(apps),
		riskWords(apps, syncrisk.Image, syncrisk.Restart),
		objectWords(apps),
		appWords(apps, func(a result.App) bool { return a.Result == result.Changed }, "updates "),
		noEffect,
	)
}

// andMore returns the words for the first of some effects, and counts the others.
func andMore(first string, count int, noun string) string {
	if count <= 1 {
		return first
	}
	return first + " and " + finding.Count(count-1, "other "+noun)
}

// appWords names the first of the selected apps after a verb, or returns "".
func appWords(apps []result.App, isSelected func(result.App) bool, verb string) string {
	selected := group.Where(apps, isSelected)
	if len(selected) == 0 {
		return ""
	}
	return andMore("This change "+verb+theApp(selected[0].Name), len(selected), "app")
}

// newFailureWords names the first app that the change keeps from rendering, and the cause. It returns "" if there is none.
func newFailureWords(apps []result.App) string {
	i := slices.IndexFunc(apps, result.App.StartsToFail)
	if i < 0 {
		return ""
	}
	verb := "breaks the rendering of "
	if apps[i].MayNotExist {
		verb = "may break the rendering of "
	}
	return withCause(appWords(apps, result.App.StartsToFail, verb), whyNotRendered(apps[i]))
}

func whyNotRendered(a result.App) string {
	if i := slices.IndexFunc(a.Findings, isError); i >= 0 {
		return a.Findings[i].WithRemark("").Message
	}
	return a.Why()
}

// remainingFailureWords names the first app that renders neither before nor after the change, or returns "". The change need not be
// meant for that app, so the words name the changed file that the app reads.
func remainingFailureWords(apps []result.App) string {
	failed := group.Where(apps, func(a result.App) bool { return a.Result == result.Failed })
	if len(failed) == 0 {
		return ""
	}
	first := failed[0]
	words := "This change affects " + theApp(first.Name) + ", which was already broken"
	switch {
	case first.Rendering == result.FailsLess:
		words = "This change fixes one error of " + theApp(first.Name) + ", which is still broken"
	case len(first.Unproven) > 0:
		words = "This change edits " + first.Unproven[0] + " of " + theApp(first.Name) + ", which was already broken"
	}
	if len(failed) > 1 {
		words += " (like " + finding.Count(len(failed)-1, "other app") + ")"
	}
	return withCause(words, whyNotRendered(first))
}

func isError(f finding.Finding) bool { return f.Severity == finding.Error }

// withCause appends a cause to the words of a heading. It leaves out a cause that is too long, because half a sentence explains
// nothing, and the report has the whole cause below.
func withCause(words, cause string) string {
	cause = finding.OneLine(cause)
	if len(cause) > maxCause {
		return words
	}
	return phrase.Join(": ", words, cause)
}

// findingWords quotes the first of the selected findings, or returns "". The meaning of its rule replaces a long message.
func findingWords(apps []result.App, label string, isSelected func(finding.Finding) bool) string {
	for _, a := range apps {
		if i := slices.IndexFunc(a.Findings, isSelected); i >= 0 {
			f := a.Findings[i]
			if len(f.Message) > maxCause {
				f.Message = meaningOf(f)
			}
			return withCause(label+" for "+keyOf(f)+theApp(a.Name), f.Message)
		}
	}
	return ""
}

// keyOf returns words such as `the key "replicas" of `. It returns "" if the finding has no key, or a long one.
func keyOf(f finding.Finding) string {
	if f.Path == "" || len(f.Path) > maxInHeading/2 || f.NamesObject {
		return ""
	}
	return phrase.Named("the key", f.Path) + " of "
}

// unknownWords names the first app or path that the change touches, and that was not compared. It returns "" if there is none.
func unknownWords(apps []result.App) string {
	isUnknown := func(a result.App) bool { return a.Reason != "" && a.MayBeAffected() }
	isUnknownApp := func(a result.App) bool { return isUnknown(a) && !a.IsFile() }
	apps = slices.Concat(group.Where(apps, needsLook), slices.DeleteFunc(slices.Clone(apps), needsLook)) // These give the sign.
	if unknown := group.Where(apps, isUnknownApp); len(unknown) > 0 {
		return withCause(unknownEffect("of this change on "+theApp(unknown[0].Name), len(unknown), "app"), whyNotRendered(unknown[0]))
	}
	paths := appNames(apps, isUnknown)
	if paths == nil {
		return ""
	}
	return unknownEffect(phrase.Named("of the edits to the path", paths[0]), len(paths), "path")
}

// unknownEffect says that the effect is unknown for the first of some apps or paths, and counts the others.
func unknownEffect(first string, count int, noun string) string {
	return "The effect " + andMore(first, count, noun) + " is unknown"
}

// objectWords names the first object that is added or changed, or returns "".
func objectWords(apps []result.App) string {
	var objects []result.Object
	for _, a := range apps {
		objects = append(objects, a.Objects...)
	}
	if objects == nil {
		return ""
	}
	first := objects[max(0, slices.IndexFunc(objects, func(o result.Object) bool { return !relabelledOnly(o) }))]
	words := "This change updates "
	switch first.Change {
	case manifest.Added:
		words = "This change adds "
	case manifest.Removed:
		words = "After this change, Argo CD no longer manages " // It has no risk of pruning, so it stays.
	}
	return andMore(words+theObject(first), len(objects), "object")
}

// theObject names an object in a sentence. A name with a namespace, such as shop/web, needs no quotes.
func theObject(o result.Object) string {
	if o.Namespace == "" {
		return "the " + phrase.Named(o.Kind, o.Name)
	}
	return "the " + objectName(o)
}

// effect is a risk with its app, and with its object unless it concerns the app as a whole.
type effect struct {
	syncrisk.Risk
	app    result.App
	object *result.Object
}

// riskWords describes the first risk of the first kind that the apps have, or returns "".
func riskWords(apps []result.App, kinds ...syncrisk.RiskKind) string {
	for _, kind := range kinds {
		effects := effectsOf(apps, kind)
		if len(effects) == 0 {
			continue
		}
		if kind == syncrisk.Image {
			images := report.Distinct(effects, func(e effect) string { return e.Detail })
			return andMore("This change "+imageWords(effects[0].Detail), len(images), "image")
		}
		first := effects[0]
		if cause := first.cause(); cause != "" { // The cause is that of one object. The line of the risks counts the others.
			return withCause(first.words(), cause)
		}
		objects := group.By(effects, func(e effect) string { return e.app.Name + "\n" + e.subject() })
		if len(objects) > 1 && kind == syncrisk.DataLoss {
			return first.words() + ". It may also delete the data of " + otherOwners(objects[1:])
		}
		return andMore(first.words(), len(objects), "object")
	}
	return ""
}

// otherOwners counts the objects and the whole apps that lose data, as in "1 other object and 2 other apps". Each group of
// losses belongs to one of them.
func otherOwners(losses [][]effect) string {
	var objects, apps int
	for _, same := range losses {
		if same[0].object == nil {
			apps++
		} else {
			objects++
		}
	}
	return phrase.Join(" and ", countIfAny(objects, "other object"), countIfAny(apps, "other app"))
}

// imageWords describes a change of an image so briefly that the new tag fits a heading: "registry.example/team/web:1.0 →
// registry.example/team/web:1.1" becomes "updates the image web:1.0 → 1.1".
func imageWords(change string) string {
	before, after, isReplaced := strings.Cut(shortImages(change), " → ")
	if !strings.Contains(after, "/") {
		before = before[strings.LastIndex(before, "/")+1:]
	}
	before = phrase.Cut(before, maxInHeading/2)
	if !isReplaced {
		return phrase.Named("adds the image", before)
	}
	return "updates the image " + before + " → " + phrase.Cut(after, maxInHeading/2)
}

// effectsOf returns the risks of a kind. Those that are certain come first, and then those of a known object.
func effectsOf(apps []result.App, kind syncrisk.RiskKind) (effects []effect) {
	var ofApps []effect
	for _, a := range apps {
		for _, r := range a.Risks {
			ofApps = append(ofApps, effect{Risk: r, app: a})
		}
		for i, o := range a.Objects {
			for _, r := range o.Risks {
				effects = append(effects, effect{Risk: r, app: a, object: &a.Objects[i]})
			}
		}
	}
	effects = group.Where(append(effects, ofApps...), func(e effect) bool { return e.Kind == kind })
	return slices.Concat(group.Where(effects, effect.isCertain), slices.DeleteFunc(effects, effect.isCertain))
}

// isCertain reports whether a risk has no condition, apart from that of every assumed app.
func (e effect) isCertain() bool { return strings.TrimPrefix(e.Condition, result.IfDeployed) == "" }

func (e effect) subject() string {
	if e.object == nil {
		return "the " + phrase.Named(declaredKind(e.app), cmp.Or(e.app.Application, e.app.Name))
	}
	return theObject(*e.object)
}

// words describes a risk other than a new image, as in "This change may delete the Service shop/web".
func (e effect) words() string {
	will := "will"
	if !e.isCertain() {
		will = "may"
	}
	switch e.Kind {
	case syncrisk.Refused, syncrisk.Immutable:
		return "The sync of " + theApp(e.app.Name) + " " + will + " fail on " + e.refusedPart()
	case syncrisk.PodSecurity:
		return "Pod Security " + will + " reject the new pods of " + e.subjectInApp()
	case syncrisk.LimitRange:
		return "The cluster " + will + " reject the new pods of " + e.subjectInApp()
	case syncrisk.Conflict:
		return "The " + phrase.Named("app", e.app.Name) + " " + will + " compete with another app for " + e.subject()
	}
	verb, rest := e.predicate()
	if !e.isCertain() {
		return "This change may " + verb + " " + rest
	}
	return "This change " + verb + "s " + rest
}

// refusedPart names the object at which a sync stops, and its invalid field. The API server's reason has no subject, as in
// "must be greater than 0".
func (e effect) refusedPart() string {
	field := shortField(e.Detail)
	isAboutWholeObject := slices.Contains([]string{"", "apiVersion", "kind", "metadata.name"}, field)
	if e.Kind == syncrisk.Refused && !isAboutWholeObject {
		return "the field " + field + " of " + e.subject()
	}
	return e.subject()
}

// cause returns why a sync stops or a reference breaks, or "" for another risk.
func (e effect) cause() string {
	switch e.Kind {
	case syncrisk.Immutable:
		return "the change modifies an immutable field"
	case syncrisk.Refused, syncrisk.BrokenReference, syncrisk.LimitRange, syncrisk.Conflict:
		return e.Reason
	}
	return ""
}

// shortField returns the end of a field's path, such as "resources.requests.memory". It returns "" for a list of several fields.
func shortField(field string) string {
	const steps = 3
	path, err := values.ParsePath(field)
	if err != nil || len(path) == 0 {
		return ""
	}
	start := max(len(path)-steps, 0)
	for start > 0 && path[start].Key == "" { // An index needs its list.
		start--
	}
	return path[start:].String()
}

// subjectInApp is like subject, but also names an app that has namesakes, as in two clusters.
func (e effect) subjectInApp() string {
	if e.object == nil || e.app.LongName == "" {
		return e.subject()
	}
	return e.subject() + " (in " + theApp(e.app.LongName) + ")"
}

func (e effect) predicate() (verb, rest string) {
	subject := e.subjectInApp()
	switch e.Kind {
	case syncrisk.DataLoss:
		return e.lossPredicate()
	case syncrisk.BrokenReference:
		return "break", "a reference in " + subject
	case syncrisk.BreakingCRD:
		return "alter", subject + " in a way that breaks existing resources"
	case syncrisk.OlderDatabase:
		return "downgrade", subject + " to an older version"
	case syncrisk.NewerDatabase:
		return "upgrade", subject + " to a version that cannot open its data"
	case syncrisk.LeavesNodes:
		return "remove", subject + " from some nodes"
	case syncrisk.Restart:
		return "restart", subject
	}
	return "delete", subject
}

func (e effect) lossPredicate() (verb, rest string) {
	switch {
	case e.object == nil:
		return "delete", theApp(e.app.Name) + ", which may hold data"
	case e.object.Change == manifest.Removed:
		return "delete", e.subjectInApp() + " with its data"
	}
	return "delete", "the data that is stored in " + e.subjectInApp()
}

// needsLook reports whether a gap of a preview is one that the reviewer can close, or one on which the effect of this change
// depends. Any other, such as a plugin or an Application outside git, is the same for each change of its app.
func needsLook(a result.App) bool {
	dependsOnIt := func(assumption result.Assumption) bool {
		return slices.Contains([]result.AssumptionKind{result.AssumedAPI, result.AssumedArgoCD, result.AssumedBuildOption}, assumption.Kind)
	}
	canBeCompared := a.Cause == result.CauseUnavailable || a.Cause == result.CauseLimit
	return a.MayBeAffected() && !a.IsOldFailure() && (canBeCompared || slices.ContainsFunc(a.Assumptions, dependsOnIt))
}
