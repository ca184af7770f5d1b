package view

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appdiff"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

const (
	// longestCell is the length up to which the two values of a difference stand in a row of the table.
	longestCell = 40
	// screenOfDifferences is the number of lines after which the differences of the last topic are only counted.
	screenOfDifferences = 36
)

// AppComparison shows what differs between two apps: first the fields, by topic, and then the objects that only one app has. Without
// Wide, it shows a difference of several objects once, and counts those of the last topic that would not fit a screen.
func (v View) AppComparison(c *appdiff.Comparison) *report.Report {
	app, other := distinctParts(c.App, c.Against)
	table := report.Table("", "OBJECT", "FIELD", app, other).With(report.Heading)
	long := report.Group{Title: fmt.Sprintf("LONGER VALUES: - %s, + %s", app, other)}
	var notes report.Group
	leftOut, isShortened := 0, false
	for _, same := range v.sameDifferences(c.Differences) {
		isFull := len(table.Rows)+len(long.Diff) >= screenOfDifferences && !v.Wide
		isSecret := strings.HasPrefix(same[0].Object, "secret/")
		if isFull && same[0].Topic == appdiff.Other && !isSecret {
			leftOut += len(same)
			continue
		}
		isShortened = isShortened || len(same) > 1
		v.addDifference(&table, &long, same)
	}
	if len(c.Renamed) > 0 {
		renamed := report.Distinct(c.Renamed, func(r appdiff.Rename) string { return r.App + " = " + path.Base(r.Other) })
		notes.Line("Treated as equivalent: %s.", v.list(renamed))
	}
	if c.Random > 0 {
		notes.Line("Not compared: %s.", finding.Count(c.Random, "random value"))
	}
	switch {
	case leftOut > 0:
		notes.Line("Not shown: %s. -o wide lists each field of each object.", finding.Count(leftOut, "more field"))
	case isShortened:
		notes.Line("-o wide lists each field of each object.")
	}
	r := &report.Report{Verdict: comparisonVerdict(c)}
	r.Add(table, long, onlyIn(c.App, c.OnlyInApp), onlyIn(c.Against, c.OnlyInOther), notes)
	return r
}

// distinctParts shortens two long names to the words in which they differ, such as dev and prod.
func distinctParts(name, other string) (string, string) {
	const long = 20
	start := 0
	for i := 0; i < min(len(name), len(other))-1 && name[i] == other[i]; i++ {
		if strings.ContainsRune("-@/", rune(name[i])) {
			start = i + 1
		}
	}
	if max(len(name), len(other)) <= long {
		return name, other
	}
	return name[start:], other[start:]
}

// addDifference adds a difference of one or several objects to the table, or else to the group of longer values.
func (v View) addDifference(table, long *report.Group, same []appdiff.Difference) {
	d := same[0]
	objects, field := d.Object, v.comparedPath(d.Path)
	if more := len(report.Distinct(same, func(d appdiff.Difference) string { return d.Object })) - 1; more > 0 {
		objects = fmt.Sprintf("%s +%d", d.Object, more)
	}
	if slices.ContainsFunc(same, func(other appdiff.Difference) bool { return other.Path != d.Path }) {
		field = generalPath(d.Path)
	}
	own, other := v.comparedValues(d)
	fitsRow := len(own) <= longestCell && len(other) <= longestCell
	switch {
	case d.Lines != nil:
		long.Diff = append(long.Diff, objects+" "+field)
		long.Diff = append(long.Diff, v.comparedLines(d.Lines)...)
	case fitsRow || d.Topic != appdiff.Other:
		table.Row(objects, field, own, other)
	default:
		long.Diff = append(long.Diff, objects+" "+field, "- "+own, "+ "+other)
	}
}

func comparisonVerdict(c *appdiff.Comparison) string {
	apps := c.App + " and " + c.Against
	if !c.Differs() {
		return fmt.Sprintf("%s render the same %s.", apps, finding.Count(c.Paired, "object"))
	}
	var parts []string
	if len(c.Differences) > 0 {
		objects := report.Distinct(c.Differences, func(d appdiff.Difference) string { return d.Object })
		parts = append(parts, finding.Count(len(c.Differences), "field")+" of "+finding.Count(len(objects), "object"))
	}
	if unpaired := len(c.OnlyInApp) + len(c.OnlyInOther); unpaired > 0 {
		parts = append(parts, finding.Count(unpaired, "object")+" that only one app has")
	}
	return apps + " differ in " + strings.Join(parts, ", and in ") + "."
}

// sameDifferences groups the differences that have the same values in the same field, such as a label. Secrets stay apart, since
// their masks say nothing about their values, and so do images.
func (v View) sameDifferences(differences []appdiff.Difference) [][]appdiff.Difference {
	return group.By(differences, func(d appdiff.Difference) string {
		if !v.Wide && d.Topic != appdiff.Image && d.App != urlmask.Mask {
			d.Object, d.Path = "", generalPath(d.Path)
		}
		return phrase.JSON(d)
	})
}

// labelPath matches the path of a label, an annotation or an entry of a selector. Its group is the key, after a dot or in brackets.
var labelPath = regexp.MustCompile(`\.(?:labels|annotations|matchLabels|selector)(\.[\w-]+|\["[^"]*"\])$`)

// generalPath returns the path of a field without what differs between its objects: the name of a container, or the way to a label.
func generalPath(fieldPath string) string {
	if match := labelPath.FindStringSubmatch(fieldPath); match != nil {
		return "metadata and selectors: " + strings.Trim(match[1], `.[]"`)
	}
	return podSpecs.ReplaceAllString(fieldPath, "")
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

// comparedValues returns the two values of a difference. Two images lose the registry and the folders that they share, and long
// values are cut so that their first difference shows.
func (v View) comparedValues(d appdiff.Difference) (own, other string) {
	const longest = 76
	own, other = comparedValue(d.App, d.Other), comparedValue(d.Other, d.App)
	switch {
	case v.Wide:
	case d.Topic == appdiff.Image && treediff.IsScalar(d.App) && treediff.IsScalar(d.Other):
		if folder, _ := path.Split(own); strings.HasPrefix(other, folder) {
			return own[len(folder):], other[len(folder):]
		}
	case d.App == nil || d.Other == nil:
		return phrase.Cut(own, longest), phrase.Cut(other, longest)
	case max(len(own), len(other)) > longest:
		return mask.Shorten(d.App, d.Other)
	}
	return own, other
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
