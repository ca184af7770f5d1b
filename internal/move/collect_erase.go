package move

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/move/collect"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// erasedLabel is the value of submission.Label on a ConfigMap whose values were erased. Such a ConfigMap is no submission,
// so nothing takes it for an empty file, and the webhook need not run for the erasure.
const erasedLabel = "erased"

// eraseSecrets removes the values of each submission that is refused for a secret, and leaves its outcome in their place.
// A dry run changes nothing.
func (r *run) eraseSecrets(ctx context.Context, client *cluster.Client, request CollectRequest, plan *collect.Plan, list []corev1.ConfigMap) error {
	if request.DryRun {
		return nil
	}
	for _, s := range plan.Submissions {
		if len(s.Secrets()) == 0 {
			continue
		}
		live := configMapOf(s, list)
		object := erased(s, live)
		if err := eraseValues(ctx, client, live, object); err != nil {
			consequence := fmt.Sprintf("ConfigMap %s in namespace %s holds a secret, and must be deleted; cannot erase its values", s.ConfigMap, submission.Namespace)
			if err := r.warnIfDenied(ignoreOvertaken(err), consequence); err != nil {
				return err
			}
			continue
		}
		r.Warn("erased the values of ConfigMap %s, because every submitter could read the secret in them; have the secret rotated", s.ConfigMap)
		// The outcome is applied, and not a part of the patch, so that the apply of the next submission removes it.
		object.Annotations[outcomeAnnotation] = erasedOutcome(s).encode()
		if err := r.applyOutcome(ctx, client, object); err != nil {
			return err
		}
	}
	return nil
}

// eraseAccepted removes the values of each collected submission with a secret. An exception of .apl.yaml accepts that secret for the
// readers of git, and not for all submitters. The list is from before the submissions were marked.
func (r *run) eraseAccepted(ctx context.Context, client *cluster.Client, plan *collect.Plan, list []corev1.ConfigMap) error {
	checker := r.checkerWithoutExceptions()
	for _, s := range plan.Submissions {
		listed, _ := submission.Read(configMapOf(s, list)) // The plan has reported its faults.
		isRefused := s.Action == collect.Refused || s.Action == collect.Conflict
		mayHoldSecret := r.acceptsRenderedSecret(listed.App) || holdsSecret(checker, listed.App, []byte(listed.Text))
		if isRefused || !mayHoldSecret {
			continue
		}
		err := r.eraseCollected(ctx, client, s, listed.Text)
		consequence := fmt.Sprintf("ConfigMap %s in namespace %s holds a secret, and must be deleted; cannot erase its values", s.ConfigMap, submission.Namespace)
		if err := r.warnIfDenied(ignoreOvertaken(err), consequence); err != nil {
			return err
		}
	}
	return nil
}

// eraseCollected erases a submission if it still has a text, and git has that text.
func (r *run) eraseCollected(ctx context.Context, client *cluster.Client, s collect.Submission, text string) error {
	live, err := client.ConfigMap(ctx, submission.Namespace, s.ConfigMap)
	if err != nil {
		return err
	}
	read, _ := submission.Read(live)
	if read.Collected == "" || read.Text != text {
		return nil
	}
	object := erased(s, live)
	if err := eraseValues(ctx, client, live, object); err != nil {
		return err
	}
	object.Annotations[submission.CollectedAnnotation] = read.Collected // It has no digest, against which a reader could try out passwords.
	return r.applyOutcome(ctx, client, object)
}

// erased returns what is left of a submission: its app and its submitter. All other annotations go, because one such as
// kubectl's last-applied-configuration repeats the values.
func erased(s collect.Submission, live *corev1.ConfigMap) *corev1.ConfigMap {
	read, _ := submission.Read(live) // The plan has reported its faults.
	object := (&submission.Submission{App: read.App, By: read.By}).ConfigMap()
	object.Name = live.Name
	object.Labels[submission.Label] = erasedLabel
	object.Data = nil
	if s.App == "" {
		delete(object.Annotations, submission.AppAnnotation)
	}
	return object
}

// eraseValues removes the data of a live ConfigMap, whichever field manager owns it, and gives it the label and the
// annotations of object. It then sets the resourceVersion with which object can be applied.
func eraseValues(ctx context.Context, client *cluster.Client, live, object *corev1.ConfigMap) error {
	patched, err := client.PatchConfigMap(ctx, live, []cluster.Operation{
		cluster.Test(live.ResourceVersion, "metadata", "resourceVersion"),
		cluster.Add(erasedLabel, "metadata", "labels", submission.Label),
		cluster.Add(object.Annotations, "metadata", "annotations"),
		cluster.Add(map[string]string{}, "data"),
		cluster.Add(map[string]string{}, "binaryData"),
	}, cluster.WriteOptions{Manager: cluster.FieldManager})
	if errors.Is(err, cluster.ErrRefused) { // An immutable ConfigMap can only be replaced.
		object.ResourceVersion = cluster.NoVersion
		return client.DeleteConfigMap(ctx, live, cluster.WriteOptions{})
	}
	if err != nil {
		return err
	}
	object.ResourceVersion = patched.ResourceVersion
	return nil
}

// erasedOutcome returns the outcome of an erased submission. It has no other findings than the secrets, because another
// could quote a value. It has no fingerprint, against which a reader could try out passwords.
func erasedOutcome(s collect.Submission) Outcome {
	erasure := finding.Finding{
		Rule: submission.Rule, Severity: finding.Error,
		Message: "the values were erased from the cluster, where every submitter could read them",
		Next:    "rotate the secret, and submit the file without it",
	}
	s.Findings = s.Secrets()
	return Outcome{Action: collect.Refused, Findings: append(forOwner(s), erasure)}
}
