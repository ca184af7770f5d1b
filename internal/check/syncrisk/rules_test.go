package syncrisk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The objects of the cases. An edit replaces words in them, such as NOTE by an annotation.
const (
	pod        = "template: {spec: {containers: [{name: a, image: 'a:1'}, {name: b, image: 'a:1'}]}}"
	deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: x, labels: {chart: v1}, annotations: {NOTE: a}}, spec: {replicas: 3, " + pod + "}}"
	database   = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: x, annotations: {NOTE: a}}, spec: {replicas: 3, " + pod +
		", volumeClaimTemplates: [{metadata: {name: data}}], persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Retain}}}"
	claim      = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: x, annotations: {NOTE: a}}, spec: {storageClassName: slow}}"
	cluster    = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: x}, spec: {instances: 1, imageName: 'pg:14'}}"
	catalog    = "{apiVersion: postgresql.cnpg.io/v1, kind: ImageCatalog, metadata: {name: x}, spec: {images: [{image: 'pg:15.1'}, {image: 'pg:17.1'}]}}"
	definition = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: x}, spec: {versions: [{name: v1, served: true, storage: true}]}}"

	note     = "NOTE: a"
	forced   = "argocd.argoproj.io/sync-options: Force=true"
	replaced = "argocd.argoproj.io/sync-options: 'Force=true,Replace=true'"
	hook     = "argocd.argoproj.io/hook: PreSync"

	prunes = "automated: {prune: true}"
)

type edits = []string

// ruleCase is one object on both sides. The policy is the syncPolicy of its app.
type ruleCase struct {
	object string
	edits  edits
	answer dryrun.Answer
	policy string
	want   []string
}

