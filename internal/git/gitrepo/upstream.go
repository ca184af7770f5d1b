package gitrepo

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo/internal/gitconfig"
)

// Upstream is the remote branch that the current branch tracks.
type Upstream struct {
	Remote string // remote name, or its URL without credentials
	Branch string // short name
	URL    string // push URL, without credentials
	remote string // as written in the git config, with any credentials
}

// String returns "remote/branch" for display, followed by the URL if it differs from Remote.
func (u Upstream) String() string {
	if u.URL == "" || u.URL == u.Remote {
		return u.Remote + "/" + u.Branch
	}
	return fmt.Sprintf("%s/%s (%s)", u.Remote, u.Branch, u.URL)
}

// Upstream returns the branch that Push updates, as git push would with push.default=upstream. It works offline. The
// error is ErrNoUpstream if the branch has no upstream or git push would push elsewhere. It can also be
// ErrDetachedHead.
func (r *Repo) Upstream() (Upstream, error) {
	u, err := r.upstream()
	if err != nil {
		return u, err
	}
	head, err := r.Head()
	if e, ok := r.pushOverride(u, head.Branch); ok && err == nil {
		return Upstream{}, fmt.Errorf("%w: %s (%s) makes git push do something other than update %s/%s; "+
			"run without --push, then git push", ErrNoUpstream, r.git.Sanitize(e.Key), e.Origin, u.Remote, u.Branch)
	}
	return u, err
}

// pushOverride returns any remote.<name>.mirror or remote.<name>.push setting that makes git push do something other
// than update the branch's upstream. Refspecs are interpreted as in git-push(1).
func (r *Repo) pushOverride(u Upstream, branch string) (setting gitconfig.Entry, found bool) {
	if mirror := r.config.Get("remote." + u.remote + ".mirror"); gitconfig.IsTrue(mirror.Value) {
		return mirror, true
	}
	reaches := false
	for name, e := range r.config.Each("remote", "push") {
		if name != u.remote {
			continue
		}
		spec, negative := strings.CutPrefix(strings.TrimPrefix(e.Value, "+"), "^")
		from, to, _ := strings.Cut(spec, ":")
		if spec == ":" || from == "HEAD" || from == "@" {
			from = branch
		}
		star, matches := matchBranch(from, branch)
		if _, excluded := matchBranch(from, u.Branch); negative && (matches || excluded) {
			return e, true
		}
		_, arrives := matchBranch(strings.Replace(cmp.Or(to, from), "*", star, 1), u.Branch)
		setting, reaches = e, reaches || matches && arrives
	}
	return setting, setting.Key != "" && !reaches
}

// matchBranch reports whether one side of a refspec matches branch, and returns the text that its * matched.
func matchBranch(pattern, branch string) (star string, ok bool) {
	prefix, suffix, glob := strings.Cut(pattern, "*")
	if !glob {
		return "", pattern == branch || pattern == "heads/"+branch || pattern == branchPrefix+branch
	}
	star, begins := strings.CutPrefix(branchPrefix+branch, prefix)
	star, ends := strings.CutSuffix(star, suffix)
	return star, begins && ends
}

// upstream is like Upstream, but skips the pushOverride check. Code that only reads the remote does not need that
// check: commits that are pushed elsewhere for review still end up on the upstream branch.
func (r *Repo) upstream() (Upstream, error) {
	head, err := r.Head()
	if err != nil || head.Branch == "" {
		return Upstream{}, cmp.Or(err, fmt.Errorf("%w: check out a branch to push", ErrDetachedHead))
	}
	remote, merge := r.tracking(head.Branch)
	if r.asGitPush {
		remote, merge = r.pushTarget(head.Branch)
	}
	branch, isBranch := strings.CutPrefix(merge, branchPrefix)
	other := r.pushRemote(head.Branch)
	u := Upstream{r.git.Sanitize(remote), branch, r.git.Sanitize(strings.Join(r.pushURLs(remote), ", ")), remote}
	switch mode := r.config.Get("push.default"); {
	case remote == "" || remote == "." || !isBranch || branch == "":
		return Upstream{}, fmt.Errorf("%w: branch %q does not track a remote branch; run git branch "+
			"--set-upstream-to=REMOTE/BRANCH, or git push -u REMOTE %[2]s", ErrNoUpstream, head.Branch)
	case other.Key != "" && other.Value != remote:
		return Upstream{}, fmt.Errorf("%w: %s (%s) pushes to a different remote; run without --push, then git push",
			ErrNoUpstream, other.Key, other.Origin)
	case branch != head.Branch && (mode.Value == "current" || mode.Value == "matching"):
		return Upstream{}, fmt.Errorf("%w: %w", ErrNoUpstream, errOtherName(head.Branch, u))
	case u.URL == "":
		return Upstream{}, fmt.Errorf("%w: remote %q has no URL; run git remote add", ErrNoUpstream, u.Remote)
	}
	return u, nil
}

// pushURLs returns a remote's push URLs (git-config(1), remote.<name>.pushurl, url.<base>.pushInsteadOf).
func (r *Repo) pushURLs(remote string) []string {
	all := func(name string, settings ...string) (urls []string) {
		for of, e := range r.config.Each("remote", name) {
			if of == remote && e.Value == "" {
				urls = nil
			} else if of == remote {
				urls = append(urls, r.rewriteURL(e.Value, settings...))
			}
		}
		return urls
	}
	urls := all("pushurl", "insteadof")
	if urls == nil {
		urls = all("url", "pushinsteadof", "insteadof")
	}
	if urls == nil && strings.ContainsAny(remote, "/:") {
		urls = []string{r.rewriteURL(remote, "pushinsteadof", "insteadof")}
	}
	return urls
}

// rewriteURL applies git's url.<base>.<setting> to address. It tries the settings in order; the longest prefix wins.
func (r *Repo) rewriteURL(address string, settings ...string) string {
	for _, setting := range settings {
		longest, rewritten := 0, ""
		for base, e := range r.config.Each("url", setting) {
			if rest, ok := strings.CutPrefix(address, e.Value); ok && len(e.Value) > longest {
				longest, rewritten = len(e.Value), base+rest
			}
		}
		if longest > 0 {
			return rewritten
		}
	}
	return address
}
