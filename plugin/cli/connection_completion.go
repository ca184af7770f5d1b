package cli

import (
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// complete registers completions as kubectl does: --context, --cluster and --user from the kubeconfig, and --namespace
// from the cluster. They offer nothing on an error.
func (c *Connection) complete(root *cobra.Command) {
	for flag, names := range map[string]func(api.Config) []string{
		"context": func(config api.Config) []string { return slices.Collect(maps.Keys(config.Contexts)) },
		"cluster": func(config api.Config) []string { return slices.Collect(maps.Keys(config.Clusters)) },
		"user":    func(config api.Config) []string { return slices.Collect(maps.Keys(config.AuthInfos)) },
	} {
		_ = root.RegisterFlagCompletionFunc(flag, func(_ *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
			config, err := c.Flags.ToRawKubeConfigLoader().RawConfig()
			if err != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return WithPrefix(names(config), word), cobra.ShellCompDirectiveNoFileComp
		})
	}
	_ = root.RegisterFlagCompletionFunc("namespace", c.completeNamespace)
}

// nonInteractiveClient returns a client for shell completion. Neither clientcmd nor a credential plugin may prompt.
func (c *Connection) nonInteractiveClient() (*cluster.Client, error) {
	c.Flags.Password = nil // disables the prompt of clientcmd
	config, err := c.Config()
	if err != nil {
		return nil, err
	}
	return cluster.New(withoutStdin(config))
}

// clientWithoutLogin returns a client unless that takes a credential plugin, which can open a browser.
func (c *Connection) clientWithoutLogin() (*cluster.Client, error) {
	if c == nil {
		return nil, move.ErrNoCluster
	}
	c.Flags.Password = nil // disables the prompt of clientcmd
	config, err := c.Config()
	if err != nil || config.ExecProvider != nil {
		return nil, move.ErrNoCluster
	}
	return cluster.New(config)
}

// withoutStdin keeps the credential plugin of config from prompting.
func withoutStdin(config *rest.Config) *rest.Config {
	if config.ExecProvider != nil {
		config.ExecProvider = config.ExecProvider.DeepCopy()
		config.ExecProvider.StdinUnavailable = true
	}
	return config
}

// CompleteContexts completes the last name of A,B. It omits the contexts that are already typed.
func (c *Connection) CompleteContexts(_ *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
	_, names, _ := c.Contexts(nil, true) // none on an error
	typed := word[:strings.LastIndex(word, ",")+1]
	names = slices.DeleteFunc(names, func(name string) bool { return slices.Contains(strings.Split(typed, ","), name) })
	names = report.Distinct(names, func(name string) string { return typed + name })
	return WithPrefix(names, word), cobra.ShellCompDirectiveNoFileComp
}

// WithPrefix returns the names that start with the given word, sorted. It modifies the slice that it is given.
func WithPrefix(names []string, word string) []string {
	names = slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, word) })
	slices.Sort(names)
	return names
}
