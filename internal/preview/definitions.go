package preview

import (
	"bytes"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// newDefinitions finds the CRDs of the work tree. Those that apps render come first, since a file that none applies can be stale.
// An app that is not compared is rendered only if its files may have the CRD.
func newDefinitions(apps *graph, pairs, compared []*pair) dryrun.Definitions {
	isCompared := map[*pair]bool{}
	for _, p := range compared {
		isCompared[p] = true
	}
	inApps := func(ctx context.Context, group, kind string) []*dryrun.Definition {
		mayDefine := func(p *pair, in *input) bool { return isCompared[p] || apps.loader.MayDefine(in.Source, group, kind) }
		return dryrun.FindIn(slices.Collect(workTreeDocuments(ctx, pairs, mayDefine)), group, kind)
	}
	inFiles := func(_ context.Context, group, kind string) []*dryrun.Definition {
		return definitionsIn(apps.work.Tree, group, kind)
	}
	return dryrun.Chain(inApps, inFiles)
}

// definitionsIn returns the CRDs that are plain files of the work tree, such as those that a plugin applies.
func definitionsIn(tree *source.Tree, group, kind string) []*dryrun.Definition {
	var texts []manifest.Text
	for _, name := range tree.Paths() {
		if !isData(name) {
			continue
		}
		text, _ := tree.ReadFile(name) // Argo CD does not read a huge file or a link out of the repo either.
		if bytes.Contains(text, []byte(dryrun.DefinitionKind)) {
			texts = append(texts, manifest.Text{Content: string(text)})
		}
	}
	return dryrun.FindIn(texts, group, kind)
}
