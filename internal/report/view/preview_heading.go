package view

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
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

// heading is the first line of a preview. Its zero value means that there is nothing to say.
type heading struct {
	// words name an effect, as in "This change deletes the Service shop/web".
	words string
	// cause says why, or is "".
	cause string
	// namesPaths is true if the words are about the changed paths whose effect is unknown.
	namesPaths bool
}

// line returns the heading with its cause. If it has none, the given sentence, which counts the apps, takes that place. A cause that
// is too long is left out, because half a sentence explains nothing, and the report has the whole cause below.
func (h heading) line(counts string) string {
	cause := finding.OneLine(h.cause)
	if cause == "" || len(cause) > maxCause {
		return phrase.Join(" ", h.words+".", counts)
	}
	return h.words + ". Reason: " + cause + "."
}

// worstEffect returns the heading of a preview. What breaks or is lost comes first, then what is doubtful or unknown, and then
// what the change simply does.
func worstEffect(apps []result.App) heading {
	noEffect := "Nothing changes in the rendered objects"
	if slices.ContainsFunc(apps, isPassedBy) || slices.ContainsFunc(apps, result.App.IsOldFailure) {
		noEffect += " of the apps that could be compared"
	}
	apps = group.Where(apps, func(a result.App) bool { return concernsChange(a) && !isOnlyOldFailure(a) })
	return cmp.Or(
		riskHeading(apps, syncrisk.DataLoss, syncrisk.OlderDatabase, syncrisk.NewerDatabase),
		newFailureHeading(apps),
		riskHeading(apps, syncrisk.Refused, syncrisk.Immutable, syncrisk.BrokenReference),
		riskHeading(apps, syncrisk.PodSecurity, syncrisk.LimitRange, syncrisk.Conflict, syncrisk.BreakingCRD, syncrisk.LeavesNodes),
		remainingFailureHeading(apps),
		findingHeading(apps, "an error", isError),
		findingHeading(apps, "a warning", mayFail),
		appHeading(apps, func(a result.App) bool { return a.Result == result.Removed }, "removes "),
		riskHeading(apps, syncrisk.Prune),
		appHeading(apps, func(a result.App) bool { return a.Result == result.Added }, "adds "),
		appHeading(apps, func(a result.App) bool { return a.Rendering == result.Repaired }, "fixes the rendering of "),
		unknownHeading(apps),
		riskHeading(apps, syncrisk.Image, syncrisk.Restart),
		objectHeading(apps),
		appHeading(apps, func(a result.App) bool { return a.Result == result.Changed }, "updates "),
		heading{words: noEffect},
	)
}

// andMore returns the words for the first of some effects, and counts the others.
func andMore(first string, count int, noun string) string {
	if count <= 1 {
		return first
	}
	return first + " and " + finding.Count(count-1, "other "+noun)
}

// appHeading names the first of the selected apps after a verb.
func appHeading(apps []result.App, isSelected func(result.App) bool, verb string) heading {
	selected := group.Where(apps, isSelected)
	if len(selected) == 0 {
		return heading{}
	}
	return heading{words: andMore("This change "+verb+theApp(selected[0].Name), len(selected), "app")}
}

// newFailureHeading names the first app that the change keeps from rendering, and the cause.
func newFailureHeading(apps []result.App) heading {
	i := slices.IndexFunc(apps, result.App.StartsToFail)
	if i < 0 {
		return heading{}
	}
	verb := "breaks the rendering of "
	if apps[i].MayNotExist {
		verb = "may break the rendering of "
	}
	return heading{words: appHeading(apps, result.App.StartsToFail, verb).words, cause: whyNotRendered(apps[i])}
}

func whyNotRendered(a result.App) string {
	if i := slices.IndexFunc(a.Findings, isError); i >= 0 {
		return a.Findings[i].WithRemark("").Message
	}
	return a.Why()
}

