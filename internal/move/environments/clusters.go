package environments

import (
	"slices"
	"strings"
)

// ownClusters returns the names that the cluster of the defaults file can have. Without clusterName, these are the
// clusters of the Flight environments that have an identity.yaml, because each cluster has its own tenants repo for those.
func (f *Fleet) ownClusters() []string {
	if f.cluster != "" {
		return []string{f.cluster}
	}
	var names []string
	for _, e := range f.all {
		if e.identity != nil && e.Cluster != "" {
			names = append(names, e.Cluster)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// placement says whether an environment gets its default chart from the defaults file that was read.
type placement int

const (
	onThisCluster placement = iota
	onOtherCluster
	onUnknownCluster
)

// placementOf decides for every part of an upgrade on which cluster an environment is.
func (f *Fleet) placementOf(e *Environment) placement {
	switch {
	case e.Cluster == "" && e.exists():
		return onThisCluster
	case e.Cluster == "", len(f.clusters) != 1:
		return onUnknownCluster
	case e.Cluster == f.clusters[0]:
		return onThisCluster
	default:
		return onOtherCluster
	}
}

// whyClusterUnknown explains onUnknownCluster.
func (f *Fleet) whyClusterUnknown() string {
	if len(f.clusters) > 1 {
		return "the defaults have no clusterName, and --tenants has environments of " + strings.Join(f.clusters, " and ")
	}
	return "the defaults have no clusterName, so the environment may be on another cluster"
}
