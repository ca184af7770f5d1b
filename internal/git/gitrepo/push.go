package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	gogit "github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing/transport"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

const (
	// pushTime is the timeout for each operation on the upstream remote that keeps making progress.
	pushTime = 10 * time.Minute
	// hookTime is the time for which a push with a pre-push hook may be silent. A busy hook looks like a stalled server.
	hookTime = 2 * time.Minute
	// confirmTime limits the look at the remote after a push without an answer.
	confirmTime = 20 * time.Second
)

// Pushed is the result of Push.
type Pushed struct {
	Upstream
	// Commit is the pushed commit. It differs from the requested commit if Onto is set.
	Commit string
	// Onto is the remote commit that the local commit was rebased onto, or "" if no rebase was needed.
	Onto string
	// Already is true if the remote already had the commit.
	Already bool
}

// Push pushes a commit of the current branch to the upstream, fast-forward only. If commit is "", it pushes HEAD.
//
// The inputs argument lists the files and folders that the commit depends on. If the remote has new commits that touch
// neither the inputs nor the commit's files, Push rebases the commit once and pushes it. It then updates the branch,
// the index and the work tree. Rebasing requires the git binary. If commit is "" and the remote is ahead, Push fails if
// the remote has changed an input.
//
// It returns the errors of Upstream, or ErrNotPushed with the cause and the next step. If the server's answer is lost, Push
// succeeds if the remote has the commit. If that is not known, the error says so. Errors contain no credentials.
func (r *Repo) Push(ctx context.Context, commit string, inputs []string) (pushed Pushed, err error) {
	return r.PushChecked(ctx, commit, inputs, nil)
}

// PushChecked is like Push, but calls check with each rebased commit and its new parent, before it pushes that commit. An
// error of check ends the push. Since the result is checked, a file that both sides change is merged by lines, unless it is
// one of the inputs. If check is nil, PushChecked equals Push.
func (r *Repo) PushChecked(ctx context.Context, commit string, inputs []string, check func(parent, commit string) error) (pushed Pushed, err error) {
	p := &push{repo: r, idle: commit == "", check: check, next: "fix the cause and retry"}
	err = r.withLock(ctx, func() (err error) {
		if p.Upstream, err = r.Upstream(); err != nil {
			return err
		}
		if p.head, err = r.Head(); err != nil {
			return err
		}
		switch p.Commit = cmp.Or(commit, p.head.Commit); {
		case p.Commit == "":
			return fmt.Errorf("%w: the branch has no commit", ErrNotPushed)
		case r.untrusted:
			err, p.next = ErrNotTrusted, trustRepo+r.root
		case !r.git.Found():
			err = p.withGoGit(ctx)
		default:
			if err = p.withGit(ctx, p.Commit); errors.Is(err, errRemoteMoved) {
				err = p.rebaseUntilPushed(ctx, inputs)
			}
		}
		if errors.Is(err, errStaleInputs) {
			return fmt.Errorf("%w to %s: %w; run %s and retry", ErrNotPushed, p.Upstream, err, p.pull(""))
		}
		if err != nil && p.mayHaveArrived {
			const format = "%w (commit %.10s is kept locally, and %s may have it already); keep the commit and retry"
			return gitcmd.UnconfirmedPushError{Err: fmt.Errorf(format, cutOffCause(err), p.Commit, p.Upstream), Matches: ErrNotPushed}
		}
		if err != nil && p.Onto == "" {
			const format = "%w to %s: %w (commit %.10s is kept locally); %s"
			return fmt.Errorf(format, ErrNotPushed, p.Upstream, err, p.Commit, p.next)
		}
		return err
	})
	return p.Pushed, err
}

type push struct {
	Pushed
	repo *Repo
	head Head
	idle bool   // whether the caller has made no commit
	next string // the next step to suggest if the current stage fails
	// mayHaveArrived is true if it is not known whether the remote has the commit of the last try.
	mayHaveArrived bool

	check func(parent, commit string) error // It can be nil.
}

func (p *push) pullFirst() string {
	return "run " + p.pull("--rebase") + ", review the changes and retry"
}

var (
	errRemoteMoved = errors.New("the remote has new commits")
	errStaleInputs = errors.New("there is nothing to commit, but new remote commits change files that were checked")
	// rejectedByGit matches git's report of a push that it has not sent, because that is no fast-forward.
	rejectedByGit = regexp.MustCompile(`(?m)^!\t.*\t\[rejected\]`)
	// remoteRejected matches git's report of a push that the server refused.
	remoteRejected = regexp.MustCompile(`(?m)^!\t.*\t\[remote rejected\] \((.*)\)$`)
	// answerLost matches git's words for a connection that fails after the push has begun, as with HTTP 504.
	answerLost = regexp.MustCompile(`RPC failed|hung up unexpectedly|unexpected disconnect|\[remote failure\]`)
)

