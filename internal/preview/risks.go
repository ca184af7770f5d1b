package preview

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

//nolint:gochecknoglobals // a table, built on first use
var scopes = sync.OnceValue(func() *artifact.Scopes { return artifact.NewScopes(nil) })

// untilPruned is the only reason for keeping an object that does not last.
const untilPruned = "automated sync does not prune it"

// removed describes an object that is no longer rendered.
func (c *comparison) removed(id manifest.ID, o manifest.Object) Object {
	c.seal(o.Tree)
	out := Object{ID: id, Change: manifest.Removed, Hook: o.Hook, Kept: c.kept(o)}
	if out.Kept != "" && out.Kept != untilPruned || o.Hook {
		return out
	}
	risk := Risk{Kind: DataLoss}
	switch {
	case id.Kind == "StatefulSet" && kube.Nested[[]any](o.Tree, "spec", "volumeClaimTemplates") != nil:
		risk.Detail = "a StatefulSet with another name does not get its volumes"
	case !artifact.GroupKind{Group: id.Group, Kind: id.Kind}.HoldsData():
		risk.Kind = Prune
	}
	if annotated(o, "helm.sh/resource-policy", "keep") {
		risk.Detail = phrase.Join("; ", risk.Detail, "despite helm.sh/resource-policy: keep")
	}
	if out.Kept != "" {
		risk.Detail = phrase.Join("; ", risk.Detail, "at the next sync with pruning")
	}
	out.Risks = []Risk{risk}
	return out
}

// kept returns why Argo CD leaves an object in the cluster that is no longer rendered, or "". It follows
// shouldBeDeleted of the application controller, and pruneObject of gitops-engine.
func (c *comparison) kept(o manifest.Object) string {
	was := c.before.app
	if c.after.declared != nil {
		switch now := c.after.app; {
		case c.before.cluster() != c.after.cluster():
			return "the Application leaves its cluster"
		case annotated(o, argocd.SyncOptionsAnnotation, "Prune=false"):
			return "it has Prune=false"
		case !now.Automated() || now.Automation()["prune"] != true || annotated(o, argocd.SyncOptionsAnnotation, "Prune=confirm"):
			return untilPruned
		}
		return ""
	}
	switch {
	case c.before.set == nil && slices.Contains(was.SyncOptions(), "Prune=false"):
		return "the Application has Prune=false"
	case len(was.CascadeFinalizers()) == 0:
		return "the Application has no resources finalizer"
	case o.ID.Kind == kindCRD:
		return "deleting an Application leaves its CRDs"
	case annotated(o, argocd.SyncOptionsAnnotation, "Delete=false"), annotated(o, "helm.sh/resource-policy", "keep"):
		return "it is protected from deletion"
	}
	return ""
}

// annotated reports whether an annotation's comma-separated list has an option.
func annotated(o manifest.Object, key, option string) bool {
	list := strings.Split(kube.NestedString(o.Tree, "metadata", "annotations", key), ",")
	return slices.ContainsFunc(list, func(item string) bool { return strings.TrimSpace(item) == option })
}

// risks returns the risks of a changed object. Its fields and the differences are in the same order.
func (c *comparison) risks(o Object, before, after object, differences []manifest.Difference) (out []Risk) {
	var immutable []string
	restarts := false
	for _, d := range differences {
		if d.Immutable {
			immutable = append(immutable, c.Detector.MaskPath(d.Path[:min(2, len(d.Path))]).String())
		}
		if d.Breaking != "" {
			out = append(out, Risk{Kind: BreakingCRD, Detail: d.Breaking})
		}
		restarts = restarts || len(d.Path) > 1 && d.Path[0].Key == "spec" && d.Path[1].Key == "template"
	}
	if len(immutable) > 0 {
		out = append(out, Risk{Kind: Immutable, Detail: strings.Join(slices.Compact(immutable), ", ")})
	} else if restarts && !o.Hook && rolls(o.ID, after) {
		out = append(out, Risk{Kind: Restart})
	}
	was, is := images(before, "", map[string]string{}), images(after, "", map[string]string{})
	for _, container := range slices.Sorted(maps.Keys(is)) {
		risk := Risk{Kind: Image, Detail: phrase.Join(" → ", was[container], is[container])}
		if was[container] != is[container] && !slices.Contains(out, risk) {
			out = append(out, risk)
		}
	}
	return out
}

// rolls reports whether an object replaces its pods when its pod template changes.
func rolls(id manifest.ID, tree object) bool {
	workload := id.Group == "apps" && slices.Contains([]string{"Deployment", "StatefulSet", "DaemonSet"}, id.Kind) ||
		id.Group == "argoproj.io" && id.Kind == "Rollout" || id.Group == "serving.knative.dev" && id.Kind == "Service"
	return workload && kube.NestedString(tree, "spec", "updateStrategy", "type") != "OnDelete" && !kube.Nested[bool](tree, "spec", "paused")
}

// images adds the images below a value to a map, by the path of their container, and returns the map. It also finds
// those of custom resources, which use the same field name.
func images(value any, at string, found map[string]string) map[string]string {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			images(item, at+"/"+kube.NestedString(item, "name"), found)
		}
	case object:
		if image := kube.NestedString(v, "image"); image != "" {
			found[at] = image
		}
		for key, item := range v {
			if key != "data" && key != "stringData" && key != "metadata" {
				images(item, at+"/"+key, found)
			}
		}
	}
	return found
}
