package argotypes

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkUnknown reports the unknown fields of a map that resemble one of its own, or that belong to another level of the
// spec. If the version of Argo CD is known, it reports the others too.
func (c *checker) checkUnknown(object map[string]any, want fields, at values.Path) {
	isMetadata := len(at) > 0 && at[len(at)-1].Key == "metadata"
	if len(at) == 0 || isMetadata { // The tables have only some of their fields.
		return
	}
	known := want.names()
	for _, key := range values.Keys(object, nil) {
		if slices.Contains(known, key) || object[key] == nil || len(c.problems) >= maxProblems {
			continue
		}
		problem := apitypes.UnknownField(at.Key(key))
		problem.Next = finding.Prose(strings.TrimPrefix(phrase.Suggest(key, known), "; "))
		if home := homeOf(key); home != "" {
			problem.Next = finding.Prose("in an Application, it belongs below " + home)
		}
		if home := homeInSet(key); home != "" {
			problem.Next = finding.Prose("only an ApplicationSet has it, below its own " + home)
		}
		if problem.Next != "" || c.isVersionKnown {
			c.problems = append(c.problems, problem)
		}
	}
}

func (f fields) names() (names []string) {
	for group := range f {
		names = append(names, strings.Fields(strings.ReplaceAll(group, "!", ""))...)
	}
	slices.Sort(names)
	return names
}

// homeOf returns the place of a field that people often indent wrongly, or "".
func homeOf(key string) string {
	switch key {
	case "syncPolicy", "ignoreDifferences", "destination", "project", "revisionHistoryLimit":
		return "spec"
	case "automated", "syncOptions", "retry", "managedNamespaceMetadata":
		return "spec.syncPolicy"
	case "prune", "selfHeal", "allowEmpty":
		return "spec.syncPolicy.automated"
	case "helm", "kustomize", "directory", "targetRevision", "chart":
		return "spec.source"
	case "valueFiles", "values", "valuesObject", "releaseName", "skipCrds":
		return "spec.source.helm"
	case "recurse":
		return "spec.source.directory"
	case "finalizers":
		return "metadata"
	}
	return ""
}

// homeInSet is like homeOf for the fields of an ApplicationSet that people put into its template, or into an Application.
func homeInSet(key string) string {
	switch key {
	case "preserveResourcesOnDeletion", "applicationsSync":
		return "spec.syncPolicy"
	case "goTemplate", "goTemplateOptions", "templatePatch", "ignoreApplicationDifferences", "preservedFields":
		return "spec"
	}
	return ""
}
