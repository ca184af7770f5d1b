package collect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleChanged is the rule ID of the warning that a submission changed while it was being collected.
const RuleChanged = "submission-changed"

// Message returns the commit message, which lists each app and its submitter.
func (p *Plan) Message() string {
	var lines []string
	title := ""
	for i := range p.Submissions {
		s := &p.Submissions[i]
		if s.Action != Take {
			continue
		}
		title = s.App
		lines = append(lines, fmt.Sprintf("* %s: submitted by %s\n", s.App, cmp.Or(s.By, "somebody who is not named")))
	}
	if len(lines) > 1 {
		title = finding.Count(len(lines), "app")
	}
	return "Take submitted custom values of " + title + "\n\nWritten by kubectl apl collect. Each custom file is what was submitted, to the letter.\n\n" + strings.Join(lines, "")
}

// Mark records in each collected submission the commit that contains its values. With keep, it marks only those whose
// values are already in HEAD. A submission that changed since it was read is left for the next run. Mark continues
// after a failure, and returns the first error.
func (p *Plan) Mark(ctx context.Context, c Cluster, keep bool) error {
	switch {
	case p.Commit != "":
	case p.Pushed != nil && p.Pushed.Onto != "":
		p.head = p.Pushed.Commit
	case p.Summary.Take > 0 && !keep: // another run committed the same values in the meantime
		head, err := p.repo.Head()
		if err != nil {
			return fmt.Errorf("read HEAD: %w", err)
		}
		p.head = head.Commit
	}
	var failed error
	for i := range p.Submissions {
		s := &p.Submissions[i]
		if s.Action != Mark && s.Action != Take || keep && !s.inHead {
			continue
		}
		if err := s.mark(ctx, c, cmp.Or(p.Commit, p.head)); err != nil && failed == nil {
			failed = fmt.Errorf("mark the submission of %s as collected: %w; the commit is kept, rerun to finish",
				s.App, withDenialMessage(err))
		}
		if ctx.Err() != nil {
			break
		}
	}
	return failed
}

func (s *Submission) mark(ctx context.Context, c Cluster, commit string) error {
	read, _ := submission.Read(s.live)
	read.Collected = commit
	object := read.ConfigMap()
	object.Name, object.UID, object.ResourceVersion = s.live.Name, s.live.UID, s.live.ResourceVersion
	_, _, err := c.ApplyConfigMap(ctx, object, cluster.WriteOptions{Manager: cluster.FieldManager})
	switch {
	case errors.Is(err, cluster.ErrChanged):
		return s.rebase(ctx, c)
	case err != nil:
		return err
	}
	s.Marked = true
	return nil
}

// maxAttempts limits the updates of a submission that keeps changing.
const maxAttempts = 5

// rebase handles a submission that was updated during collection, and leaves it for the next run. It sets the base
// digest to that of the text just committed, because the next run would otherwise report a conflict.
func (s *Submission) rebase(ctx context.Context, c Cluster) error {
	f := finding.Finding{Rule: RuleChanged, Severity: finding.Warning, App: s.App,
		Message: "the submission changed during collection", Next: "run " + finding.Command("kubectl apl collect") + " again"}
	for range maxAttempts {
		live, err := c.ConfigMap(ctx, s.live.Namespace, s.live.Name)
		if errors.Is(err, cluster.ErrNotFound) {
			f.Message, f.Next = "the submission was withdrawn during collection", "check whether the commit is still wanted"
			break
		}
		if err != nil {
			return err
		}
		read, faults := submission.Read(live)
		if len(faults) > 0 || read.App != s.id || read.Base != s.base || read.Collected != "" {
			break
		}
		read.Base = submission.Digest(s.text)
		object := read.ConfigMap()
		object.Name, object.UID, object.ResourceVersion = live.Name, live.UID, live.ResourceVersion
		if _, _, err = c.ApplyConfigMap(ctx, object, cluster.WriteOptions{Manager: cluster.FieldManager}); err == nil {
			break
		}
		if !errors.Is(err, cluster.ErrChanged) {
			return err
		}
	}
	s.Findings = append(s.Findings, f)
	return nil
}

var _ Cluster = (*cluster.Client)(nil)
