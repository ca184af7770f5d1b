package overrides

import (
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// undefined returns a finding for each key of a custom file that the chart does not define. The file may be nil.
func (s *AppValues) undefined(custom *values.Document) []finding.Finding {
	if s.chart == nil || custom == nil {
		return nil
	}
	return s.rules.Unknown(s.chart, s.App.ID, s.App.Managed, custom)
}

// keysOf converts findings about unknown keys to the keys of a report.
func keysOf(unknown []finding.Finding) (keys []origin.Key) {
	for _, f := range unknown {
		at, err := values.ParsePath(f.Path)
		if err != nil {
			at = nil // The finding's path was too long and is truncated.
		}
		keys = append(keys, origin.Key{At: at, File: f.File, Line: f.Line, Reason: f.Next})
	}
	return keys
}
