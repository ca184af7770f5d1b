package argo

import (
	"cmp"
	"strings"
)

// ShortRevision returns the name of a branch or tag without its prefix. To Argo CD, no revision means HEAD.
func ShortRevision(revision string) string {
	if branch, ok := strings.CutPrefix(revision, "refs/heads/"); ok {
		return branch
	}
	return cmp.Or(strings.TrimPrefix(revision, "refs/tags/"), "HEAD")
}

// SameRevision reports whether two revisions name the same ref. Newer operators write refs/heads/main where older ones,
// and the settings, have main. A branch and a tag of the same name differ if both have their prefix.
func SameRevision(a, b string) bool { return a == b || ShortRevision(a) == b || a == ShortRevision(b) }
