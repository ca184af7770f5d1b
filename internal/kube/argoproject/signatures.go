package argoproject

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// DemandsSignature reports whether the project lets its apps sync only signed commits of a git repo. As in Argo CD, the policies of
// sourceIntegrity win over the older signatureKeys.
func (p Project) DemandsSignature(repoURL string) bool {
	git := kubefields.NestedMap(p.Spec, "sourceIntegrity", "git")
	if git == nil {
		return len(kubefields.Nested[[]any](p.Spec, "signatureKeys")) > 0
	}
	return slices.ContainsFunc(kubefields.Nested[[]any](git, "policies"), func(policy any) bool {
		gpg := kubefields.NestedMap(policy, "gpg")
		return gpg != nil && gpg["mode"] != "none" && includes(kubefields.Nested[[]any](policy, "repos"), repoURL)
	})
}

// includes reports whether a pattern among the repos of a policy matches a URL, and no pattern with ! excludes it.
func includes(repos []any, url string) (isIncluded bool) {
	for _, repo := range repos {
		pattern := kubefields.NestedString(repo, "url")
		switch isMatch := matches(pattern, url); {
		case denies(pattern) && !isMatch:
			return false
		case !denies(pattern) && isMatch:
			isIncluded = true
		}
	}
	return isIncluded
}
