package argocd

import "strings"

// Project holds the source and sync restrictions of an AppProject.
type Project struct {
	Name string
	// SourceRepos are patterns of allowed repo URLs. A pattern that starts with "!" denies.
	SourceRepos []string
	// SyncWindows is the number of sync windows.
	SyncWindows int
}

// Permits reports whether the project allows a repo as a source. As in Argo CD, some pattern must allow the URL and no
// deny pattern may match it. A deny pattern allows every URL that it does not match. A lone "*" matches every URL.
// Within a pattern, "*" stops at a slash and "**" does not.
func (p Project) Permits(repoURL string) bool {
	url, permitted := normalURL(repoURL), false
	for _, pattern := range p.SourceRepos {
		if denied, deny := strings.CutPrefix(pattern, "!"); deny {
			if globMatch(normalURL(denied), url, '/') {
				return false
			}
			permitted = true
			continue
		}
		pattern = normalURL(pattern)
		permitted = permitted || pattern == "*" || globMatch(pattern, url, '/')
	}
	return permitted
}

// NormalURL normalizes a repo URL for comparison, as Argo CD does. It converts the URL to lower case, removes ".git",
// and unifies the two SSH forms.
func NormalURL(url string) string { return normalURL(url) }

// SameRepo reports whether Argo CD treats two URLs as the same repo.
func SameRepo(a, b string) bool { return sameRepo(a, b) }
