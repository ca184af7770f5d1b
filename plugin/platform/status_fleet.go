package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	appstatus "github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// checkFleetFlags checks the flags of a run with --contexts or --all-contexts. It allows only the flags that apply to
// every cluster alike. Most other flags, such as --token, give the credentials of a single cluster.
func (o *statusOptions) checkFleetFlags() (err error) {
	allowed := []string{"contexts", "all-contexts", "output", "root-app", "kubeconfig", "namespace", "request-timeout", "no-pager"}
	o.Cmd.Flags().Visit(func(f *pflag.Flag) {
		if !slices.Contains(allowed, f.Name) {
			err = fmt.Errorf("--%s is for one cluster; leave it out, or leave out --contexts and --all-contexts", f.Name)
		}
	})
	if o.allContexts && o.Cmd.Flags().Changed("contexts") {
		return errors.New("--contexts cannot be used with --all-contexts; leave one out")
	}
	if err != nil {
		return err
	}
	if _, err := clientcmd.ParseTimeout(*o.Connection.Flags.Timeout); err != nil {
		return err
	}
	return move.CheckNamespace(o.in.Namespace, nil)
}

// runFleet prints a row for each context. It reads no values repo, because each cluster has its own.
func (o *statusOptions) runFleet(ctx context.Context) error {
	if err := o.checkFleetFlags(); err != nil {
		return err
	}
	config, names, err := o.Connection.Contexts(o.contexts, o.allContexts)
	if err != nil {
		return err
	}
	var kubeconfigLock sync.Mutex
	fleet, err := limit.Cancellable(ctx, func() (*move.Fleet, error) { // an auth-provider ignores ctx
		return o.Deps().ReadFleet(ctx, names, func(name string) move.ClusterStatus {
			user := cmp.Or(config.AuthInfos[config.Contexts[name].AuthInfo], &api.AuthInfo{})
			if user.AuthProvider != nil { // it saves refreshed tokens in the kubeconfig, so only one may run at a time
				kubeconfigLock.Lock()
				defer kubeconfigLock.Unlock()
			}
			perContext := *o
			perContext.Connection, perContext.Streams = o.Connection.ForContext(name), cli.Streams{}
			perContext.in.Progress = nil
			row := move.ClusterStatus{Context: name, Next: cli.StatusCommand()}
			if o.in.RootApp != argocd.RootApp {
				row.Next = row.Next.With("--root-app=" + o.in.RootApp)
			}
			var err error
			row.Status, err = perContext.readContext(ctx, config, name)
			if err != nil {
				row.Error = urlmask.Text(err.Error(), user.Token, user.Password) // a server can quote them
			}
			return row
		})
	})
	if err != nil {
		return err
	}
	for i := range fleet.Clusters {
		o.addContext(&fleet.Clusters[i])
	}
	r := o.View().Fleet(fleet)
	err = o.Finish(r, fleet, r.Failed, cli.Outcome{})
	if slices.ContainsFunc(fleet.Clusters, func(c move.ClusterStatus) bool { return c.Status == nil }) {
		return errors.New("not every cluster could be read; the output gives the causes")
	}
	return err
}

// addContext adds --context to the commands that row suggests, so that they run against the cluster of that row.
func (o *statusOptions) addContext(row *move.ClusterStatus) {
	a := o.Advisor()
	a.Cluster = append(a.Cluster, "--context="+finding.ShellQuote(row.Context))
	a.CompleteData(row)
}

// readContext returns the status of the cluster of the named kubeconfig context. It first checks that the context's
// cluster and user exist, because clientcmd would silently use localhost:8080 for a missing cluster, and no credentials
// for a missing user.
func (o *statusOptions) readContext(ctx context.Context, config api.Config, name string) (*appstatus.Report, error) {
	switch entry := config.Contexts[name]; {
	case config.Clusters[entry.Cluster] == nil || config.Clusters[entry.Cluster].Server == "":
		return nil, fmt.Errorf("the kubeconfig has no server for cluster %q; add it, or delete the context", entry.Cluster)
	case entry.AuthInfo != "" && config.AuthInfos[entry.AuthInfo] == nil:
		return nil, fmt.Errorf("the kubeconfig has no user %q; add it, or delete the context", entry.AuthInfo)
	}
	if err := o.readCluster(ctx); err != nil {
		return nil, err
	}
	result, err := appstatus.New(ctx, o.in)
	if err != nil {
		return nil, err
	}
	return result, o.addKeptFields(ctx, result)
}
