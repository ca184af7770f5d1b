package plugin

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // the auth-provider entries of a kubeconfig that kubectl knows
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// connection configures access to the cluster from kubectl's connection flags, KUBECONFIG, or the pod's service
// account. It reads no file and prompts for nothing until a command connects.
type connection struct {
	flags *genericclioptions.ConfigFlags
}

// newConnection adds kubectl's connection flags to root and all its subcommands.
func newConnection(root *cobra.Command) *connection {
	flags := genericclioptions.NewConfigFlags(true).WithDeprecatedPasswordFlag()
	flags.CacheDir = nil // there is no discovery cache, so omit --cache-dir
	flags.AddFlags(root.PersistentFlags())
	namespace := root.PersistentFlags().Lookup("namespace")
	namespace.Usage = "namespace of Argo CD and of the Applications (default " + argocd.Namespace + ")"
	c := &connection{flags: flags}
	c.complete(root)
	return c
}

// config returns the REST config, or move.ErrNoCluster if no cluster is configured.
func (c *connection) config() (*rest.Config, error) {
	config, err := c.flags.ToRESTConfig()
	switch {
	case clientcmd.IsEmptyConfig(err), err == nil && c.isFallback(config):
		return nil, move.ErrNoCluster
	case errors.Is(err, io.EOF): // clientcmd prompted for a user name, and standard input was empty
		return nil, errors.New("no credentials for the cluster; pass --token, a client certificate, or a kubeconfig")
	case err != nil && strings.Contains(err.Error(), "proxy-url"):
		return nil, errors.New("read the kubeconfig: invalid proxy-url") // the URL can hold a password
	case err != nil:
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	return config, nil
}

// contexts returns the kubeconfig and the names of the selected contexts. With all set, these are all contexts, sorted.
// Otherwise they are the given names, in order and without duplicates. An unknown name is an error.
func (c *connection) contexts(names []string, all bool) (api.Config, []string, error) {
	config, err := c.flags.ToRawKubeConfigLoader().RawConfig()
	known := slices.Sorted(maps.Keys(config.Contexts))
	names = report.Distinct(names, strings.TrimSpace)
	switch {
	case err != nil:
		return config, nil, fmt.Errorf("read the kubeconfig: %w", err)
	case len(known) == 0:
		return config, nil, move.ErrNoCluster
	case all:
		return config, known, nil
	case len(names) == 0:
		return config, nil, errors.New("--contexts is empty; name contexts as A,B, or use --all-contexts")
	}
	for _, name := range names {
		if config.Contexts[name] == nil {
			next := cmp.Or(phrase.Suggest(name, known), "; see kubectl config get-contexts")
			return config, nil, fmt.Errorf("the kubeconfig has no context %q%s", name, next)
		}
	}
	return config, names, nil
}

// forContext returns a connection to another context of the same kubeconfig. It never prompts or waits for a login. Its
// timeout is for each request, so a cluster that keeps answering is not cut off.
func (c *connection) forContext(name string) *connection {
	flags := genericclioptions.NewConfigFlags(true)
	flags.KubeConfig, flags.Timeout, flags.Context = c.flags.KubeConfig, c.flags.Timeout, &name
	return &connection{flags.WithWrapConfigFn(func(config *rest.Config) *rest.Config {
		config.Timeout = cmp.Or(config.Timeout, 30*time.Second)
		return withoutStdin(config)
	})}
}

// isFallback reports whether no cluster is configured and config has kubectl's default host, http://localhost:8080.
func (c *connection) isFallback(config *rest.Config) bool {
	raw, err := c.flags.ToRawKubeConfigLoader().RawConfig()
	return err == nil && len(raw.Clusters) == 0 && *c.flags.APIServer == "" && config.Host == clientcmd.ClusterDefaults.Server
}

// client returns a cluster client. It makes no request.
func (c *connection) client() (*cluster.Client, error) {
	config, err := c.config()
	if err != nil {
		return nil, err
	}
	return cluster.New(config)
}

// namespace returns the namespace of Argo CD. It ignores the namespace of the kubeconfig's context.
func (c *connection) namespace() string {
	return cmp.Or(c.namedNamespace(), argocd.Namespace)
}

// namedNamespace returns the value of --namespace, which is "" unless the user set it.
func (c *connection) namedNamespace() string {
	if c == nil {
		return ""
	}
	return *c.flags.Namespace
}

// releaseNamespace clears the value of -n in the connection flags. Call it after -n has served as the namespace of a
// workload, so that --wait does not look for Argo CD in that namespace.
func (c *command) releaseNamespace() {
	if c.connection != nil {
		*c.connection.flags.Namespace = ""
	}
}
