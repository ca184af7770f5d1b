package overridestate_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestNewlyReverted(t *testing.T) {
	limits := func(text string) string { return "controller: {resources: {limits: {" + text + "}}}" }
	for name, tc := range map[string]struct {
		before, after string
		want          int
	}{
		"a new override":             {after: limits("memory: 6Gi"), want: 1},
		"a changed one":              {before: limits("memory: 6Gi"), after: limits("memory: 8Gi"), want: 1},
		"one that was there":         {before: limits("memory: 6Gi"), after: limits("memory: 6Gi")},
		"one of two is removed":      {before: limits("memory: 6Gi, cpu: 3"), after: limits("memory: 6Gi")},
		"a further resource":         {after: limits("ephemeral-storage: 1Gi"), want: 1},
		"a null":                     {after: limits("cpu: null"), want: 1},
		"a null above":               {after: "controller: {resources: null}", want: 1},
		"the same quantities":        {after: limits("memory: 3072Mi, cpu: 1")},
		"an empty map":               {after: limits("")},
		"another key of the pod":     {after: "controller: {replicas: 2}"},
		"the resources of other pod": {after: "server: {resources: {limits: {memory: 6Gi}}}"},
	} {
		t.Run(name, func(t *testing.T) {
			parse := func(text string) *values.Document { return fixture.Must(values.Parse("", []byte(text))) }
			a := overridestate.App{ID: app.ID{Namespace: "argocd", Release: "argocd"}, Managed: parse(limits("cpu: '1', memory: 3Gi")), Custom: parse(tc.after)}
			if got := a.NewlyReverted(overridestate.App{Custom: parse(tc.before)}, &config.Config{}, secret.New()); len(got) != tc.want {
				t.Errorf("got %v, want %d findings", got, tc.want)
			}
			a.ID = web()
			if got := a.NewlyReverted(overridestate.App{Custom: parse(tc.before)}, &config.Config{}, secret.New()); got != nil {
				t.Errorf("got %v for another app", got)
			}
		})
	}
}
