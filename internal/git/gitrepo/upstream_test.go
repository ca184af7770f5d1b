package gitrepo

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// TestPushRefspecs lets git say whether a plain git push updates the upstream, and demands that Push does so only then.
func TestPushRefspecs(t *testing.T) {
	part.LeaveToGate(t)
	for _, specs := range []string{
		"refs/heads/*:refs/for/*", "HEAD:refs/for/main", "main:refs/heads/review", "refs/heads/*:refs/heads/ada/*", "refs/tags/*:refs/tags/*",
		"refs/heads/*:refs/heads/* ^refs/heads/main", "refs/heads/*:refs/heads/* ^refs/heads/wip/*", "+refs/*:refs/*",
		"HEAD", "@:main", ":", "main", "heads/main:refs/heads/main", "HEAD:refs/for/main HEAD",
	} {
		t.Run(specs, func(t *testing.T) {
			r := newRemote(t)
			for spec := range strings.FieldsSeq(specs) {
				r.Git(t, "config", "--add", "remote.origin.push", spec)
			}
			r.Git(t, "config", "remote.other.push", "HEAD:refs/for/main")
			r.Commit(t, map[string]string{"env/a": "2\n"})
			var want error
			report, _ := r.Try(nil, "push", "--dry-run", "--porcelain") // it fails where no refspec matches
			if !strings.Contains(report, ":refs/heads/main\t") {
				want = ErrNoUpstream
			}
			before := r.at(t)
			for _, repo := range []*Repo{openTest(t, r.Repo), openTest(t, r.Repo, WithoutGit())} {
				_, err := repo.Push(t.Context(), "", nil)
				wantError(t, "as git push", err, want)
				diff(t, "main has moved", want == nil, r.at(t) != before)
				_, _, err = repo.Unpushed(t.Context(), "env")
				wantError(t, "the upstream can still be read", err, nil)
			}
		})
	}
}

func TestPushToMirror(t *testing.T) {
	bothWays(t, func(t *testing.T, way Option) {
		r := newRemote(t)
		r.Git(t, "config", "remote.origin.mirror", "true")
		r.Commit(t, map[string]string{"env/a": "2\n"})
		before := r.at(t)
		_, err := openTest(t, r.Repo, way).Push(t.Context(), "", nil)
		wantError(t, "git pushes no single branch to a mirror", err, ErrNoUpstream)
		diff(t, "main", before, r.at(t))
	})
}
