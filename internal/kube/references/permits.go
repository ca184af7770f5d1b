package references

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const (
	gatewayGroup = "gateway.networking.k8s.io"
	// grant is the kind of a ReferenceGrant. It is found by what it permits, and so has no name.
	grant = "ReferenceGrant"
)

// use is something that the Gateway API lets an object do only if another one permits it: attach to a Gateway, or name an
// object of another namespace.
type use struct {
	// kind and namespace are those of the user.
	kind, namespace string
	// target is the object that it names, and otherGroup is as in a Reference.
	target     Target
	otherGroup string
	// listener and port choose among the listeners of a Gateway, unless they are empty.
	listener, port string
	// hosts holds host names, with commas between them. A listener must take one of them, unless there are none.
	hosts string
}

// NeedsPermit reports whether the reference asks for a permission, and not for an object or a part of one.
func (r Reference) NeedsPermit() bool { return r.use != use{} }

// Denial says that a reference lacks its permission, and what gives it.
func (r Reference) Denial() (cause, next string) {
	u := r.use
	user := u.kind + "s from " + phrase.Named("the namespace", u.namespace)
	if r.Kind == grant {
		return fmt.Sprintf("no ReferenceGrant lets %s use the %s", user, u.target), "add one to the namespace " + r.Namespace
	}
	listener := phrase.Join(" for ", phrase.Join(" ", "listener", u.listener), u.hosts)
	return fmt.Sprintf("the %s has no %s that allows %s", u.target, listener, user), "check the listener's hostname and allowedRoutes"
}

// permitsFor returns the permissions that an object needs for one of its references. The fields are those beside the name.
func permitsFor(o manifest.Object, named Reference, fields object) (needed []Reference) {
	if o.ID.Group != gatewayGroup {
		return nil
	}
	r := Reference{Target: named.Target, At: named.At, Slot: named.Slot, use: use{kind: o.ID.Kind, namespace: o.ID.Namespace, target: named.Target}}
	r.use.otherGroup = named.OtherGroup
	parents := kubefields.Nested[[]any](o.Tree, "spec", "parentRefs")
	if named.Kind != gateway {
		isInMesh := slices.ContainsFunc(parents, func(parent any) bool { return kubefields.NestedString(parent, "kind") == Service })
		if named.Namespace == o.ID.Namespace || isClusterScoped(named.Kind) || isInMesh {
			return nil
		}
		r.Target = Target{Kind: grant, Namespace: named.Namespace}
		return []Reference{r}
	}
	r.use.listener = kubefields.NestedString(fields, "sectionName")
	if port := fields["port"]; port != nil {
		r.use.port = fmt.Sprint(port)
	}
	hosts := kubefields.NestedStrings(o.Tree, "spec", "hostnames")
	if len(parents) > 1 || len(hosts) == 0 { // Each parent may be meant for only some of the names.
		hosts = []string{strings.Join(hosts, ",")}
	}
	for _, host := range hosts {
		r.use.hosts = host
		needed = append(needed, r)
	}
	return needed
}

// permits reports whether the spec of a Gateway or a ReferenceGrant permits a use.
func (o Offer) permits(u use) bool {
	if o.Kind == grant {
		isUser := func(from any) bool {
			isKind := kubefields.NestedString(from, "group") == gatewayGroup && kubefields.NestedString(from, "kind") == u.kind
			return isKind && kubefields.NestedString(from, "namespace") == u.namespace
		}
		isTarget := func(to any) bool {
			isInGroup := isAnyOr(groupInGatewayAPI(kubefields.NestedMap(to)), cmp.Or(u.otherGroup, u.target.usualGroup()))
			isKind := isInGroup && kubefields.NestedString(to, "kind") == u.target.Kind
			return isKind && isAnyOr(kubefields.NestedString(to, "name"), u.target.Name)
		}
		return slices.ContainsFunc(kubefields.Nested[[]any](o.spec, "from"), isUser) && slices.ContainsFunc(kubefields.Nested[[]any](o.spec, "to"), isTarget)
	}
	chosen := group.Where(kubefields.Nested[[]any](o.spec, "listeners"), func(listener any) bool {
		return isAnyOr(u.listener, kubefields.NestedString(listener, "name")) && isAnyOr(u.port, fmt.Sprint(kubefields.Nested[any](listener, "port")))
	})
	return len(chosen) == 0 || slices.ContainsFunc(chosen, u.isAdmittedBy) // A missing listener has a reference of its own.
}

func isAnyOr(wanted, actual string) bool { return wanted == "" || wanted == actual }

func (u use) isAdmittedBy(listener any) bool {
	kinds := kubefields.Nested[[]any](listener, "allowedRoutes", "kinds")
	takesKind := len(kinds) == 0 || slices.ContainsFunc(kinds, func(entry any) bool { return kubefields.NestedString(entry, "kind") == u.kind })
	own := kubefields.NestedString(listener, "hostname")
	takesHost := slices.ContainsFunc(strings.Split(u.hosts, ","), func(host string) bool { return coversHost(own, host) || coversHost(host, own) })
	return takesKind && takesHost && u.mayBeIn(kubefields.NestedMap(listener, "allowedRoutes", "namespaces"))
}

// coversHost reports whether a host name is empty, or is another one, or has a wildcard that fits it.
func coversHost(pattern, host string) bool {
	suffix, hasWildcard := strings.CutPrefix(pattern, "*")
	return isAnyOr(pattern, host) || (hasWildcard && strings.HasSuffix(host, suffix))
}

// mayBeIn reports whether a route may be in the namespaces that a listener allows. Of the labels of a namespace, only that
// with its name is known.
func (u use) mayBeIn(namespaces object) bool {
	const nameLabel = "kubernetes.io/metadata.name"
	switch kubefields.NestedString(namespaces, "from") {
	case "All":
		return true
	case "Selector":
		excludes := func(rule any) bool {
			excluding := "In"
			if slices.Contains(kubefields.NestedStrings(rule, "values"), u.namespace) {
				excluding = "NotIn"
			}
			return kubefields.NestedString(rule, "key") == nameLabel && kubefields.NestedString(rule, "operator") == excluding
		}
		isExcluded := slices.ContainsFunc(kubefields.Nested[[]any](namespaces, "selector", "matchExpressions"), excludes)
		return !isExcluded && isAnyOr(kubefields.NestedString(namespaces, "selector", "matchLabels", nameLabel), u.namespace)
	}
	return u.namespace == u.target.Namespace
}
