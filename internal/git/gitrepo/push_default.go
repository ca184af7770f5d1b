package gitrepo

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo/internal/gitconfig"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// tracking returns the remote and the ref that a branch pulls from. Both are "" for a branch without an upstream.
func (r *Repo) tracking(branch string) (remote, ref string) {
	return r.config.Get("branch." + branch + ".remote").Value, r.config.Get("branch." + branch + ".merge").Value
}

// pushRemote returns the setting that names a remote only for the pushes of a branch, or the zero Entry.
func (r *Repo) pushRemote(branch string) gitconfig.Entry {
	return cmp.Or(r.config.Get("branch."+branch+".pushremote"), r.config.Get("remote.pushdefault"))
}

// pushTarget is like tracking, but returns the branch's own name where WithPushDefaults pushes it under that.
func (r *Repo) pushTarget(branch string) (remote, ref string) {
	remote, ref = r.tracking(branch)
	if ref == "" {
		return cmp.Or(r.pushRemote(branch).Value, remote, r.defaultRemote()), branchPrefix + branch
	}
	mode := r.config.Get("push.default").Value
	isMatched := mode == "matching" && r.hasFetched(remote, branch)
	if mode == "current" || isMatched {
		return remote, branchPrefix + branch
	}
	return remote, ref
}

func (r *Repo) hasFetched(remote, branch string) bool {
	name := "refs/remotes/" + remote + "/" + branch
	if !isRef(name) {
		return false
	}
	commit, _ := r.readRef(name) // A broken ref counts as missing, which refuses the push.
	return commit != ""
}

// defaultRemote returns origin, or else the only remote, or else "".
func (r *Repo) defaultRemote() string {
	var names []string
	for name := range r.config.Each("remote", "url") {
		names = append(names, name)
	}
	switch {
	case slices.Contains(names, "origin"):
		return "origin"
	case len(slices.Compact(names)) == 1:
		return names[0]
	}
	return ""
}

// PushByHand returns the arguments with which git pushes the current branch, quoted for a shell. They are "push" unless
// that has to fail. The refusal says why git push would not update the branch that Push updates. It is nil for a branch
// without an upstream, and where Upstream fails.
func (r *Repo) PushByHand() (args string, refusal error) {
	head, errHead := r.Head()
	u, errUpstream := r.Upstream()
	hasTarget := errHead == nil && errUpstream == nil
	hasRefspec := r.config.Get("remote."+u.remote+".push").Key != "" // It takes the place of push.default.
	if !hasTarget || hasRefspec {
		return "push", nil
	}
	_, tracked := r.tracking(head.Branch)
	mode := r.config.Get("push.default")
	goesToUpstream := mode.Value == "upstream" || mode.Value == "tracking"
	args = pushUnderOwnName(head.Branch, u)
	switch {
	case mode.Value == "nothing":
		const format = "push.default=nothing (%s) keeps git push from updating %s/%s; commit without --push, then run git %s"
		return args, fmt.Errorf(format, mode.Origin, u.Remote, u.Branch, args)
	case u.Branch != head.Branch && !goesToUpstream:
		return args, errOtherName(head.Branch, u)
	case tracked == "":
		return args, nil
	}
	return "push", nil
}

func pushUnderOwnName(branch string, u Upstream) string {
	return "push -u " + finding.ShellQuote(u.Remote) + " " + finding.ShellQuote(branch)
}

func errOtherName(branch string, u Upstream) error {
	const format = "branch %s tracks %s/%s, which git push would not update; to push it under its own name, first run: git %s"
	return fmt.Errorf(format, branch, u.Remote, u.Branch, pushUnderOwnName(branch, u))
}

// pull returns a git pull with the given options that reads the branch to which the push goes.
func (p *push) pull(options string) string {
	command := phrase.Join(" ", "git pull", options)
	if _, tracked := p.repo.tracking(p.head.Branch); tracked == branchPrefix+p.Branch {
		return command
	}
	return command + " " + finding.ShellQuote(p.Remote) + " " + finding.ShellQuote(p.Branch)
}
