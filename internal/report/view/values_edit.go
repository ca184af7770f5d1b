package view

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Edits reports an edit of custom files: the verdict, its causes, the changed fields of objects, and the changed lines.
// The report starts with the fields that could not be changed, if any. The errors of a refused edit come next.
func (v View) Edits(edits *appedit.Edits) *report.Report {
	own, rest := edits.OwnEffect()
	effect := cmp.Or(own, &result.Report{})
	found := v.editFindings(edits, effect)
	wanted := cmp.Or(edits.Objects, &appedit.ObjectChange{}) // empty unless the user asked for fields of objects
	promoted := promotionOf(edits)
	risks := v.risks(v.withoutObjectRisks(effect.Apps))

	r := &report.Report{Verdict: v.editVerdict(edits, effect, found), OutcomeLast: true}
	r.Failed = edits.Refused() || risks.isSevere || effect.Uncertain()
	r.Add(v.missedFields(wanted.Missed)...)
	r.Add(report.Group{Findings: found.errors})
	r.Add(v.withoutPlace(edits)...)
	r.Add(downgrades(promoted))
	r.Add(risks.allTables()...)
	r.Add(v.notCompared(effect.Apps, false), v.changedFiles(effect.Apps), v.assumed(effect.Apps))
	r.Add(v.unreadKeys(edits)...)
	r.Add(report.Group{Findings: found.warnings}, v.furtherObjects(edits))
	r.Add(mirrorWarnings(wanted)...)
	r.Add(promotionGroups(promoted)...)

	r.Groups = append(r.Groups, v.editedObjects(effect.Apps)...) // Add would drop a workload that only restarts.
	for _, a := range edits.Apps {
		r.Add(v.editedFiles(a)...)
		setsKeys := a.Sets // false if the edit only removes keys
		if setsKeys || v.Wide {
			r.Add(v.keys("CUSTOM KEYS WITHOUT EFFECT", a.Removable))
		}
	}
	r.Add(report.Group{Findings: found.notes}, replacedByHand(effect.Apps))
	r.Add(stepsAfterPush(effect.Apps)...)
	r.Add(v.assumed(group.Where(rest, func(a result.App) bool { return a.Reach == result.Reached })))
	if v.Wide && !edits.Refused() {
		r.Add(report.Group{Title: "THE SAME EDIT BY ITS KEYS", Commands: wanted.Commands})
	}
	r.Remarks = slices.Concat(mirrorRemarks(wanted), v.editRemarks(edits), effect.Notes, v.counted(effect).Lines, found.chartSources, v.bystanders(rest))
	r.Remarks = append(r.Remarks, promotionRemarks(promoted)...)
	if v.Wide {
		r.Remarks = append(r.Remarks, renderedWith(effect)...)
	}
	if len(edits.Apps) == 0 {
		r.Next = stepsAfterMiss(wanted)
	}
	r.Next = append(r.Next, v.manualSyncs(effect.Apps)...)
	return r
}

// bystanders counts the apps that could not be rendered, and that are not known to read an edited file.
func (v View) bystanders(apps []result.App) []string {
	names := appNames(apps, func(a result.App) bool { return a.Reach == result.MayBeReached && a.Reason != "" })
	if names == nil {
		return nil
	}
	return []string{"Not rendered, and not known to read the edited files: " + finding.Count(len(names), "other app") + " (" + v.list(names) + ")."}
}

// sortedFindings holds the findings of an edit by their place in its report.
type sortedFindings struct {
	errors, warnings, notes []finding.Finding
	// chartSources has a sentence for each chart that may not be the one that Argo CD gets.
	chartSources []string
}

// editFindings sorts the findings of an edit and of its effect into errors, warnings, notes and chart sources. Routine
// notes are kept only with Wide.
func (v View) editFindings(edits *appedit.Edits, effect *result.Report) (found sortedFindings) {
	for _, f := range allFindings(edits, effect) {
		isSchemaNote := f.Rule == check.RuleSchemaMissing && f.Severity == finding.Info
		// The API server may refuse an object that was invalid before the edit. That finding has the severity Info.
		// It is shown as a warning here, because the sync still fails.
		isRefusal := f.Rule == dryrun.RuleRefused
		switch {
		case isSchemaNote && !v.Wide, isManualSync(f):
			continue
		case isAboutChartSource(f):
			found.chartSources = append(found.chartSources, v.chartSource(f.Message))
		case syncrisk.DoubtsArrival(f.Rule):
			f.Severity = finding.Warning
			found.warnings = append(found.warnings, f)
		case f.Severity == finding.Info && !isRefusal:
			found.notes = append(found.notes, f)
		case f.Severity == finding.Info, f.Severity == finding.Warning:
			found.warnings = append(found.warnings, f)
		default:
			found.errors = append(found.errors, f)
		}
	}
	found.chartSources = report.Distinct(found.chartSources, func(line string) string { return line })
	return found
}

