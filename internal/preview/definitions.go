package preview

import (
	"context"
	"iter"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// definitions finds the CRDs of the work tree. It searches for a kind when a changed object first has it.
type definitions struct {
	run   *run
	pairs []*pair
	found sync.Map // by group and kind
}

// Find implements dryrun.Definitions. The CRDs that apps render come first, since a file that none applies can be stale.
func (d *definitions) Find(ctx context.Context, group, kind string) []*dryrun.Definition {
	search, _ := d.found.LoadOrStore([2]string{group, kind}, sync.OnceValue(func() []*dryrun.Definition {
		if found := d.rendered(ctx, group, kind); len(found) > 0 {
			return found
		}
		return d.held(ctx, group, kind)
	}))
	return search.(func() []*dryrun.Definition)()
}

// rendered returns the CRDs among the objects of all apps. It renders an unchanged app only if its files may have one.
func (d *definitions) rendered(ctx context.Context, group, kind string) []*dryrun.Definition {
	mayDefine := func(p *pair, in *input) bool { return p.isCompared() || d.run.loader.MayDefine(in.Source, group, kind) }
	var index dryrun.Index
	for text := range workTreeDocuments(ctx, d.pairs, mayDefine) {
		index.Add(text.Content)
	}
	return index.Find(ctx, group, kind)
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

// held returns the CRDs that are plain files of the work tree, such as those that a plugin applies.
func (d *definitions) held(ctx context.Context, group, kind string) []*dryrun.Definition {
	var index dryrun.Index
	tree := d.run.work.Tree
	for _, name := range slices.DeleteFunc(slices.Clone(tree.Paths()), func(name string) bool { return !isData(name) }) {
		text, _ := tree.ReadFile(name) // Argo CD does not read a huge file or a link out of the repo either.
		index.Add(string(text))
	}
	return index.Find(ctx, group, kind)
}
