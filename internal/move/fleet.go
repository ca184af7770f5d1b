package move

import (
	"context"
	"sync/atomic"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxClusters limits how many clusters are read, and have their Applications in memory, at once.
const maxClusters = 16

// ClusterStatus is the status of one cluster. It has either `status` or `error`.
type ClusterStatus struct {
	// Context is the name of the kubeconfig context.
	Context string `json:"context"`
	// Status is the status of the cluster's apps.
	Status *status.Report `json:"status,omitempty"`
	// Error says why the command could not read the cluster.
	Error string `json:"error,omitempty"`
	// Next is advice on what to do next.
	Next finding.Advice `json:"next"`
}

// Fleet is the status of several clusters.
type Fleet struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `FleetStatusReport`.
	Kind string `json:"kind"`
	// Clusters has one entry for each kubeconfig context.
	Clusters []ClusterStatus `json:"clusters"`
}

// ReadFleet calls read for the contexts in parallel, and keeps their order. It fails only if ctx ends.
func (d Deps) ReadFleet(ctx context.Context, contexts []string, read func(name string) ClusterStatus) (*Fleet, error) {
	clusters := make([]ClusterStatus, len(contexts))
	var done atomic.Int32
	var group concurrent.Group
	group.SetLimit(maxClusters)
	for i, name := range contexts {
		group.Go(func() error {
			d.Progress("reading clusters", int(done.Load()), len(contexts))
			clusters[i] = read(name)
			d.Progress("reading clusters", int(done.Add(1)), len(contexts))
			return ctx.Err()
		})
	}
	return &Fleet{status.APIVersion, "FleetStatusReport", clusters}, group.Wait()
}
