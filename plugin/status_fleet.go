package plugin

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

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	appstatus "github.com/kubectl-apl/kubectl-apl/pkg/status"
)

// checkFleetFlags refuses every flag that is not known to suit all clusters. Most name one cluster's credentials.
func (o *statusOptions) checkFleetFlags() (err error) {
	allowed := []string{"contexts", "all-contexts", "output", "root-app", "kubeconfig", "namespace", "request-timeout", "no-pager"}
	o.cmd.Flags().Visit(func(f *pflag.Flag) {
		if !slices.Contains(allowed, f.Name) {
			err = fmt.Errorf("--%s is for one cluster; leave it out, or leave out --contexts and --all-contexts", f.Name)
		}
	})
	if o.allContexts && o.cmd.Flags().Changed("contexts") {
		return errors.New("--contexts cannot be used with --all-contexts; leave one out")
	}
	_, errTimeout := clientcmd.ParseTimeout(*o.connection.flags.Timeout)
	return cmp.Or(err, errTimeout, workflow.CheckNamespace(o.in.Namespace, nil))
}

// runFleet prints a row for each context. It reads no values repo, because each cluster has its own.
func (o *statusOptions) runFleet(ctx context.Context) error {
	config, names, err := o.connection.contexts(o.contexts, o.allContexts)
	err = cmp.Or(o.checkFleetFlags(), err)
	if err != nil {
		return err
	}
	var oidc sync.Mutex
	fleet, err := limit.Cancellable(ctx, func() (*workflow.Fleet, error) { // an auth-provider ignores ctx
		return o.deps().ReadFleet(ctx, names, func(name string) workflow.ClusterStatus {
			user := cmp.Or(config.AuthInfos[config.Contexts[name].AuthInfo], &api.AuthInfo{})
			if user.AuthProvider != nil { // it saves refreshed tokens in the kubeconfig, which takes one writer
				oidc.Lock()
				defer oidc.Unlock()
			}
			one := *o
			one.connection, one.streams = o.connection.forContext(name), Streams{}
			one.in.Progress = nil
			row := workflow.ClusterStatus{Context: name, Next: statusCommand}
			if o.in.RootApp != argocd.RootApp {
				row.Next += " --root-app=" + phrase.ShellQuote(o.in.RootApp)
			}
			var err error
			row.Status, err = one.readContext(ctx, config, name)
			if err != nil {
				row.Error = redact.Text(err.Error(), user.Token, user.Password) // a server can quote them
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
	r := o.view().Fleet(fleet)
	err = o.finish(r, fleet, r.Failed, outcome{})
	if slices.ContainsFunc(fleet.Clusters, func(c workflow.ClusterStatus) bool { return c.Status == nil }) {
		return errors.New("not every cluster could be read; the output gives the causes")
	}
	return err
}

// addContext makes the advice about one cluster of a fleet select that cluster's context.
func (o *statusOptions) addContext(row *workflow.ClusterStatus) {
	a := o.advisor()
	a.cluster = append(a.cluster, "--context="+phrase.ShellQuote(row.Context))
	a.completeData(row)
}

// readContext checks a context first, because clientcmd takes a missing cluster for localhost:8080, and a missing user
// for an anonymous one.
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
	return appstatus.New(ctx, o.in)
}
