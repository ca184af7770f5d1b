package rendered

import (
	"bytes"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// NewDefinitions finds the CRDs of the work tree. Those that apps render come first, since a file that none applies can
// be stale. An app that is not compared is rendered only if its files may have the CRD.
func NewDefinitions(apps *graph.Graph, pairs, compared []*graph.Pair) dryrun.Definitions {
	isCompared := map[*graph.Pair]bool{}
	for _, p := range compared {
		isCompared[p] = true
	}
	inApps := func(ctx context.Context, group, kind string) []*dryrun.Definition {
		mayDefine := func(p *graph.Pair, in *graph.Input) bool {
			return isCompared[p] || apps.Loader.MayDefine(in.Source, group, kind)
		}
		return dryrun.FindIn(slices.Collect(graph.WorkTreeDocuments(ctx, pairs, mayDefine)), group, kind)
	}
	inFiles := func(_ context.Context, group, kind string) []*dryrun.Definition {
		return definitionsIn(apps.Work.Tree, group, kind)
	}
	return dryrun.Chain(inApps, inFiles)
}

// EarlierDefinitions finds the CRDs of the base: those of the compared apps, or else the ones that have not changed.
func EarlierDefinitions(compared []*Comparison, now dryrun.Definitions) dryrun.Definitions {
	inApps := func(_ context.Context, group, kind string) (found []*dryrun.Definition) {
		for _, c := range compared {
			found = append(found, dryrun.FindIn(c.Before.Texts, group, kind)...)
		}
		return found
	}
	return dryrun.Chain(inApps, now.Find)
}

// definitionsIn returns the CRDs that are plain files of the work tree, such as those that a plugin applies.
func definitionsIn(tree *source.Tree, group, kind string) []*dryrun.Definition {
	var texts []manifest.Text
	for _, name := range tree.Paths() {
		if !changeset.IsData(name) {
			continue
		}
		text := tree.Peek(name)
		if bytes.Contains(text, []byte(dryrun.DefinitionKind)) {
			texts = append(texts, manifest.Text{Content: string(text)})
		}
	}
	return dryrun.FindIn(texts, group, kind)
}
