package appset

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const localServer = "https://kubernetes.default.svc"

// Clusters returns the clusters that have a Secret in Argo CD's namespace.
type Clusters func() ([]argocd.Cluster, error)

type clusterGenerator struct {
	Selector metav1.LabelSelector `json:"selector"`
	Values   map[string]string    `json:"values"`
	FlatList bool                 `json:"flatList"`
	Template object               `json:"template"`
}

// cluster runs a cluster generator.
func (g *generation) cluster(gen *clusterGenerator) ([]object, error) {
	list, err := g.findClusters(gen)
	if err != nil {
		return nil, err
	}
	for _, params := range list {
		if err := g.addValues(params, gen.Values); err != nil {
			return nil, fmt.Errorf("clusters.%w", err)
		}
		if err := g.spend(size(params)); err != nil {
			return nil, err
		}
	}
	if gen.FlatList {
		return []object{{"clusters": list}}, nil
	}
	return list, nil
}

// findClusters returns the parameters of the generator's clusters, without its values.
func (g *generation) findClusters(gen *clusterGenerator) ([]object, error) {
	switch {
	case g.assumesUnknown:
		return []object{g.unknownCluster(gen.Selector)}, nil
	case g.clusters == nil:
		return nil, fmt.Errorf("clusters is %w by this command", ErrUnsupported)
	}
	registered, err := g.clusters()
	if err != nil {
		return nil, err
	}
	return g.selectClusters(registered, gen.Selector, gen.FlatList)
}

// selectClusters returns the parameters of the clusters that a selector matches, in the order of the names of their
// Secrets. A local cluster without a Secret is among them only if the selector is empty. Only a flat list shows the order.
// An Argo CD that has LocalClusterLast puts the other clusters in a random order, so ours is just one that it can choose.
func (g *generation) selectClusters(registered []argocd.Cluster, selector metav1.LabelSelector, isOrdered bool) (list []object, err error) {
	isEmpty := len(selector.MatchLabels)+len(selector.MatchExpressions) == 0
	matcher, err := metav1.LabelSelectorAsSelector(metav1.AddLabelToSelector(&selector, argocd.TypeLabel, argocd.ClusterType))
	if err != nil {
		return nil, errors.New("clusters.selector: not a valid label selector")
	}
	for _, c := range slices.SortedFunc(slices.Values(registered), func(a, b argocd.Cluster) int { return cmp.Compare(a.Secret, b.Secret) }) {
		if c.BadConfig {
			return nil, finding.WithNext(fmt.Errorf("the config of the cluster Secret %q is not a JSON object", c.Secret), "correct it")
		}
		if matcher.Matches(labels.Set(c.Labels)) {
			list = append(list, g.clusterParameters(c))
		}
	}
	if !isEmpty || slices.ContainsFunc(registered, func(c argocd.Cluster) bool { return strings.TrimRight(c.Server, "/") == localServer }) {
		return list, nil
	}
	local := object{"name": argocd.InClusterName, "nameNormalized": argocd.InClusterName, "server": localServer, "project": ""}
	if isOrdered && len(list) > 0 && g.version.Has(argoversion.LocalClusterLast) {
		return append(list, local), nil
	}
	return slices.Insert(list, 0, local), nil
}

func (g *generation) clusterParameters(c argocd.Cluster) object {
	params := object{"name": c.Name, "nameNormalized": normalize(c.Name), "server": c.Server, "project": c.Project}
	metadata := object{}
	for field, texts := range map[string]map[string]string{"labels": c.Labels, "annotations": c.Annotations} {
		if !g.goTemplate {
			for key, text := range texts {
				params["metadata."+field+"."+key] = text
			}
		} else if len(texts) > 0 {
			metadata[field] = maps.Clone(texts) // A merge writes to it.
		}
	}
	if g.goTemplate {
		params["metadata"] = metadata
	}
	return params
}
