package argocd

import (
	"cmp"
	"strings"
)

// ShortRevision returns a branch or tag name without its refs/ prefix. An empty revision is HEAD, as in Argo CD.
func ShortRevision(revision string) string {
	if branch, ok := strings.CutPrefix(revision, "refs/heads/"); ok {
		return branch
	}
	return cmp.Or(strings.TrimPrefix(revision, "refs/tags/"), "HEAD")
}

// SameRevision reports whether two revisions name the same ref. Newer operators write refs/heads/main, while older ones
// and the settings use main. refs/heads/x and refs/tags/x differ.
func SameRevision(a, b string) bool { return a == b || ShortRevision(a) == b || a == ShortRevision(b) }
