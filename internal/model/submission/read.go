package submission

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Rule is the rule id of the findings that Read returns.
const Rule = "submission"

// maxKeys limits how many unexpected keys are reported individually.
const maxKeys = 20

// Read parses a ConfigMap as a submission and returns its structural errors as sorted findings. Even with errors, the
// Submission holds the fields that could be read. Read does not check the values, and never quotes them.
func Read(object *corev1.ConfigMap) (*Submission, []finding.Finding) {
	s := &Submission{
		Name: object.Name, Text: object.Data[Key],
		By: object.Annotations[ByAnnotation], Base: object.Annotations[BaseAnnotation],
	}
	if commit, digest, _ := strings.Cut(object.Annotations[CollectedAnnotation], " "); digest == Digest(s.Text) {
		s.Collected = commit
	}
	r := &faults{file: "ConfigMap " + object.Namespace + "/" + object.Name}
	if object.Namespace != Namespace {
		r.add("metadata.namespace", fmt.Sprintf("custom values must be submitted in namespace %s", Namespace),
			finding.Advicef("create the ConfigMap in namespace %s, or remove its label %s", Namespace, Label))
	}
	if !Is(object) {
		r.add("metadata.labels", fmt.Sprintf("missing label %s: %s", Label, LabelCustom), "add the label")
	}
	s.App = r.app(object)
	r.keys(object)
	for i := range r.list {
		if s.App != (app.ID{}) {
			r.list[i].App = s.App.String()
		}
	}
	slices.SortFunc(r.list, finding.Compare)
	return s, r.list
}

type faults struct {
	file string
	list []finding.Finding
}

func (r *faults) add(path, message string, next finding.Advice) {
	r.list = append(r.list, finding.Finding{Rule: Rule, Severity: finding.Error, File: r.file, Path: path, Message: message, Next: next})
}

// app returns the app that AppAnnotation names, or the zero ID if the annotation is missing or invalid.
func (r *faults) app(object *corev1.ConfigMap) app.ID {
	const path, next = "metadata.annotations", "set " + AppAnnotation + ": namespace/releaseName"
	text, there := object.Annotations[AppAnnotation]
	if !there {
		r.add(path, "missing annotation "+AppAnnotation, next)
		return app.ID{}
	}
	id, err := app.Parse(text)
	switch {
	case err != nil:
		r.add(path, AppAnnotation+": "+phrase.Cut(err.Error(), 300), next)
		return app.ID{}
	case app.IsTeam(id.Namespace):
		r.add(path, fmt.Sprintf("%s: %s is a team app", AppAnnotation, id), "submit values for platform apps only")
	}
	return id
}

// keys checks that Key is the ConfigMap's only key. Any other key would be ignored silently.
func (r *faults) keys(object *corev1.ConfigMap) {
	if _, there := object.Data[Key]; !there {
		r.add("data", "missing key "+Key, "put the values in data, under the key "+Key)
	}
	for _, part := range []struct {
		path string
		keys []string
	}{{"data", slices.Sorted(maps.Keys(object.Data))}, {"binaryData", slices.Sorted(maps.Keys(object.BinaryData))}} {
		reported := 0
		for _, key := range part.keys {
			if key == Key && part.path == "data" {
				continue
			}
			if reported++; reported > maxKeys {
				r.add(part.path, fmt.Sprintf("and %d more keys", len(part.keys)-maxKeys), "remove all but "+Key)
				break
			}
			r.add(part.path, fmt.Sprintf("unexpected key %q", key), "keep only "+Key+" in data")
		}
	}
}
