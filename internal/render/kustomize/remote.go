package kustomize

import (
	"cmp"
	"net/url"
	"path"
	"regexp"
	"strings"
)

// Remote is a folder of a git repo that a kustomization names.
type Remote struct {
	URL, Dir, Ref string
	// Certain is false if the reference can also be the URL of a file, which Kustomize tries first.
	Certain bool
}

var (
	webAddress = regexp.MustCompile(`^(?i)https?:`)
	// gitAddress matches the scheme, the user, the host with its separator, and the path.
	gitAddress = regexp.MustCompile(`^(?i)(?:git::)?(?:(ssh://|https?://|file://)([a-z][a-z0-9-]*@)?(github\.com:|[^/]*/)|()([a-z][a-z0-9-]*@)([^/:]+[/:])|()()(github\.com[/:]))(.+)$`)
)

// IsWebAddress reports whether Kustomize downloads a file of this name.
func IsWebAddress(reference string) bool { return webAddress.MatchString(reference) }

// ParseRemote splits a reference to a git repo as Kustomize does. It returns false for any other reference.
func ParseRemote(reference string) (Remote, bool) {
	address, query, _ := strings.Cut(reference, "?")
	m := gitAddress.FindStringSubmatch(address)
	if m == nil {
		return Remote{}, false
	}
	scheme := strings.ToLower(m[1])
	user := m[2] + m[5]
	host := m[3] + m[6] + m[9]
	isGitHub := strings.EqualFold(host[:len(host)-1], "github.com")
	prefix := scheme + user + host
	switch {
	case isGitHub && (scheme == "ssh://" || user != ""):
		prefix = user + "github.com:"
	case isGitHub:
		prefix = "https://github.com/"
	}
	repo, dir, isMarked := splitRepo(m[10])
	parameters, _ := url.ParseQuery(query) // Kustomize passes over an invalid query too.
	remote := Remote{URL: prefix + repo, Dir: path.Join(".", dir), Ref: cmp.Or(parameters.Get("ref"), parameters.Get("version"))}
	isManifest := strings.HasSuffix(address, ".yaml") || strings.HasSuffix(address, ".yml") || strings.HasSuffix(address, ".json")
	remote.Certain = !IsWebAddress(reference) || isMarked || remote.Ref != "" || isGitHub
	return remote, repo != "" && (!isManifest || !IsWebAddress(reference))
}

// splitRepo splits a path at the end of the repo: at a marker, or else after two segments.
func splitRepo(name string) (repo, dir string, isMarked bool) {
	if before, after, found := strings.Cut(name, "_git/"); found {
		repo, dir, _ = strings.Cut(after, "/")
		return before + "_git/" + repo, dir, true
	}
	if repo, dir, found := strings.Cut(name, "//"); found {
		return repo, dir, true
	}
	if repo, dir, found := strings.Cut(name, ".git"); found {
		return repo + ".git", dir, true
	}
	owner, rest, found := strings.Cut(name, "/")
	if !found {
		return "", "", false
	}
	repo, dir, _ = strings.Cut(rest, "/")
	return owner + "/" + repo, dir, false
}
