package collect

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/admission"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// look decides about a submission by itself.
func (s *Submission) look(ctx context.Context, in Input) error {
	if reason, excluded := in.Config.Excluded(s.id); excluded {
		s.refuse(fault(RuleExcluded, layout.ConfigFile+" excludes the app: "+reason, "take the exclusion away, or withdraw what was submitted: "+s.withdraw()))
		return nil
	}
	there, _, err := in.Repo.ReadFile(s.File) // the repo refuses to write over anything else than what was read
	if err != nil {
		return fmt.Errorf("read %s: %w", s.File, err)
	}
	if f, encrypted := valuesinput.Encrypted(s.File, there); encrypted {
		s.refuse(f)
		return nil
	}
	now, found, err := in.Repo.HeadFile(s.File)
	if err != nil {
		return fmt.Errorf("read %s in HEAD: %w", s.File, err)
	}
	if !found {
		s.refuse(fault(RuleNotMoved, "the values repo has no custom file of the app: it is not moved yet, or HEAD is older than the move",
			"move it with kubectl apl migrate, or update the clone"))
		return nil
	}
	live, err := s.application(ctx, in)
	if err != nil || live == nil {
		return err
	}
	verdict := in.Judge.Values(ctx, admission.Values{App: s.id, Text: s.text, Application: live, Catalog: in.Catalog})
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("judge the values of %s: %w", s.App, err)
	}
	if len(verdict.Denied) > 0 {
		s.refuse(verdict.Denied...)
		s.Findings = append(s.Findings, verdict.Warnings...)
		return nil
	}
	s.Findings = append(s.Findings, verdict.Warnings...)
	if s.compare(string(now), slices.Contains(in.Accept, s.id)); s.Action == Conflict {
		s.Diff = difference(string(now), s.text, in.Judge.Detector)
	}
	return nil
}

// application returns the live Application of the app, nil where the submission is refused for lack of one.
func (s *Submission) application(ctx context.Context, in Input) (*argocd.Application, error) {
	live, err := in.Application(ctx, s.id.Name())
	if err != nil && !errors.Is(err, cluster.ErrNotFound) {
		return nil, err
	}
	if err == nil {
		if id, failed := live.ID(); failed == nil && id == s.id {
			return live, nil
		}
	}
	s.refuse(fault(RuleNoApp, "the cluster has no Application of the app, which tells by which chart to judge the values",
		"see whether --context names the right cluster; for an app that is gone, withdraw what was submitted: "+s.withdraw()))
	return nil, nil
}

// compare compares the custom file with the one that the submitter has seen. unseen accepts that nobody knows of any.
func (s *Submission) compare(now string, unseen bool) {
	const again = "have it submitted again with --repo, on top of the file in git"
	switch {
	case now == s.text:
		s.Action, s.Reason, s.held = Mark, "the custom file is that already", true
		return
	case s.base == submission.Digest(now), s.base == "" && (unseen || saysNothing(now)):
		s.Action, s.Reason = Take, "the custom file becomes what was submitted"
		return
	case s.base == "":
		s.stop(Conflict, fault(RuleConflict, "nothing tells that the submitter has seen the custom file in git, whose values would be replaced",
			again+"; or look at the difference, and accept it with --accept-unseen="+s.App))
	default:
		s.stop(Conflict, fault(RuleConflict, "the custom file has changed in git since the submitter has seen it",
			again+"; or merge it by hand and withdraw it: "+s.withdraw()))
	}
}

func (s *Submission) withdraw() string {
	return "kubectl delete configmap " + s.ConfigMap + " -n " + submission.Namespace
}

// saysNothing tells that a custom file holds no values, as migrate writes one for an app that needs none.
func saysNothing(text string) bool {
	doc, err := values.Parse("", []byte(text))
	return err == nil && len(doc.Values) == 0 && !doc.MoreDocuments
}
