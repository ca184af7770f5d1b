package admission

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Submission validates a submitted ConfigMap: its structure, the user's permission and the values. It returns an error
// if s.MayPatch or s.Application fails.
//
// It skips validation if the ConfigMap is no longer labelled as a submission, is being deleted, or has unchanged data
// and submission annotations. Otherwise the user needs permission to patch the app's Application. The verdict reveals
// nothing about the app to a user without that permission.
func (j *Judge) Submission(ctx context.Context, s Submission) (Verdict, error) {
	if !submission.Is(s.New) || s.Old != nil && s.Old.DeletionTimestamp != nil {
		return Verdict{}, nil
	}
	now, faults := submission.Read(s.New)
	before := &submission.Submission{}
	fresh := !submission.Is(s.Old)
	if !fresh {
		if sameSubmission(s.Old, s.New) {
			return Verdict{}, nil
		}
		before, _ = submission.Read(s.Old)
		fresh = before.App != now.App || before.Text != now.Text
	}
	out := Verdict{Denied: faults}
	if now.App == (app.ID{}) || app.IsTeam(now.App.Namespace) {
		return out, nil
	}
	deny := func(path, message string, next finding.Advice) {
		out.Denied = append(out.Denied, finding.Finding{Rule: submission.Rule, Severity: finding.Error, App: now.App.String(),
			File: "ConfigMap " + s.New.Namespace + "/" + s.New.Name, Path: path, Message: message, Next: next})
	}
	name := now.App.Name()
	may, err := s.MayPatch(ctx, name)
	if err != nil {
		return Verdict{}, fmt.Errorf("check permission to patch Application %s: %w", name, err)
	}
	if !may {
		deny("", fmt.Sprintf("%s may not submit values for %s", quoteUser(s.User), now.App),
			finding.Advicef("check the app name, or request permission to patch Application %s in namespace %s", name, argocd.Namespace))
		return out, nil
	}
	if now.By != "" && now.By != s.User && (fresh || now.By != before.By) {
		deny("metadata.annotations", submission.ByAnnotation+" does not match the submitting user", finding.Prose("set it to "+quoteUser(s.User)+", or omit it"))
	}
	if fresh {
		live, err := s.Application(ctx, name)
		if err != nil {
			return Verdict{}, fmt.Errorf("read Application %s: %w", name, err)
		}
		if message, next := wrongApplication(live, now.App); message != "" {
			deny("metadata.annotations", message, finding.Prose(next))
		} else if _, there := s.New.Data[submission.Key]; there {
			values := j.Values(ctx, Values{App: now.App, Text: now.Text, Application: live, Catalog: s.Catalog})
			out.Denied, out.Warnings = append(out.Denied, values.Denied...), values.Warnings
		}
	}
	slices.SortFunc(out.Denied, finding.Compare)
	return out, nil
}

// sameSubmission reports whether a and b have the same data and submission annotations. It ignores other metadata.
func sameSubmission(a, b *corev1.ConfigMap) bool {
	for _, key := range []string{submission.AppAnnotation, submission.ByAnnotation, submission.BaseAnnotation, submission.CollectedAnnotation} {
		if a.Annotations[key] != b.Annotations[key] {
			return false
		}
	}
	return maps.Equal(a.Data, b.Data) && maps.EqualFunc(a.BinaryData, b.BinaryData, bytes.Equal)
}

// wrongApplication explains why an app's values cannot be submitted to the given Application, which may be nil. It
// returns empty strings if the submission is possible.
func wrongApplication(a *argocd.Application, id app.ID) (message, next string) {
	if a == nil {
		return fmt.Sprintf("Application %s not found in namespace %s", id.Name(), argocd.Namespace), "check the app name, or create the app first"
	}
	if class, reason := a.Class(); class != argocd.Platform {
		return fmt.Sprintf("Application %s is not a platform app: %s", a.Name(), reason), "submit values for platform apps only"
	}
	if own, err := a.ID(); err != nil || own != id { // a-b/c and a/b-c map to the same Application name
		return fmt.Sprintf("Application %s does not deploy %s", a.Name(), id), "use its destination namespace and release name"
	}
	return "", ""
}

// quoteUser truncates and quotes a user name.
func quoteUser(user string) string {
	const most = 200
	return fmt.Sprintf("%q", Cut(user, most))
}
