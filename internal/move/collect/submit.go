package collect

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ErrWaiting means that another user's submission for the app is not collected yet, and would be overwritten.
var ErrWaiting = errors.New("not collected yet")

// ErrLeaving means that the app's ConfigMap is being deleted but is held by a finalizer. Values written to it would be
// neither validated nor collected.
var ErrLeaving = errors.New("deletion is blocked by finalizers")

// Inbox is a cluster that accepts submissions. *cluster.Client implements it.
type Inbox interface {
	Cluster
	// User returns the name of the authenticated user, or "" if the cluster does not report it.
	User(ctx context.Context) (string, error)
}

// Request holds the custom values to submit for an app.
type Request struct {
	App  app.ID
	Text string
	// Base is the digest of the custom file that the submitter has read. If it is empty, Submit derives it from the
	// same user's previous submission.
	Base string
	// Continues is the digest of an earlier submitted text that Text is a further edit of, or empty. If that text is the
	// same user's previous submission, Submit derives the base from it, in place of Base.
	Continues string
	// Replace overwrites another user's uncollected submission.
	Replace bool
	// DryRun only validates the values on the server, and stores nothing.
	DryRun bool
}

// Receipt is the result of Submit.
type Receipt struct {
	// Object is the submitted ConfigMap.
	Object *corev1.ConfigMap
	// Findings holds the errors and warnings of the webhook, or the errors that were found without it.
	Findings []finding.Finding
	// Refused is true if the values failed validation and were not stored.
	Refused bool
	// Validated is true if the webhook has checked the values.
	Validated bool
	// Before is the app's previous submission, or nil.
	Before *submission.Submission

	sent *corev1.ConfigMap // Object, with the uid and resourceVersion of the existing ConfigMap
}

// Prepare returns the ConfigMap that Submit would send, and checks it as far as that is possible without a cluster.
func Prepare(r Request) *Receipt {
	s, faults := requestedSubmission(r)
	receipt := &Receipt{Object: s.ConfigMap(), Findings: faults, Refused: len(faults) > 0}
	if !receipt.Refused {
		receipt.refuseSecrets()
	}
	return receipt
}

// requestedSubmission builds the submission for a request, and returns the errors in its structure and its syntax.
func requestedSubmission(r Request) (*submission.Submission, []finding.Finding) {
	s := &submission.Submission{App: r.App, Text: r.Text, Base: r.Base}
	_, faults := submission.Read(s.ConfigMap())
	if _, err := valuesinput.Parse(submission.Key, []byte(r.Text)); err != nil {
		faults = append(faults, valuesinput.Unreadable(err, "fix the file and submit it again"))
	}
	return s, faults
}

// Submit stores custom values in the app's ConfigMap. It first sends a server-side dry run, and returns the webhook's
// verdict in the Receipt. If no webhook answers, Submit scans the values for secrets itself. Invalid values set
// Receipt.Refused and are not an error.
//
// The error wraps ErrWaiting, ErrLeaving or an error of package cluster. With ErrWaiting, Receipt.Before is the
// uncollected submission.
func Submit(ctx context.Context, inbox Inbox, r Request) (*Receipt, error) {
	s, faults := requestedSubmission(r)
	if len(faults) > 0 {
		return &Receipt{Object: s.ConfigMap(), Findings: faults, Refused: true}, nil
	}
	var err error
	if s.By, err = inbox.User(ctx); err != nil {
		return nil, err
	}
	before, live, err := readPrevious(ctx, inbox, r.App)
	if err != nil {
		return nil, err
	}
	continuesBefore := before != nil && submission.Digest(before.Text) == r.Continues
	if s.Base == "" || continuesBefore {
		s.Base = cmp.Or(baseOf(before, r.App, s.By), s.Base)
	}
	if before == nil && r.Continues != "" && isErasedOnceCollected(live, s.By) {
		s.Base = r.Continues
	}
	out := &Receipt{Object: s.ConfigMap(), Before: before}
	out.sent = out.Object.DeepCopy()
	out.sent.ResourceVersion = cluster.NoVersion
	if live != nil {
		out.sent.UID, out.sent.ResourceVersion = live.UID, live.ResourceVersion
	}
	if err := out.dryRun(ctx, inbox); err != nil || out.Refused || r.DryRun {
		return out, err
	}
	if before != nil && before.Collected == "" && !r.Replace && (s.By == "" || before.By != s.By) {
		return out, ErrWaiting
	}
	_, _, err = inbox.ApplyConfigMap(ctx, out.sent, cluster.WriteOptions{Manager: cluster.FieldManager})
	return out, withDenialMessage(err)
}

