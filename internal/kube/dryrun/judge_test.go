package dryrun_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const deployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {argocd.argoproj.io/sync-options: NONE}}, spec: {replicas: 1,
  selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: i, env: [], resources: {limits: {memory: 1Gi}}}]}}}}`

// edited returns the Deployment with texts replaced, which are given in pairs.
func edited(t *testing.T, pairs []string) map[string]any {
	t.Helper()
	object, err := values.DecodeObject("deployment", []byte(strings.NewReplacer(pairs...).Replace(deployment)))
	if err != nil {
		t.Fatal(err)
	}
	return object
}

func TestAsk(t *testing.T) {
	type edits = []string
	const twice = "[{name: A}, {name: A}]"
	serverSide := syncrules.Options{ServerSideApply: true}
	for name, c := range map[string]struct {
		before, after edits
		sync          syncrules.Options
		want          []string
	}{
		"a valid change":                     {nil, edits{"1Gi", "2Gi"}, serverSide, nil},
		"a wrong value":                      {nil, edits{"1Gi", "1GB"}, serverSide, []string{"invalid memory"}},
		"one wrong value for another":        {edits{"1Gi", "1GB"}, edits{"1Gi", "1GiB"}, serverSide, []string{"invalid memory"}},
		"a wrong value that is left alone":   {edits{"1Gi", "1GB"}, edits{"1Gi", "1GB", "image: i", "image: j"}, serverSide, []string{"inherited memory"}},
		"a problem behind an undecoded one":  {nil, edits{"1Gi", "1GB", "name: web", "name: Web"}, serverSide, []string{"invalid memory", "invalid name"}},
		"mending the one in front":           {edits{"1Gi", "1GB", "name: web", "name: Web"}, edits{"name: web", "name: Web"}, serverSide, []string{"inherited name"}},
		"an immutable field":                 {nil, edits{"app: a", "app: b"}, serverSide, []string{"immutable app"}},
		"the same in an invalid object":      {nil, edits{"app: a", "app: b", "replicas: 1", "replicas: -1"}, serverSide, []string{"invalid replicas", "immutable selector"}},
		"Force gets past it":                 {nil, edits{"app: a", "app: b", "NONE", "Force=true"}, syncrules.Options{}, []string{"forced"}},
		"but not with server-side apply":     {nil, edits{"app: a", "app: b", "NONE", "Force=true"}, serverSide, []string{"immutable app"}},
		"Force with the app's Replace":       {nil, edits{"app: a", "app: b", "NONE", "Force=true"}, syncrules.Options{Replace: true}, nil},
		"a key twice, server-side":           {nil, edits{"[]", twice}, serverSide, []string{"invalid name"}},
		"the app's Replace turns that off":   {nil, edits{"[]", twice}, syncrules.Options{ServerSideApply: true, Replace: true}, nil},
		"an unknown field":                   {nil, edits{"replicas", "replica"}, syncrules.Options{}, []string{"dropped replica"}},
		"an unknown field, server-side":      {nil, edits{"replicas", "replica"}, serverSide, []string{"invalid replica"}},
		"an unknown field that is not moved": {edits{"replicas", "replica"}, edits{"replicas", "replica", "1Gi", "2Gi"}, syncrules.Options{}, nil},
	} {
		change := dryrun.Change{ID: manifest.ID{Group: "apps", Kind: "Deployment"}, Object: edited(t, c.after), Before: edited(t, c.before), Sync: &c.sync}
		if diff := cmp.Diff(c.want, summary(dryrun.Ask(t.Context(), &apicheck.Server{}, change, change.Before))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// summary names each problem by its kind and by the last key of its path.
func summary(a dryrun.Answer) (lines []string) {
	add := func(kind string, problems []dryrun.Problem) {
		for _, p := range problems {
			lines = append(lines, kind+" "+p.At[len(p.At)-1].Key)
		}
	}
	add("invalid", a.Invalid)
	add("immutable", a.Immutable)
	add("dropped", a.Dropped)
	add("inherited", a.Inherited)
	if a.Forced {
		lines = append(lines, "forced")
	}
	return lines
}
