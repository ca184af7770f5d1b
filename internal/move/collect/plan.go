package collect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Rule IDs of the findings that keep a submission from being collected.
const (
	RuleExcluded   = "submission-excluded"
	RuleNotMoved   = "submission-not-moved"
	RuleNoApp      = "submission-no-app"
	RuleTwice      = "submission-twice"
	RuleConflict   = "submission-conflict"
	RuleUnwritable = "submission-unwritable"
)

// New plans the collection of all uncollected submissions, and writes nothing. It validates each submission again, and
// checks that the submitter saw the custom file that is now in HEAD. It returns an error only if the repo or the
// cluster cannot be read.
func New(ctx context.Context, in Input) (*Plan, error) {
	p := &Plan{APIVersion: APIVersion, Kind: Kind, Submissions: []Submission{}, repo: in.Repo}
	head, err := in.Repo.Head()
	if err != nil {
		return nil, fmt.Errorf("read HEAD: %w", err)
	}
	p.head = head.Commit
	for i := range in.ConfigMaps {
		if err := ctx.Err(); err != nil {
			return nil, fmt.Errorf("plan: %w", err)
		}
		read, faults := submission.Read(&in.ConfigMaps[i])
		// A ConfigMap that is being deleted counts as withdrawn. The webhook checks neither its content nor its author, and a
		// finalizer can keep it indefinitely.
		if read.Collected != "" || in.ConfigMaps[i].DeletionTimestamp != nil {
			continue
		}
		s := newSubmission(read, &in.ConfigMaps[i])
		if len(faults) > 0 {
			s.refuse(faults...)
		} else if err := s.decide(ctx, in); err != nil {
			return nil, err
		}
		s.scanRefused(in)
		p.Submissions = append(p.Submissions, *s)
	}
	slices.SortFunc(p.Submissions, func(a, b Submission) int {
		return cmp.Or(app.Compare(a.id, b.id), strings.Compare(a.ConfigMap, b.ConfigMap))
	})
	if err := p.checkWritable(ctx, in); err != nil {
		return nil, err
	}
	if err := p.review(ctx, in); err != nil {
		return nil, err
	}
	p.checkDuplicates()
	p.count()
	if p.Git, err = in.Repo.Delegates(ctx, p.Changes()); err != nil {
		return nil, fmt.Errorf("inspect the repo: %w", err)
	}
	return p, nil
}

func newSubmission(read *submission.Submission, live *corev1.ConfigMap) *Submission {
	s := &Submission{ConfigMap: read.Name, By: Person(read.By), Findings: []finding.Finding{}, id: read.App, text: read.Text, base: read.Base, live: live}
	if read.App != (app.ID{}) {
		s.App, s.File = read.App.String(), layout.CustomFile(read.App)
	}
	return s
}

func (s *Submission) refuse(faults ...finding.Finding) {
	s.Diff = nil
	s.reject(Refused, faults...)
}

// reject adds the findings that keep a submission from being collected. The first one becomes its Reason.
func (s *Submission) reject(action Action, faults ...finding.Finding) {
	if s.Action != Refused && s.Action != Conflict {
		s.Action, s.Reason = action, strings.TrimPrefix(faults[0].Path+": "+faults[0].Message, ": ")
		if more := len(faults) - 1; more > 0 {
			s.Reason += fmt.Sprintf(", and %d more", more)
		}
	}
	for _, f := range faults {
		f.App = s.App
		s.Findings = append(s.Findings, f)
	}
}

func fault(rule, message string, next finding.Advice) finding.Finding {
	return finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next}
}

// checkDuplicates refuses all submissions of an app if their texts differ.
func (p *Plan) checkDuplicates() {
	byApp := map[app.ID][]*Submission{}
	for i := range p.Submissions {
		if s := &p.Submissions[i]; s.id != (app.ID{}) {
			byApp[s.id] = append(byApp[s.id], s)
		}
	}
	for _, list := range byApp {
		if !slices.ContainsFunc(list, func(s *Submission) bool { return s.text != list[0].text }) {
			takeOnce(list)
			continue
		}
		for _, s := range list {
			s.refuse(fault(RuleTwice, "conflicting submissions for the app", "keep one, and withdraw the others: "+s.withdrawCommand()))
		}
	}
}

// takeOnce handles identical submissions. If one can be taken, the others are only marked.
func takeOnce(list []*Submission) {
	taken := slices.IndexFunc(list, func(s *Submission) bool { return s.Action == Take })
	for i, s := range list {
		if taken >= 0 && i != taken && s.Action != Refused {
			s.Action, s.Reason, s.Diff = Mark, "duplicate of another submission", nil
			s.Findings = slices.DeleteFunc(s.Findings, func(f finding.Finding) bool { return f.Rule == RuleConflict })
		}
	}
}

// checkWritable refuses each submission whose file the repo cannot write, because uncommitted changes would be lost or
// git would store a different text. Problems that block every commit are reported later, when committing.
func (p *Plan) checkWritable(ctx context.Context, in Input) error {
	for i := range p.Submissions {
		s := &p.Submissions[i]
		if s.Action != Take {
			continue
		}
		err := in.Repo.Check(ctx, []gitrepo.Change{s.change()}, in.WorkTree)
		if err := ctx.Err(); err != nil {
			return fmt.Errorf("inspect the repo: %w", err)
		}
		refused, ok := errors.AsType[*gitrepo.RefusedError](err)
		if !ok {
			continue
		}
		for _, r := range refused.Refusals {
			if r.Path == s.File {
				s.refuse(fault(RuleUnwritable, "cannot write the custom file: "+r.Why, r.Next))
			}
		}
	}
	return nil
}

// review refuses each submission with which its app cannot sync.
func (p *Plan) review(ctx context.Context, in Input) error {
	if in.Reviewer == nil {
		return nil
	}
	for i := range p.Submissions {
		s := &p.Submissions[i]
		if s.Action != Take {
			continue
		}
		findings, err := in.Reviewer.Review(ctx, s.id, []gitrepo.Change{s.change()})
		if err != nil {
			return fmt.Errorf("check the values of %s: %w", s.App, err)
		}
		var faults []finding.Finding
		for _, f := range findings {
			f.App = s.App
			if f.File == s.File {
				f.File = submission.Key // The line is one of the submitted text.
			}
			if f.Severity == finding.Error {
				faults = append(faults, f)
			} else {
				s.Findings = append(s.Findings, f)
			}
		}
		if len(faults) > 0 {
			s.refuse(faults...)
		}
	}
	return nil
}

var _ Repo = (*gitrepo.Repo)(nil)
