package controller

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The files of Options.ChartLogins have the names and formats that git, Helm and Kubernetes give them.
const (
	gitLoginsFile    = ".git-credentials"
	repositoriesFile = "repositories.yaml"
	registryFile     = "config.json"
	pullSecretFile   = ".dockerconfigjson"
)

// chartStore returns a new Store. It reads the logins each time, because the kubelet updates a mounted Secret in place.
// A file that cannot be used is a warning, so that public charts are still fetched.
func (c *controller) chartStore() (*chart.Store, error) {
	store, err := newChartStore(c.chartCache(), c.ChartLogins)
	if err != nil {
		c.logOnce(slog.LevelWarn, "some logins for charts are not used", "error", err.Error())
	}
	return store, nil
}

// newChartStore returns a Store with the logins in a folder, which can be "". The error names the logins that it lacks.
func newChartStore(cache, loginsDir string) (*chart.Store, error) {
	if loginsDir == "" {
		return chart.NewStore(chart.WithGit(gitrepo.NewRemotes()), chart.WithCache(cache)), nil
	}
	logins, errGit := readGitLogins(filepath.Join(loginsDir, gitLoginsFile))
	repositories := filepath.Join(loginsDir, repositoriesFile)
	errRepositories := checkRepositories(repositories)
	if errRepositories != nil {
		repositories = ""
	}
	registry := filepath.Join(loginsDir, registryFile)
	if _, err := os.Stat(registry); err != nil {
		registry = filepath.Join(loginsDir, pullSecretFile)
	}
	// Each login names its own host. The policy only keeps a host that a registry redirects to from asking for that login.
	policy := fetch.TrustOnly(func(string) bool { return true })
	remotes := gitrepo.NewRemotes(gitrepo.WithRemotesTrust(policy))
	store := chart.NewStore(chart.WithTrust(policy), chart.WithGit(gitWithLogins{remotes, logins}), chart.WithCache(cache), chart.WithHelmConfig(repositories, registry))
	return store, errors.Join(errGit, errRepositories)
}

// checkRepositories returns an error if Helm's list of repositories is invalid, or would let an index send a login to
// any host that it names. A missing file is valid.
func checkRepositories(file string) error {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	list, err := values.DecodeObject(file, text)
	if err != nil {
		return fmt.Errorf("%w; use the file that helm repo add writes", err)
	}
	for _, entry := range kubefields.Nested[[]any](list, "repositories") {
		if kubefields.Nested[bool](entry, "pass_credentials_all") {
			return fmt.Errorf("%s has pass_credentials_all, which sends a login to other hosts; add the repository without --pass-credentials", file)
		}
	}
	return nil
}

// withChartAdvice replaces the plugin's next step for a chart that cannot be reached, whose flag the controller lacks.
func withChartAdvice(f finding.Finding) finding.Finding {
	if f.Chart == finding.ChartUnreachable {
		f.Next = "check the network; a login goes in controller.chartSecret of the chart, a CA in controller.caCertificates, a proxy in controller.extraEnv"
	}
	return f
}
