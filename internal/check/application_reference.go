package check

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// reference checks that exactly one source has "ref: values", and that it is a git repo that deploys nothing.
func (s *subject) reference() []placed {
	if len(s.refs) == 0 {
		return s.noReference()
	}
	var out []placed
	seen := 0
	for _, i := range s.refs {
		source, at := s.sources[i], s.at(i)
		if i == s.chart {
			out = append(out, shape(at.Key("ref"), "ref: values is on the chart source, so value files are read from the chart repo", "remove ref from this source")...)
			continue
		}
		if seen++; seen > 1 {
			out = append(out, shape(at.Key("ref"), "more than one source has ref: values", "remove one of them")...)
			continue
		}
		out = append(out, s.valuesRepo(source, at)...)
	}
	return out
}

// valuesRepo checks the source that $values refers to.
func (s *subject) valuesRepo(source argocd.Source, at values.Path) []placed {
	const refused = ", so Argo CD rejects its value files"
	switch chart := s.sources[s.chart]; {
	case source.Chart != "":
		return shape(at.Key("chart"), "the values source has a chart"+refused, "remove chart")
	case source.OCI():
		return shape(at.Key("repoURL"), "the values source is not a git repo"+refused, "set the values repo's URL")
	case source.Path != "":
		return shape(at.Key("path"), "the values source has a path, which Argo CD would deploy", "remove path")
	case source.RepoURL == "":
		return shape(at.Key("repoURL"), "the values source has no repoURL", "set the values repo's URL")
	case source.SameRepo(chart) && !source.SameRevision(chart):
		return shape(at.Key("targetRevision"), "chart and values use different revisions of one repo, which Argo CD rejects", "use the same revision in both")
	}
	return nil
}

// noReference reports that no source has "ref: values". The finding points at the source that probably needs the ref,
// or else at spec.sources.
func (s *subject) noReference() []placed {
	const message = "no source has ref: values, so value files cannot be read"
	if other := 1 - s.chart; len(s.sources) == 2 && (s.lacksRef(other) || !s.sources[other].Renders()) {
		return shape(s.at(other).Key("ref"), message, "set ref: "+layout.ValuesRef)
	}
	return shape(s.at(-1), message, "add the values repo as a source with ref: "+layout.ValuesRef)
}