func TestRules(t *testing.T) {
	field := values.Path{}.Key("spec").Key("field")
	invalid := dryrun.Answer{Invalid: []dryrun.Problem{{At: field, Message: "wrong"}, {At: field, Message: "wrong"}, {At: field, Message: "worse"}}}
	immutable := dryrun.Answer{Immutable: []dryrun.Problem{dryrun.ImmutableField(field)}}
	corrected := immutable
	corrected.Corrects = true
	const partition = "updateStrategy: {rollingUpdate: {partition: 3}}"
	const scaledAway = "data-loss: the PVCs of the removed pods (whenScaled: Delete)"
	for name, c := range map[string]ruleCase{
		"replicas restart nothing":   {object: deployment, edits: edits{"replicas: 3", "replicas: 2"}},
		"nor does the chart's label": {object: deployment, edits: edits{"chart: v1", "chart: v2"}},
		"an image is listed once":    {object: deployment, edits: edits{"a:1", "a:2"}, want: []string{"restart", "image: a:1 → a:2"}},
		"an image is passed on": {
			object: "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {image: 'tool:1'}}", edits: edits{"tool:1", "tool:2"}, want: []string{"image: tool:1 → tool:2"},
		},
		"a database gets an image":         {object: cluster, edits: edits{"pg:14", "pg:16"}, want: []string{"restart", "image: pg:14 → pg:16"}},
		"or only more instances":           {object: cluster, edits: edits{"instances: 1", "instances: 3"}},
		"an image in a list without names": {object: catalog, edits: edits{"15.1", "15.2"}, want: []string{"image: pg:15.1 → pg:15.2"}},
		"a new one in front of them":       {object: catalog, edits: edits{"[{", "[{image: 'pg:13'}, {"}, want: []string{"image: pg:13"}},
		"a paused workload stays":          {object: deployment, edits: edits{"name: a,", "name: c,", "replicas: 3", "paused: true"}, want: []string{"image: a:1"}},
		"OnDelete waits too":               {object: database, edits: edits{"name: a,", "name: a, tty: true,", "replicas: 3", "replicas: 3, updateStrategy: {type: OnDelete}"}},
		"and a partition of all pods":      {object: database, edits: edits{"name: a,", "name: a, tty: true,", "replicas: 3", "replicas: 3, " + partition}},
		"one of fewer restarts some":       {object: database, edits: edits{"name: a,", "name: a, tty: true,", "replicas: 3", "replicas: 4, " + partition}, want: []string{"restart"}},
		"a refused workload stays":         {object: deployment, edits: edits{"name: a,", "name: a, tty: 1,"}, answer: invalid, want: []string{"refused: 2 × wrong", "refused: 1 × worse"}},
		"an immutable field":               {object: claim, edits: edits{"slow", "fast"}, answer: immutable, want: []string{"immutable: 1 × field is immutable"}},
		"of an object that never synced":   {object: claim, edits: edits{"slow", "fast"}, answer: corrected, want: []string{"immutable: 1 × field is immutable: if it exists in the cluster, although it is invalid in the base"}},
		"a CRD loses its version":          {object: definition, edits: edits{"name: v1", "name: v2"}, want: []string{"breaking-crd: version v1 is no longer served, the storage version changes from v1 to v2"}},

		"a Prometheus gets memory":     {object: prometheus, edits: edits{"1Gi", "2Gi"}, want: []string{"restart"}},
		"or its first pod annotation":  {object: prometheus, edits: edits{"replicas: 2", "replicas: 2, podMetadata: {annotations: {a: b}}"}, want: []string{"restart"}},
		"or a flag":                    {object: prometheus, edits: edits{"replicas: 2", "replicas: 2, logLevel: debug"}, want: []string{"restart"}},
		"it reloads its configuration": {object: prometheus, edits: edits{"1m", "5m", "replicas: 2", "replicas: 3, nodeSelector: {}"}},
		"a paused one stays":           {object: prometheus, edits: edits{"1Gi", "2Gi", "replicas: 2", "replicas: 2, paused: true"}},
		"it scales its claims away": {
			object: prometheus, edits: edits{"replicas: 2", "replicas: 1, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}"}, want: []string{scaledAway},
		},
		"a database moves":            {object: cluster, edits: edits{"instances: 1", "instances: 1, affinity: {nodeSelector: {a: b}}"}, want: []string{"restart"}},
		"it is annotated in place":    {object: cluster, edits: edits{"instances: 1", "instances: 1, inheritedMetadata: {annotations: {a: b}}"}},
		"a pooler gets a template":    {object: pooler, edits: edits{"containers: []", "containers: [], nodeSelector: {a: b}"}, want: []string{"restart"}},
		"a collector's configuration": {object: collector, edits: edits{"info", "debug"}, want: []string{"restart"}},
		"it gets a selector": {
			object: collector, edits: edits{"config", "nodeSelector: {pool: a}, config"}, want: []string{"leaves-nodes: it leaves the nodes without the label pool=a", "restart"},
		},
		"a sidecar waits for its pod": {object: strings.Replace(collector, "daemonset", "sidecar", 1), edits: edits{"info", "debug"}},

		"Force deletes a claim":     {object: claim, edits: edits{"slow", "fast", note, forced}, answer: immutable, want: []string{"data-loss: it has Force=true, and an immutable field changes"}},
		"but not server-side":       {object: claim, edits: edits{"slow", "fast", note, forced}, answer: immutable, policy: prunes + ", syncOptions: [ServerSideApply=true]", want: []string{"immutable: 1 × field is immutable"}},
		"nor if the update works":   {object: claim, edits: edits{note, forced}},
		"Force and Replace":         {object: claim, edits: edits{note, replaced}, want: []string{"data-loss: it has Force=true and Replace=true"}},
		"with the app's Replace":    {object: claim, edits: edits{note, forced}, policy: prunes + ", syncOptions: [Replace=true]", want: []string{"data-loss: it has Force=true and Replace=true"}},
		"in an app synced by hand":  {object: claim, edits: edits{note, replaced}, policy: "syncOptions: []", want: []string{"data-loss: it has Force=true and Replace=true: at the next sync"}},
		"a new workload restarts":   {object: deployment, edits: edits{note, replaced}, want: []string{"restart"}},
		"a claim becomes a hook":    {object: claim, edits: edits{note, hook}, want: []string{"data-loss: it becomes a hook"}},
		"in an app without pruning": {object: claim, edits: edits{note, hook}, policy: "automated: {}", want: []string{"data-loss: it becomes a hook: at the next sync"}},
		"a claim stays a hook":      {object: strings.Replace(claim, note, hook, 1), edits: edits{"slow", "fast"}, want: []string{"data-loss: each sync deletes this hook: if it exists"}},
		"a skipped claim stays":     {object: claim, edits: edits{note, "argocd.argoproj.io/hook: Skip"}},
		"a phase overrides Skip":    {object: claim, edits: edits{note, "argocd.argoproj.io/hook: 'Skip,PreSync'"}, want: []string{"data-loss: it becomes a hook"}},

		"fewer pods":               {object: database, edits: edits{"replicas: 3", "replicas: 2"}, want: []string{scaledAway}},
		"more pods":                {object: database, edits: edits{"replicas: 3", "replicas: 4"}},
		"later ordinals":           {object: database, edits: edits{"replicas: 3", "replicas: 3, ordinals: {start: 1}"}, want: []string{scaledAway}},
		"claims that are retained": {object: database, edits: edits{"replicas: 3", "replicas: 2", "whenScaled: Delete", "whenScaled: Retain"}},
		"fewer pods, but refused": {
			object: database, edits: edits{"replicas: 3", "replicas: 2"}, answer: immutable,
			want: []string{scaledAway + ": once the API server accepts it", "immutable: 1 × field is immutable"},
		},
	} {
		var got []string
		for _, r := range risksOf(c.change(t)) {
			got = append(got, summary(r))
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestDeletionRisk(t *testing.T) {
	const volume = "{apiVersion: v1, kind: PersistentVolume, metadata: {name: x}, spec: {}}"
	const generated = "{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: db}, " +
		"spec: {target: {creationPolicy: Owner}, dataFrom: [{sourceRef: {generatorRef: {name: password}}}]}}"
	for object, want := range map[string]string{
		deployment: "prune",
		claim:      "data-loss",
		database:   "prune",
		volume:     "prune",
		prometheus: "prune",
		generated:  "data-loss",
		strings.Replace(generated, "Owner", "Orphan", 1):                                                             "prune",
		strings.Replace(generated, "generatorRef", "storeRef", 1):                                                    "prune",
		strings.Replace(prometheus, "replicas: 2", "persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}", 1): "data-loss",
		strings.Replace(database, "whenDeleted: Retain", "whenDeleted: Delete", 1):                                   "data-loss",
		strings.Replace(volume, "{}", "{persistentVolumeReclaimPolicy: Delete}", 1):                                  "data-loss",
	} {
		o := parse(t, object)
		if got := deletionRisk(o.ID, o.Tree); string(got.Kind) != want {
			t.Errorf("%s: got %+v, want %s", object, got, want)
		}
	}
}

func (c ruleCase) change(t *testing.T) change {
	t.Helper()
	policy := c.policy
	if policy == "" {
		policy = prunes
	}
	app, err := argocd.New(parse(t, "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {syncPolicy: {"+policy+"}}}").Tree)
	if err != nil {
		t.Fatal(err)
	}
	edited := strings.NewReplacer(c.edits...).Replace(c.object)
	e := Edit{Change: manifest.Changed, Before: parse(t, c.object), After: parse(t, edited), Answer: c.answer}
	e.ID = e.After.ID
	e.differences, err = manifest.Compare([]manifest.Text{{Content: c.object}}, []manifest.Text{{Content: edited}})
	if err != nil || len(e.differences) == 0 {
		t.Fatalf("the edits %q change nothing: %v", c.edits, err)
	}
	return Judge{}.start(Change{After: State{App: app}}).changeOf(e)
}

func parse(t *testing.T, text string) manifest.Object {
	t.Helper()
	objects, err := manifest.Objects([]manifest.Text{{Content: text}})
	if err != nil {
		t.Fatal(err)
	}
	return objects[0]
}

func summary(r Risk) string {
	if r.Paths != nil {
		r.Detail = fmt.Sprint(len(r.Paths), " × ", r.Reason)
	}
	return phrase.Join(": ", string(r.Kind), r.Detail, r.Condition)
}