func (p *push) withGit(ctx context.Context, commit string) error {
	pushing, stop := context.WithTimeout(ctx, pushTime)
	defer stop()
	if err := p.repo.step("push"); err != nil {
		return err
	}
	spec := commit + ":" + branchPrefix + p.Branch
	hooked := len(p.repo.hooks("pre-push")) > 0
	limit := p.repo.stallLimit
	if hooked {
		limit = hookTime
	}
	report, err := fetch.UntilStalled(pushing, limit, func(ctx context.Context, progress io.Writer) (string, error) {
		return p.repo.git.WithProgress(progress).Output(ctx, "push", "--porcelain", "--progress", "--", p.remote, spec)
	})
	if err == nil {
		p.Already = strings.Contains(report, "=\t"+spec+"\t")
		return nil
	}
	rejected := remoteRejected.FindStringSubmatch(report)
	wasCutOff := isCutOff(pushing, err)
	lacksAnswer := wasCutOff || answerLost.MatchString(report+err.Error())
	if rejected == nil && lacksAnswer && p.confirm(ctx, commit, wasCutOff) {
		return nil
	}
	if rejected != nil {
		err = p.refusal(rejected[1], err)
	} else if !hooked { // a hook's lines stay as they are
		err = p.repo.masked(err)
	}
	if rejectedByGit.MatchString(report) || (rejected != nil && p.hasBranchMoved(pushing, commit)) {
		return fmt.Errorf("%w: %w", errRemoteMoved, err)
	}
	if len(p.repo.pushURLs(p.remote)) > 1 {
		p.mayHaveArrived = true
	}
	if hook, _, _ := strings.Cut("\n"+report, "\nTo "); strings.TrimSpace(hook) != "" { // pre-push hook output
		return fmt.Errorf("%s\n%w", p.repo.git.Sanitize(hook), err)
	}
	return err
}

// confirm reports whether the remote has a commit whose push got no answer. It sets mayHaveArrived if it cannot read the
// remote, or if the push was cut off, since the server may then still be working on it.
func (p *push) confirm(ctx context.Context, commit string, wasCutOff bool) bool {
	p.mayHaveArrived = true
	if len(p.repo.pushURLs(p.remote)) > 1 {
		return false
	}
	ctx, stop := context.WithTimeout(ctx, confirmTime)
	defer stop()
	tip, err := p.repo.fetchUpstream(ctx)
	if err != nil {
		return false
	}
	hasArrived, err := p.repo.descends(ctx, tip, commit)
	p.mayHaveArrived = !hasArrived && (wasCutOff || err != nil)
	return hasArrived
}

// hasBranchMoved reports whether the remote's branch has a commit that a rejected commit lacks. Each server has its own
// words for a lost race, so only the branch tells that from a rule. It reports false if the branch cannot be read.
func (p *push) hasBranchMoved(ctx context.Context, commit string) bool {
	refs, _ := p.repo.listRemote(ctx, p.remote) // The rejection is reported then.
	tip := refs[branchPrefix+p.Branch]
	return tip != "" && p.repo.git.Run(ctx, "merge-base", "--is-ancestor", tip, commit) != nil && ctx.Err() == nil
}

// isCutOff reports whether a signal or a limit of time has ended a push, so that the server's answer is unknown.
func isCutOff(ctx context.Context, err error) bool {
	return ctx.Err() != nil || errors.Is(err, fetch.ErrStalled)
}

// cutOffCause returns the error of a push that was cut off, in the words of a person who has pressed Ctrl-C.
func cutOffCause(err error) error {
	if errors.Is(err, context.Canceled) {
		return &remoteError{"interrupted", err}
	}
	return err
}

// refusal returns the reason for which the server refused a push, and what its hooks printed, on one line.
func (p *push) refusal(reason string, err error) error {
	refused := errors.New("the server refused the push: " + reason)
	if failed, ok := errors.AsType[*gitcmd.Error](err); ok {
		refused = failed.Remote.Explain(refused)
	}
	return &remoteError{gitcmd.Quote(refused.Error(), p.repo.git.Secrets...), err}
}

// withGoGit pushes without a git binary. It authenticates with the URL's credentials or with ssh-agent.
func (p *push) withGoGit(ctx context.Context) error {
	if hooks := p.repo.hooks("pre-push"); len(hooks) > 0 {
		p.next = "put git on the PATH, or push from elsewhere"
		return fmt.Errorf("%w that must run on push: %s", ErrHooks, hooks[0])
	}
	if p.Commit != p.head.Commit {
		return errors.New("the local branch has new commits")
	}
	pushing, stop := context.WithTimeout(ctx, pushTime)
	defer stop()
	specs := []config.RefSpec{config.RefSpec(branchPrefix + p.head.Branch + ":" + branchPrefix + p.Branch)}
	for _, address := range p.repo.pushURLs(p.remote) {
		var packing writeFlag
		_, err := fetch.UntilStalled(pushing, p.repo.stallLimit, func(ctx context.Context, progress io.Writer) (string, error) {
			return "", p.repo.pushWithGoGit(ctx, progress, &packing, address, specs)
		})
		p.Already = errors.Is(err, gogit.NoErrAlreadyUpToDate)
		if err == nil || p.Already {
			continue
		}
		if status, _, _ := strings.Cut(err.Error(), "; remote: "); strings.Contains(status, "non-fast-forward") {
			p.next = p.pullFirst()
			return errRemoteMoved
		}
		wasCutOff := isCutOff(pushing, err)
		mayBeSent := packing.Load() || wasCutOff
		if !mayBeSent || !p.confirm(ctx, p.Commit, wasCutOff) {
			return p.repo.masked(err)
		}
	}
	return nil
}

// writeFlag becomes true at its first write.
type writeFlag struct{ atomic.Bool }

func (f *writeFlag) Write(data []byte) (int, error) {
	f.Store(true)
	return len(data), nil
}

// pushWithGoGit writes to packing when it reads objects, which go-git does only after the server has admitted it.
func (r *Repo) pushWithGoGit(ctx context.Context, progress, packing io.Writer, address string, specs []config.RefSpec) error {
	endpoint, err := transport.NewEndpoint(address)
	if err != nil {
		return err
	}
	var said gitcmd.Messages
	options := &gogit.PushOptions{RefSpecs: specs, Progress: io.MultiWriter(&said, progress)}
	if strings.HasPrefix(endpoint.Protocol, "http") {
		options.Auth = &fetch.HTTPLogin{User: endpoint.User, Password: endpoint.Password, Progress: progress}
	}
	return said.Explain(r.goGitRemote(io.MultiWriter(progress, packing), address).PushContext(ctx, options))
}
