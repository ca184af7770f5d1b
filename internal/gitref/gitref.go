// Package gitref compares the revisions that Applications name. Newer operators of the platform write refs/heads/main
// and refs/tags/v6.5.0 where older ones, and the settings, have main and v6.5.0.
package gitref

import (
	"cmp"
	"strings"
)

// Short returns the name of a branch or tag without its prefix. To Argo CD, no revision means HEAD.
func Short(revision string) string {
	if branch, ok := strings.CutPrefix(revision, "refs/heads/"); ok {
		return branch
	}
	return cmp.Or(strings.TrimPrefix(revision, "refs/tags/"), "HEAD")
}

// Same reports whether two revisions name one ref. A branch and a tag of one name differ when both are spelled out.
func Same(a, b string) bool { return a == b || Short(a) == b || a == Short(b) }
