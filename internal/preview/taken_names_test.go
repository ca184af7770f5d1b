package preview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

func TestTwoApplicationSetsGenerateOneName(t *testing.T) {
	// Each ApplicationSet deploys to a namespace of its own name, so that no object is shared.
	set := func(name, app string) string {
		return fmt.Sprintf(`apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: %s, namespace: argocd}
spec:
  generators: [{list: {elements: [{app: %s}]}}]
  template:
    metadata: {name: '{{app}}'}
    spec:
      project: default
      destination: {name: in-cluster, namespace: %[1]s}
      source: {repoURL: "%[3]s", path: web}
      syncPolicy: {syncOptions: [CreateNamespace=true]}
`, name, app, previewtest.URL)
	}
	root := previewtest.App("root", "path: apps")
	withRoot := files{"root.yaml": root}
	otherCluster := strings.Replace(previewtest.App("edge", "path: edge"), "name: in-cluster", "name: edge", 1)
	common := files{"apps/one.yaml": set("one", "web"), "web/map.yaml": previewtest.ConfigMap("web", "1")}
	runGateCases(t, common, map[string]harmCase{
		"a new ApplicationSet": {base: withRoot, change: files{"apps/two.yaml": set("two", "web")}, want: "refused"},
		"a renamed app": {
			base:   files{"root.yaml": root, "apps/two.yaml": set("two", "blog")},
			change: files{"apps/two.yaml": set("two", "web")},
			want:   "refused",
		},
		"another name": {base: withRoot, change: files{"apps/two.yaml": set("two", "blog")}},
		"a conflict that was there before": {
			base:   files{"root.yaml": root, "apps/two.yaml": set("two", "web")},
			change: files{"web/map.yaml": previewtest.ConfigMap("web", "2")},
		},
		"no known app applies them": {change: files{"apps/two.yaml": set("two", "web")}},
		"in another cluster": {
			base:   files{"root.yaml": root, "apps/edge.yaml": otherCluster, "edge/map.yaml": previewtest.ConfigMap("edge", "1")},
			change: files{"edge/two.yaml": set("two", "web")},
		},
	})
}
