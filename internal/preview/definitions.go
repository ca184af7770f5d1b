package preview

import (
	"bytes"
	"context"
	"iter"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// newDefinitions finds the CRDs of the work tree. Those that apps render come first, since a file that none applies can be stale.
func (r *run) newDefinitions(pairs []*pair) dryrun.Definitions {
	rendered := func(ctx context.Context, group, kind string) []*dryrun.Definition {
		mayDefine := func(p *pair, in *input) bool { return p.isCompared() || r.loader.MayDefine(in.Source, group, kind) }
		return dryrun.FindIn(slices.Collect(workTreeDocuments(ctx, pairs, mayDefine)), group, kind)
	}
	return dryrun.Chain(rendered, r.definitionsInFiles)
}

// workTreeDocuments yields the documents of the wanted sources of the work tree. It renders a source when it reaches it.
func workTreeDocuments(ctx context.Context, pairs []*pair, wanted func(*pair, *input) bool) iter.Seq[manifest.Text] {
	return func(yield func(manifest.Text) bool) {
		for _, p := range pairs {
			if p.after == nil {
				continue
			}
			for _, in := range p.after.inputs {
				if !wanted(p, in) {
					continue
				}
				texts, _ := in.objects(ctx) // A source that fails has no documents.
				for _, text := range texts {
					if !yield(text) {
						return
					}
				}
			}
		}
	}
}

// definitionsInFiles returns the CRDs that are plain files of the work tree, such as those that a plugin applies.
func (r *run) definitionsInFiles(_ context.Context, group, kind string) []*dryrun.Definition {
	var texts []manifest.Text
	for _, name := range r.work.Tree.Paths() {
		if !isData(name) {
			continue
		}
		text, _ := r.work.Tree.ReadFile(name) // Argo CD does not read a huge file or a link out of the repo either.
		if bytes.Contains(text, []byte(dryrun.DefinitionKind)) {
			texts = append(texts, manifest.Text{Content: string(text)})
		}
	}
	return dryrun.FindIn(texts, group, kind)
}
