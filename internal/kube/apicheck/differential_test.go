//go:build apiserver

package apicheck_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestDifferential mutates rendered objects, and gives each to apicheck and, by dry run, to a real API server. We must
// refuse nothing that the server takes, and find 98 of 100 of its refusals. DIFFERENTIAL_SEED and DIFFERENTIAL_MUTATIONS
// choose another run, and -v shows each miss.
func TestDifferential(t *testing.T) {
	count := numberFromEnv(t, "DIFFERENTIAL_MUTATIONS", 2400)
	d := newDifferential(t, numberFromEnv(t, "DIFFERENTIAL_SEED", 1))

	// Creates come first, while the server is empty. An app that was applied server-side can go on client-side, and
	// then has the same objects as one that began so.
	ways := []way{{serverSide: true}, {}, {update: true, serverSide: true}, {update: true}}
	var trials []*trial
	for stream, w := range ways {
		subjects := d.subjects
		if w.update {
			subjects = d.applyAll(t, w.serverSide)
		}
		more := d.draw(subjects, w, uint64(stream), count/len(ways))
		inParallel(more, func(tr *trial) { d.run(t.Context(), tr) })
		trials = append(trials, more...)
	}
	reportTrials(t, d.seed, trials)
}

func numberFromEnv(t *testing.T, name string, otherwise int) int {
	number, err := strconv.Atoi(cmp.Or(os.Getenv(name), strconv.Itoa(otherwise)))
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return number
}

func inParallel[T any](items []T, do func(T)) {
	var group errgroup.Group
	group.SetLimit(4)
	for _, item := range items {
		group.Go(func() error {
			do(item)
			return nil
		})
	}
	_ = group.Wait()
}

// way tells how an object reaches the server.
type way struct{ update, serverSide bool }

func (w way) String() string {
	side := "client-side"
	if w.serverSide {
		side = "server-side"
	}
	if w.update {
		return side + " update"
	}
	return side + " create"
}

// subject is an original of a kind that the server has.
type subject struct {
	original
	schema fieldType
	target target
}

// trial is one manifest, with both answers.
type trial struct {
	*subject
	way
	manifest map[string]any
	mutated  bool
	refusal  error
	ours     dryrun.Result
	// faults tell where our answer breaks a promise of package dryrun.
	faults []string
}

type differential struct {
	seed        int
	real        *realServer
	ours        dryrun.Server
	kubeVersion string
	definitions crdTexts
	subjects    []*subject
	seen        map[string][]any
}

func newDifferential(t *testing.T, seed int) *differential {
	d := &differential{seed: seed, real: &realServer{Cluster: testcluster.StartBare(t)}, ours: &apicheck.Server{}, seen: map[string][]any{}}
	version, err := d.real.Client.Discovery().ServerVersion()
	if err != nil {
		t.Fatal(err)
	}
	d.kubeVersion = strings.TrimPrefix(version.GitVersion, "v")
	charts := renderCharts(t, d.kubeVersion)
	crds := charts.usedCRDs()
	d.real.install(t, crds)
	for _, crd := range crds {
		d.definitions.Add(string(encode(crd)))
	}

	schemas := typeFinder{server: d.real, crds: charts.crds, documents: map[string]map[string]any{}}
	taken := map[string]bool{}
	unknown := map[string]int{}
	for _, o := range charts.objects {
		target, err := d.real.target(o.object, o.namespace)
		if err != nil {
			unknown[o.kind()]++
			continue
		}
		name := fmt.Sprint(o.group(), "/", o.kind(), "/", target.object.GetNamespace(), "/", target.object.GetName())
		if taken[name] {
			continue
		}
		taken[name] = true
		d.subjects = append(d.subjects, &subject{o, schemas.of(t, o), target})
		walkFields(o.object, nil, func(at values.Path, value any) { d.seen[lastKey(at)] = append(d.seen[lastKey(at)], value) })
	}
	t.Logf("%d objects and %d CRDs; left out for lack of a CRD: %s", len(d.subjects), len(crds), listCounts(unknown))
	return d
}

// applyAll applies the originals, and returns those that the server took.
func (d *differential) applyAll(t *testing.T, serverSide bool) []*subject {
	var applied []*subject
	refused := map[string]int{}
	for _, s := range d.subjects {
		if s.kind() == "APIService" {
			continue // The server would try to reach the service.
		}
		if err := s.target.apply(t.Context(), serverSide); err != nil {
			refused[s.kind()]++
			continue
		}
		applied = append(applied, s)
		if s.kind() != "PersistentVolumeClaim" {
			continue
		}
		if err := s.target.bind(t.Context()); err != nil {
			t.Fatalf("bind %s: %v", s, err)
		}
	}
	t.Logf("no %s, because the server refuses the original: %s", way{true, serverSide}, listCounts(refused))
	return applied
}

