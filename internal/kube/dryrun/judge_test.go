package dryrun_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const deployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {argocd.argoproj.io/sync-options: NONE}}, spec: {replicas: 1,
  selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: i, env: [], resources: {limits: {memory: 1Gi}}}]}}}}`

// edited returns the Deployment with texts replaced, which are given in pairs.
func edited(t *testing.T, pairs []string) map[string]any {
	t.Helper()
	return fixture.Tree(t, strings.NewReplacer(pairs...).Replace(deployment))
}

func TestAsk(t *testing.T) {
	type edits = []string
	const twice = "[{name: A}, {name: A}]"
	serverSide, onServer := syncrules.Options{ServerSideApply: true}, syncrules.Options{ServerSideDiff: true}
	large := "image: i, args: [" + strings.Repeat("x", dryrun.MaxAnnotations) + "]"
	for name, c := range map[string]struct {
		before, after edits
		sync          syncrules.Options
		want          []string
	}{
		"a valid change":                      {nil, edits{"1Gi", "2Gi"}, serverSide, nil},
		"a wrong value":                       {nil, edits{"1Gi", "1GB"}, serverSide, []string{"invalid memory"}},
		"one wrong value for another":         {edits{"1Gi", "1GB"}, edits{"1Gi", "1GiB"}, serverSide, []string{"invalid memory"}},
		"a wrong value that is left alone":    {edits{"1Gi", "1GB"}, edits{"1Gi", "1GB", "image: i", "image: j"}, serverSide, []string{"inherited memory"}},
		"a problem behind an undecoded one":   {nil, edits{"1Gi", "1GB", "name: web", "name: Web"}, serverSide, []string{"invalid memory", "invalid name"}},
		"mending the one in front":            {edits{"1Gi", "1GB", "name: web", "name: Web"}, edits{"name: web", "name: Web"}, serverSide, []string{"inherited name"}},
		"an immutable field":                  {nil, edits{"app: a", "app: b"}, serverSide, []string{"immutable app"}},
		"the same in an invalid object":       {nil, edits{"app: a", "app: b", "replicas: 1", "replicas: -1"}, serverSide, []string{"invalid replicas", "immutable selector"}},
		"Force gets past it":                  {nil, edits{"app: a", "app: b", "NONE", "Force=true"}, syncrules.Options{}, []string{"forced"}},
		"but not with server-side apply":      {nil, edits{"app: a", "app: b", "NONE", "Force=true"}, serverSide, []string{"immutable app"}},
		"Force with the app's Replace":        {nil, edits{"app: a", "app: b", "NONE", "Force=true"}, syncrules.Options{Replace: true}, nil},
		"a key twice, server-side":            {nil, edits{"[]", twice}, serverSide, []string{"invalid name"}},
		"the app's Replace turns that off":    {nil, edits{"[]", twice}, syncrules.Options{ServerSideApply: true, Replace: true}, nil},
		"an unknown field":                    {nil, edits{"replicas", "replica"}, syncrules.Options{}, []string{"dropped replica"}},
		"an unknown field, server-side":       {nil, edits{"replicas", "replica"}, serverSide, []string{"invalid replica"}},
		"a key twice, client-side":            {nil, edits{"[]", twice}, syncrules.Options{}, []string{"suspect env"}},
		"and its removal":                     {edits{"[]", twice}, nil, syncrules.Options{}, []string{"suspect env"}},
		"and an edit beside it":               {edits{"[]", twice}, edits{"[]", twice, "1Gi", "2Gi"}, syncrules.Options{}, nil},
		"a key twice in a server-side diff":   {nil, edits{"[]", twice}, onServer, []string{"invalid name", "diff fails"}},
		"an unknown field in such a diff":     {nil, edits{"replicas", "replica"}, onServer, []string{"invalid replica"}},
		"Force does not get past such a diff": {nil, edits{"app: a", "app: b", "NONE", "'Force=true,Replace=true'"}, onServer, []string{"immutable app", "diff fails"}},
		"Recreate, client-side":               {nil, edits{"replicas: 1", "strategy: {type: Recreate}"}, syncrules.Options{}, nil},
		"Recreate with a null, server-side":   {nil, edits{"replicas: 1", "strategy: {type: Recreate, rollingUpdate: null}"}, serverSide, []string{"immutable rollingUpdate"}},
		"too large for its annotation":        {nil, edits{"image: i", large}, syncrules.Options{}, []string{"invalid annotations"}},
		"which server-side apply lacks":       {nil, edits{"image: i", large}, serverSide, nil},
		"and so does a replace":               {nil, edits{"image: i", large}, syncrules.Options{Replace: true}, nil},
		"no namespace at all":                 {edits{"name: web", "name: web, namespace: a"}, nil, syncrules.Options{NoNamespace: true}, []string{"invalid namespace"}},
		"an unknown field that is not moved":  {edits{"replicas", "replica"}, edits{"replicas", "replica", "1Gi", "2Gi"}, syncrules.Options{}, nil},
	} {
		change := dryrun.Change{ID: manifest.ID{Group: "apps", Kind: "Deployment"}, Object: edited(t, c.after), Before: edited(t, c.before), Sync: &c.sync}
		if diff := cmp.Diff(c.want, summary(dryrun.Ask(t.Context(), &apicheck.Server{}, change, change.Before))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// The base is judged by its own way of applying.
func TestAskWithOtherOptions(t *testing.T) {
	for _, c := range []struct {
		edits []string
		want  string
	}{{[]string{"[]", "[{name: A}, {name: A}]"}, "invalid name"}, {[]string{"replicas", "replica"}, "invalid replica"}} {
		object := edited(t, c.edits)
		change := dryrun.Change{Object: object, Before: object, Sync: &syncrules.Options{ServerSideApply: true}, EarlierSync: &syncrules.Options{}}
		if diff := cmp.Diff([]string{c.want}, summary(dryrun.Ask(t.Context(), &apicheck.Server{}, change, object))); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestAskAboutKinds(t *testing.T) {
	const (
		binding = "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: a}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: view}}"
		claim   = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
		job     = "{apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}"
		service = "{apiVersion: v1, kind: Service, metadata: {name: 2fa}, spec: {ports: [{port: 80}]}}"
		policy  = "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, metadata: {name: a}, spec: {policyName: p}}"
		partial = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3}}"
		app     = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {project: a, destination: {}, syncPolicy: {automated: {prune: true}}}}"
	)
	with := func(text, old, replacement string) string { return strings.Replace(text, old, replacement, 1) }
	replace := syncrules.Options{Replace: true}
	patches := syncrules.Options{ServerSideApply: true, NoValidation: true}
	for name, c := range map[string]struct {
		before, after, kubeVersion string
		sync                       syncrules.Options
		want                       string
	}{
		"another role":                 {before: binding, after: with(binding, "view", "edit"), want: "rebound"},
		"the same with a replace":      {before: binding, after: with(binding, "view", "edit"), sync: replace, want: "immutable name"},
		"the same in a diff":           {before: binding, after: with(binding, "view", "edit"), sync: syncrules.Options{ServerSideDiff: true}, want: "immutable name, diff fails"},
		"a class for a claim":          {before: claim, after: with(claim, "spec: {", "spec: {storageClassName: a, "), want: "conditional storageClassName"},
		"a replaced claim":             {before: claim, after: with(claim, "1Gi", "2Gi"), sync: replace, want: "conditional volumeName"},
		"a new claim with Replace":     {after: claim, sync: replace},
		"a replaced Job":               {before: job, after: with(job, "name: a", "name: a, labels: {a: b}"), sync: replace, want: "immutable selector"},
		"a generated name":             {after: with(job, "name: a", "generateName: a-"), want: "invalid generateName"},
		"a generated name of a hook":   {after: with(job, "name: a", "generateName: a-, annotations: {argocd.argoproj.io/hook: Sync}")},
		"a generated name and Replace": {after: with(job, "name: a", "generateName: a-"), sync: replace},
		"a built-in kind elsewhere":    {after: with(job, "batch/v1", "argoproj.io/v1alpha1"), want: "suspect apiVersion"},
		"a digit in front":             {after: service},
		"the same before 1.36":         {after: service, kubeVersion: "1.35.1", want: "invalid name"},
		"an API that is too new":       {after: policy, kubeVersion: "1.34.3", want: "invalid apiVersion"},
		"a partial manifest":           {after: partial, sync: patches},
		"one that loses its fields":    {before: deployment, after: partial, sync: patches, want: "invalid spec, invalid selector, invalid containers"},
		"a misspelt field of an app":   {after: with(app, "prune", "prun"), want: "dropped prun"},
		"a misplaced one":              {after: with(app, "automated: {prune: true}", "prune: true"), want: "dropped prune"},
		"a field of a newer Argo CD":   {after: with(app, "prune", "somethingNew")},
	} {
		change := dryrun.Change{Object: fixture.Tree(t, c.after), Before: fixture.Tree(t, c.before), Sync: &c.sync, KubeVersion: c.kubeVersion}
		if got := strings.Join(summary(dryrun.Ask(t.Context(), &apicheck.Server{}, change, change.Before)), ", "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAskKeepsIgnoredFields(t *testing.T) {
	rule, err := manifest.NewIgnore("apps", "Deployment", "", "", []string{"/spec/selector"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	change := dryrun.Change{
		ID: manifest.ID{Group: "apps", Kind: "Deployment"}, Object: edited(t, []string{"app: a", "app: a, tier: b"}), Before: edited(t, nil),
		Sync: &syncrules.Options{}, Kept: []*manifest.Ignore{rule},
	}
	if got := summary(dryrun.Ask(t.Context(), &apicheck.Server{}, change, change.Before)); got != nil {
		t.Errorf("a field that the sync does not send is refused: %v", got)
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
	add("suspect", a.Suspect)
	add("conditional", a.Conditional)
	if a.Forced {
		lines = append(lines, "forced")
	}
	if a.Rebound {
		lines = append(lines, "rebound")
	}
	if a.DiffFails {
		lines = append(lines, "diff fails")
	}
	return lines
}
