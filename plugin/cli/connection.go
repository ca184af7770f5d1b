package cli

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

// Connection configures access to the cluster from kubectl's connection flags, KUBECONFIG, or the pod's service
// account. It reads no file and prompts for nothing until a command connects.
type Connection struct {
	Flags *genericclioptions.ConfigFlags
}

// NewConnection adds kubectl's connection flags to root and all its subcommands.
func NewConnection(root *cobra.Command) *Connection {
	flags := genericclioptions.NewConfigFlags(true).WithDeprecatedPasswordFlag()
	flags.CacheDir = nil // there is no discovery cache, so omit --cache-dir
	flags.AddFlags(root.PersistentFlags())
	namespace := root.PersistentFlags().Lookup("namespace")
	namespace.Usage = "namespace of Argo CD and of the Applications (default " + argocd.Namespace + ")"
	c := &Connection{Flags: flags}
	c.complete(root)
	return c
}

// Config returns the REST config, or move.ErrNoCluster if no cluster is configured.
func (c *Connection) Config() (*rest.Config, error) {
	config, err := c.Flags.ToRESTConfig()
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

// Contexts returns the kubeconfig and the names of the selected contexts. With all set, these are all contexts, sorted.
// Otherwise they are the given names, in order and without duplicates. An unknown name is an error.
func (c *Connection) Contexts(names []string, all bool) (api.Config, []string, error) {
	config, err := c.Flags.ToRawKubeConfigLoader().RawConfig()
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

// ForContext returns a connection to another context of the same kubeconfig. It never prompts or waits for a login. Its
// timeout is for each request, so a cluster that keeps answering is not cut off.
func (c *Connection) ForContext(name string) *Connection {
	flags := genericclioptions.NewConfigFlags(true)
	flags.KubeConfig, flags.Timeout, flags.Context = c.Flags.KubeConfig, c.Flags.Timeout, &name
	return &Connection{flags.WithWrapConfigFn(func(config *rest.Config) *rest.Config {
		config.Timeout = cmp.Or(config.Timeout, 30*time.Second)
		return withoutStdin(config)
	})}
}

// isFallback reports whether no cluster is configured and config has kubectl's default host, http://localhost:8080.
func (c *Connection) isFallback(config *rest.Config) bool {
	raw, err := c.Flags.ToRawKubeConfigLoader().RawConfig()
	return err == nil && len(raw.Clusters) == 0 && *c.Flags.APIServer == "" && config.Host == clientcmd.ClusterDefaults.Server
}

// Client returns a cluster client. It makes no request.
func (c *Connection) Client() (*cluster.Client, error) {
	config, err := c.Config()
	if err != nil {
		return nil, err
	}
	return cluster.New(config)
}

// Namespace returns the namespace of Argo CD. It ignores the namespace of the kubeconfig's context.
func (c *Connection) Namespace() string {
	return cmp.Or(c.NamedNamespace(), argocd.Namespace)
}

// NamedNamespace returns the value of --namespace, which is "" unless the user set it.
func (c *Connection) NamedNamespace() string {
	if c == nil {
		return ""
	}
	return *c.Flags.Namespace
}

// ReleaseNamespace clears the value of -n in the connection flags. Call it after -n has served as the namespace of a
// workload, so that --wait does not look for Argo CD in that namespace.
func (c *Command) ReleaseNamespace() {
	if c.Connection != nil {
		*c.Connection.Flags.Namespace = ""
	}
}
