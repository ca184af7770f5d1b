package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// commitRevision matches a revision that can be the ID of a commit.
var commitRevision = regexp.MustCompile(`^[0-9a-f]{7,64}$`)

// versionRevision matches a revision that names a version, such as v6 or v6.2.0-rc.1.
var versionRevision = regexp.MustCompile(`^v?\d+\.\d|^v\d+$`)

// chartCheckout is a local folder of charts, which can also give other revisions from its history. It is safe for
// concurrent use, and warns once for each revision.
type chartCheckout struct {
	dir, Root string // root is the top of the git clone; "" if dir is not a clone or its charts folder
	isValues  bool   // the clone is the values repo, so the next push deploys its files
	git       gitcmd.Git
	warn      func(format string, args ...any)

	mu    sync.Mutex
	found map[string]string // folders by revision
}

// newChartCheckout returns the checkout in dir.
func newChartCheckout(dir, valuesRepo string, warn func(format string, args ...any)) *chartCheckout {
	c := &chartCheckout{dir: dir, warn: warn, found: map[string]string{}}
	if _, err := os.Stat(filepath.Join(c.top(), ".git")); err == nil {
		c.Root = c.top()
	}
	c.isValues = c.Root == realPath(valuesRepo)
	c.git = gitcmd.Find(os.Getenv("PATH"), os.Environ(), c.Root).WithConfig("core.fsmonitor=false").WithEnv("GIT_OPTIONAL_LOCKS=0")
	return c
}

// realPath returns the absolute path of a folder, without symbolic links if the folder exists.
func realPath(dir string) string {
	dir, _ = filepath.Abs(dir) // on an error, dir is not treated as a clone
	target, _ := filepath.EvalSymlinks(dir)
	return cmp.Or(target, dir)
}

// top returns the folder that an Application's source.path is relative to. That is c.dir, or its parent if c.dir is
// named "charts" and is not itself a git clone.
func (c *chartCheckout) top() string {
	dir := realPath(c.dir)
	if _, err := os.Stat(filepath.Join(dir, ".git")); err != nil && filepath.Base(dir) == "charts" {
		return filepath.Dir(dir)
	}
	return dir
}

// at returns a folder with the files of a revision: the checkout itself, or an export of that commit in the store's
// cache. It returns "" if the checkout is known to lack the revision. It warns if the checkout is not at that revision. A plain
// folder without a version causes no warning.
func (c *chartCheckout) at(ctx context.Context, revision string, store *chart.Store) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, ok := c.found[revision]; !ok {
		c.found[revision] = c.read(ctx, revision, store)
	}
	return c.found[revision]
}

// read does the work of c.at, which caches the result.
func (c *chartCheckout) read(ctx context.Context, revision string, store *chart.Store) string {
	found := c.compare(ctx, revision)
	if found.commit != "" {
		clone := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(c.Root), "/")}
		tree, err := store.Repo(ctx, chart.Source{RepoURL: clone.String(), Revision: found.commit})
		if err == nil {
			c.warn("%s, so the charts are read from %s (commit %.12s)", found.problem, argocd.ShortRevision(revision), found.commit)
			return tree.Dir()
		}
		found.problem += fmt.Sprintf(", which cannot be read from it (%v)", err)
	}
	if found.isOther {
		c.warn("%s", phrase.Join("; ", found.problem+", so its files are not used", found.next))
		return ""
	}
	if found.problem != "" {
		c.warn("%s; using its charts anyway, although they may differ from the revision %s", found.problem, argocd.ShortRevision(revision))
	}
	return c.dir
}

// mismatch says how a checkout differs from a revision. The zero value means that it does not.
type mismatch struct {
	problem string
	// next says how to get the revision into the checkout, or is "".
	next string
	// isOther is true if the files on disk are known to be those of another revision.
	isOther bool
	// commit is that of the revision, if the clone has it in its history.
	commit string
}