// draw returns a trial of each original as it is, and count mutations. Half of these draw the kind first, so that rare
// kinds have their share. The others draw an object by the number of its fields.
func (d *differential) draw(subjects []*subject, w way, stream uint64, count int) []*trial {
	var trials []*trial
	var byFields []*subject
	byKind := map[string][]*subject{}
	for _, s := range subjects {
		byFields = append(byFields, slices.Repeat([]*subject{s}, len(fieldLots(s.object, nil, false)))...)
		byKind[s.kind()] = append(byKind[s.kind()], s)
		trials = append(trials, &trial{subject: s, way: w, manifest: s.object})
	}
	kinds := slices.Sorted(maps.Keys(byKind))
	random := rand.New(rand.NewPCG(uint64(d.seed), stream))
	for i := range count {
		from := byFields
		if i%2 == 0 {
			from = byKind[draw(random, kinds)]
		}
		s := draw(random, from)
		m := mutator{random: random, seen: d.seen, root: s.schema, keepIdentity: w.update}
		trials = append(trials, &trial{subject: s, way: w, manifest: m.mutate(s.object), mutated: true})
	}
	return trials
}

// run gets both answers, and checks what our problems say.
func (d *differential) run(ctx context.Context, tr *trial) {
	request := dryrun.Request{Object: runtime.DeepCopyJSON(tr.manifest), ServerSide: tr.serverSide, KubeVersion: d.kubeVersion, Definitions: &d.definitions}
	if tr.update {
		request.Before = runtime.DeepCopyJSON(tr.object)
	}
	tr.ours = d.ours.DryRun(ctx, request)
	// No operator runs here, so the server never sees the pods of a custom resource.
	tr.ours.Problems = slices.DeleteFunc(tr.ours.Problems, func(p dryrun.Problem) bool { return strings.HasPrefix(p.Message, "for its pods, ") })
	// Nor does Pod Security admission, which refuses a namespace's unknown level.
	tr.ours.Problems = slices.DeleteFunc(tr.ours.Problems, func(p dryrun.Problem) bool {
		return tr.kind() == "Namespace" && strings.HasPrefix(p.Message, "must be one of privileged")
	})
	if !values.Equal(request.Object, tr.manifest) || tr.update && !values.Equal(request.Before, tr.object) {
		tr.faults = append(tr.faults, "the request was modified")
	}
	for _, p := range tr.ours.Problems {
		if strings.Contains(strings.ToLower(p.Message+p.Next.String()), planted) {
			tr.faults = append(tr.faults, "a message quotes a value")
		}
		if !tr.mayPointAt(p, request.Before) {
			tr.faults = append(tr.faults, "the manifest has no field "+p.At.String())
		}
	}

	target, err := d.real.target(tr.manifest, tr.namespace)
	if err != nil {
		tr.refusal = err
		return
	}
	tr.refusal = target.apply(ctx, tr.serverSide, metav1.DryRunAll)
	if !slices.ContainsFunc(tr.ours.Problems, func(p dryrun.Problem) bool { return p.Type == dryrun.Immutable }) {
		return
	}
	// The server validates an object before it finds that the name is taken.
	err = target.create(ctx, metav1.DryRunAll)
	if !apierrors.IsAlreadyExists(err) && !dependsOnCluster(err) {
		tr.faults = append(tr.faults, fmt.Sprintf("it is called immutable, but a create gets: %v", err))
	}
}

// mayPointAt reports whether a problem is at a field that the manifest has, that the update removes, or that the type
// has and the problem asks for.
func (tr *trial) mayPointAt(p dryrun.Problem, before map[string]any) bool {
	_, present := values.Lookup(tr.manifest, p.At)
	_, removed := values.Lookup(before, p.At)
	embedded := len(p.At) > 0 && tr.schema.at(p.At[:len(p.At)-1]).node["x-kubernetes-embedded-resource"] == true
	required := strings.Contains(strings.ToLower(p.Message), "required") && (embedded || tr.schema.at(p.At).node != nil)
	return present || removed || required
}

// refusedByUs reports whether we say that the sync fails on any cluster. A conditional problem does not say that.
func (tr *trial) refusedByUs() bool {
	dropsField := slices.ContainsFunc(tr.ours.Problems, func(p dryrun.Problem) bool { return p.Type == dryrun.Dropped })
	return tr.ours.Refused() || tr.serverSide && dropsField
}
