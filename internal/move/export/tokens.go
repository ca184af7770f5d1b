package export

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const tokensKey = "jwtTokens"

// projectRoles returns the roles of an AppProject, and nothing for another kind.
func projectRoles(object map[string]any) (roles []map[string]any) {
	if text(object, "apiVersion") != argoGroup+"/v1alpha1" || text(object, "kind") != "AppProject" {
		return nil
	}
	for _, role := range kubefields.Nested[[]any](object, "spec", "roles") {
		roles = append(roles, kubefields.NestedMap(role))
	}
	return roles
}

// withoutIssuedTokens removes the tokens that Argo CD's server has registered in the roles of an AppProject. It edits its
// first argument. If such an entry were in git, each sync would make the token valid again after it was revoked.
func withoutIssuedTokens(out, object map[string]any) {
	// The list of roles is atomic, so whoever changes an item becomes its only manager.
	isApplied := managedBy(object, func(m map[string]any) bool {
		return text(m, "operation") == "Apply" && kubefields.NestedMap(m, "fieldsV1", "f:spec")["f:roles"] != nil
	})
	if isApplied {
		return
	}
	applied := map[[2]string]bool{}
	for _, role := range projectRoles(lastApplied(object)) {
		for _, token := range kubefields.Nested[[]any](role, tokensKey) {
			applied[tokenKey(role, token)] = true
		}
	}
	for _, role := range projectRoles(out) {
		tokens := kubefields.Nested[[]any](role, tokensKey)
		if len(tokens) == 0 {
			continue
		}
		tokens = slices.DeleteFunc(tokens, func(token any) bool { return !applied[tokenKey(role, token)] })
		role[tokensKey] = tokens
		if len(tokens) == 0 {
			delete(role, tokensKey)
		}
	}
}

// tokenKey identifies a token by its role and its time of issue. Its id does not count, because Argo CD adds a missing one.
func tokenKey(role map[string]any, token any) [2]string {
	return [2]string{text(role, "name"), phrase.JSON(kubefields.NestedMap(token)["iat"])}
}

// warnOfAppliedTokens returns a warning for each role that is exported with tokens, because a user has applied them.
func warnOfAppliedTokens(declared map[string]any, file string) (found []finding.Finding) {
	for _, role := range projectRoles(declared) {
		if len(kubefields.Nested[[]any](role, tokensKey)) > 0 {
			found = append(found, finding.Finding{Rule: RuleObject, Severity: finding.Warning, File: file,
				Message: "role " + text(role, "name") + " was applied with jwtTokens, so applying the export makes a revoked token valid again",
				Next:    "remove jwtTokens from the export, or revoke each token there too"})
		}
	}
	return found
}
