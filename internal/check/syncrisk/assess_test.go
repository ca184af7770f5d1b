package syncrisk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/resourcefilter"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The objects of the cases are valid, since the API server's code judges them.
const (
	validClaim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, annotations: {NOTE: a}}, " +
		"spec: {accessModes: [ReadWriteOnce], volumeName: disk, resources: {requests: {storage: 1Gi}}}}"
	retained  = "{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {persistentVolumeReclaimPolicy: Retain}}"
	configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, annotations: {NOTE: a}}, data: {level: info}}"
	endpoints = "{apiVersion: v1, kind: Endpoints, metadata: {name: db, annotations: {NOTE: a}}, subsets: [{addresses: [{ip: 192.0.2.1}]}]}"
)

type documents = []string

// changeCase is an app on both sides. Each side is in the namespace shop and prunes, unless its spec says otherwise.
type changeCase struct {
	before, after         documents
	specBefore, specAfter string
	cluster               facts.Cluster
	adjust                func(*Change)
	want                  []string
}

func TestObjects(t *testing.T) {
	with := func(object string, edits ...string) string { return strings.NewReplacer(edits...).Replace(object) }
	option := func(object, option string) string {
		return with(object, note, "argocd.argoproj.io/sync-options: "+option)
	}
	debug := with(configMap, "info", "debug")
	const (
		repeated  = "ConfigMap settings: the app renders it more than once, and Argo CD applies only the last copy"
		byHand    = "at the next sync with pruning"
		byDefault = "Endpoints db: Argo CD does not apply it: resource.exclusions in argocd-cm lists this kind by default"
	)
	for name, c := range map[string]changeCase{
		"nothing changes":              {before: documents{configMap}, after: documents{configMap}},
		"an object changes":            {before: documents{configMap}, after: documents{debug}, want: []string{"changed shop/settings"}},
		"its namespace is spelled out": {before: documents{configMap}, after: documents{with(configMap, "name: settings", "name: settings, namespace: shop")}},
		"the app gets another namespace": {
			before: documents{configMap}, after: documents{configMap}, specAfter: "destination: {namespace: store}",
			want: []string{"removed shop/settings; prune", "added store/settings"},
		},
		"or another cluster": {
			before: documents{configMap}, after: documents{configMap}, specAfter: "destination: {name: edge}", adjust: func(c *Change) { c.MovesCluster = true },
			want: []string{"removed shop/settings; kept: the Application moves to another cluster", "added shop/settings"},
		},

		"a claim is pruned": {before: documents{configMap, validClaim}, after: documents{configMap}, want: []string{"removed shop/data; data-loss", "lost data"}},
		"once its owner has synced": {
			before: documents{configMap, validClaim}, after: documents{configMap}, adjust: func(c *Change) { c.AwaitedSync = "once root is synced" },
			want: []string{"removed shop/data; data-loss: once root is synced"},
		},
		"its volume stays": {
			before: documents{retained, validClaim}, after: documents{retained},
			want: []string{"removed shop/data; prune: its data stays in the volume disk, which has the reclaim policy Retain"},
		},
		"it is protected": {
			before: documents{configMap, option(validClaim, "Prune=false")}, after: documents{configMap},
			want: []string{"removed shop/data; kept: it has Prune=false"},
		},
		"it waits for a confirmation": {
			before: documents{configMap, option(validClaim, "Prune=confirm")}, after: documents{configMap},
			want: []string{"removed shop/data; kept: an object has Prune=confirm; data-loss: once the pruning is confirmed"},
		},
		"the app would be empty": {
			before: documents{validClaim},
			want:   []string{"removed shop/data; kept: automated sync does not prune all objects without allowEmpty; data-loss: " + byHand},
		},
		"the app is deleted": {
			before: documents{validClaim}, adjust: func(c *Change) { c.Deletion = func(object) Fate { return Fate{Cause: "its owner changes"} } },
			want: []string{"removed shop/data; data-loss: its owner changes", "lost data"},
		},

		"the live claim has Force and Replace": {
			before: documents{with(validClaim, note, replaced)}, after: documents{validClaim},
			want: []string{"changed shop/data; data-loss: it has Force=true and Replace=true"},
		},
		"which Argo CD 3.2 does not read": {
			before: documents{with(validClaim, note, replaced)}, after: documents{validClaim}, cluster: facts.Cluster{ArgoCD: "3.2"},
			want: []string{"changed shop/data"},
		},
		"a server-side diff for all apps refuses an unknown field": {
			before: documents{configMap}, after: documents{with(configMap, " data:", " dta:")}, cluster: facts.Cluster{ServerSideDiff: true},
			want: []string{"changed shop/settings; refused: 1 × unknown field"},
		},

		"a second copy wins":     {before: documents{configMap}, after: documents{configMap, debug}, want: []string{"changed shop/settings", repeated}},
		"or loses":               {before: documents{configMap}, after: documents{debug, configMap}, want: []string{repeated}},
		"or is the same":         {before: documents{configMap}, after: documents{configMap, configMap}, want: []string{repeated}},
		"or is in the same file": {before: documents{configMap}, after: documents{debug + "\n---\n" + configMap}, want: []string{repeated}},
		"an old copy is no news": {before: documents{debug, configMap}, after: documents{with(debug, "debug", "warn"), configMap}},
		"a copy that loses goes": {before: documents{debug, configMap}, after: documents{configMap}},
		"another source replaces": {
			before: documents{configMap}, after: documents{configMap, debug}, adjust: func(c *Change) { c.After.SeveralSources = true },
			want: []string{"changed shop/settings"},
		},

		"an excluded kind":          {after: documents{endpoints}, want: []string{"added shop/db", byDefault}},
		"an edit of one":            {before: documents{endpoints}, after: documents{with(endpoints, "2.1", "2.2")}, want: []string{"changed shop/db", byDefault}},
		"but not of its metadata":   {before: documents{endpoints}, after: documents{with(endpoints, note, "NOTE: b")}, want: []string{"changed shop/db"}},
		"the cluster excludes none": {after: documents{endpoints}, cluster: facts.Cluster{Filter: &resourcefilter.Filter{}}, want: []string{"added shop/db"}},
		"or another kind": {
			after: documents{configMap}, cluster: facts.Cluster{Filter: &resourcefilter.Filter{Exclusions: []resourcefilter.Rule{{Kinds: []string{"ConfigMap"}}}}},
			want: []string{"added shop/settings", "ConfigMap settings: Argo CD does not apply it: the settings in argocd-cm exclude this kind"},
		},
	} {
		change := Change{Before: stateOf(t, c.specBefore, c.before), After: stateOf(t, c.specAfter, c.after)}
		var err error
		change.Differences, err = manifest.Compare(change.Before.Texts, change.After.Texts)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if c.adjust != nil {
			c.adjust(&change)
		}
		got := NewJudge(c.cluster, &apicheck.Server{}).Objects(t.Context(), change)
		if diff := cmp.Diff(c.want, describe(got)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// The preview counts the objects that it could not check, and one that stays the same in the cluster is not among them.
func TestSpelledOutNamespaceIsNoEdit(t *testing.T) {
	const widget = "{apiVersion: acme.test/v1, kind: Widget, metadata: {name: a%s}}"
	change := Change{
		Before: stateOf(t, "", documents{fmt.Sprintf(widget, "")}), After: stateOf(t, "", documents{fmt.Sprintf(widget, ", namespace: shop")}),
	}
	if edits := NewJudge(facts.Cluster{}, &apicheck.Server{}).Edits(t.Context(), change); len(edits) > 0 {
		t.Errorf("got the edits %+v, want none", edits)
	}
}

func TestServerSideApplyImpliesDiff(t *testing.T) {
	const spec = "syncPolicy: {syncOptions: [ServerSideApply=true]}"
	for version, want := range map[string]bool{"": true, "3.5": false, "3.6": true} {
		assessed := assessFor(t, version, spec, validClaim, strings.Replace(validClaim, "disk", "other", 1))
		if got := assessed.Edits[0].Answer.DiffFails; got != want {
			t.Errorf("with the version %q, the comparison fails: %t, want %t", version, got, want)
		}
	}
}

// An Argo CD before 3.6 deletes this claim. If nobody has named a version, a failed diff must not hide that.
func TestAssumedDiffHidesNoDeletion(t *testing.T) {
	const spec = "syncPolicy: {syncOptions: [ServerSideApply=true]}"
	before := strings.Replace(validClaim, note, "argocd.argoproj.io/sync-options: 'Force=true,Replace=true'", 1)
	for version, isKnown := range map[string]bool{"": false, "3.6": true} {
		answer := assessFor(t, version, spec, before, strings.Replace(before, "disk", "other", 1)).Edits[0].Answer
		if answer.DiffFails != isKnown || (len(answer.Suspect) == 0) != isKnown {
			t.Errorf("with the version %q, the comparison fails: %t; the doubts are %v", version, answer.DiffFails, answer.Suspect)
		}
	}
}

// Argo CD 3.4.3 fails each such sync with "--force cannot be used with --server-side".
func TestForceWithServerSideApply(t *testing.T) {
	const serverSide = "syncPolicy: {syncOptions: [ServerSideApply=true]}"
	with := func(options string) string {
		return strings.Replace(configMap, note, "argocd.argoproj.io/sync-options: '"+options+"'", 1)
	}
	for name, c := range map[string]struct {
		version, spec, before, after string
		refused                      bool
	}{
		"before 3.6":                {"3.5.13", serverSide, configMap, with("Force=true"), true},
		"from 3.6 on":               {"3.6", serverSide, configMap, with("Force=true"), false},
		"the object's own option":   {"3.4.3", "", configMap, with("Force=true,ServerSideApply=true"), true},
		"client-side":               {"3.4.3", "", configMap, with("Force=true"), false},
		"a replace is no apply":     {"3.4.3", serverSide, configMap, with("Force=true,Replace=true"), false},
		"the object turns that off": {"3.4.3", serverSide, configMap, with("Force=true,ServerSideApply=false"), false},
		"the live object still has": {"3.4.3", serverSide, with("Force=true"), configMap, true},
	} {
		if got := assessFor(t, c.version, c.spec, c.before, c.after).Edits[0].Answer.Refused(); got != c.refused {
			t.Errorf("%s: refused is %t, want %t", name, got, c.refused)
		}
	}
}

func stateOf(t *testing.T, spec string, texts documents) State {
	t.Helper()
	const application = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {%s}}"
	usual := parse(t, fmt.Sprintf(application, "destination: {namespace: shop}, syncPolicy: {"+prunes+"}"))
	app, err := argocd.New(values.Merge(usual.Tree, parse(t, fmt.Sprintf(application, spec)).Tree))
	if err != nil {
		t.Fatal(err)
	}
	state := State{App: app, Namespace: app.DestinationNamespace()}
	for _, text := range texts {
		state.Texts = append(state.Texts, manifest.Text{Content: text, Namespace: state.Namespace})
	}
	return state
}

// describe returns a line for each object, each warning, and each object whose data is lost.
func describe(a Assessment) (lines []string) {
	for _, o := range a.Objects {
		parts := []string{fmt.Sprintf("%s %s/%s", o.Change, o.ID.Namespace, o.ID.Name)}
		if o.Kept != "" {
			parts = append(parts, "kept: "+o.Kept)
		}
		for _, r := range o.Risks {
			parts = append(parts, summary(r))
		}
		lines = append(lines, strings.Join(parts, "; "))
	}
	for _, e := range a.Edits {
		for _, p := range e.Answer.Suspect {
			lines = append(lines, e.ID.Kind+" "+e.ID.Name+": "+p.Message)
		}
	}
	for _, id := range a.Lost() {
		lines = append(lines, "lost "+id.Name)
	}
	return lines
}
