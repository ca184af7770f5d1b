package migrate_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

const (
	maxMemory  = 450e6 // bytes, for 4,200 Applications
	manyApps   = 4200
	placedName = "zz-namespace-zz" // stands for a namespace in texts that are copied
)

// fleet is a recorded platform many times over, each copy in namespaces of its own: a stream of documents on disk, the
// registry, and the managed values, whose text all copies share.
type fleet struct {
	stream   string
	registry []byte
	managed  fstest.MapFS
	charts   string
	apps     int
}

// times copies the platform's own Applications n times.
func (r recording) times(t testing.TB, n int) fleet {
	t.Helper()
	out := fleet{stream: filepath.Join(t.TempDir(), "live.yaml"), managed: fstest.MapFS{}, charts: r.path()}
	var list struct{ Items []map[string]any }
	readYAML(t, readFile(t, r.path("live", "applications.yaml")), &list)
	var entries []map[string]any
	readYAML(t, readFile(t, r.path("releases.json")), &entries)

	file, err := os.Create(out.stream)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close() //nolint:errcheck // Flush has said it
	buffer := bufio.NewWriter(file)
	for _, item := range list.Items {
		metadata, destination := at(item, "metadata"), at(item, "spec", "destination")
		name, namespace := metadata["name"].(string), destination["namespace"].(string)
		managed, err := os.ReadFile(r.path("managed", name+".yaml"))
		metadata["name"], destination["namespace"] = placedName+strings.TrimPrefix(name, namespace), placedName
		text := toYAML(item)
		for i := range n {
			copied := fmt.Sprintf("%s-%d", namespace, i)
			if _, err := buffer.WriteString("---\n" + strings.ReplaceAll(text, placedName, copied)); err != nil {
				t.Fatal(err)
			}
			if err == nil {
				out.managed[copied+strings.TrimPrefix(name, namespace)+".yaml"] = &fstest.MapFile{Data: managed}
			}
			out.apps++
		}
	}
	if err := buffer.Flush(); err != nil {
		t.Fatal(err)
	}
	out.registry = multiplied(t, entries, n)
	return out
}

func multiplied(t testing.TB, entries []map[string]any, n int) []byte {
	t.Helper()
	var all []map[string]any
	for i := range n {
		for _, entry := range entries {
			copied := maps.Clone(entry)
			copied["namespace"] = fmt.Sprintf("%s-%d", entry["namespace"], i)
			all = append(all, copied)
		}
	}
	data, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// plan reads the stream from disk and plans, as the command does, for a repo that is empty.
func (f fleet) plan(t testing.TB) *migrate.Plan {
	t.Helper()
	return f.planFor(t, memory{})
}

func (f fleet) planFor(t testing.TB, repo migrate.Files) *migrate.Plan {
	t.Helper()
	file, err := os.Open(f.stream)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close() //nolint:errcheck // it was only read
	var apps []*argocd.Application
	if _, err := argocd.Read("live.yaml", file, func(a *argocd.Application) error {
		apps = append(apps, a)
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	registry, err := release.ParseRegistry("releases.json", f.registry)
	if err != nil {
		t.Fatal(err)
	}
	return newPlan(t, migrate.Input{
		Applications: apps, Registry: registry, Managed: release.NewManaged(f.managed), Charts: chart.NewStore(chart.WithFolder(f.charts)),
		Repo: repo, Config: parseConfig(t, ""),
	}, migrate.Options{
		KeepGoing: true, AcceptAll: true, ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "main",
	})
}

// used returns the memory that the process holds, less what went back to the system.
func used() uint64 {
	sample := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64() - sample[1].Value.Uint64()
}

// peak runs work and returns the most memory that the process held meanwhile, sampled every millisecond.
func peak(work func()) uint64 {
	debug.FreeOSMemory()
	most, stop, done := used(), make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(time.Millisecond)
		defer tick.Stop()
		for {
			select {
			case <-stop:
				return
			case <-tick.C:
				most = max(most, used())
			}
		}
	}()
	work()
	close(stop)
	<-done
	return max(most, used())
}

// BenchmarkPlanMany measures the plan of 4,200 Applications of a real platform: its peak of memory, and the time for each
// of them beside that for each of 84.
//
//bench:bound
func BenchmarkPlanMany(b *testing.B) {
	const rounds = 10 // of the small plan, whose time varies more
	r := corpus(b)
	one, many := r.times(b, 1), r.times(b, 50)
	var most uint64
	var few, all time.Duration
	for b.Loop() {
		b.StopTimer()
		start := time.Now()
		for range rounds {
			one.plan(b)
		}
		few += time.Since(start) / rounds
		b.StartTimer()
		start = time.Now()
		most = max(most, peak(func() { many.plan(b) }))
		all += time.Since(start)
	}
	eachOfMany := float64(all) / float64(many.apps*b.N)
	eachOfFew := float64(few) / float64(one.apps*b.N)
	b.ReportMetric(eachOfMany, "ns/app")
	b.ReportMetric(eachOfMany/eachOfFew, "x-linear")
	if b.ReportMetric(float64(most)/1e6, "peak-MB"); most > maxMemory {
		b.Errorf("the plan takes %d MB, want at most 450", most/1e6)
	}
}

// BenchmarkMigrateMany measures the whole migrate, files on disk and the commit too, of 4,200 Applications of a real
// platform: the time for each of them beside that for each of 84.
func BenchmarkMigrateMany(b *testing.B) {
	const rounds = 3 // of the small one, whose time varies more
	r := corpus(b)
	one, many := r.times(b, 1), r.times(b, 50)
	var few, all time.Duration
	for b.Loop() {
		for range rounds {
			few += one.migrate(b) / rounds
		}
		all += many.migrate(b)
	}
	eachOfMany := float64(all) / float64(many.apps*b.N)
	eachOfFew := float64(few) / float64(one.apps*b.N)
	b.ReportMetric(eachOfFew, "ns/app-of-84")
	b.ReportMetric(eachOfMany, "ns/app")
	b.ReportMetric(eachOfMany/eachOfFew, "x-linear")
}

// migrate moves the fleet into a repo of its own, and returns the time that the plan and the commit took.
func (f fleet) migrate(b *testing.B) time.Duration {
	b.Helper()
	dir := b.TempDir()
	git(b, dir, "init", "-q", "-b", "main")
	repo := openRepo(b, dir)
	return timed(func() {
		if err := commitPlan(b.Context(), f.planFor(b, repo), repo); err != nil {
			b.Fatal(err)
		}
	})
}
