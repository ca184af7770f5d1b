package syncrules

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// The sync options that decide about deletions.
const (
	NeverPrune    = "Prune=false"
	ConfirmPrune  = "Prune=confirm"
	NeverDelete   = "Delete=false"
	ConfirmDelete = "Delete=confirm"
)

// HasOption reports whether an object's own sync options have one.
func HasOption(tree object, option string) bool {
	return annotated(tree, argocd.SyncOptionsAnnotation, option)
}

// KeptByHelm reports whether an object has Helm's annotation against deletion.
func KeptByHelm(tree object) bool { return annotated(tree, "helm.sh/resource-policy", "keep") }

// IgnoreAnnotation is the annotation in which an object lists the fields that Argo CD does not compare.
const IgnoreAnnotation = "argocd.argoproj.io/ignore-differences"

// IgnoredPointers returns the JSON pointers in an object's IgnoreAnnotation.
func IgnoredPointers(tree object) []string {
	text := kubefields.NestedString(tree, "metadata", "annotations", IgnoreAnnotation)
	if text == "" {
		return nil
	}
	rule, _ := values.DecodeObject("", []byte(text)) // Argo CD passes over an invalid text too.
	return kubefields.NestedStrings(rule, "jsonPointers")
}

// annotated reports whether an annotation's comma-separated list has an option.
func annotated(tree object, key, option string) bool {
	for item := range strings.SplitSeq(kubefields.NestedString(tree, "metadata", "annotations", key), ",") {
		if strings.TrimSpace(item) == option {
			return true
		}
	}
	return false
}

// The sync options with which Argo CD deletes an object in order to change it.
const (
	ForceOption   = "Force=true"
	ReplaceOption = "Replace=true"
)

// The sync options that decide how an object is sent.
const (
	serverSideApply   = "ServerSideApply=true"
	noServerSideApply = "ServerSideApply=false"
	noValidation      = "Validate=false"
	skipMissingKinds  = "SkipDryRunOnMissingResource=true"
)

// InvalidAnnotation returns the first annotation that is no string, and reports whether there is one. The repo server then
// cannot add its tracking annotation, and fails the whole app. It does not track CRDs.
func InvalidAnnotation(tree object) (key string, found bool) {
	if tree["kind"] == "CustomResourceDefinition" {
		return "", false
	}
	annotations := kubefields.NestedMap(tree, "metadata", "annotations")
	for _, key := range values.Keys(annotations, nil) {
		if _, isString := annotations[key].(string); !isString {
			return key, true
		}
	}
	return "", false
}
