package move

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/render/registry"
)

// Write controls how a workflow writes its plan. The zero value commits it without pushing.
type Write struct {
	DryRun   bool
	NoCommit bool // leave the files in the work tree
	Push     bool
	// MayRebase lets a rejected push move the branch of a person's clone; see ErrRebased.
	MayRebase bool
	// Wait waits after the push, for at most Timeout, until Argo CD has synced the changed apps.
	Wait    bool
	Timeout time.Duration
	// Registries is asked for the new images of an edit before it is written. It may be nil.
	Registries *registry.Images
}

// Status is the result of writing a plan to git.
type Status string

// The values of Status.
const (
	Refused    Status = "refused"   // the plan has errors
	Held       Status = "held"      // nothing is written, because some apps are blocked
	Declined   Status = "declined"  // nothing is written, because nobody has agreed to the harm
	Unchanged  Status = "unchanged" // the plan changes no file
	Planned    Status = "planned"   // a dry run
	InWorkTree Status = "worktree"  // written, but not committed
	Overtaken  Status = "overtaken" // another run has just committed the same changes
	Committed  Status = "committed" // committed, even if the push or a later step failed
	Failed     Status = "failed"    // an error occurred; Written.Commit is set if a commit was made first
)

// Written describes the changes that a workflow made in git.
type Written struct {
	commit.Result
	Status Status
	Files  int    // the number of files that the plan changes
	Branch Branch // filled in only if Write.Push is set
	// Obstacle is the reason why git would refuse a real run. It is set only in a dry run.
	Obstacle error
	// Synced is the number of apps that Argo CD has synced. It is set only with Write.Wait.
	Synced int
	// Unconfirmed names the changed objects that a wait has not read, or is "".
	Unconfirmed string
}

// Branch is the state of the local branch before a run wrote to it.
type Branch struct {
	Upstream gitrepo.Upstream
	Head     string
	Tracked  string // the commit of the remote-tracking branch if Ahead is not 0, and otherwise Head
	Ahead    int    // commits that the upstream lacked
}

// TrackingRef returns the remote-tracking branch of Upstream. Unlike @{upstream}, it is always where the push goes.
func (b Branch) TrackingRef() string {
	return "refs/remotes/" + b.Upstream.Remote + "/" + b.Upstream.Branch
}

// ReadBranch reads the state of the branch that is to be pushed. It needs no network.
func ReadBranch(ctx context.Context, repo *gitrepo.Repo) (Branch, error) {
	head, err := repo.Head()
	if err != nil {
		return Branch{}, fmt.Errorf("--push: %w", err)
	}
	upstream, err := repo.Upstream()
	if err != nil {
		return Branch{}, fmt.Errorf("--push: %w", err)
	}
	ahead, err := repo.Ahead(ctx)
	if err != nil {
		return Branch{}, fmt.Errorf("--push: %w", err)
	}
	branch := Branch{Upstream: upstream, Head: head.Commit, Tracked: head.Commit, Ahead: ahead}
	if ahead > 0 {
		branch.Tracked, _, _ = repo.Tracked(ctx) // Ahead has read it.
	}
	return branch, nil
}

// Commit writes, commits and pushes a plan's files. The Write options select which of these steps run.
func (d Deps) Commit(ctx context.Context, repo *gitrepo.Repo, plan commit.Plan, write Write) (Written, error) {
	plan.DryRun = write.DryRun
	plan.NoCommit = write.NoCommit
	plan.Push = write.Push
	if d.Push != nil {
		plan.PushWith = d.Push
	}
	if write.Push {
		if err := d.guardFollowed(ctx, repo, &plan); err != nil {
			return Written{Status: Failed}, err
		}
	}
	if len(plan.Changes) > 0 && !write.DryRun {
		d.Progress("writing files", 0, 0)
	}
	result, err := commit.Apply(ctx, repo, plan)
	if write.MayRebase && errors.Is(err, gitrepo.ErrNotPushed) {
		result, err = afterRejection(ctx, repo, result, err)
	}
	return write.Classify(len(plan.Changes), result, err)
}

