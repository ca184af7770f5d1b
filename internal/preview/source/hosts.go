package source

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

// Hosts holds the servers from which a revision takes charts, repos or bases. A change cannot make a run contact any other.
type Hosts map[string]bool

var (
	// sourceField matches a field that names the server of a chart or a repo.
	sourceField = regexp.MustCompile(`^[^#]*\b(?:repoURL|repo|repository)["']?: *["']?([^\s"',}]+)`)
	// remoteBase matches an item of a kustomization that is no path.
	remoteBase = regexp.MustCompile(`^[^#]*?(\w+://[^\s"',\]]+|git@\S+|\bgithub\.com/[^\s"',\]]+)`)
)

// HostsOf returns the hosts that the Applications, charts and kustomizations of a revision name. An address in any other place, such
// as that of a Service in a ConfigMap, does not count.
func HostsOf(ctx context.Context, dir, revision string) (Hosts, error) {
	git := gitcmd.FindReader(dir)
	commit, err := git.Line(ctx, "rev-parse", "--quiet", "--verify", "--end-of-options", revision+"^{commit}")
	if err != nil || commit == "" {
		return nil, fmt.Errorf("%q is not a commit of this clone; check the name, or run git fetch", revision)
	}
	hosts := Hosts{}
	add := func(pattern *regexp.Regexp, words string, files ...string) {
		args := []string{"grep", "--no-color", "--no-line-number", "--no-column", "-I", "-h", "--extended-regexp", "-e", words, commit, "--"}
		lines, _ := git.Output(ctx, append(args, files...)...) // It fails if no line matches.
		for line := range strings.Lines(lines) {
			if match := pattern.FindStringSubmatch(line); match != nil {
				hosts[audience(withScheme(match[1]))] = true
			}
		}
	}
	add(sourceField, `(repoURL|repo|repository)["']?:`, ":/*.yaml", ":/*.yml", ":/*.json")
	add(remoteBase, `://|git@|github\.com/`, ":/*kustomization.yaml", ":/*kustomization.yml", ":/*Kustomization")
	return hosts, ctx.Err()
}

// Has reports whether the host of a URL is one of them.
func (h Hosts) Has(url string) bool { return h[audience(withScheme(url))] }

// withScheme gives a URL the scheme of a registry if it has none. Argo CD names a registry that way.
func withScheme(url string) string {
	if strings.Contains(url, "://") || strings.Contains(url, "@") {
		return url
	}
	return "oci://" + url
}

// mayContact reports whether Options.Hosts allows a URL. So does the base of a change, in whatever it reads from elsewhere.
func (r *Repo) mayContact(url string) bool {
	if r.options.Hosts == nil || r.options.Hosts.Has(url) {
		return true
	}
	hasBase := r.options.Base != Head
	return hasBase && r.trusts(url)
}