// readPrevious returns the app's current submission and its ConfigMap. The submission is nil if the ConfigMap is
// missing or lacks the submission label.
func readPrevious(ctx context.Context, inbox Inbox, id app.ID) (*submission.Submission, *corev1.ConfigMap, error) {
	live, err := inbox.ConfigMap(ctx, submission.Namespace, submission.NameFor(id))
	switch {
	case errors.Is(err, cluster.ErrNotFound):
		return nil, nil, nil
	case err != nil:
		return nil, nil, err
	case live.DeletionTimestamp != nil:
		return nil, nil, fmt.Errorf("ConfigMap %s in namespace %s: %w; remove them and retry",
			live.Name, submission.Namespace, ErrLeaving)
	case !submission.Is(live):
		return nil, live, nil
	}
	read, _ := submission.Read(live)
	return read, live, nil
}

// isErasedOnceCollected reports whether a ConfigMap, which can be nil, is what is left of a user's collected submission with an accepted
// secret.
func isErasedOnceCollected(live *corev1.ConfigMap, by string) bool {
	return live != nil && live.Annotations[submission.CollectedAnnotation] != "" && live.Annotations[submission.ByAnnotation] == by
}

// baseOf returns the base digest that the same user's previous submission implies: the digest of its text if it was
// collected, or else its base. The user may never have seen someone else's submission.
func baseOf(before *submission.Submission, id app.ID, by string) string {
	switch {
	case before == nil, before.App != id: // the ConfigMap's name does not prove which app it is for
		return ""
	case before.By != by:
		return ""
	case before.Collected != "":
		return submission.Digest(before.Text)
	case by != "":
		return before.Base
	}
	return ""
}

// dryRun has the server validate the submission, and determines whether the webhook is active.
func (r *Receipt) dryRun(ctx context.Context, inbox Inbox) error {
	dry := cluster.WriteOptions{Manager: cluster.FieldManager, DryRun: true}
	_, warnings, err := inbox.ApplyConfigMap(ctx, r.sent, dry)
	for _, w := range warnings {
		r.Findings = append(r.Findings, parseViolation(w, finding.Warning))
	}
	var denial *cluster.DenialError
	switch {
	case errors.As(err, &denial) && denial.Webhook == submission.Webhook && denial.Judged:
		r.Refused, r.Validated = true, true
		r.Findings = append(parseVerdict(denial.Message), r.Findings...)
		return nil
	case err != nil:
		return withDenialMessage(err)
	}
	if err := r.probe(ctx, inbox); err != nil {
		return err
	}
	if !r.Validated {
		r.refuseSecrets()
	}
	return nil
}

// withDenialMessage appends the webhook's message to a denial. That message never quotes a value.
func withDenialMessage(err error) error {
	denial, ok := errors.AsType[*cluster.DenialError](err)
	if !ok || denial.Webhook != submission.Webhook {
		return err
	}
	return fmt.Errorf("%w: %s", err, finding.OneLine(denial.Message))
}

// probe sets r.Validated by dry-running a submission that is always invalid. Unlike reading the webhook's configuration,
// this needs no permission beyond submitting.
func (r *Receipt) probe(ctx context.Context, inbox Inbox) error {
	object := r.sent.DeepCopy()
	object.Data[submission.ProbeKey] = ""
	_, _, err := inbox.ApplyConfigMap(ctx, object, cluster.WriteOptions{Manager: cluster.FieldManager, DryRun: true})
	var denial *cluster.DenialError
	switch {
	case errors.As(err, &denial) && denial.Webhook == submission.Webhook:
		r.Validated = true
		return nil
	case errors.Is(err, cluster.ErrRefused): // by another webhook
		return nil
	}
	return err
}

// Base returns the digest of an app's custom file in HEAD, for use as Request.Base. It returns an error if HEAD has no
// such file.
func Base(repo Repo, id app.ID) (string, error) {
	path := layout.CustomFile(id)
	text, found, err := repo.HeadFile(path)
	switch {
	case err != nil:
		return "", fmt.Errorf("read %s in HEAD: %w", path, err)
	case !found:
		return "", fmt.Errorf("%s not found in HEAD; migrate the app, or update the clone", path)
	}
	return submission.Digest(string(text)), nil
}
