package preview

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

//nolint:gochecknoglobals // a table, built on first use
var scopes = sync.OnceValue(func() *artifact.Scopes { return artifact.NewScopes(nil) })

// risks returns the risks of a changed object. Its fields and the differences are in the same order.
func (c *comparison) risks(o Object, before, after object, differences []manifest.Difference) (out []Risk) {
	var immutable []string
	restarts := false
	for _, d := range differences {
		if d.Immutable && !o.Recreated {
			immutable = append(immutable, c.Detector.MaskPath(d.Path[:min(2, len(d.Path))]).String())
		}
		if d.Breaking != "" {
			out = append(out, Risk{Kind: BreakingCRD, Detail: d.Breaking})
		}
		restarts = restarts || len(d.Path) > 1 && d.Path[0].Key == "spec" && d.Path[1].Key == "template"
	}
	if len(immutable) > 0 {
		out = append(out, Risk{Kind: Immutable, Detail: strings.Join(slices.Compact(immutable), ", ")})
	} else if (restarts || o.Recreated) && !o.Hook && rolls(o.ID, after) {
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
		id.Group == argoGroup && id.Kind == "Rollout" || id.Group == "serving.knative.dev" && id.Kind == "Service"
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
