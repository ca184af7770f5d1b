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

// effect is a risk with its app, and with its object unless it concerns the app as a whole.
type effect struct {
	syncrisk.Risk
	app    result.App
	object *result.Object
}

// riskHeading describes the first risk of the first kind that the apps have.
func riskHeading(apps []result.App, kinds ...syncrisk.RiskKind) heading {
	for _, kind := range kinds {
		effects := effectsOf(apps, kind)
		if len(effects) == 0 {
			continue
		}
		if kind == syncrisk.Image {
			images := report.Distinct(effects, func(e effect) string { return e.Detail })
			words := "This change " + imageWords(effects[0].Detail)
			if len(images) > 1 { // A count directly after a tag would look like a part of it.
				words += ". It also changes " + finding.Count(len(images)-1, "other image")
			}
			return heading{words: words}
		}
		first := effects[0]
		if cause := first.cause(); cause != "" { // The cause is that of one object. The line of the risks counts the others.
			return heading{words: first.words(), cause: cause}
		}
		objects := group.By(effects, func(e effect) string { return e.app.Name + "\n" + e.subject() })
		if len(objects) > 1 && kind == syncrisk.DataLoss {
			return heading{words: first.words() + ". It may also delete the data of " + otherOwners(objects[1:])}
		}
		return heading{words: andMore(first.words(), len(objects), "object")}
	}
	return heading{}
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
		return phrase.Named("The app", e.app.Name) + " " + will + " compete with another app for " + e.subject()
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
