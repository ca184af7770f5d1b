package view

import (
	"fmt"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Unified formats the compared texts as unified diffs, with the cluster as "-" and the repo as "+".
func Unified(texts []compare.Text) (g report.Group, err error) {
	for _, t := range texts {
		lines, err := unified(t)
		if err != nil {
			return g, fmt.Errorf("compare the texts of %s: %w", t.Name, err)
		}
		g.Diff = append(g.Diff, lines...)
	}
	return g, nil
}

func unified(t compare.Text) ([]string, error) {
	unified, err := udiff.ToUnifiedDiff("", "", t.Live, udiff.Lines(t.Live, t.Repo), udiff.DefaultContextLines)
	if err != nil {
		return nil, err
	}
	lines := []string{"--- live " + t.Name, "+++ repo " + t.Name}
	marks := map[udiff.OpKind]string{udiff.Delete: "-", udiff.Insert: "+", udiff.Equal: " "}
	live := strings.Split(t.Live, "\n")
	for _, hunk := range unified.Hunks {
		removed, added := 0, 0
		for _, line := range hunk.Lines {
			if line.Kind != udiff.Insert {
				removed++
			}
			if line.Kind != udiff.Delete {
				added++
			}
		}
		at := fmt.Sprintf("@@ -%s +%s @@", extent(hunk.FromLine, removed), extent(hunk.ToLine, added))
		lines = append(lines, phrase.Join(" ", at, parentKeys(live, hunk.FromLine-1)))
		for _, line := range hunk.Lines {
			lines = append(lines, marks[line.Kind]+strings.TrimSuffix(line.Content, "\n"))
		}
	}
	return lines, nil
}

// extent formats the line range of one side of a hunk, as diff -u does.
func extent(line, count int) string {
	switch count {
	case 0:
		return fmt.Sprintf("%d,0", line-1)
	case 1:
		return fmt.Sprint(line)
	}
	return fmt.Sprintf("%d,%d", line, count)
}

// parentKeys returns the dotted path of the keys that enclose a line of YAML.
func parentKeys(lines []string, at int) string {
	if at >= len(lines) {
		return ""
	}
	var keys []string
	indent := depth(lines[at])
	for i := at - 1; i >= 0 && indent > 0; i-- {
		if key, _, isKey := strings.Cut(strings.TrimLeft(lines[i], " -"), ":"); isKey && depth(lines[i]) < indent {
			indent = depth(lines[i])
			keys = append(keys, key)
		}
	}
	slices.Reverse(keys)
	return strings.Join(keys, ".")
}

// depth returns the indentation of a line of YAML. List dashes count as indentation.
func depth(line string) int { return len(line) - len(strings.TrimLeft(line, " -")) }

// Diff reports how the repo compares with the cluster: the diffs, then notes and findings.
func Diff(c *compare.Report, diffs report.Group) *report.Report {
	var notes report.Group
	var findings []finding.Finding
	for _, a := range c.Apps {
		findings = append(findings, withApp(a.App, a.Findings)...)
		if a.Result == compare.New {
			notes.Line("%s: its Application is not in the cluster yet", a.App)
		}
		relabelled := 0
		for _, o := range a.Objects {
			if o.Relabelled() {
				relabelled++
			}
		}
		if relabelled > 0 {
			notes.Line("%s: only chart version labels differ in %s", a.App, finding.Count(relabelled, "object"))
		}
		if len(a.OnlyLive) > 0 {
			notes.Line("%s: only the cluster has %s", a.App, strings.Join(a.OnlyLive, ", "))
		}
		if a.Unchecked > 0 {
			notes.Line("%s: %s not checked against the API server's validation", a.App, finding.Count(a.Unchecked, "object"))
		}
		if a.Hooks > 0 {
			notes.Line("%s: %s not compared", a.App, finding.Count(a.Hooks, "hook"))
		}
	}
	words := map[compare.Result]string{
		compare.Differs: "differing from the cluster", compare.New: "not in the cluster",
		compare.Unknown: "not compared", compare.Same: "matching the cluster",
	}
	r := newReport(tally(c.Apps, "app", func(a compare.App) string { return words[a.Result] }), findings, diffs, notes)
	if len(c.OnlyLive) > 0 {
		r.AddDetails("The cluster has other apps, which are not in git: " + phrase.List(c.OnlyLive, report.Few) + ".")
	}
	return r
}
