package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/relations"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Preview reports what a change does: its worst effect, the risks, the findings, and then the changes. Markdown and HTML put what
// was not compared below the changes. A comment also has the restarts and the images there, so that a small diff is on its first screen.
func (v View) Preview(p *result.Report) *report.Report {
	p = withLongNames(p)
	verdict, details := previewVerdict(p)
	if v.isComment() {
		p = withoutUntouched(p)
	}
	var findings []finding.Finding
	for _, a := range p.Apps {
		findings = append(findings, a.Findings...)
	}
	errs, rest := splitErrors(slices.DeleteFunc(findings, isManualSync))
	risks := v.risks(p.Apps)
	r := &report.Report{Verdict: verdict, Details: details, Failed: len(errs) > 0 || risks.isSevere, RuleURL: report.RuleURL}
	r.Doubtful = slices.ContainsFunc(p.Apps, needsLook) || slices.ContainsFunc(rest, mayFail)
	r.Neutral = p.Incomplete()
	r.AddDetails(Behind(p), risks.summary)
	const touched, untouched = false, true // whether the change leaves the files of an app alone
	unknown := []report.Group{v.notCompared(p.Apps, touched), v.changedFiles(p.Apps), {Lines: p.Notes}}
	changes, anchors := v.changes(p.Apps)
	errorGroup := []report.Group{{Findings: errs}}
	warnings := []report.Group{{Findings: rest}}
	switch {
	case v.isComment():
		r.Add(slices.Concat(risks.tables, errorGroup)...)
		r.OtherFindingsAt = new(len(r.Groups))
		r.Add(slices.Concat(warnings, changes, unknown, risks.routineTables)...)
	case v.Page:
		r.Add(slices.Concat(risks.tables, errorGroup, risks.routineTables, warnings, changes, unknown)...)
	default:
		r.Add(slices.Concat(errorGroup, risks.allTables(), warnings, unknown, changes)...)
	}
	r.Add(v.assumed(p.Apps))
	counted := v.counted(p)
	counted.Lines = append(counted.Lines, renderedWith(p)...)
	r.Add(v.notCompared(p.Apps, untouched), counted, v.overridesVerdict(p.Apps))
	if !v.Page { // A page shows no commands.
		r.Add(stepsAfterPush(p.Apps)...)
	}
	r.Next = v.manualSyncs(p.Apps)
	r.Alerts = gaps(p.Apps)
	r.Index = appLinks(p.Apps, anchors)
	return r
}

// mayFail reports whether a finding that is no error still means that the change may not work.
func mayFail(f finding.Finding) bool {
	return f.Severity == finding.Warning || slices.Contains([]string{relations.RuleUnknownNamespace, relations.RuleUnknownProject, syncrisk.RuleNoSync}, f.Rule)
}

// previewVerdict returns the first line of a preview, such as "This change deletes the Service shop/web. 2 of 5 apps are affected.",
// and the lines that follow it. The first of these counts the apps and the warnings, and the others say what is unknown or assumed.
func previewVerdict(p *result.Report) (verdict string, details []string) {
	apps := group.Where(p.Apps, func(a result.App) bool { return !a.IsFile() && !a.IsUncounted })
	warnings := ""
	if count := p.Warnings(); count > 0 {
		warnings = finding.Count(count, "warning") + "."
	}
	parts := countsByResult(apps, p.Unchanged)
	if len(parts) == 0 {
		caveats := verdictCaveats(p, apps, false)
		if caveats == nil && warnings == "" {
			return "No Application was found. No changed file looks like part of an app.", nil
		}
		return phrase.Join(" ", "No Application was found.", warnings), caveats
	}
	worst := worstEffect(p.Apps)
	total := len(apps) + p.Unchanged
	counts := phrase.Join(" ", finding.Count(total, "app")+": "+strings.Join(parts, ", ")+".", warnings)
	return worst.line(shareOf(apps, total)), append([]string{counts}, verdictCaveats(p, apps, worst.namesPaths)...)
}

// countsByResult returns words such as "2 changed" for each result that occurs. unchanged counts the apps that have no entry.
func countsByResult(apps []result.App, unchanged int) (parts []string) {
	wordFor := map[result.Result]string{
		result.Failed:      "failed to render",
		result.NotCompared: "not compared",
	}
	for _, outcome := range []result.Result{result.Failed, result.Changed, result.Added, result.Removed, result.NotCompared} {
		if n := len(appNames(apps, func(a result.App) bool { return a.Result == outcome && !isPassedBy(a) })); n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, cmp.Or(wordFor[outcome], string(outcome))))
		}
	}
	if n := len(appNames(apps, isPassedBy)); n > 0 {
		parts = append(parts, fmt.Sprintf("%d skipped (no changed files)", n))
	}
	if n := unchanged + len(appNames(apps, func(a result.App) bool { return a.Result == result.Same })); n > 0 {
		parts = append(parts, fmt.Sprintf("%d unchanged", n))
	}
	return parts
}

