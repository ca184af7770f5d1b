package inventory

import (
	"net/url"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The platform apps that serve the values repo should stay inline: Argo CD cannot restore a git server whose values it has
// to read from that same server.

// RuleGitHost is the rule of findings about such an app that moves, or has moved, to git.
const RuleGitHost = "git-host-moved"

// ReadFile reads a file of the values repo, like gitrepo.Repo.ReadFile.
type ReadFile func(path string) (data []byte, found bool, err error)

// server is a git server that the platform can install (apl-core, helmfile.d and src/common/git-config.ts).
type server struct {
	namespace string
	releases  []string // the server first, then what it cannot run without
	services  []string
	subdomain string   // of the platform's domain
	hostsAt   []string // where the server's values name its public host or hosts
}

func servers() []server {
	return []server{
		{
			namespace: "git-server", releases: []string{"git-server"}, services: []string{"git-server"},
			subdomain: "git", hostsAt: []string{"httproute", "hostnames"},
		},
		{
			namespace: "gitea", services: []string{"gitea-http", "gitea-ssh"},
			releases:  []string{"gitea", "gitea-artifacts", "gitea-db-secret-artifacts", "gitea-otomi-db", "gitea-valkey"},
			subdomain: "gitea", hostsAt: []string{"gitea", "config", "server", "DOMAIN"},
		},
	}
}

// RootGitHosts is like Apps, for the repo that the root app and the other gitops Applications read.
func RootGitHosts(applications []*argocd.Application, read ReadFile) []app.ID {
	var ids []app.ID
	for _, repo := range argocd.ValuesRepos(applications) {
		ids = append(ids, GitHosts(repo.URL, applications, read)...)
	}
	slices.SortFunc(ids, app.Compare)
	return slices.Compact(ids)
}

// GitHosts returns the apps that serve the repo at repoURL, or nil if it is hosted elsewhere. It recognizes a server by its
// Service, and by its public host name. That name comes from the spec.source of the server's Application, and from the
// platform's domain in the values repo. Without a values repo, read can be nil.
func GitHosts(repoURL string, applications []*argocd.Application, read ReadFile) []app.ID {
	host := hostOf(repoURL)
	if host == "" {
		return nil
	}
	domain := domainSuffix(read)
	for _, s := range servers() {
		public := s.configuredHosts(applications)
		if domain != "" {
			public = append(public, s.subdomain+"."+domain)
		}
		isPublic := slices.ContainsFunc(public, func(name string) bool { return strings.EqualFold(name, host) })
		if isPublic || s.hasService(host) {
			return s.apps()
		}
	}
	return nil
}

func (s server) apps() []app.ID {
	var ids []app.ID
	for _, release := range s.releases {
		ids = append(ids, app.ID{Namespace: s.namespace, Release: release})
	}
	return ids
}

// hasService reports whether host is SERVICE.NAMESPACE, alone or followed by .svc and any cluster domain.
func (s server) hasService(host string) bool {
	return slices.ContainsFunc(s.services, func(service string) bool {
		short := service + "." + s.namespace
		return host == short || strings.HasPrefix(host+".", short+".svc.")
	})
}

// configuredHosts returns the public host names in the values that apl-operator has written for the server.
func (s server) configuredHosts(applications []*argocd.Application) []string {
	own, found := argocd.Find(applications, s.apps()[0].Name())
	if !found {
		return nil
	}
	text := kubefields.NestedString(own.Object(), "spec", "source", "helm", "values")
	tree, _ := values.DecodeObject("", []byte(text)) // Invalid values name no host.
	return append([]string{kubefields.NestedString(tree, s.hostsAt...)}, kubefields.NestedStrings(tree, s.hostsAt...)...)
}

// domainSuffix returns the platform's domain, or "" if the settings are missing or invalid.
func domainSuffix(read ReadFile) string {
	if read == nil {
		return ""
	}
	text, _, _ := read(settings.ClusterFile)
	settings, _ := values.DecodeObject(settings.ClusterFile, text)
	return kubefields.NestedString(settings, "spec", "domainSuffix")
}

// hostOf returns the host name of a git URL in lower case, or "" if it has none.
func hostOf(repoURL string) string {
	repoURL = strings.TrimSpace(repoURL)
	if !strings.Contains(repoURL, "://") { // The form user@host:path means SSH.
		repoURL = "ssh://" + strings.Replace(repoURL, ":", "/", 1)
	}
	parsed, err := url.Parse(repoURL)
	if err != nil {
		return ""
	}
	return strings.TrimSuffix(strings.ToLower(parsed.Hostname()), ".")
}
