package syncrisk

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const (
	validDeployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, strategy: {}, selector: {matchLabels: {app: a}}, " +
		"template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: 'a:1'}], volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]}}}}"
	validAutoscaler = "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, " +
		"spec: {minReplicas: 3, maxReplicas: 20, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}"
)

func TestSharedClaims(t *testing.T) {
	const stops, notes = "warning " + RuleVolumeExclusive, "info " + RuleVolumeShared
	web := func(edits ...string) string { return strings.NewReplacer(edits...).Replace(validDeployment) }
	recreated := func(edits ...string) string {
		return web(append(edits, "strategy: {}", "strategy: {type: Recreate}")...)
	}
	rolling := func(settings string) string {
		return web("strategy: {}", "strategy: {rollingUpdate: {"+settings+"}}", "a:1", "a:2")
	}
	three := recreated("replicas: 1", "replicas: 3")
	for name, c := range map[string]struct {
		mode          string
		before, after documents
		want          string
	}{
		"three replicas":               {onePod, documents{recreated()}, documents{three}, stops},
		"a new workload with three":    {onePod, nil, documents{three}, stops},
		"the minimum of an autoscaler": {onePod, documents{recreated()}, documents{recreated(), validAutoscaler}, stops},
		"a second workload":            {onePod, documents{recreated()}, documents{recreated(), recreated("name: web", "name: worker")}, stops},
		"one that takes its place":     {onePod, documents{recreated()}, documents{recreated("name: web", "name: worker")}, ""},
		"there were three before":      {onePod, documents{three}, documents{strings.Replace(three, "a:1", "a:2", 1)}, ""},
		"another claim":                {onePod, documents{recreated()}, documents{recreated("replicas: 1", "replicas: 3", "claimName: data", "claimName: b")}, ""},
		"three on one node":            {oneNode, documents{recreated()}, documents{three}, ""},

		"an update that cannot end":  {onePod, documents{web()}, documents{rolling("")}, stops},
		"an update on one node":      {oneNode, documents{web()}, documents{rolling("")}, notes},
		"a claim for many nodes":     {"ReadWriteMany", documents{web()}, documents{rolling("")}, ""},
		"Recreate":                   {onePod, documents{web()}, documents{recreated("a:1", "a:2")}, ""},
		"no surge":                   {onePod, documents{web()}, documents{rolling("maxSurge: 0, maxUnavailable: 1")}, ""},
		"the old pod may go at once": {onePod, documents{web()}, documents{rolling("maxUnavailable: 100%")}, ""},
		"no pod restarts":            {onePod, documents{web()}, documents{web("replicas: 1", "replicas: 1, minReadySeconds: 5")}, ""},
		"no old pod runs":            {onePod, documents{web("replicas: 1", "replicas: 0")}, documents{rolling("")}, ""},
		"the old pod has no claim":   {onePod, documents{web("claimName: data", "claimName: b")}, documents{web()}, ""},
	} {
		claim := strings.Replace(validClaim, oneNode, c.mode, 1)
		fixture.Same(t, name, rulesOfNotes(assess(t, "", append(c.before, claim), append(c.after, claim))), c.want)
	}
}

// assess returns the assessment of an app that has the same spec on both sides.
func assess(t *testing.T, spec string, before, after documents) Assessment {
	t.Helper()
	change := Change{Before: stateOf(t, spec, before), After: stateOf(t, spec, after)}
	change.Differences = fixture.Must(manifest.Compare(change.Before.Texts, change.After.Texts))
	return NewJudge(facts.Cluster{}, &apicheck.Server{}).Objects(t.Context(), change)
}

// rulesOfNotes returns the severity and the rule of each note.
func rulesOfNotes(assessed Assessment) string {
	var found []string
	for _, note := range assessed.Notes {
		found = append(found, string(note.Severity)+" "+note.Rule)
	}
	return strings.Join(found, ", ")
}