// shareOf returns a sentence that counts the apps that change, and those that may, as in "1 of 18 apps is affected, and 2 could not
// be compared.". It returns "" if there are none, or if the report has only one app.
func shareOf(apps []result.App, total int) string {
	changing := len(appNames(apps, func(a result.App) bool { return a.Result != result.Same && a.Result != result.NotCompared }))
	unknown := len(appNames(apps, func(a result.App) bool { return a.Result == result.NotCompared && a.MayBeAffected() }))
	verb := "are"
	if changing == 1 {
		verb = "is"
	}
	switch {
	case total == 1, changing+unknown == 0:
		return ""
	case changing == 0:
		return fmt.Sprintf("%d of %d apps could not be compared.", unknown, total)
	case unknown == 0:
		return fmt.Sprintf("%d of %d apps %s affected.", changing, total, verb)
	}
	return fmt.Sprintf("%d of %d apps %s affected, and %s could not be compared.", changing, total, verb, finding.Count(unknown, "other"))
}

// isPassedBy reports whether an app was not compared, and the change touches none of its files.
func isPassedBy(a result.App) bool { return a.Result == result.NotCompared && !a.MayBeAffected() }

// verdictCaveats returns sentences about the edits without effect, and about what a preview does not know or assumes. The given
// apps are those entries of p that are not mere files. If the first line already names the unknown paths, they get no sentence.
func verdictCaveats(p *result.Report, apps []result.App, arePathsNamed bool) (caveats []string) {
	if names := appNames(apps, func(a result.App) bool { return a.Result == result.Same && a.MayBeAffected() }); names != nil {
		caveats = append(caveats, "Files of "+View{}.named("app", names)+" were edited, but the rendered objects do not change.")
	}
	// Reason says why the objects of an app were not compared.
	if names := appNames(p.Apps, func(a result.App) bool { return a.Reason != "" && a.Result != result.NotCompared }); names != nil {
		caveats = append(caveats, "The preview cannot tell which objects change in "+View{}.named("app", names)+".")
	}
	if files := appNames(p.Apps, func(a result.App) bool { return a.IsFile() && a.MayBeAffected() }); files != nil && !arePathsNamed {
		caveats = append(caveats, "The preview could not evaluate the edits to "+View{}.named("path", files)+".")
	}
	if names := appNames(apps, func(a result.App) bool { return a.Assumptions != nil && a.MayBeAffected() }); names != nil {
		caveats = append(caveats, "The preview of "+finding.Count(len(names), "app")+" relies on assumptions, which are listed below.")
	}
	return caveats
}

func appNames(apps []result.App, wanted func(result.App) bool) (names []string) {
	for _, a := range apps {
		if wanted(a) {
			names = append(names, a.Name)
		}
	}
	return names
}

// notCompared lists the apps whose objects could not be compared, grouped by reason. If untouched is true, it lists the
// apps whose files the change does not touch. Otherwise, it lists the apps that the change can affect.
func (v View) notCompared(apps []result.App, untouched bool) report.Group {
	g := report.Group{Title: "NOT COMPARED, AND THE CHANGE CAN AFFECT THEM", Anchor: anchorNotCompared}
	if untouched {
		g = report.Group{Title: "NOT COMPARED, BUT THE CHANGE TOUCHES NONE OF THEIR FILES", Folded: true}
	}
	g.Header = []string{"App", "Reason"}
	apps = group.Where(apps, func(a result.App) bool {
		isInChangedFiles := a.IsFile() && !untouched // changedFiles lists this entry.
		return a.Reason != "" && a.MayBeAffected() != untouched && !isInChangedFiles
	})
	// A reason reads "SUBJECT: CAUSE", where the subject can be a chart. Without Wide, the same cause gets one entry.
	cause := func(a result.App) string {
		return cmp.Or(a.SharedReason, a.Reason[strings.LastIndex(a.Reason, ": ")+1:])
	}
	for _, same := range group.By(apps, func(a result.App) string { return v.pick(cause(a), a.Reason) }) {
		reason := same[0].Reason
		if slices.ContainsFunc(same, func(a result.App) bool { return a.Reason != reason }) {
			reason = strings.TrimSpace(cause(same[0]))
		}
		v.addReason(&g, report.Distinct(same, func(a result.App) string { return a.Name }), reason)
	}
	return g
}

// changedFiles lists, by reason, the changed files whose effect is unknown.
func (v View) changedFiles(apps []result.App) report.Group {
	g := report.Group{Title: "PATHS WHOSE EFFECT IS UNKNOWN", Anchor: anchorPaths, Header: []string{"Path", "Reason"}}
	files := group.Where(apps, func(a result.App) bool { return a.IsFile() && a.MayBeAffected() })
	for _, same := range group.By(files, func(a result.App) string { return a.Reason }) {
		v.addReason(&g, report.Distinct(same, func(a result.App) string { return a.Name }), same[0].Reason)
	}
	return g
}

