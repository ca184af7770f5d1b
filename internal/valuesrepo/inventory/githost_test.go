package inventory_test

import (
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
)

func servingApp(t *testing.T, name, source string) *argocd.Application {
	t.Helper()
	return fixture.Application(t, fmt.Sprintf("{metadata: {name: %s, namespace: argocd}, spec: {source: %s}}", name, source))
}

func TestServing(t *testing.T) {
	const builtIn, gitea, none = "[git-server/git-server]", "[gitea/gitea gitea/gitea-artifacts gitea/gitea-db-secret-artifacts gitea/gitea-otomi-db gitea/gitea-valkey]", "[]"
	settings := func(string) ([]byte, bool, error) { return []byte("spec: {domainSuffix: apl.example.test}"), true, nil }
	cases := map[string]struct {
		reason, url string
		read        inventory.ReadFile
		want        string
	}{
		"Default":     {"the platform's default", "http://git-server.git-server.svc.cluster.local/otomi/values.git", nil, builtIn},
		"Short":       {"a Service needs no cluster domain", "http://git-server.git-server:80/otomi/values.git", nil, builtIn},
		"Legacy":      {"Gitea needs its database and cache", "http://gitea-http.gitea.svc.cluster.local:3000/otomi/values.git", nil, gitea},
		"SSH":         {"git's short form has a host too", "git@gitea-ssh.gitea.svc:otomi/values.git", nil, gitea},
		"Domain":      {"the settings give the public name", "https://admin@Git.apl.example.test./otomi/values.git", settings, builtIn},
		"GiteaDomain": {"so they do for Gitea", "https://gitea.apl.example.test/otomi/values.git", settings, gitea},
		"Route":       {"without a repo, the app's values give it", "https://code.example.test/otomi/values.git", nil, builtIn},
		"GiteaValues": {"so they do for Gitea", "https://forge.example.test/otomi/values.git", nil, gitea},
		"OtherGit":    {"a host named git need not be the platform's", "https://git.example.test/otomi/values.git", settings, none},
		"Lookalike":   {"only .svc follows a Service's namespace", "https://git-server.git-server.example.test/values.git", settings, none},
		"File":        {"a file has no host", "file:///srv/values.git", settings, none},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			applications := []*argocd.Application{
				servingApp(t, argocd.RootApp, fmt.Sprintf("{repoURL: %q, path: env/manifests/namespaces/argocd}", c.url)),
				servingApp(t, "git-server-git-server", `{helm: {values: "httproute: {hostnames: [code.example.test]}"}}`),
				servingApp(t, "gitea-gitea", `{helm: {values: "gitea: {config: {server: {DOMAIN: forge.example.test}}}"}}`),
			}
			if got := fmt.Sprint(inventory.RootGitHosts(applications, c.read)); got != c.want {
				t.Errorf("%s: got %s, want %s", c.reason, got, c.want)
			}
		})
	}
}
