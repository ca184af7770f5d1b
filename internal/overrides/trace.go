package overrides

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/omitted"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTraced is the largest custom file, in bytes, for which an edit traces the origin of every value.
const maxTraced = 128 << 10

// releaseCustom frees the parsed custom file before an edit. It keeps the file's secrets, which stay hidden even if
// the edit changes the key that marked them as secret.
func (s *AppValues) releaseCustom() {
	if s.App.Custom != nil {
		s.hidden = append(s.hidden, s.detector.Texts(s.App.Custom.Values)...)
		s.App.Custom = nil
	}
}

// Report reports all values of the app.
func (s *AppValues) Report(ctx context.Context) (*origin.Report, error) {
	found, _ := secretvalues.Find(ctx, s.App, s.releaseForSecrets(), []values.Path{nil})
	s.hidden = secretvalues.Texts(found)
	s.hideWords(ctx, []values.Path{nil})
	unknown := unreadKeys(ctx, s.App, s.chart, s.request.Cluster, s.undefined(s.App.Custom))
	return s.trace(s.App, unknown)
}

// reportEdit reports the values at the edited paths, and frees the parsed custom file. Only the keys at those paths
// can be reported as unknown, so an edit of keys that the chart defines needs no render for this.
func (s *AppValues) reportEdit(ctx context.Context, paths []values.Path) (*origin.Report, error) {
	edited := *s.App.Custom
	edited.Values = pruned(edited.Values, paths)
	undefined := s.undefined(&edited)
	report, err := s.traceAt(paths, undefined)
	if err != nil {
		return nil, err
	}
	// A render copies the values twice, so the positions, which take more memory than the values, are freed first.
	s.App.Custom = &values.Document{Values: s.App.Custom.Values}
	unread := keysOf(unreadKeys(ctx, s.App, s.chart, s.request.Cluster, undefined))
	s.App.Custom = nil
	report.Unknown = slices.DeleteFunc(report.Unknown, func(key origin.Key) bool {
		return !slices.ContainsFunc(unread, func(other origin.Key) bool { return slices.Equal(key.At, other.At) })
	})
	return report, nil
}

// traceAt traces the values at the given paths. For a large custom file, it traces only the keys that can affect
// those paths. It then omits the removable keys, because finding them needs the whole file.
func (s *AppValues) traceAt(paths []values.Path, unknown []finding.Finding) (*origin.Report, error) {
	a, part := s.App, *s
	var secrets mask.Secrets
	if len(s.custom) > maxTraced {
		needed := slices.Clip(paths)
		if s.chart != nil {
			needed = append(needed, s.chart.Switches()...)
		}
		custom := *a.Custom
		custom.Values = pruned(custom.Values, needed)
		a.Custom = &custom
		defer func() { custom = values.Document{} }() // or the report would keep the parsed YAML in memory
		secrets = mask.Find(s.detector, s.App.User()) // scan all values: a pruned sibling key can mark a secret
		part.hidden = slices.Concat(s.hidden, s.detector.Texts(s.App.Custom.Values))
	}
	report, err := part.trace(a, unknown)
	if err != nil {
		return nil, err
	}
	if report.Below(paths...); a.Custom != s.App.Custom {
		report.Removable = nil
	}
	for i, l := range report.Values {
		if secrets.Hides(l.Shown, nil) {
			report.Values[i].Value, report.Values[i].Overrides = redact.Mask, nil
		}
	}
	return report, nil
}

// trace traces the values of the given app, which is s.App or a pruned copy of it.
func (s *AppValues) trace(a inventory.App, unknown []finding.Finding) (*origin.Report, error) {
	in := origin.Input{App: a, Chart: s.chart, Detector: s.detector, Hidden: s.hidden, Unknown: keysOf(unknown)}
	if s.chart != nil {
		in.Folder = cmp.Or(s.source.Path, s.chart.Name())
	}
	report, err := origin.New(in)
	if err != nil {
		return nil, err
	}
	report.Removed = append(report.Removed, s.omittedLeaves(a)...)
	return report, nil
}

// omittedLeaves reports the keys that the managed file leaves out. No render shows whether their values are secret, so those
// that look generated are masked.
func (s *AppValues) omittedLeaves(a inventory.App) (leaves []origin.Leaf) {
	if a.Managed == nil || len(omitted.In(a.Managed.Text())) == 0 {
		return nil
	}
	computed := omitted.Computed(a.Managed)
	masker := mask.New(s.detector, computed)
	masker.AddTexts(slices.Concat(s.hidden, secretvalues.Texts(secretvalues.Suspects(computed))))
	lines := omitted.Lines(a.Managed.Text())
	for i, leaf := range omitted.In(a.Managed.Text()) {
		shown := masker.Path(leaf.Path)
		platforms := origin.Overridden{Origin: origin.Origin{Layer: origin.Managed, File: a.Managed.Name, Line: lines[i]}, Value: masker.Tree(shown, leaf.Value)}
		leaves = append(leaves, origin.Leaf{
			At: leaf.Path, Shown: shown, Path: shown.String(), Origin: origin.Origin{Layer: origin.Custom, File: platform.OverridesFile(a.ID)},
			Overrides: []origin.Overridden{platforms},
		})
	}
	return leaves
}

// pruned returns the parts of a tree at or below the given paths. It also keeps the key "global" of each parent map.
func pruned(tree map[string]any, paths []values.Path) map[string]any {
	below := map[string][]values.Path{"global": {nil}}
	for _, path := range paths {
		if len(path) == 0 {
			return tree
		}
		below[path[0].Key] = append(below[path[0].Key], path[1:])
	}
	out := map[string]any{}
	for key, rest := range below {
		if m, isMap := tree[key].(map[string]any); isMap {
			out[key] = pruned(m, rest)
		} else if v, ok := tree[key]; ok {
			out[key] = v
		}
	}
	return out
}
