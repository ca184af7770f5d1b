package submission

import (
	"crypto/sha256"
	"encoding/hex"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Submission is the content of a submission ConfigMap.
type Submission struct {
	Name string // the ConfigMap's name
	App  app.ID
	Text string // the custom values, verbatim
	By   string // the submitting user; may be empty
	// Base is the Digest of the custom file that the submitter last saw. It may be empty.
	Base string
	// Collected is the commit that contains Text, or "" if Text has not been collected.
	Collected string
}

// Digest returns the SHA-256 of text in hexadecimal.
func Digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

const prefix = "values."

// NameFor returns the name of an app's ConfigMap. The name is unique to the app, because a namespace cannot contain a
// dot. It has at most 124 bytes, within the Kubernetes limit of 253.
func NameFor(id app.ID) string { return prefix + id.Namespace + "." + id.Release }

// ConfigMap returns the submission as an object for server-side apply, with its type set and no server-assigned fields.
// It is named NameFor(s.App), not s.Name, so each app has one ConfigMap. Empty annotations are omitted.
func (s *Submission) ConfigMap() *corev1.ConfigMap {
	annotations, collected := map[string]string{AppAnnotation: s.App.String()}, ""
	if s.Collected != "" {
		collected = s.Collected + " " + Digest(s.Text)
	}
	for key, value := range map[string]string{ByAnnotation: s.By, BaseAnnotation: s.Base, CollectedAnnotation: collected} {
		if value != "" {
			annotations[key] = value
		}
	}
	return &corev1.ConfigMap{
		APIVersion: "v1", Kind: "ConfigMap",
		Namespace: Namespace, Name: NameFor(s.App),
		Labels: map[string]string{Label: LabelCustom}, Annotations: annotations,
		Data: map[string]string{Key: s.Text},
	}
}

// Is reports whether object is labelled as a submission. It returns false for nil.
func Is(object *corev1.ConfigMap) bool { return object != nil && object.Labels[Label] == LabelCustom }