// remainingFailureHeading names the first app that renders neither before nor after the change. The change need not be
// meant for that app, so the words name the changed file that the app reads.
func remainingFailureHeading(apps []result.App) heading {
	failed := group.Where(apps, func(a result.App) bool { return a.Result == result.Failed })
	if len(failed) == 0 {
		return heading{}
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
	return heading{words: words, cause: whyNotRendered(first)}
}

func isError(f finding.Finding) bool { return f.Severity == finding.Error }

// findingHeading quotes the first of the selected findings. The meaning of its rule replaces a long message.
func findingHeading(apps []result.App, label string, isSelected func(finding.Finding) bool) heading {
	for _, a := range apps {
		if i := slices.IndexFunc(a.Findings, isSelected); i >= 0 {
			f := a.Findings[i]
			if len(f.Message) > maxCause {
				f.Message = meaningOf(f)
			}
			return heading{words: phrase.Named("The app", a.Name) + " has " + label + atKey(f), cause: f.Message}
		}
	}
	return heading{}
}

// atKey returns words such as ` at the key "replicas"`. It returns "" if the finding has no key, or a long one.
func atKey(f finding.Finding) string {
	if f.Path == "" || len(f.Path) > maxInHeading/2 || f.NamesObject {
		return ""
	}
	return phrase.Named(" at the key", f.Path)
}

// unknownHeading names the first app or path that the change touches, and that was not compared.
func unknownHeading(apps []result.App) heading {
	isUnknown := func(a result.App) bool { return a.Reason != "" && a.MayBeAffected() }
	isUnknownApp := func(a result.App) bool { return isUnknown(a) && !a.IsFile() }
	apps = slices.Concat(group.Where(apps, needsLook), slices.DeleteFunc(slices.Clone(apps), needsLook)) // These give the sign.
	if unknown := group.Where(apps, isUnknownApp); len(unknown) > 0 {
		return heading{words: unknownEffect("of this change on "+theApp(unknown[0].Name), len(unknown), "app"), cause: whyNotRendered(unknown[0])}
	}
	paths := group.Where(apps, isUnknown)
	if len(paths) == 0 {
		return heading{}
	}
	words := unknownEffect(phrase.Named("of the edits to the path", paths[0].Name), len(paths), "path")
	return heading{words: words, cause: paths[0].Why(), namesPaths: true}
}

// unknownEffect says that the effect is unknown for the first of some apps or paths, and counts the others.
func unknownEffect(first string, count int, noun string) string {
	return "The effect " + andMore(first, count, noun) + " is unknown"
}

// objectHeading names the first object that is added or changed.
func objectHeading(apps []result.App) heading {
	var objects []result.Object
	for _, a := range apps {
		objects = append(objects, a.Objects...)
	}
	if objects == nil {
		return heading{}
	}
	first := objects[max(0, slices.IndexFunc(objects, func(o result.Object) bool { return !relabelledOnly(o) }))]
	verbs := map[manifest.Change]string{manifest.Changed: "updates ", manifest.Added: "adds ", manifest.Removed: "orphans "}
	opening := "This change " + verbs[first.Change]
	if first.Change == manifest.Removed { // It has no risk of pruning, so it stays.
		opening = "After this change, Argo CD no longer manages "
	}
	unlikeFirst := group.Where(objects, func(o result.Object) bool { return o.Change != first.Change })
	words := andMore(opening+theObject(first), len(objects)-len(unlikeFirst), "object")
	var others []string
	for _, same := range group.By(unlikeFirst, func(o result.Object) manifest.Change { return o.Change }) {
		others = append(others, verbs[same[0].Change]+finding.Count(len(same), "object"))
	}
	if others != nil {
		words += ". The change also " + phrase.And(others, len(others))
	}
	return heading{words: words}
}

// theObject names an object in a sentence. A name with a namespace, such as shop/web, needs no quotes.
func theObject(o result.Object) string {
	if o.Namespace == "" {
		return "the " + phrase.Named(o.Kind, o.Name)
	}
	return "the " + objectName(o)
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
