package check

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// chartAndRefs returns the index of the chart's source, or -1, and the indexes of the sources that $values refers to.
// If several sources render resources, the one with value files is the chart.
func chartAndRefs(sources []argocd.Source) (chart int, refs []int) {
	chart = -1
	for i, s := range sources {
		isRef := s.Ref == layout.ValuesRef
		if isRef {
			refs = append(refs, i)
		}
		if !s.Renders() || isRef && s.Helm() == nil {
			continue
		}
		if chart < 0 || s.Helm()["valueFiles"] != nil && sources[chart].Helm()["valueFiles"] == nil {
			chart = i
		}
	}
	return chart, refs
}

// hydrator rejects spec.sourceHydrator, which takes precedence over all sources.
func (s *subject) hydrator() []placed {
	at := values.PathOf("spec", "sourceHydrator")
	spec, _ := s.Object()["spec"].(map[string]any)
	if spec["sourceHydrator"] == nil {
		return nil
	}
	return shape(at, "spec.sourceHydrator overrides the sources, so no value files are read", "remove it")
}

// sourceFields checks that the Application uses spec.sources and not spec.source.
func (s *subject) sourceFields() []placed {
	switch {
	case s.inline:
		next := "run " + finding.Command("kubectl apl migrate APP")
		if s.known {
			next = "run " + finding.Command("kubectl apl migrate", s.id.String())
		}
		return []placed{errorAt(inlineSource(), RuleInline, "not migrated: spec.source has inline values", next)}
	case s.unusedSource:
		return asWarnings(shape(inlineSource(), "spec.source is ignored because spec.sources is set", "remove spec.source"))
	case s.sources == nil && !s.broken:
		return shape(values.PathOf("spec", "sources"), "the Application has no sources", "add the chart and the values repo")
	}
	return nil
}

// charts checks that exactly one source renders resources.
func (s *subject) charts() []placed {
	if len(s.sources) == 0 || s.inline {
		return nil
	}
	if s.chart < 0 {
		return shape(s.at(-1), "no source renders a chart", "add the chart source")
	}
	var out []placed
	for i, source := range s.sources {
		if i != s.chart && source.Renders() && source.Ref != layout.ValuesRef && !s.lacksRef(i) {
			out = append(out, shape(s.at(i), "more than one source renders resources",
				"remove it, and put extra manifests in "+layout.ManifestsDir)...)
		}
	}
	return out
}

// lacksRef reports whether source i looks like a values source that is missing its ref field. Such a source has no
// chart, path or Helm options.
func (s *subject) lacksRef(i int) bool {
	source := s.sources[i]
	return len(s.refs) == 0 && source.Chart == "" && source.Path == "" && !source.OCI() && source.Helm() == nil
}

// tool checks that the chart source uses Helm and identifies a chart.
func (s *subject) tool() []placed {
	source, at := s.sources[s.chart], s.at(s.chart)
	switch other := source.OtherTool(); {
	case other != "":
		return shape(at.Key(other), fmt.Sprintf("the source uses %s instead of Helm, so no value files are read", other), finding.Prose("remove "+other))
	case source.RepoURL == "":
		return shape(at.Key("repoURL"), "the chart source has no repoURL", "set repoURL")
	case source.Chart == "" && source.Path == "" && !source.OCI():
		return shape(at.Key("path"), "the chart source has no path or chart", "set path")
	case source.Chart != "" && source.Path != "":
		return shape(at.Key("path"), "the chart source has both chart and path", "remove one of them")
	case source.Chart != "" && source.TargetRevision == "":
		return shape(at.Key("targetRevision"), "a chart from a Helm repository needs a version", "set targetRevision")
	}
	return nil
}
