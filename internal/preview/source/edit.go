package source

import (
	"cmp"
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
)

// OpenEdit returns a repo whose sides are the work tree with other texts of some files. Nothing is written. Options.Dir
// is the root of the files. Unlike Open, it also works without git, and outside a clone. If Options.Base is set, that
// revision is the base instead, which does need git.
func OpenEdit(ctx context.Context, o Options, before, after map[string][]byte) (*Repo, error) {
	hasBase := o.Base != ""
	o.Base = cmp.Or(o.Base, Head)
	open := (*Repo).open
	prefix, err := gitcmd.FindReader(o.Dir).Output(ctx, "rev-parse", "--show-prefix", "--verify", Head)
	if !hasBase && (err != nil || !strings.HasPrefix(prefix, "\n")) {
		open = (*Repo).openFolder
	}
	r, err := openWith(ctx, o, open)
	if err != nil {
		return nil, err
	}
	if !hasBase {
		r.Base.Tree = r.Work.Tree.With(before)
	}
	r.Work.Tree = r.Work.Tree.With(before).With(after)
	r.Work.revision = nextCommit
	return r, nil
}

// OpenPlanned returns a repo whose sides are HEAD, and the commit that some changes would add to it. Uncommitted files of the work
// tree are on neither side. The caller must call Close.
func OpenPlanned(ctx context.Context, o Options, changes []gitrepo.Change) (*Repo, error) {
	o.Base = Head
	r, err := Open(ctx, o)
	if err != nil {
		return nil, err
	}
	written := map[string][]byte{}
	var deleted []string
	for _, change := range changes {
		if change.Delete {
			deleted = append(deleted, change.Path)
		} else {
			written[change.Path] = change.Data
		}
	}
	r.Work.Tree = r.Base.Tree.without(deleted).With(written)
	r.Work.revision = nextCommit
	return r, nil
}

// OpenRebased returns a repo whose sides are the rebased commit of an edit and its new parent. The options are those of the
// edit's OpenEdit, and the same branches count as its target.
func OpenRebased(ctx context.Context, o Options, parent, commit string) (*Repo, error) {
	o.Base = cmp.Or(o.Base, parent)
	o.MergeBase = true
	return openWith(ctx, o, func(r *Repo, ctx context.Context) error {
		err := r.open(ctx)
		if err != nil {
			return err
		}
		r.Base.Tree, err = r.own.tree(ctx, parent)
		if err != nil {
			return err
		}
		r.Work.revision = nextCommit
		r.Work.Tree, err = r.own.tree(ctx, commit)
		return err
	})
}

// OpenWorkTree returns a repo for a command that reads only the work tree. Its base is HEAD, unless Options.Base is set.
// Without git or a commit, Options.Dir is the root of the files.
func OpenWorkTree(ctx context.Context, o Options) (*Repo, error) {
	o.Base = cmp.Or(o.Base, Head)
	if _, err := gitcmd.FindReader(o.Dir).Output(ctx, "rev-parse", "--verify", Head); err != nil {
		return openWith(ctx, o, (*Repo).openFolder)
	}
	return Open(ctx, o)
}

// OpenBase returns a repo that has the base of another one on both sides. The caller must call Close.
func (r *Repo) OpenBase(ctx context.Context) (*Repo, error) {
	return openWith(ctx, r.options, func(base *Repo, ctx context.Context) error {
		if err := base.open(ctx); err != nil {
			return err
		}
		base.Work.Tree = base.Base.Tree
		base.Work.revision = base.Commit
		return nil
	})
}

// openFolder reads both sides from a plain folder, which has no remotes, branches or commits.
func (r *Repo) openFolder(ctx context.Context) error {
	r.Root = r.options.Dir
	tree, err := folderTree(r.Root)
	if err != nil {
		return err
	}
	r.own = &clone{blobs: &gitcmd.Blobs{}, refs: func() map[string]bool { return nil }}
	r.Base = &Side{repo: r, Tree: tree, revision: nextCommit}
	r.Work = &Side{repo: r, Tree: tree}
	r.target = r.findTarget(ctx)
	r.store = r.newStore()
	return r.openOthers(ctx)
}
