package render

import (
	"encoding/json"
	"errors"
	"fmt"

	sigsjson "sigs.k8s.io/json"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/render/jsonnet"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// options has the shape of Argo CD's ApplicationSource, without the fields that locate it. The shape matters, because
// an override file is decoded over it.
type options struct {
	Helm      *helmOptions       `json:"helm,omitempty"`
	Kustomize *kustomize.Options `json:"kustomize,omitempty"`
	Directory *directoryOptions  `json:"directory,omitempty"`
	Plugin    map[string]any     `json:"plugin,omitzero"`
}

type helmOptions struct {
	ValueFiles              []string        `json:"valueFiles,omitempty"`
	Parameters              []parameter     `json:"parameters,omitempty"`
	ReleaseName             string          `json:"releaseName,omitempty"`
	Values                  string          `json:"values,omitempty"`
	FileParameters          []fileParameter `json:"fileParameters,omitempty"`
	Version                 string          `json:"version,omitempty"`
	IgnoreMissingValueFiles bool            `json:"ignoreMissingValueFiles,omitempty"`
	SkipCRDs                bool            `json:"skipCrds,omitempty"`
	ValuesObject            json.RawMessage `json:"valuesObject,omitempty"`
	Namespace               string          `json:"namespace,omitempty"`
	KubeVersion             string          `json:"kubeVersion,omitempty"`
	APIVersions             []string        `json:"apiVersions,omitempty"`
	SkipSchemaValidation    bool            `json:"skipSchemaValidation,omitempty"`
}

type parameter struct {
	Name        string `json:"name,omitempty"`
	Value       string `json:"value,omitempty"`
	ForceString bool   `json:"forceString,omitempty"`
}

type fileParameter struct {
	Name string `json:"name,omitempty"`
	Path string `json:"path,omitempty"`
}

type directoryOptions struct {
	Recurse bool            `json:"recurse,omitempty"`
	Jsonnet jsonnet.Options `json:"jsonnet,omitzero"`
	Exclude string          `json:"exclude,omitempty"`
	Include string          `json:"include,omitempty"`

	DisableExtensionFilter bool `json:"disableExtensionFilter,omitempty"`
}

// readOptions returns the options of a source as the repo server gets them. The API server has dropped unknown fields,
// and the controller the options of a tool that are all empty.
func readOptions(a *argocd.Application, source argocd.Source) (options, error) {
	var o options
	at, err := values.ParsePath(source.At)
	if err != nil {
		return o, err
	}
	tree, _ := values.Lookup(a.Object(), at)
	text, err := json.Marshal(argocd.NormalizeSpec(kubefields.NestedMap(tree)))
	if err != nil {
		return o, err
	}
	if err := sigsjson.UnmarshalCaseSensitivePreserveInts(text, &o); err != nil {
		return o, fmt.Errorf("%s: %w", source.At, withoutValue(err))
	}
	return o, nil
}

// withoutValue rewords an error of a JSON decoder, which names Go's types and can quote a number.
func withoutValue(err error) error {
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("%s has the wrong type", wrong.Field)
	}
	return errors.New("a field has the wrong type")
}

// checkSpec returns the error for which Argo CD syncs nothing of an Application.
func checkSpec(a *argocd.Application, sources []argocd.Source) error {
	if len(sources) == 0 {
		return errors.New("the Application has no source")
	}
	destination := kubefields.NestedMap(a.Object(), "spec", "destination")
	if kubefields.NestedString(destination, "name") != "" && kubefields.NestedString(destination, "server") != "" {
		return finding.WithNext(errors.New("spec.destination has both a name and a server"), "remove one")
	}
	refs := map[string]bool{}
	for _, s := range sources {
		switch {
		case hasTagPrefix(a, s):
			return Unsupported("%s.tagPrefix is not supported", s.At)
		case s.RepoURL == "":
			return fmt.Errorf("%s has no repoURL", s.At)
		case s.Path == "" && s.Chart == "" && s.Ref == "" && !s.OCI():
			return fmt.Errorf("%s has no path, chart or ref", s.At)
		case s.Chart != "" && s.TargetRevision == "":
			return fmt.Errorf("%s names a chart, but no targetRevision", s.At)
		case s.Ref == "" || len(sources) == 1:
		case !argocd.ValidRef(s.Ref):
			return fmt.Errorf("%s.ref may only have letters, digits, _ and -", s.At)
		case refs[s.Ref]:
			return fmt.Errorf("%s has the same ref as another source", s.At)
		}
		refs[s.Ref] = true
	}
	return nil
}

// hasTagPrefix reports whether a source has the field with which Argo CD 3.5 picks among other tags.
func hasTagPrefix(a *argocd.Application, source argocd.Source) bool {
	at, _ := values.ParsePath(source.At) // It is always valid.
	tree, _ := values.Lookup(a.Object(), at)
	return kubefields.NestedString(tree, "tagPrefix") != ""
}

// CheckAnnotations returns an error if the repo server cannot add its tracking annotation to an object, because another
// annotation is no string. It then fails the whole app. Render leaves this to its caller, since it parses no objects.
func CheckAnnotations(object map[string]any) error {
	if key, isInvalid := syncrules.InvalidAnnotation(object); isInvalid {
		return finding.WithNext(fmt.Errorf("the annotation %q is not a string", key), "put its value in quotes")
	}
	return nil
}