// assumed lists each assumption once, with the apps whose results rest on it.
func (v View) assumed(apps []result.App) report.Group {
	// general is the text without the app's name, so that the same assumption about several apps gets one entry.
	type use struct{ app, text, general string }
	var uses []use
	for _, a := range apps {
		if !a.MayBeAffected() {
			continue
		}
		for _, assumption := range a.Assumptions {
			advice := ""
			if assumption.Flag != "" {
				advice = "; to avoid this guess, pass " + assumption.Flag
			}
			general := assumption.Detail
			if assumption.Kind == result.AssumedApplication {
				general = withoutName(general, a.Name)
			}
			const opening = "the preview assumes that "
			uses = append(uses, use{a.Name, opening + assumption.Detail + advice, opening + general + advice})
		}
	}
	g := report.Group{Title: "ASSUMED, BECAUSE GIT DOES NOT TELL", Anchor: anchorAssumed, Header: []string{"App", "Assumption"}}
	g.Folded = !v.Wide // The whole page has a link to this section.
	for _, same := range group.By(uses, func(u use) string { return u.general }) {
		text := same[0].text
		if slices.ContainsFunc(same, func(u use) bool { return u.text != text }) {
			text = same[0].general
		}
		v.addReason(&g, report.Distinct(same, func(u use) string { return u.app }), text)
	}
	if i := slices.IndexFunc(apps, func(a result.App) bool { return a.IsAssumed && a.Set == "" && a.MayBeAffected() }); i >= 0 && len(uses) > 0 {
		advice := sentenceOf(result.IgnoreAdvice(apps[i].Name))
		if v.Page { // A line would come before the table.
			g.Row(apps[i].Name, advice)
		} else {
			g.Line("%s", advice)
		}
	}
	return g
}

// withoutName returns the detail of an assumption without the name of its app, which can be that of a folder, a file or an ApplicationSet.
func withoutName(detail, name string) string {
	quoted := phrase.Quote(name)
	names := strings.NewReplacer(" in "+quoted, " in the app's folder", " "+quoted, "", " "+name+" ", " ")
	return strings.TrimSpace(names.Replace(detail + " "))
}

// few returns how many entries a list in a preview shows without -o wide. A page, such as a comment on a pull request,
// shows more entries, because its reader cannot pass that flag.
func (v View) few() int {
	const inComment = 50
	if v.Page {
		return inComment
	}
	return report.Few
}

func (v View) pick(short, wide string) string {
	if v.Wide {
		return wide
	}
	return short
}

func countIfAny(count int, noun string) string {
	if count == 0 {
		return ""
	}
	return finding.Count(count, noun)
}

// counted returns lines that count what the preview does not list in detail, such as hidden objects, changed checksum
// annotations and random fields.
func (v View) counted(p *result.Report) (g report.Group) {
	apps := p.Apps
	var random, relabelled, unchecked, hiddenObjects, hiddenFields int
	var hiding []string
	for _, a := range apps {
		if _, objects, fields := a.WithoutHidden(); objects+fields > 0 {
			hiddenObjects += objects
			hiddenFields += fields
			hiding = append(hiding, a.Name)
		}
		unchecked += a.Unchecked
		random += a.Random
		for _, o := range a.Objects {
			if relabelledOnly(o) {
				relabelled++
			}
		}
	}
	if hiding != nil && !v.Wide {
		hidden := phrase.Join(" and ", countIfAny(hiddenObjects, "object"), countIfAny(hiddenFields, "field"))
		g.Line("Hidden by preview.hide in .apl.yaml: %s of %s.", hidden, v.named("app", hiding))
	}
	if relabelled > 0 {
		g.Line("Only version labels change in %s.", finding.Count(relabelled, "object"))
	}
	if checksums := v.countChecksums(apps); checksums > 0 {
		g.Line("Not shown: %s.", finding.Count(checksums, "changed checksum annotation"))
	}
	if names := appNames(apps, func(a result.App) bool { return a.Hooks != nil }); names != nil {
		g.Line("The sync reruns the unchanged hooks of %s.", v.named("app", names))
	}
	if names := appNames(apps, func(a result.App) bool { return a.Random > 0 }); random > 0 {
		g.Line("The diff ignores %s with random values in %s.", finding.Count(random, "field"), v.named("app", names))
	}
	if names := appNames(apps, func(a result.App) bool { return a.Unchecked > 0 }); unchecked > 0 {
		g.Line("The preview could not validate %s in %s.", finding.Count(unchecked, "object"), v.named("app", names))
	}
	return g
}

// renderedWith returns a line with the versions of the render, or nil if no app was compared.
func renderedWith(p *result.Report) []string {
	if !slices.ContainsFunc(p.Apps, func(a result.App) bool { return a.Result != result.NotCompared }) {
		return nil
	}
	return []string{fmt.Sprintf("Rendered with Helm %s for Kubernetes %s.", p.Helm, p.KubeVersion)}
}
