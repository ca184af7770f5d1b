package collect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/steps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/submission"
)

// ErrWaiting is wrapped where somebody else's values of the app wait to be collected, and would be lost.
var ErrWaiting = errors.New("not collected yet")

// ErrLeaving is wrapped where the app's ConfigMap is being deleted, and something holds it: nobody judges or collects what is written into it.
var ErrLeaving = errors.New("deletion is blocked by finalizers")

// Inbox takes submissions; cluster.Client is one.
type Inbox interface {
	Cluster
	// User returns who connects, "" where the cluster does not say.
	User(ctx context.Context) (string, error)
}

// Request is what somebody wants to hand in.
type Request struct {
	App  app.ID
	Text string
	// Base is the digest of the custom file that the submitter has seen in a clone; "" where there is none, and then it is what the cluster tells: the
	// values that were collected last.
	Base string
	// Replace takes the place of what somebody else has handed in and nobody has collected.
	Replace bool
	// DryRun stops after the verdict.
	DryRun bool
}

// Judged says who has looked at what was accepted.
type Judged string

// How values are judged.
const (
	// Enforced: the webhook refuses what is wrong.
	Enforced Judged = "enforced"
	// Warned: the webhook is there, and only warns.
	Warned Judged = "warned"
	// Nobody: no webhook has said anything, and it would not have of anything.
	Nobody Judged = "nobody"
)

// Receipt is what became of a Request.
type Receipt struct {
	// Object is what is handed in.
	Object *corev1.ConfigMap
	// Findings are what was said of it: the webhook's verdict.
	Findings []finding.Finding
	// Refused tells that the rules refuse it.
	Refused bool
	Judged  Judged
	// Before is what was there; nil for nothing.
	Before *submission.Submission

	sent *corev1.ConfigMap // Object, for the very one that was there
}

// NewSubmission returns what a request hands in, and what is wrong with it before anybody is asked.
func NewSubmission(r Request) (*submission.Submission, []finding.Finding) {
	s := &submission.Submission{App: r.App, Text: r.Text, Base: r.Base}
	_, faults := submission.Read(s.ConfigMap())
	if _, err := valuesinput.Parse(submission.Key, []byte(r.Text)); err != nil {
		faults = append(faults, valuesinput.Unreadable(err, "fix the file and submit it again"))
	}
	return s, faults
}

// Submit hands values in: the API server is asked first whether it would take them, and with it the webhook; what it says is the Receipt. The error
// wraps ErrWaiting or ErrLeaving, or is one of package cluster's; with ErrWaiting the Receipt says what was found.
func Submit(ctx context.Context, inbox Inbox, r Request) (*Receipt, error) {
	s, faults := NewSubmission(r)
	if len(faults) > 0 {
		return &Receipt{Object: s.ConfigMap(), Findings: faults, Refused: true}, nil
	}
	var err error
	if s.By, err = inbox.User(ctx); err != nil {
		return nil, err
	}
	before, live, err := waiting(ctx, inbox, r.App)
	if err != nil {
		return nil, err
	}
	s.Base = cmp.Or(s.Base, baseOf(before, r.App, s.By))
	out := &Receipt{Object: s.ConfigMap(), Before: before}
	out.sent = out.Object.DeepCopy()
	out.sent.ResourceVersion = cluster.NoVersion
	if live != nil {
		out.sent.UID, out.sent.ResourceVersion = live.UID, live.ResourceVersion
	}
	if err := out.ask(ctx, inbox); err != nil || out.Refused || r.DryRun {
		return out, err
	}
	if before != nil && before.Collected == "" && !r.Replace && (s.By == "" || before.By != s.By) {
		return out, ErrWaiting
	}
	_, _, err = inbox.ApplyConfigMap(ctx, out.sent, cluster.WriteOptions{Manager: steps.Manager})
	return out, explained(err)
}

// waiting returns what the app's ConfigMap hands in, nil for none. One that somebody has taken the label off is none any more.
func waiting(ctx context.Context, inbox Inbox, id app.ID) (*submission.Submission, *corev1.ConfigMap, error) {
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

// baseOf returns the digest of the custom file that who has no clone stands on: what was collected last, as everybody can read it, or what they said
// themselves when they handed in what still waits.
func baseOf(before *submission.Submission, id app.ID, by string) string {
	switch {
	case before == nil, before.App != id: // anybody can give another app's submission the name of this one's
		return ""
	case before.Collected != "":
		return submission.Digest(before.Text)
	case by != "" && before.By == by:
		return before.Base
	}
	return ""
}

// ask has the server say whether it would take the object, and finds out whether anybody judges it.
func (r *Receipt) ask(ctx context.Context, inbox Inbox) error {
	dry := cluster.WriteOptions{Manager: steps.Manager, DryRun: true}
	_, warnings, err := inbox.ApplyConfigMap(ctx, r.sent, dry)
	for _, w := range warnings {
		r.Findings = append(r.Findings, said(w, finding.Warning))
	}
	var denial *cluster.DenialError
	switch {
	case errors.As(err, &denial) && denial.Webhook == submission.Webhook && denial.Judged:
		r.Refused, r.Judged = true, Enforced
		r.Findings = append(verdict(denial.Message), r.Findings...)
		return nil
	case err != nil:
		return explained(err)
	}
	return r.probe(ctx, inbox)
}

// explained adds what the webhook says to its denial: it quotes no value.
func explained(err error) error {
	var denial *cluster.DenialError
	if !errors.As(err, &denial) || denial.Webhook != submission.Webhook {
		return err
	}
	return fmt.Errorf("%w: %s", err, finding.OneLine(denial.Message))
}

// probe asks the server for what nobody who judges submissions would take, and which it does not keep. That needs no other permission than to submit,
// where to read the webhook's configuration would.
func (r *Receipt) probe(ctx context.Context, inbox Inbox) error {
	object := r.sent.DeepCopy()
	object.Data[submission.ProbeKey] = ""
	_, warnings, err := inbox.ApplyConfigMap(ctx, object, cluster.WriteOptions{Manager: steps.Manager, DryRun: true})
	var denial *cluster.DenialError
	switch {
	case errors.As(err, &denial) && denial.Webhook == submission.Webhook:
		r.Judged = Enforced
	case slices.ContainsFunc(warnings, func(w string) bool { return strings.Contains(w, submission.ProbeKey) }):
		r.Judged = Warned
	case err == nil, errors.Is(err, cluster.ErrRefused): // by somebody else, who judges no values
		r.Judged = Nobody
	default:
		return err
	}
	return nil
}

// Base returns the digest of an app's custom file in the commit that HEAD names: what who edits it in that clone has seen. The error is for an app
// that has none there.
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