// compare returns how the checkout differs from a revision.
func (c *chartCheckout) compare(ctx context.Context, revision string) mismatch {
	name := argocd.ShortRevision(revision)
	subject := phrase.Named("the checkout", c.dir)
	if c.Root == "" { // The folder is not a git clone.
		return c.comparePackage(name)
	}
	head, err := c.git.Line(ctx, "rev-parse", "--verify", "HEAD")
	if err != nil {
		return mismatch{problem: fmt.Sprintf("cannot tell whether %s is at %s (%v)", subject, name, err)}
	}
	commit, isBranch := c.resolve(ctx, revision)
	if c.isValues && isBranch { // The next push deploys the files of the values repo as they are.
		return mismatch{}
	}
	if commit == head {
		return mismatch{problem: c.changes(ctx)}
	}
	if commit == "" {
		return mismatch{problem: subject + " lacks the target revision " + name, next: "run git fetch --tags in the checkout", isOther: true}
	}
	at, _ := c.git.Line(ctx, "describe", "--tags", "--always") // cannot fail once rev-parse has succeeded
	return mismatch{problem: fmt.Sprintf("%s is at %s, but the app deploys %s", subject, at, name), isOther: true, commit: commit}
}

// resolve returns the commit of a revision, or "". HEAD counts as a branch.
// It prefers a remote branch to a local one, to match Argo CD.
func (c *chartCheckout) resolve(ctx context.Context, revision string) (commit string, isBranch bool) {
	name := argocd.ShortRevision(revision)
	refs := []string{"refs/tags/" + name, "refs/remotes/origin/" + name, "refs/heads/" + name}
	switch {
	case strings.HasPrefix(revision, "refs/heads/"):
		refs = refs[1:] // The revision names a branch, so skip the tag.
	case name == "HEAD", commitRevision.MatchString(name), strings.HasPrefix(name, "refs/"):
		refs = append(refs, name)
	}
	for _, ref := range refs {
		if commit, _ := c.git.Line(ctx, "rev-parse", "-q", "--verify", ref+"^{commit}"); commit != "" {
			isTag := strings.HasPrefix(ref, "refs/tags/")
			isVerbatim := ref == name // a commit ID, a full ref or HEAD
			isBranchName := !isTag && !isVerbatim
			return commit, isBranchName || ref == "HEAD"
		}
	}
	return "", false
}

// changes describes the tracked files that differ from HEAD. Untracked files, such as helmfile's output, are ignored.
func (c *chartCheckout) changes(ctx context.Context) string {
	files, err := c.git.Records(ctx, nil, "status", "--porcelain", "-z", "--no-renames", "--untracked-files=no")
	if err != nil {
		return fmt.Sprintf("cannot tell whether the checkout %s has uncommitted changes (%v)", c.dir, err)
	}
	if len(files) == 0 {
		return ""
	}
	for i := range files {
		files[i] = files[i][len("XY "):] // Drop git's two status letters.
	}
	return fmt.Sprintf("the checkout %s has uncommitted changes in %s", c.dir, phrase.List(files, 2))
}

// comparePackage implements compare for an unpacked apl-core archive, using the version in package.json. That version
// is 0.0.0 if the archive is not a release.
func (c *chartCheckout) comparePackage(revision string) mismatch {
	var manifest struct{ Version string }
	data, _ := os.ReadFile(filepath.Join(c.top(), "package.json")) // a plain folder of charts has no package.json
	_ = json.Unmarshal(data, &manifest)                            // on an error, the version is empty
	switch {
	case manifest.Version == "", manifest.Version == strings.TrimPrefix(revision, "v"):
		return mismatch{}
	case manifest.Version == "0.0.0", !versionRevision.MatchString(revision): // A branch or a commit can have any version.
		return mismatch{problem: fmt.Sprintf("cannot tell whether the checkout %s is at %s: it is not a git clone", c.dir, revision)}
	}
	return mismatch{problem: fmt.Sprintf("the checkout %s has version %s in package.json, not %s", c.dir, manifest.Version, revision), isOther: true}
}
