package manifest_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestSpellingOutADefault(t *testing.T) {
	deployment := func(strategy string) []manifest.Text {
		return []manifest.Text{{Content: "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec:\n  replicas: 1\n  " + strategy}}
	}
	for strategy, differs := range map[string]bool{"strategy: {type: RollingUpdate}": false, "strategy: {type: Recreate}": true} {
		differences, err := manifest.Compare(deployment(""), deployment(strategy))
		if err != nil || (len(differences) > 0) != differs {
			t.Errorf("%s: got %+v, %v", strategy, differences, err)
		}
	}
}

// workload has defaults, quantities that Kubernetes spells otherwise, and lists of each merge strategy.
const workload = `apiVersion: apps/v1
kind: Deployment
metadata: {name: a}
spec:
  replicas: 3
  template:
    spec:
      hostNetwork: false
      volumes: [{name: a, configMap: {name: a}}]
      containers: [{name: a, image: "a:1", args: [x], ports: [{containerPort: 80}], resources: {limits: {cpu: 1000m, memory: 1Gi}}}]
`

func TestOnlyFieldsOfAManifestDiffer(t *testing.T) {
	const container = "spec.template.spec.containers"
	edit := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(workload) }
	for name, c := range map[string]struct{ before, after, want string }{
		"Strategy":       {workload, edit("replicas: 3", "replicas: 3\n  strategy: {type: Recreate}"), `spec.strategy.type "RollingUpdate" "Recreate"`},
		"ImpliedDefault": {workload, edit("a:1", "a:latest"), container + `[0].image "a:1" "a:latest"`},
		"WrongType":      {workload, edit("replicas: 3", `replicas: "4"`), `spec.replicas 3 "4"`},
		"WrongInTheBase": {edit("1Gi", "1GB"), workload, container + `[0].resources.limits.memory "1GB" "1Gi"`},
		"WrongOnBoth":    {edit("1Gi", "1GB"), edit("1Gi", "1GB", "replicas: 3", "replicas: 4"), `spec.replicas 3 4`},
		"UnknownField":   {workload, edit("replicas: 3", "replicas: 3\n  replica: 4"), `spec.replica null 4`},
		"MapForList":     {workload, edit("[{containerPort: 80}]", "{containerPort: 80}"), container + `[0].ports [{"containerPort":80}] {"containerPort":80}`},
		"NoMergeKey":     {workload, edit("containerPort", "port"), container + "[0].ports[0].containerPort 80 null; " + container + "[0].ports[0].port null 80"},
		"NewItem": {workload, edit("volumes: [", "volumes: [{name: b, secret: {secretName: b}}, "),
			`spec.template.spec.volumes [{"configMap":{"name":"a"},"name":"a"}] [{"name":"b","secret":{"secretName":"b"}},{"configMap":{"name":"a"},"name":"a"}]`},
	} {
		differences, err := manifest.Compare(text(c.before), text(c.after))
		var got []string
		for _, d := range differences {
			got = append(got, d.Path.String()+" "+phrase.JSON(d.Before)+" "+phrase.JSON(d.After))
		}
		if diff := cmp.Diff(c.want, strings.Join(got, "; ")); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got)\n%s", name, err, diff)
		}
	}
}

func TestOnlyFieldsOfAManifestDifferFromTheLiveObject(t *testing.T) {
	const container = "spec.template.spec.containers[0]."
	for name, c := range map[string]struct{ old, next, want string }{
		"WrongType":    {"replicas: 3", `replicas: "4"`, "spec.replicas"},
		"Quantity":     {"1Gi", "1GB", container + "resources.limits.memory"},
		"ListItem":     {"[x]", "[1]", container + "args"},
		"UnknownField": {"replicas: 3", "replicas: 3\n  replica: 4", "spec.replica"},
		"Strategy":     {"replicas: 3", "replicas: 3\n  strategy: {rollingUpdate: {maxSurge: 1}}", "spec.strategy.rollingUpdate.maxSurge"},
	} {
		rendered := objectOf(t, strings.Replace(workload, c.old, c.next, 1))
		before, after, err := manifest.Left{}.Applied(rendered.Tree, objectOf(t, workload).Tree)
		if got := fmt.Sprint(values.Differences(before, after, 10)); got != "["+c.want+"]" || err != nil {
			t.Errorf("%s: got %s, %v", name, got, err)
		}
		if shown := phrase.JSON([]any{before, after}); strings.Contains(shown, `"$`) {
			t.Errorf("%s: a directive is left in %s", name, shown)
		}
	}
}
