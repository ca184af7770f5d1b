package plugin

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTraced is the largest custom file, in bytes, for which an edit traces the origin of every value.
const maxTraced = 128 << 10

// releaseCustom frees the parsed custom file before an edit. It keeps the file's secrets, which stay hidden even if
// the edit changes the key that marked them as secret.
func (s *valuesSubject) releaseCustom() {
	if s.app.Custom != nil {
		s.hidden, s.app.Custom = s.detector.Texts(s.app.Custom.Values), nil
	}
}

// reportAt reports the values at the given paths. For a large custom file, it traces only the keys that can affect
// those paths. It then omits the removable keys, because finding them needs the whole file.
func (s *valuesSubject) reportAt(ctx context.Context, paths []values.Path) (*origin.Report, error) {
	a, part := s.app, *s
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
		secrets = mask.Find(s.detector, s.app.User()) // scan all values: a pruned sibling key can mark a secret
		part.hidden = slices.Concat(s.hidden, s.detector.Texts(s.app.Custom.Values))
	}
	report, err := part.report(ctx, a)
	if err != nil {
		return nil, err
	}
	if report.Below(paths...); a.Custom != s.app.Custom {
		report.Removable = nil
	}
	for i, l := range report.Values {
		if secrets.Hides(l.Shown, nil) {
			report.Values[i].Value, report.Values[i].Overrides = redact.Mask, nil
		}
	}
	return report, nil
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
