package gitrepo

import (
	"fmt"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

// BenchmarkSave commits 13,000 new files into a repo of 13,000. x-git is the ratio to git add and git commit of the
// same files, which are written before git's clock starts. The benchmark fails above 2.
//
//bench:bound
func BenchmarkSave(b *testing.B) {
	files := func(kind string) map[string]string {
		all := map[string]string{}
		for i := range 13000 {
			all[fmt.Sprintf("env/%s/ns%d/app%d/%d.yaml", kind, i/260, i/10, i)] = fmt.Sprintf("%s: %d\n", kind, i)
		}
		return all
	}
	var saving, rival time.Duration
	for b.Loop() {
		ours, theirs := gittest.New(b), gittest.New(b)
		for _, repo := range []gittest.Repo{ours, theirs} {
			repo.Git(b, "config", "gc.auto", "0")
			repo.Commit(b, files("old"))
		}
		for path, data := range files("new") {
			theirs.Write(b, path, data)
		}
		list, start := changes(files("new")), time.Now()
		theirs.Commit(b, nil)
		rival += time.Since(start)

		start = time.Now()
		r, err := tryOpen(ours, ours.Dir)
		if err == nil {
			_, err = r.Save(b.Context(), list, "m")
		}
		saving += time.Since(start)
		if err != nil || ours.Git(b, "rev-parse", "HEAD:") != theirs.Git(b, "rev-parse", "HEAD:") {
			b.Fatalf("the trees differ: %v", err)
		}
	}
	b.ReportMetric(float64(saving)/float64(b.N), "ns/op")
	ratio := float64(saving) / float64(rival)
	b.ReportMetric(ratio, "x-git")
	if ratio > 2 {
		b.Errorf("it takes %.2f x-git, want at most 2", ratio)
	}
}