func (r *run) commit(ctx context.Context, plan commit.Plan) (Written, error) {
	written, err := r.Commit(ctx, r.repo, plan, r.write)
	written.Branch = r.branch
	return written, err
}

// Awaited says what a wait is for.
type Awaited struct {
	RootApp string
	// Names holds the Applications that have to sync.
	Names []string
	// Look then tells whether the cluster has the change. It can be nil.
	Look Look
	// Removals holds what the overrides remove from the cluster, by the names of Applications. The wait hands it over to
	// Argo CD, and fails if some of it remains.
	Removals map[string]livefields.Removals
}

// CommitAndWait opens the values repo, and writes the plan that a function makes for it. With Write.Wait, it then waits.
func (d Deps) CommitAndWait(ctx context.Context, write Write, awaited Awaited, planFor func(*gitrepo.Repo) (commit.Plan, error)) (Written, error) {
	r, err := d.open(ctx, write)
	if err != nil {
		return Written{Status: Failed}, err
	}
	if write.Push && len(awaited.Names) > 0 {
		if err := r.checkDestination(ctx, awaited.RootApp, awaited.Names[0]); err != nil {
			return Written{Status: Failed}, err
		}
	}
	plan, err := planFor(r.repo)
	if err != nil {
		return Written{Status: Failed}, err
	}
	if plan.Refusal == nil {
		r.handOverBeforePush(ctx, awaited.Removals)
	}
	written, err := r.commit(ctx, plan)
	if err != nil {
		return written, err
	}
	err = r.awaitChange(ctx, &written, awaited)
	return written, err
}

// Classify converts the results of commit.Apply to a Written with a Status. It returns err only if the run has failed.
func (w Write) Classify(files int, result commit.Result, err error) (Written, error) {
	out := Written{Result: result, Files: files}
	unpushed := result.Commit != "" && errors.Is(err, gitrepo.ErrNotPushed)
	err = commit.Failure(err)
	switch {
	case err != nil && !w.DryRun && !unpushed:
		out.Status = Failed
	case files == 0:
		out.Status = Unchanged
		return out, nil
	case w.DryRun:
		out.Status = Planned
		out.Obstacle = err
		return out, nil
	case w.NoCommit:
		out.Status = InWorkTree
	case result.Commit == "":
		out.Status = Overtaken
	default:
		out.Status = Committed
	}
	return out, err
}

// WaitError is returned if the commit is pushed, but Argo CD was not seen to sync it.
type WaitError struct{ error }

// Unwrap returns the cause, such as synced.ErrTimeout.
func (e WaitError) Unwrap() error { return e.error }

// await waits for the named Applications if the run has pushed and Write.Wait is set. It sets written.Synced.
func (r *run) await(ctx context.Context, written *Written, rootApp string, names []string) error {
	return r.awaitChange(ctx, written, Awaited{RootApp: rootApp, Names: names})
}

// awaitChange is like await, and can end with a look at the objects.
func (r *run) awaitChange(ctx context.Context, written *Written, awaited Awaited) error {
	if !r.write.Wait || written.Pushed == nil || len(awaited.Names) == 0 {
		return nil
	}
	client, err := r.Cluster()
	if err != nil {
		return WaitError{err}
	}
	deadline := r.Now().Add(r.write.Timeout)
	push := synced.Push{Cluster: client, Repo: r.repo, Namespace: r.Namespace, RootApp: awaited.RootApp, Commit: written.Pushed.Commit}
	err = r.awaitRemovals(ctx, client, push, awaited, deadline)
	if awaited.Look != nil && !NamesKeptFields(err) {
		err = r.confirm(ctx, client, awaited.Look, written, err, deadline.Sub(r.Now()))
	}
	if err != nil {
		return WaitError{err}
	}
	written.Synced = len(awaited.Names)
	return nil
}
