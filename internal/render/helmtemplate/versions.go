package helmtemplate

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleHelmVersions is the rule ID of this package's findings.
const RuleHelmVersions = "helm-differs"

const maxKeys = 1000

// ValuesFile is a values file.
type ValuesFile struct {
	Name string
	Text []byte
}

// KeysThatDiffer merges the files over a chart's defaults with both versions of Helm, and returns a finding for each key that
// differs. The chart may be nil. Each finding is a copy of the given finding, positioned in the last file that sets the
// key. Keys returns nil if either version rejects the input; other rules report that.
func KeysThatDiffer(at finding.Finding, c *chart.Chart, files []ValuesFile, detector *secret.Detector) (out []finding.Finding) {
	with3, _, err3 := effective(helmversion.V3, c, files)
	with4, docs, err4 := effective(helmversion.V4, c, files)
	if err3 != nil || err4 != nil {
		return nil
	}
	at.Rule, at.Severity = RuleHelmVersions, finding.Warning
	at.Next = "before Argo CD moves to Helm 4, run " + finding.Command("kubectl apl diff --manifests --helm=4")
	for i, path := range values.Differences(with3, with4, maxKeys+1) {
		f := at
		if i == maxKeys {
			f.Path, f.Message = "", fmt.Sprintf("more than %d keys differ", maxKeys)
			return append(out, f)
		}
		f.Path, f.Message = detector.MaskPath(path).String(), "Helm 3 and Helm 4 give different values"
		if was, is := state(with3, path), state(with4, path); was != is {
			f.Message = was + " with Helm 3, " + is + " with Helm 4"
		}
		for _, doc := range docs {
			if line, column, depth := doc.Locate(path); depth == len(path) {
				f.File, f.Line, f.Column = doc.Name, line, column
			}
		}
		out = append(out, f)
	}
	return out
}

func effective(major helmversion.Major, c *chart.Chart, files []ValuesFile) (tree map[string]any, docs []*values.Document, err error) {
	for _, file := range files {
		doc, err := major.Parse(file.Name, file.Text)
		if err != nil {
			return nil, nil, err
		}
		tree, docs = values.Merge(tree, doc.Values), append(docs, doc)
	}
	if c == nil {
		return tree, docs, nil
	}
	if c, err = c.For(major); err == nil {
		tree, _, err = c.Judged(tree)
	}
	return tree, docs, err
}

// state describes a value without quoting it, because the value can be a secret.
func state(tree map[string]any, path values.Path) string {
	switch v, found := values.Lookup(tree, path); {
	case !found:
		return "unset"
	case v == nil:
		return "null"
	}
	return "set"
}

// UnionOfVersions merges and sorts the findings of both versions. It marks the findings that only one version produces.
func UnionOfVersions(with3, with4 []finding.Finding) (out []finding.Finding) {
	const in3, in4 = 1, 2
	seen := map[finding.Finding]int{}
	for _, f := range with3 {
		seen[f] |= in3
	}
	for _, f := range with4 {
		seen[f] |= in4
	}
	for f, in := range seen {
		switch {
		case in == in3:
			f.Message += " (only with Helm 3)"
		case in == in4 && f.Rule != RuleHelmVersions:
			f.Message += " (only with Helm 4)"
		}
		out = append(out, f)
	}
	slices.SortFunc(out, finding.Compare)
	return out
}
