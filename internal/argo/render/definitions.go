package render

import (
	"bytes"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
)

// MayDefine reports whether the files of a source have the words of a CRD for a kind. It neither renders the source nor
// loads its chart, unless that has a packed subchart.
func (l *Loader) MayDefine(s *Source, group, kind string) bool {
	defines := func(text string) bool { return dryrun.MayDefine(text, group, kind) }
	if s.Err != nil {
		return false
	}
	textDefines := func(text []byte) bool { return hasDefinitionKind(text) && defines(string(text)) }
	fileDefines := func(f File) bool { return textDefines(f.Text) }
	chartDefines := func(c Chart) bool {
		texts := l.definitions.Get(c.Key, func() map[string][]string { return dryrun.ByGroup(definitionTexts(c)) })
		return slices.ContainsFunc(texts[group], defines)
	}
	switch r := s.renderer.(type) {
	case *helmSource:
		return chartDefines(r.files)
	case *kustomizeSource:
		return slices.ContainsFunc(r.parsed, fileDefines) || slices.ContainsFunc(r.charts, chartDefines)
	case *directory:
		if r.program != nil && slices.ContainsFunc(slices.Collect(maps.Values(r.program.Texts)), textDefines) {
			return true
		}
	}
	return slices.ContainsFunc(s.Manifests, fileDefines)
}

func hasDefinitionKind(text []byte) bool { return bytes.Contains(text, []byte(dryrun.DefinitionKind)) }

// definitionTexts returns the files of a chart that can have a CRD.
func definitionTexts(c Chart) (texts []string) {
	found := scanChart(c, func(text []byte) {
		if hasDefinitionKind(text) {
			texts = append(texts, string(text))
		}
	})
	if !found.unsearched {
		return texts
	}
	loaded, _, err := c.Load()
	if err != nil {
		return nil
	}
	return loaded.FilesWith(dryrun.DefinitionKind)
}