// allFindings returns the findings of an edit, followed by the findings of its previewed effect. A finding of the
// effect is left out if the edit already has a finding of the same rule, unless it is an error.
func allFindings(edits *appedit.Edits, effect *result.Report) (all []finding.Finding) {
	hasRule := map[string]bool{}
	for _, a := range edits.Apps {
		for _, f := range a.Change.Findings {
			hasRule[f.Rule] = true
			all = append(all, f)
		}
	}
	hasRule[dryrun.RuleDropped] = hasRule[cause.RuleDropped] // The preview has its own id for the same problem.
	for _, a := range effect.Apps {
		for _, f := range a.Findings {
			if f.Severity == finding.Error || !hasRule[f.Rule] {
				all = append(all, f)
			}
		}
	}
	return all
}

// The preview tells where a chart comes from in findings of one rule, which only their messages tell apart.
const (
	ruleInput    = "preview-input"
	cachedChart  = "using the cached copy of "
	standInChart = "the preview uses the chart in "
)

func isAboutChartSource(f finding.Finding) bool {
	namesSource := strings.HasPrefix(f.Message, cachedChart) || strings.HasPrefix(f.Message, standInChart)
	return f.Rule == ruleInput && namesSource
}

// fixedVersion matches the revision in "chart web of URL at v1.2.3 (ORIGIN)", unless that is a branch or a range.
var fixedVersion = regexp.MustCompile(` at (refs/tags/\S+|v?\d+(\.\d+)*([-+][\w.+-]+)?) \(`)

// chartSource rewords a finding's message about where a chart was loaded from. It returns "" if the chart comes from
// the cache and cannot be out of date, unless the output is wide.
func (v View) chartSource(message string) string {
	source, isCached := strings.CutPrefix(message, cachedChart)
	switch {
	case !isCached:
		return sentenceOf(message)
	case v.Wide:
		return "From the cache: " + source + "."
	case fixedVersion.MatchString(source): // A tag or a version number does not move.
		return ""
	}
	return "A chart comes from the cache, and may be out of date; --fetch updates it."
}

// unreadKeys lists the edited keys that a chart does not read. The first group names the apps that were not edited for
// that reason.
func (v View) unreadKeys(edits *appedit.Edits) []report.Group {
	alone := report.Group{Title: "LEFT ALONE"}
	for _, key := range edits.LeftAlone {
		alone.Row(key.App, phrase.Join("; ", "the chart does not read "+phrase.Named("the key", key.Path), key.Next.String()))
	}
	groups := []report.Group{alone}
	for _, a := range edits.Apps {
		groups = append(groups, v.keys("CUSTOM KEYS THAT THE CHART DOES NOT HAVE", a.Unknown))
	}
	return groups
}

// editRemarks returns the closing remarks of an edit's report: what the edit records in overrides.yaml, how its objects
// were checked, and which settings of the platform have the same effect.
func (v View) editRemarks(edits *appedit.Edits) (lines []string) {
	own, _ := edits.OwnEffect()
	isPreviewed := own != nil && !own.Uncertain()
	lines = v.overridden(edits)
	for _, a := range edits.Apps {
		lines = append(lines, a.Notes...)
		if a.Choices != nil && !a.Change.Refused {
			lines = append(lines, v.choices(a.Choices)...)
		}
		objects := a.Change.Objects
		if objects == nil {
			continue
		}
		mustReportUnchecked := len(objects.Unchecked) > 0 && !isPreviewed // A preview counts the unchecked objects itself.
		if v.Wide || mustReportUnchecked {
			lines = append(lines, objectCounts(objects)...)
		}
	}
	lines = append(lines, v.newVersions(edits)...)
	if edits.Objects != nil && edits.Objects.OnlyMoved {
		lines = append(lines, "The edit skips the apps that are not migrated to git. These are usually apl-operator and the git server.")
	}
	hasSettings := edits.Objects != nil && edits.Objects.Settings != nil
	if hasSettings && (v.Wide || edits.MissesFields()) {
		lines = append(lines, "The platform has a setting for this too: "+v.list(edits.Objects.Settings)+".")
	}
	return lines
}

// newVersions returns one line for all apps whose overrides.yaml gets a version that older releases cannot read.
func (v View) newVersions(edits *appedit.Edits) []string {
	var apps []string
	for _, a := range edits.Apps {
		if a.Choices != nil && a.Choices.NewVersion > 0 {
			apps = append(apps, a.App)
		}
	}
	if apps == nil || edits.Refused() {
		return nil
	}
	return []string{"This edit changes the format of overrides.yaml in " + v.named("app", apps) + ", and older releases may be unable to read it. " +
		"Before you push, upgrade the plugin in your CI, and apl-controller in the cluster."}
}

// choices describes an edited overrides.yaml: which keys follow the platform, and which keys are left out of the
// managed file.
func (v View) choices(c *appedit.ChoicesChange) (lines []string) {
	hasOnlyRemovedKeys := c.Followed == nil && c.Removed != nil
	if !hasOnlyRemovedKeys {
		lines = append(lines, v.followedLine(c))
	}
	if c.Removed != nil {
		lines = append(lines, "Your overrides remove "+v.named("key", c.Removed)+", which the platform sets (see "+c.File+").")
	}
	return lines
}

// followedLine says which overrides are merged with the platform's later changes.
func (v View) followedLine(c *appedit.ChoicesChange) string {
	if len(c.Followed) == 0 {
		return "The app no longer has an override that is merged with platform updates (see " + c.File + ")."
	}
	return "When the platform updates " + v.named("key", c.Followed) + ", the update is merged with your changes (see " + c.File + ")."
}
