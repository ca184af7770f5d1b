package view

import (
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appdiff"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// longestCell is the length up to which the two values of a difference stand in a row of the table.
const longestCell = 40

// AppComparison shows what differs between two apps: first the fields, by topic, and then the objects that only one app has.
func (v View) AppComparison(c *appdiff.Comparison) *report.Report {
	r := &report.Report{Verdict: comparisonVerdict(c)}
	table := report.Table("", "OBJECT", "FIELD", c.App, c.Against).With(report.Heading, report.Key)
	long := report.Group{Title: fmt.Sprintf("LONGER VALUES: - %s, + %s", c.App, c.Against)}
	for _, same := range v.sameDifferences(c.Differences) {
		d := same[0]
		objects := d.Object
		if len(same) > 1 {
			objects = fmt.Sprintf("%s and %d more", d.Object, len(same)-1)
		}
		own, other := v.comparedValues(d)
		fitsRow := d.Lines == nil && len(own) <= longestCell && len(other) <= longestCell
		switch {
		case fitsRow || (d.Topic != appdiff.Other && d.Lines == nil):
			table.Row(objects, v.comparedPath(d.Path), own, other)
		case d.Lines != nil:
			long.Diff = append(append(long.Diff, objects+" "+v.comparedPath(d.Path)), v.comparedLines(d.Lines)...)
		default:
			long.Diff = append(long.Diff, objects+" "+v.comparedPath(d.Path), "- "+own, "+ "+other)
		}
	}
	r.Add(table, long, onlyIn(c.App, c.OnlyInApp), onlyIn(c.Against, c.OnlyInOther))
	if len(c.Renamed) > 0 {
		renamed := report.Distinct(c.Renamed, func(r appdiff.Rename) string { return r.App + " = " + path.Base(r.Other) })
		r.Add(report.Group{Lines: []string{"Taken as the same: " + v.list(renamed) + "."}})
	}
	return r
}

func comparisonVerdict(c *appdiff.Comparison) string {
	apps := c.App + " and " + c.Against
	if !c.Differs() {
		return fmt.Sprintf("%s do not differ in their %s.", apps, finding.Count(c.Paired, "object"))
	}
	var parts []string
	if len(c.Differences) > 0 {
		objects := report.Distinct(c.Differences, func(d appdiff.Difference) string { return d.Object })
		parts = append(parts, finding.Count(len(c.Differences), "field")+" of "+finding.Count(len(objects), "object"))
	}
	if unpaired := len(c.OnlyInApp) + len(c.OnlyInOther); unpaired > 0 {
		parts = append(parts, finding.Count(unpaired, "object")+" that only one has")
	}
	return apps + " differ in " + strings.Join(parts, ", and in ") + "."
}

// sameDifferences groups a difference that several objects have, such as a label. Wide keeps all apart, and so do the first topics.
func (v View) sameDifferences(differences []appdiff.Difference) [][]appdiff.Difference {
	return group.By(differences, func(d appdiff.Difference) string {
		if !v.Wide && d.Topic == appdiff.Other && d.App != urlmask.Mask {
			d.Object = ""
		}
		return phrase.JSON(d)
	})
}

// podSpecs matches the way from a workload to the spec of its pods, and the selector of a container after it.
var podSpecs = regexp.MustCompile(`^spec\.(?:jobTemplate\.spec\.)?template\.spec\.(?:containers\[name=([\w-]+)\]\.)?`)

// comparedPath shortens the path of a field of a pod, so that spec.template.spec.containers[name=web].image becomes web: image.
func (v View) comparedPath(fieldPath string) string {
	match := podSpecs.FindStringSubmatch(fieldPath)
	if match == nil || v.Wide {
		return fieldPath
	}
	return phrase.Join(": ", match[1], fieldPath[len(match[0]):])
}

// comparedValues returns the two values of a difference. Two images lose the registry and the folders that they share.
func (v View) comparedValues(d appdiff.Difference) (own, other string) {
	own, other = comparedValue(d.App, d.Other), comparedValue(d.Other, d.App)
	switch {
	case v.Wide:
		return own, other
	case d.Topic == appdiff.Image && treediff.IsScalar(d.App) && treediff.IsScalar(d.Other):
		if folder, _ := path.Split(own); strings.HasPrefix(other, folder) {
			return own[len(folder):], other[len(folder):]
		}
		return own, other
	}
	const longest, around = 76, 20
	same := 0
	for same < min(len(own), len(other)) && own[same] == other[same] {
		same++
	}
	if start := same - around; start > 0 && max(len(own), len(other)) > longest {
		own, other = "…"+strings.ToValidUTF8(own[start:], ""), "…"+strings.ToValidUTF8(other[start:], "")
	}
	return phrase.Cut(own, longest), phrase.Cut(other, longest)
}

// plainValue matches a text that reads well without quotes.
var plainValue = regexp.MustCompile(`^[[:graph:]]+$`)

// comparedValue returns one value of a difference. A text has quotes if it needs them, or if the other value is a number or a bool.
func comparedValue(value, other any) string {
	text, isText := value.(string)
	_, isOtherText := other.(string)
	switch {
	case value == nil:
		return "<none>"
	case isText && plainValue.MatchString(text) && (isOtherText || other == nil):
		return text
	}
	return phrase.JSON(value)
}

func (v View) comparedLines(lines []string) []string {
	if v.Wide {
		return lines
	}
	var shortened []string
	for _, line := range lines {
		shortened = append(shortened, phrase.Cut(line, maxLineLength))
	}
	return v.first(shortened, maxFieldLines)
}

// onlyIn lists the objects that only one app has.
func onlyIn(app string, objects []string) report.Group {
	g := report.Group{Title: "ONLY IN " + app}
	if len(objects) > 0 {
		g.Lines = []string{strings.Join(objects, ", ")}
	}
	return g
}
