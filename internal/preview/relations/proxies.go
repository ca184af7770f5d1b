package relations

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// referencesOf returns the references of an app's object on one side. The Secret of an Istio Gateway has one for each namespace
// of its proxies, or one without a namespace if git shows no proxy.
func (x *index) referencesOf(ctx context.Context, p *graph.Pair, s *graph.Side, o manifest.Object) (found []references.Reference) {
	for _, r := range references.From(o) {
		namespaces := []string{r.Namespace}
		if r.IsAtProxy {
			namespaces = x.proxyNamespaces(ctx, p, s, o)
		}
		for _, namespace := range namespaces {
			r.Namespace = namespace
			found = append(found, r)
		}
	}
	return found
}

// proxyNamespaces returns the namespaces of the pods that an Istio Gateway selects, or only "" if git shows none. Pods beside
// the Gateway win, since Istio can be set to select no others.
func (x *index) proxyNamespaces(ctx context.Context, p *graph.Pair, s *graph.Side, gateway manifest.Object) (namespaces []string) {
	proxy := references.Proxy(gateway)
	if len(proxy.Selector) == 0 {
		return []string{""}
	}
	var words []string
	for key, value := range proxy.Selector {
		words = append(words, key, fmt.Sprint(value))
	}
	for _, other := range append(x.neighbours(p), p) {
		if x.synced[other] == nil && !x.mentions(other, words...) {
			continue
		}
		for _, offer := range x.offersOf(ctx, other, s) {
			if offer.Has(proxy) {
				namespaces = append(namespaces, offer.Namespace)
			}
		}
	}
	switch {
	case namespaces == nil:
		return []string{""}
	case slices.Contains(namespaces, gateway.ID.Namespace):
		return []string{gateway.ID.Namespace}
	}
	return group.Once(namespaces)
}
