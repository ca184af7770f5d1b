package plugin

import (
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
)

// complete registers completions as kubectl does: --context, --cluster and --user from the kubeconfig, and --namespace
// from the cluster. They offer nothing on an error.
func (c *connection) complete(root *cobra.Command) {
	for flag, names := range map[string]func(api.Config) []string{
		"context": func(config api.Config) []string { return slices.Collect(maps.Keys(config.Contexts)) },
		"cluster": func(config api.Config) []string { return slices.Collect(maps.Keys(config.Clusters)) },
		"user":    func(config api.Config) []string { return slices.Collect(maps.Keys(config.AuthInfos)) },
	} {
		_ = root.RegisterFlagCompletionFunc(flag, func(_ *cobra.Command, _ []string, begun string) ([]string, cobra.ShellCompDirective) { // fails for an unknown flag only
			config, err := c.flags.ToRawKubeConfigLoader().RawConfig()
			if err != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return beginning(names(config), begun), cobra.ShellCompDirectiveNoFileComp
		})
	}
	_ = root.RegisterFlagCompletionFunc("namespace", c.completeNamespace)
}

// nonInteractiveClient returns a client for shell completion. Neither clientcmd nor a credential plugin may prompt.
func (c *connection) silent() (*cluster.Client, error) {
	c.flags.Password = nil // disables the prompt of clientcmd
	config, err := c.config()
	if err != nil {
		return nil, err
	}
	if config.ExecProvider != nil {
		config.ExecProvider = config.ExecProvider.DeepCopy()
		config.ExecProvider.StdinUnavailable = true
	}
	return cluster.New(config)
}

// withPrefix returns the names that start with toComplete, sorted. It modifies names.
func beginning(names []string, begun string) []string {
	names = slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, begun) })
	slices.Sort(names)
	return names
}
