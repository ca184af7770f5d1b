package preview

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleDependencies = "chart-dependencies"

// checkChartCopies warns of the dependencies whose copy in charts/ has another version than the chart asks for, but for those
// of which the base says the same. Argo CD fetches dependencies only if one is missing, so Helm renders such a copy.
func (c *description) checkChartCopies() {
	found := staleCopies(c.Pair.After)
	if len(found) == 0 {
		return
	}
	earlier := staleCopies(c.Pair.Before)
	isNewApp := c.Pair.Before == nil && !c.isValidation
	for _, f := range found {
		isOld := slices.ContainsFunc(earlier, func(old finding.Finding) bool { return old.Message == f.Message })
		if isOld || (isNewApp && !c.apps.Changes.Touch(f.File)) {
			continue
		}
		f.App = c.Name
		c.Findings = append(c.Findings, f)
	}
}

// staleCopies returns a finding for each such dependency of the charts that a node has in this repo. The node may be nil.
func staleCopies(n *graph.Node) (found []finding.Finding) {
	for _, in := range n.AllInputs() {
		for _, entry := range in.Charts {
			found = append(found, staleCopyOfEntry(n, entry)...)
			if (rendered.Chart{ChartInput: entry, Of: n, In: in}).DefaultsFile() == "" {
				continue
			}
			if _, err := n.Side.Tree.Stat(path.Join(entry.Folder, "charts")); err != nil {
				continue
			}
			if loaded, _ := entry.Release(); loaded != nil { // Rendering the source reports the error.
				found = append(found, staleCopiesIn(n, entry.Folder, loaded.Chart.Whole().Parts)...)
			}
		}
	}
	return found
}

// staleCopyOfEntry returns a finding if an entry of helmCharts names another version than its chart in this repo has.
func staleCopyOfEntry(n *graph.Node, entry *render.ChartInput) []finding.Finding {
	constraint, err := semver.NewConstraint(entry.Version)
	if err != nil || entry.Copy == "" || entry.Version == "" {
		return nil
	}
	metadata, _ := values.DecodeObject("", n.Side.Tree.Peek(path.Join(entry.Copy, render.ChartFile))) // Helm reports an invalid file.
	held := fmt.Sprint(metadata["version"])
	if version, err := semver.NewVersion(held); err != nil || constraint.Check(version) {
		return nil
	}
	f := finding.Finding{Rule: ruleDependencies, Severity: finding.Warning, File: entry.Kustomization}
	f.Message = phrase.Printable(fmt.Sprintf("%s %s is not deployed: helmCharts asks for it, but %s holds %s", path.Base(entry.Copy), entry.Version, entry.Copy, held))
	f.Next = "replace the copy, or remove it and set repo in the helmCharts entry"
	if doc, err := values.Parse(f.File, n.Side.Tree.Peek(f.File)); err == nil {
		f.Line, _ = doc.Position(values.PathOf("helmCharts").Index(entry.Entry).Key("version"))
	}
	return []finding.Finding{f}
}

// staleCopiesIn compares the subcharts of the chart in a folder with its dependencies. A lock file counts only if those all match.
func staleCopiesIn(n *graph.Node, folder string, subcharts []chart.Part) (found []finding.Finding) {
	for _, name := range []string{render.ChartFile, "requirements.yaml", "Chart.lock", "requirements.lock"} {
		file := path.Join(folder, name)
		doc, err := values.Parse(file, n.Side.Tree.Peek(file))
		if err != nil { // Helm reports an invalid file.
			continue
		}
		for i, dependency := range kubefields.Nested[[]any](doc.Values, "dependencies") {
			message := describeStaleCopy(name, dependency, subcharts)
			if message == "" {
				continue
			}
			line, _ := doc.Position(values.PathOf("dependencies").Index(i).Key("version"))
			found = append(found, finding.Finding{
				Rule: ruleDependencies, Severity: finding.Warning, File: file, Line: line, Message: message,
				Next: finding.Prose("run helm dependency update " + finding.ShellQuote(folder) + ", and commit the new copy in place of the old one"),
			})
		}
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// describeStaleCopy returns the message for an entry of a file's dependencies, or "" if a subchart matches it. A copy that is
// newer than a lock file matches, since no upgrade is lost.
func describeStaleCopy(file string, dependency any, subcharts []chart.Part) string {
	fields := kubefields.NestedMap(dependency)
	name, wanted := kubefields.NestedString(fields, "name"), fmt.Sprint(fields["version"])
	versionRange := wanted
	if path.Ext(file) == ".lock" {
		versionRange = ">= " + wanted
	}
	constraint, err := semver.NewConstraint(versionRange)
	if err != nil { // A dependency in charts/ needs no version.
		return ""
	}
	constraint.IncludePrerelease = path.Ext(file) == ".lock"
	var held []string
	for _, subchart := range subcharts {
		if subchart.Name != name {
			continue
		}
		if version, err := semver.NewVersion(subchart.Version); err != nil || constraint.Check(version) {
			return ""
		}
		held = append(held, subchart.Version)
	}
	if len(held) == 0 {
		return ""
	}
	message := fmt.Sprintf("%s asks for version %s of the chart %q, but Helm deploys the copy in charts/, which is %s", file, wanted, name, strings.Join(held, " and "))
	if alias := kubefields.NestedString(fields, "alias"); alias != "" && path.Ext(file) != ".lock" {
		message += ". Helm then ignores the alias " + phrase.Quote(alias) + " and its values"
	}
	return phrase.Printable(message)
}
