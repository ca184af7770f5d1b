package collect

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// decide validates one submission and sets its action, without regard to other submissions.
func (s *Submission) decide(ctx context.Context, in Input) error {
	if reason, excluded := in.Config.Excluded(s.id); excluded {
		s.refuse(fault(RuleExcluded, layout.ConfigFile+" excludes the app: "+reason,
			"remove the exclusion, or withdraw the submission: "+s.withdrawCommand()))
		return nil
	}
	existing, _, err := in.Repo.ReadFile(s.File) // reading it lets the repo detect later changes
	if err != nil {
		s.refuseUnreadable(err)
		return nil
	}
	if f, encrypted := valuesinput.Encrypted(s.File, existing); encrypted {
		s.refuse(f)
		return nil
	}
	now, found, err := in.Repo.HeadFile(s.File)
	if err != nil {
		s.refuseUnreadable(err)
		return nil
	}
	if !found {
		s.refuse(fault(RuleNotMoved, "custom values file not found in HEAD", "run "+finding.Command("kubectl apl migrate", s.App)+
			", or update the clone"))
		return nil
	}
	live, err := s.application(ctx, in)
	if err != nil || live == nil {
		return err
	}
	verdict := in.Judge.Values(ctx, admission.Values{App: s.id, Text: s.text, Application: live, Catalog: in.Catalog})
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("validate the values of %s: %w", s.App, err)
	}
	if len(verdict.Denied) > 0 {
		s.refuse(verdict.Denied...)
		s.Findings = append(s.Findings, verdict.Warnings...)
		return nil
	}
	s.Findings = append(s.Findings, verdict.Warnings...)
	if err := s.refuseChangedSecrets(ctx, in); err != nil || s.Action == Refused {
		return err
	}
	s.refuseReverted(in, now)
	if s.Action == Refused {
		return nil
	}
	s.compare(string(now), slices.Contains(in.Accept, s.id))
	if s.Action == Conflict {
		s.Diff = maskedDiff(string(now), s.text, in.Judge.Detector)
	}
	if s.Action == Take {
		managed, _, _ := in.Repo.HeadFile(layout.ManagedFile(s.id)) // It only adds secrets to mask.
		s.Diff = maskedChanges(string(now), s.text, string(managed), in.Judge.Detector)
	}
	return nil
}

// refuseUnreadable refuses a submission because of a file of its app, so that the other submissions go on.
func (s *Submission) refuseUnreadable(err error) {
	s.refuse(fault(RuleUnwritable, "cannot read the app's files: "+err.Error(), "ask a maintainer of the values repo to correct the file"))
}

// refuseChangedSecrets refuses a submission that has another value than git at a place that .apl.yaml excepts. The
// webhook admits it, because it does not know the custom file.
func (s *Submission) refuseChangedSecrets(ctx context.Context, in Input) error {
	guard := scan.Guard{Config: in.Config, Detector: in.Judge.Detector, Read: in.Repo.HeadFile, History: in.Repo}
	result, err := guard.Check(ctx, scan.Update{App: s.id, File: submission.Key, Text: []byte(s.text)})
	if err != nil && ctx.Err() == nil {
		s.refuseUnreadable(err)
		return nil
	}
	for _, f := range result.Changed {
		f.Next = secretNext
		s.refuse(f)
	}
	return err
}

// refuseReverted refuses a submission with a new override that apl-operator would revert. The webhook admits it, because
// it cannot tell a new one from one that git has.
func (s *Submission) refuseReverted(in Input, customInGit []byte) {
	submitted, err := in.Config.Helm.Parse(submission.Key, []byte(s.text))
	if err != nil { // The judge has reported it.
		return
	}
	// A file that cannot be read has no values, so each such override counts as new.
	managedInGit, _, _ := in.Repo.HeadFile(layout.ManagedFile(s.id))
	managed, _ := in.Config.Helm.Parse("", managedInGit)
	before, _ := in.Config.Helm.Parse("", customInGit)
	a := overridestate.App{ID: s.id, Managed: managed, Custom: submitted}
	for _, f := range a.NewlyReverted(overridestate.App{Managed: managed, Custom: before}, in.Config, in.Judge.Detector) {
		if f.Severity == finding.Error {
			s.refuse(f)
			continue
		}
		s.Findings = append(s.Findings, f)
	}
}

// application returns the app's live Application. If there is none, it refuses the submission and returns nil.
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
	s.refuse(fault(RuleNoApp, "Application not found, so the values cannot be validated",
		"check --context; if the app is gone, withdraw the submission: "+s.withdrawCommand()))
	return nil, nil
}

// compare sets the action by comparing the custom file in HEAD with the submission's text and base. acceptUnseen allows
// a submission without a base to replace existing values.
func (s *Submission) compare(now string, acceptUnseen bool) {
	again := "have it redone on the current file, which " + finding.Command("kubectl apl submit", s.App, "--current").ForOthers() +
		" prints"
	switch {
	case yamltext.SameText([]byte(now), []byte(s.text)):
		s.Action, s.Reason, s.inHead = Mark, "already in git", true
		return
	case isDigestOf(s.base, now), s.base == "" && (acceptUnseen || hasNoValues(now)):
		s.Action, s.Reason = Take, "replaces the custom file"
		return
	case s.base == "":
		s.reject(Conflict, fault(RuleConflict, "would replace values in git that the submitter may not have seen",
			again+"; or review the diff and pass --accept-unseen="+finding.Prose(s.App)))
	default:
		s.reject(Conflict, fault(RuleConflict, "the custom file changed in git after the submitter read it",
			again+"; or merge it by hand and withdraw it: "+s.withdrawCommand()))
	}
}

func (s *Submission) withdrawCommand() finding.Advice {
	return finding.Command("kubectl delete configmap", s.ConfigMap, "-n", submission.Namespace)
}

// hasNoValues reports whether a custom file sets no values, like the one migrate writes for an app without overrides.
func hasNoValues(text string) bool {
	doc, err := values.Parse("", []byte(text))
	return err == nil && len(doc.Values) == 0 && !doc.MoreDocuments
}

// isDigestOf reports whether digest matches text with LF or CRLF line endings. git may have converted them to LF.
func isDigestOf(digest, text string) bool {
	return digest == submission.Digest(text) || digest == submission.Digest(strings.ReplaceAll(text, "\n", "\r\n"))
}
