package argocd

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode"
)

// ErrAddress is wrapped by the errors of CheckRepoURL and CheckRevision.
var ErrAddress = errors.New("not usable in an Application")

var (
	// repoURL matches the git URL forms that Argo CD can clone.
	repoURL = regexp.MustCompile(`^(?:(?:https?|ssh|git|file)://[^/?#]*/.+|[A-Za-z0-9._-]+@[A-Za-z0-9.-]+:.+)$`)
	// refusedInRef matches the sequences that git check-ref-format forbids.
	refusedInRef = regexp.MustCompile(`\.\.|@\{|//|[~^:?*\[\\]`)
)

// CheckRepoURL returns an error wrapping ErrAddress unless url is a git URL (https, http, ssh, git or file) or has the
// form user@host:path. The error omits credentials.
func CheckRepoURL(url string) error {
	switch {
	case hasBlank(url):
		return fmt.Errorf("%w: URL %q contains whitespace or control characters", ErrAddress, RedactURL(url))
	case !repoURL.MatchString(url):
		return fmt.Errorf("%w: %q is not a git URL (https://, http://, ssh:// or user@host:path)", ErrAddress, RedactURL(url))
	}
	return nil
}

// CheckRevision returns an error wrapping ErrAddress unless revision is a valid branch, tag or commit name, following
// git check-ref-format.
func CheckRevision(revision string) error {
	bad := revision == "" || hasBlank(revision) || refusedInRef.MatchString(revision) ||
		strings.HasPrefix(revision, "-") || strings.HasPrefix(revision, "/") || strings.HasPrefix(revision, ".") ||
		strings.HasSuffix(revision, "/") || strings.HasSuffix(revision, ".") || strings.HasSuffix(revision, ".lock")
	if bad {
		return fmt.Errorf("%w: %q is not a valid git branch, tag or commit", ErrAddress, revision)
	}
	return nil
}

func hasBlank(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) })
}
