package move

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/move/collect"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// outcomeAnnotation holds, as JSON, the Outcome of a submission that is refused or in conflict.
	outcomeAnnotation = "apl.io/outcome"
	// maxFindings and maxFindingText keep an Outcome below the size limit of annotations.
	maxFindings    = 10
	maxFindingText = 1000
)

// Outcome is what became of a submission: either a commit, or the findings that prevent one.
type Outcome struct {
	Commit   string            `json:"-"` // stored in submission.CollectedAnnotation
	Action   collect.Action    `json:"action"`
	Findings []finding.Finding `json:"findings"`
	// For identifies the base and the text, so that an outcome which outlives them is ignored. It is empty if the values
	// were erased.
	For string `json:"for,omitempty"`
}

// encode returns the value of outcomeAnnotation.
func (o Outcome) encode() string {
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	_ = encoder.Encode(o) // it has only strings and numbers
	return text.String()
}

func fingerprint(s *submission.Submission) string { return submission.Digest(s.Base + "\n" + s.Text) }

// recordOutcomes annotates the submissions that are refused or in conflict, unless they already say the same. It uses
// the field manager of submit and of Plan.Mark, whose next apply therefore removes the annotation.
func (r *run) recordOutcomes(ctx context.Context, client *cluster.Client, plan *collect.Plan, list []corev1.ConfigMap) error {
	for _, s := range plan.Submissions {
		if s.Action != collect.Refused && s.Action != collect.Conflict {
			continue
		}
		if len(s.Secrets()) > 0 {
			continue // eraseSecrets has recorded its outcome.
		}
		live := configMapOf(s, list)
		read, _ := submission.Read(live)
		outcome := Outcome{Action: s.Action, Findings: forOwner(s), For: fingerprint(read)}.encode()
		if live.Annotations[outcomeAnnotation] == outcome {
			continue
		}
		object := read.ConfigMap()
		object.Name = live.Name
		object.UID = live.UID
		object.ResourceVersion = live.ResourceVersion
		object.Annotations[outcomeAnnotation] = outcome
		// Leave a malformed submission as it is: the webhook would deny a change to it.
		if _, found := live.Data[submission.Key]; !found {
			object.Data = nil
		}
		if s.App == "" {
			delete(object.Annotations, submission.AppAnnotation)
		}
		if err := r.applyOutcome(ctx, client, object); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) applyOutcome(ctx context.Context, client *cluster.Client, object *corev1.ConfigMap) error {
	_, _, err := client.ApplyConfigMap(ctx, object, cluster.WriteOptions{Manager: cluster.FieldManager})
	return r.warnIfDenied(ignoreOvertaken(err), "cannot tell a submitter why the values are not collected")
}

// configMapOf returns the ConfigMap of a submission, from the list that its plan was made of.
func configMapOf(s collect.Submission, list []corev1.ConfigMap) *corev1.ConfigMap {
	return &list[slices.IndexFunc(list, func(c corev1.ConfigMap) bool { return c.Name == s.ConfigMap })]
}

// forOwner returns a submission's errors, with next steps that need no access to git.
func forOwner(s collect.Submission) (list []finding.Finding) {
	for _, f := range s.Findings {
		if f.Severity != finding.Error || len(list) == maxFindings {
			continue
		}
		switch {
		case f.Rule == collect.RuleConflict:
			f.Next = "read the current file with " + finding.Command("kubectl apl submit", s.App, "--current") +
				", redo your change in it, and submit that"
		case f.Rule == collect.RuleNoApp:
			f.Next = "check the app's name, or ask a maintainer whether the app was removed"
		case f.Rule == collect.RuleExcluded, f.Rule == collect.RuleNotMoved, f.Rule == collect.RuleUnwritable, f.File == s.File:
			f.Next = "ask a maintainer of the values repo to " + f.Next.ForOthers()
		}
		f.Path = admission.Cut(f.Path, maxFindingText)
		f.Message = admission.Cut(f.Message, maxFindingText)
		f.Next = f.Next.Reworded(admission.Cut(f.Next.String(), maxFindingText))
		f.App = ""
		list = append(list, f)
	}
	return list
}

// AwaitOutcome waits until the submitted ConfigMap is collected, refused, replaced or withdrawn. A timeout is an error.
func AwaitOutcome(ctx context.Context, client *cluster.Client, submitted *corev1.ConfigMap, timeout time.Duration) (*Outcome, error) {
	var outcome *Outcome
	done, err := cluster.Wait(ctx, timeout, func() (bool, error) {
		live, err := client.ConfigMap(ctx, submitted.Namespace, submitted.Name)
		if err != nil && !errors.Is(err, cluster.ErrNotFound) {
			return false, err
		}
		outcome = outcomeOf(live, submitted)
		return outcome != nil, nil
	})
	if err == nil && !done {
		err = finding.Errorf("timed out after %s: neither apl-controller nor %s has taken the submission; ask a maintainer to check that one of them runs",
			timeout, finding.Command("kubectl apl collect"))
	}
	if err != nil {
		return nil, fmt.Errorf("%w; the submission stays in the cluster", err)
	}
	return outcome, nil
}

// outcomeOf returns the result of a submission, or nil while it is pending. live is nil for a deleted ConfigMap.
func outcomeOf(live, submitted *corev1.ConfigMap) *Outcome {
	isErased := live != nil && live.Labels[submission.Label] == erasedLabel
	if isErased && live.Annotations[submission.ByAnnotation] == submitted.Annotations[submission.ByAnnotation] {
		if commit := live.Annotations[submission.CollectedAnnotation]; commit != "" {
			return &Outcome{Commit: commit}
		}
		return recordedOutcome(live, "")
	}
	if !submission.Is(live) || live.DeletionTimestamp != nil || live.Data[submission.Key] != submitted.Data[submission.Key] {
		return &Outcome{Findings: []finding.Finding{{
			Rule: collect.RuleChanged, Severity: finding.Error, Message: "the submission was replaced or withdrawn",
			Next: "read the current file with --current, and submit again if your change is missing",
		}}}
	}
	read, _ := submission.Read(live)
	if read.Collected != "" {
		return &Outcome{Commit: read.Collected}
	}
	return recordedOutcome(live, fingerprint(read))
}

// recordedOutcome returns the outcome in a ConfigMap's annotation, or nil if it has none with the wanted fingerprint.
func recordedOutcome(live *corev1.ConfigMap, wanted string) *Outcome {
	outcome := &Outcome{}
	if json.Unmarshal([]byte(live.Annotations[outcomeAnnotation]), outcome) != nil || outcome.For != wanted {
		return nil
	}
	return outcome
}
