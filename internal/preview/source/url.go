package source

import (
	"net"
	"path"
	"regexp"
	"strings"
)

// These patterns match only URLs whose host git, ssh and Go all read alike. The groups are scheme, host, port and path.
var (
	webURL      = regexp.MustCompile(`^(https?|oci)://(?:[\w.~%+:=!$&*,;-]*@)?(\w[\w.-]*|\[[0-9a-f:]+\])(:\d+)?(/.*)?$`)
	sshURL      = regexp.MustCompile(`^(ssh|git)://(?:\w[\w.-]*@)?(\w[\w.-]*)(:\d+)?(/[^\[]*)?$`)
	registryURL = regexp.MustCompile(`^()(\w[\w.-]*)(:\d+)(/.*)?$`) // looks like scpURL
	noColon     = regexp.MustCompile(`^\w[\w.-]*@\w[\w.-]*/`)       // git takes it for a folder, but Argo CD for an SSH address
	scpURL      = regexp.MustCompile(`^()(?:\w[\w.-]*@)?(\w[\w.-]+)():((?:/?[^/:\[])[^\[]*)$`)
)

// parseURL splits a URL. The host has no default port, and is "" for a local path or a URL that is not understood.
func parseURL(url string) (scheme, host, folder string) {
	for _, pattern := range []*regexp.Regexp{webURL, sshURL, registryURL, scpURL} {
		if part := pattern.FindStringSubmatch(url); part != nil {
			usual := map[string]string{"http": ":80", "https": ":443", "oci": ":443", "ssh": ":22", "git": ":9418"}
			return part[1], strings.TrimSuffix(strings.ToLower(part[2])+part[3], usual[part[1]]), strings.ToLower(part[4])
		}
	}
	return "", "", strings.TrimPrefix(url, "file://")
}

// repoID returns the same text for all forms of a repo's URL.
func repoID(url string) string {
	_, host, folder := parseURL(noColon.ReplaceAllString(strings.TrimSpace(url), "ssh://$0"))
	if host != "" {
		folder = "/" + folder
	}
	return host + ":" + strings.TrimSuffix(strings.TrimSuffix(path.Clean(folder), ".git"), "/")
}

// remote is the URL of a repo without what differs between its SSH and its web address.
type remote struct {
	host, folder string
	isSSH        bool
}

// webFolder matches the parts of a path that Azure DevOps and Bitbucket Server have in only one of those addresses.
var webFolder = regexp.MustCompile(`^/(v3|scm)/|/_git/`)

func remoteOf(url string) remote {
	scheme, host, folder := parseURL(noColon.ReplaceAllString(strings.TrimSpace(url), "ssh://$0"))
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	folder = webFolder.ReplaceAllString(strings.TrimSuffix(path.Clean("/"+folder), ".git"), "/")
	return remote{host: host, folder: folder, isSSH: host != "" && (scheme == "ssh" || scheme == "")}
}

// reachesBySSH reports whether an SSH address leads to the repo of another URL. A server has its own port for SSH, and often
// its own name, such as ssh.dev.azure.com. An alias of ~/.ssh/config has no dot, or adds to the name, as in github.com-work.
func (r remote) reachesBySSH(other remote) bool {
	if !r.isSSH || other.host == "" || r.folder != other.folder {
		return false
	}
	isAlias := !strings.Contains(r.host, ".") || strings.HasPrefix(r.host, other.host+"-")
	isSameServer := r.host == other.host || strings.HasSuffix(r.host, "ssh."+other.host)
	return isAlias || isSameServer
}

// audience returns what trust in a URL extends to: its host, or else only the URL itself. Trust in an encrypted
// connection does not extend to a plain one.
func audience(url string) string {
	scheme, host, _ := parseURL(url)
	switch {
	case host == "":
		return "url " + url
	case scheme == "http", scheme == "git":
		return "plain " + host
	}
	return "host " + host
}

// Trust allows the hosts of URLs that the base names to get the user's credentials.
func (r *Repo) Trust(urls ...string) {
	for _, url := range urls {
		r.trusted.Store(audience(url), true)
		r.trusted.Store(audience(withScheme(url)), true)
	}
}

// trusts reports whether a remote, a caller of Trust or a chart of the base names the URL's host.
func (r *Repo) trusts(url string) bool {
	if _, ok := r.trusted.Load(audience(url)); ok {
		return true
	}
	r.baseCharts.Do(func() {
		for _, name := range r.Base.Tree.paths {
			if path.Base(name) == chartFile {
				r.trustDependencies(r.Base.Tree, path.Dir(name))
			}
		}
	})
	_, ok := r.trusted.Load(audience(url))
	return ok
}

func (r *Repo) trustDependencies(t *Tree, dir string) {
	for _, url := range dependencies(t, dir) {
		if !strings.HasPrefix(url, "file://") {
			r.Trust(url)
		}
	}
}
