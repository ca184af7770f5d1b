package cli

import (
	"context"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// fileFlags returns the flags whose value is a file or a folder.
func fileFlags() []string {
	return []string{ApplicationsFlag, "backup", "certificate-authority", "client-certificate", "client-key", "crds", "defaults", "filename", "kubeconfig", "releases"}
}

// CompleteFlags registers a completion for every flag that lacks one, in cmd and its subcommands. Otherwise shells
// would offer file names for every flag, even for a timeout.
func CompleteFlags(cmd *cobra.Command, connection *Connection) {
	each := func(f *pflag.Flag) {
		_, known := cmd.GetFlagCompletionFunc(f.Name)
		complete := cobra.NoFileCompletions
		switch {
		case known, marked(f, cobra.BashCompSubdirsInDir), slices.Contains(fileFlags(), f.Name):
			return
		case f.Name == "root-app":
			complete = connection.completeRootApp
		case f.Name == "webhook-namespace":
			complete = connection.completeNamespace
		}
		_ = cmd.RegisterFlagCompletionFunc(f.Name, complete) // fails for an unknown flag only
	}
	cmd.LocalFlags().VisitAll(each)
	for _, below := range cmd.Commands() {
		CompleteFlags(below, connection)
	}
}

// completeRootApp offers the Applications that sync the values repo.
func (c *Connection) completeRootApp(cmd *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
	return c.completeFromCluster(cmd, word, func(ctx context.Context, client *cluster.Client) (names []string, err error) {
		live, err := client.Applications(ctx, cluster.ListOptions{Namespace: c.Namespace()})
		for _, a := range live {
			if class, _ := a.Class(); class == argocd.GitOps {
				names = append(names, a.Name())
			}
		}
		return names, err
	})
}

func (c *Connection) completeNamespace(cmd *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
	return c.completeFromCluster(cmd, word, func(ctx context.Context, client *cluster.Client) ([]string, error) { return client.Namespaces(ctx) })
}

// completeFromCluster offers the names that a callback reads from the cluster, or nothing after an error or a timeout.
func (c *Connection) completeFromCluster(cmd *cobra.Command, word string, names func(context.Context, *cluster.Client) ([]string, error)) ([]string, cobra.ShellCompDirective) {
	client, err := c.nonInteractiveClient()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	found, err := names(cmd.Context(), client)
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return WithPrefix(found, word), cobra.ShellCompDirectiveNoFileComp
}

// CompleteObjects completes a word with the names of the cluster's objects of one kind.
func (c *Connection) CompleteObjects(cmd *cobra.Command, word, group, kind, namespace string) ([]string, cobra.ShellCompDirective) {
	return c.completeFromCluster(cmd, word, func(ctx context.Context, client *cluster.Client) ([]string, error) {
		list, err := client.Objects(ctx, group, kind, cluster.ListOptions{Namespace: namespace})
		return report.Distinct(list, func(o map[string]any) string { return (&unstructured.Unstructured{Object: o}).GetName() }), err
	})
}
