package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"strings"
	"sync"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

var commitID = regexp.MustCompile(`^[0-9a-fA-F]{7,64}$`)

// clone is a git repository on this machine.
type clone struct {
	git     gitcmd.Git
	blobs   *gitcmd.Blobs
	work    *os.Root // the work tree of this repo or of --charts; nil for other repos
	remotes []string
	names   sync.Map // the repoIDs of this repo
	refs    func() map[string]bool
	read    func(name string, e entry) ([]byte, error)

	ids, commits concurrent.Cache[string, string]
	trees        concurrent.Cache[string, *Tree]
	contents     concurrent.Cache[string, []byte]
}

func openClone(ctx context.Context, git gitcmd.Git) (*clone, error) {
	settings, err := git.Records(ctx, nil, "config", "--list", "-z")
	if err != nil {
		return nil, err
	}
	c := &clone{git: git, blobs: &gitcmd.Blobs{Git: git}}
	for _, setting := range settings {
		key, value, _ := strings.Cut(setting, "\n")
		switch {
		case strings.HasPrefix(key, "filter.") && strings.Contains(key, "="):
			return nil, fmt.Errorf("cannot turn off git's %s; rename the filter", key)
		case strings.HasPrefix(key, "filter."): // .gitattributes can name any filter that the user has
			c.git = c.git.WithConfig(key + "=")
		case strings.HasPrefix(key, "remote.") && (strings.HasSuffix(key, ".url") || strings.HasSuffix(key, ".pushurl")):
			c.remotes = append(c.remotes, value, expandURL(value, settings))
		}
	}
	for _, url := range c.remotes {
		c.names.Store(repoID(url), true)
	}
	c.refs = sync.OnceValue(func() map[string]bool {
		out, _ := git.Output(ctx, "for-each-ref", "--format=%(refname)") // on an error, no revision is found
		refs := map[string]bool{}
		for ref := range strings.FieldsSeq(out) {
			refs[ref] = true
		}
		return refs
	})
	c.read = func(name string, e entry) ([]byte, error) {
		return c.contents.Try(e.id, func() ([]byte, error) { return c.blob(ctx, name, e.id) })
	}
	return c, nil
}

// expandURL applies git's url.BASE.insteadOf settings, of which the longest match wins.
func expandURL(url string, settings []string) string {
	expanded, longest := url, 0
	for _, setting := range settings {
		key, short, found := strings.Cut(setting, ".insteadof\n")
		if rest, ok := strings.CutPrefix(url, short); found && ok && len(short) > longest {
			expanded, longest = strings.TrimPrefix(key, "url.")+rest, len(short)
		}
	}
	return expanded
}

func (c *clone) close() {
	if c != nil {
		c.blobs.Close()
	}
	if c != nil && c.work != nil {
		_ = c.work.Close() // nothing was written
	}
}

// is reports whether the URL names this repo.
func (c *clone) is(url string) bool {
	id := c.ids.Get(url, func() string {
		for _, own := range c.remotes {
			if remoteOf(own).reachesBySSH(remoteOf(url)) || remoteOf(url).reachesBySSH(remoteOf(own)) {
				return repoID(own)
			}
		}
		return repoID(url)
	})
	_, ok := c.names.Load(id)
	return ok
}

func (c *clone) blob(ctx context.Context, name, id string) ([]byte, error) {
	if id == tooLarge {
		return nil, errTooLarge
	}
	if data := c.checkedOut(name); blobID(data) == id { // several times faster than asking git
		return data, nil
	}
	data, err := c.blobs.Read(ctx, id, maxFile)
	switch {
	case errors.Is(err, gitcmd.ErrTooLarge):
		return nil, errTooLarge
	case err != nil:
		return nil, cmp.Or(ctx.Err(), finding.WithNext(fmt.Errorf("%w: %w", ErrUnavailable, err), "use a clone that was made without --filter"))
	}
	return data, nil
}

// commit returns the commit of a revision in git's syntax, or "".
func (c *clone) commit(ctx context.Context, revision string) string {
	id, _ := c.commits.Try(revision, func() (string, error) {
		name := revision
		if strings.HasPrefix(name, ":/") { // a suffix would be part of the search
			name, _ = c.git.Line(ctx, "rev-parse", "-q", "--verify", name)
		}
		return c.git.Line(ctx, "rev-parse", "-q", "--verify", "--end-of-options", name+"^{commit}")
	})
	if !commitID.MatchString(id) { // such as ^ID, for ^main
		return ""
	}
	return id
}

// resolve returns the ref or commit ID that Argo CD's targetRevision names in this clone, or "". It also reports
// whether that is a branch or HEAD, which need not be in the clone. Like Argo CD, it prefers the remote's branch.
func (c *clone) resolve(revision string) (ref string, isBranch bool) {
	if revision == "" || revision == "HEAD" {
		return "HEAD", true
	}
	refs := c.refs()
	if tag := "refs/tags/" + strings.TrimPrefix(revision, "refs/tags/"); refs[tag] || tag == revision {
		if !refs[tag] {
			return "", false
		}
		return tag, false
	}
	branch := strings.TrimPrefix(revision, "refs/heads/")
	for _, ref := range []string{"refs/remotes/origin/" + branch, "refs/heads/" + branch, revision} {
		if refs[ref] {
			return ref, true
		}
	}
	if commitID.MatchString(revision) {
		return revision, false
	}
	highest, isRange := fetch.HighestTag(revision, maps.Keys(refs))
	if highest != "" {
		return "refs/tags/" + highest, false
	}
	_, notVersion := semver.NewVersion(revision)
	return "", !isRange && notVersion != nil
}

// at returns the files of a targetRevision, or nil if the clone lacks it.
func (c *clone) at(ctx context.Context, revision string) (*Tree, error) {
	if ref, _ := c.resolve(revision); ref != "" && c.commit(ctx, ref) != "" {
		return c.tree(ctx, c.commit(ctx, ref))
	}
	return nil, ctx.Err()
}

// tree is like listTree, but lists each commit once.
func (c *clone) tree(ctx context.Context, commit string) (*Tree, error) {
	return c.trees.Try(commit, func() (*Tree, error) { return c.listTree(ctx, commit) })
}

// listTree returns the files of a commit.
func (c *clone) listTree(ctx context.Context, commit string) (*Tree, error) {
	records, err := c.git.Records(ctx, nil, "ls-tree", "-r", "-z", "--full-tree", commit)
	if err != nil {
		return nil, fmt.Errorf("the files of commit %.12s are %w: %w", commit, ErrUnavailable, err)
	}
	files := make(map[string]entry, len(records))
	for _, record := range records { // MODE TYPE ID\tPATH
		head, name, _ := strings.Cut(record, "\t")
		files[name] = entry{kindOf(head), head[strings.LastIndexByte(head, ' ')+1:]}
	}
	return newTree(files, c.read), nil
}

// kindOf returns the kind of a record that starts with git's mode.
func kindOf(record string) fs.FileMode {
	switch {
	case strings.HasPrefix(record, "12"):
		return fs.ModeSymlink
	case strings.HasPrefix(record, "16"):
		return submodule
	}
	return 0
}
