package render

import (
	"bytes"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
)

// MayDefine reports whether the files of a source have the words of a CRD for a kind. It neither renders the source nor
// loads its chart, unless a part of that cannot be searched.
func (l *Loader) MayDefine(s *Source, group, kind string) bool {
	defines := func(text string) bool { return dryrun.MayDefine(text, group, kind) }
	if s.Err != nil {
		return false
	}
	textDefines := func(text []byte) bool { return hasDefinitionKind(text) && defines(string(text)) }
	fileDefines := func(f File) bool { return textDefines(f.Text) }
	parsedDefines := func(p parsedText) bool { return textDefines(p.Text) }
	chartDefines := func(c Chart) bool { return l.definedKinds(c).Has(group, kind) }
	switch r := s.renderer.(type) {
	case *helmSource:
		return chartDefines(r.files)
	case *kustomizeSource:
		return slices.ContainsFunc(r.parsed, parsedDefines) || slices.ContainsFunc(r.charts, chartDefines)
	case *directory:
		if r.program != nil && slices.ContainsFunc(slices.Collect(maps.Values(r.program.Texts)), textDefines) {
			return true
		}
	}
	return slices.ContainsFunc(s.Manifests, fileDefines)
}

func hasDefinitionKind(text []byte) bool { return bytes.Contains(text, []byte(dryrun.DefinitionKind)) }

// definedKinds returns the kinds whose CRDs a chart may have.
func (l *Loader) definedKinds(c Chart) dryrun.Kinds {
	if found := l.summaryOf(c); !found.Words.Unsearched {
		return found.Definitions
	}
	return l.definitions.Get(c.Key, func() (kinds dryrun.Kinds) {
		loaded, _, err := c.Load()
		if err != nil {
			return nil
		}
		for _, text := range loaded.FilesWith(dryrun.DefinitionKind) {
			kinds.Add(text)
		}
		return kinds
	})
}
