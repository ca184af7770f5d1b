package result

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// Assumption is something that the plugin had to assume to compare an app, because the information is not in git.
type Assumption struct {
	// Kind says which information is missing.
	Kind AssumptionKind `json:"kind"`
	// Detail says what the plugin assumed.
	//
	// It is a clause without the app's name, so that reports can group it.
	Detail string `json:"detail"`
	// Flag is the flag, with its argument, that supplies the missing information. It is omitted if there is no such flag.
	Flag string `json:"flag,omitempty"`
}

// IfDeployed is the condition of each risk of an app that is only assumed to exist.
const IfDeployed = "if the app is deployed with the assumed settings"

// AssumptionKind classifies an Assumption by what is unknown.
type AssumptionKind string

// The kinds of assumption.
const (
	AssumedApplication AssumptionKind = "application"
	AssumedPlugin      AssumptionKind = "plugin"
	AssumedEncrypted   AssumptionKind = "encrypted"
	AssumedClusters    AssumptionKind = "clusters"
	AssumedAPI         AssumptionKind = "api"
	AssumedBuildOption AssumptionKind = "build-option"
	AssumedArgoCD      AssumptionKind = "argocd-version"
)

// Assume adds the assumptions that the entry does not have yet.
func (a *App) Assume(assumptions ...Assumption) {
	for _, assumption := range assumptions {
		if !slices.Contains(a.Assumptions, assumption) {
			a.Assumptions = append(a.Assumptions, assumption)
		}
	}
}

// IgnoreAdvice says how to take some assumed apps off the map. A pattern cannot name the top folder, so for the app "." it names the
// kustomization there.
func IgnoreAdvice(apps ...string) string {
	const few = 8
	switch {
	case len(apps) > 1:
		return "if nothing deploys " + phrase.Names(apps, few) + ", add them to preview.ignore in .apl.yaml"
	case apps[0] == ".":
		return "if nothing deploys the top folder, add its files, such as /kustomization.yaml, to preview.ignore in .apl.yaml"
	}
	return "if nothing deploys " + phrase.Quote(apps[0]) + ", add it to preview.ignore in .apl.yaml"
}
