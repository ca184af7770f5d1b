package helmtemplate

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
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

// merged is a release with the values that one version of Helm makes of some files.
type merged struct {
	Input
	// effective also has the chart's defaults.
	effective map[string]any
	files     []*values.Document
}

// HelmDifferences merges the files over the chart's defaults with both versions of Helm, and renders the release with each. It returns
// a finding for each key whose other value changes an object, or else one for the objects that differ. If the chart is nil or cannot
// be rendered here, each key that differs counts.
//
// Each finding is a copy of the given one, positioned in the last file that sets the key. The result is nil if either version rejects
// the input, which other rules report.
func (in Input) HelmDifferences(ctx context.Context, at finding.Finding, files []ValuesFile, detector *secret.Detector) []finding.Finding {
	with3, err := in.mergedBy(helmversion.V3, files)
	if err != nil {
		return nil
	}
	with4, err := in.mergedBy(helmversion.V4, files)
	if err != nil {
		return nil
	}
	at.Rule = RuleHelmVersions
	at.Severity = finding.Warning
	at.Next = "before Argo CD moves to Helm 4, render the app once with --helm=3 and once with --helm=4, and compare the results: " + finding.Command("kubectl apl render")
	keys := values.Differences(with3.effective, with4.effective, maxKeys+1)
	var changed []string
	if in.Chart != nil && in.Chart.HasTemplates() && in.Chart.Incomplete() == nil {
		keys, changed = keysWithEffect(ctx, with3, with4, keys)
	}
	const few = 3
	switch {
	case len(keys) > maxKeys:
		at.Message = fmt.Sprintf("more than %d keys differ", maxKeys)
		return []finding.Finding{at}
	case len(keys) == 0 && len(changed) > 0:
		at.Message = "Helm 3 and Helm 4 render " + phrase.List(changed, few) + " differently"
		return []finding.Finding{at}
	}
	var found []finding.Finding
	for _, key := range keys {
		found = append(found, describeKey(at, key, with3, with4, detector))
	}
	return found
}

func (in Input) mergedBy(major helmversion.Major, files []ValuesFile) (m merged, err error) {
	m.Input = in
	m.Values = nil
	m.Known = nil
	m.Engine.Parsed = nil // The two versions have other functions.
	for _, file := range files {
		doc, err := major.Parse(file.Name, file.Text)
		if err != nil {
			return m, err
		}
		m.Values = values.Merge(m.Values, doc.Values)
		m.files = append(m.files, doc)
	}
	if in.Chart == nil {
		m.effective = m.Values
		return m, nil
	}
	m.Chart, err = in.Chart.For(major)
	if err != nil {
		return m, err
	}
	m.effective, _, err = m.Chart.Judged(m.Values)
	return m, err
}

// keysWithEffect returns those of some keys whose difference changes an object, and the kinds of the objects that differ. If only one
// version renders, it cannot tell, and returns all keys.
func keysWithEffect(ctx context.Context, with3, with4 merged, keys []values.Path) (_ []values.Path, kinds []string) {
	_, before, err3 := with3.TryApplied(ctx)
	tried, after, err4 := with4.TryApplied(ctx)
	switch {
	case err3 != nil && err4 != nil:
		return nil, nil
	case err3 != nil, err4 != nil:
		return keys, nil
	}
	differences, _, err := random.Compare(ctx, before, after)
	if err != nil {
		return keys, nil
	}
	if len(differences) == 0 {
		return nil, nil
	}
	for _, d := range differences {
		kinds = append(kinds, "a "+d.Object.Kind) // A name can hold a secret.
	}
	hasEffect := func(some []values.Path) bool {
		trial := tried
		trial.Adjust = func(tree map[string]any) map[string]any { return withValuesOf(with3.effective, tree, some) }
		output, err := trial.applied(ctx)
		if err != nil {
			return ctx.Err() == nil
		}
		isEqual, _ := random.Equal(ctx, after, output) // An output that cannot be compared differs.
		return !isEqual
	}
	return bisect(keys, hasEffect), group.Once(kinds)
}

// withValuesOf returns a copy of a tree in which some keys are as in another tree.
func withValuesOf(other, tree map[string]any, keys []values.Path) map[string]any {
	for _, key := range keys {
		if value, isSet := values.Lookup(other, key); isSet {
			tree = values.With(tree, key, value)
		} else {
			tree = values.Without(tree, key)
		}
	}
	return tree
}

// bisect returns the keys that have an effect. If the keys of a group have one only together, it returns them all.
func bisect(keys []values.Path, hasEffect func([]values.Path) bool) []values.Path {
	if len(keys) == 0 || !hasEffect(keys) {
		return nil
	}
	if len(keys) == 1 {
		return keys
	}
	half := len(keys) / 2
	if found := slices.Concat(bisect(keys[:half], hasEffect), bisect(keys[half:], hasEffect)); len(found) > 0 {
		return found
	}
	return keys
}

// describeKey completes the finding for a key that differs.
func describeKey(f finding.Finding, key values.Path, with3, with4 merged, detector *secret.Detector) finding.Finding {
	f.Path = detector.MaskPath(key).String()
	f.Message = "this key gets a different value with Helm 4 than with Helm 3"
	if was, is := state(with3.effective, key), state(with4.effective, key); was != is {
		f.Message = "the key is " + was + " with Helm 3, but " + is + " with Helm 4"
	}
	for _, doc := range with4.files {
		if line, column, depth := doc.Locate(key); depth == len(key) {
			f.File, f.Line, f.Column = doc.Name, line, column
		}
	}
	return f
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
			f.Message += " (when rendered with Helm 3)"
		case in == in4 && f.Rule != RuleHelmVersions:
			f.Message += " (when rendered with Helm 4)"
		}
		out = append(out, f)
	}
	slices.SortFunc(out, finding.Compare)
	return out
}
