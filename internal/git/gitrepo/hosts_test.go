package gitrepo

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

func TestServerNeedsMultiACK(t *testing.T) {
	t.Parallel()
	server := gitserver.Start(t, gitserver.Options{NeedsMultiACK: true})
	clone := newRemote(t)
	clone.Git(t, "remote", "set-url", "origin", server.URL)
	clone.Git(t, "push", "-q", "origin", "main")
	repo := openTest(t, clone.Repo, WithoutGit())
	older := save(t, repo, map[string]string{"env/a": "older\n"})
	newer := save(t, repo, map[string]string{"env/a": "newer\n"})
	_, err := repo.Push(t.Context(), "", nil)
	wantError(t, "the push", err, nil)

	remotes := NewRemotes(WithRemotesEnviron([]string{"GIT_CONFIG_NOSYSTEM=1"})) // Without a PATH, go-git fetches.
	for revision, want := range map[string]string{"main": newer, older: older} {
		got, err := remotes.Fetch(t.Context(), server.URL, revision, t.TempDir())
		wantError(t, "the fetch of "+revision, err, nil)
		diff(t, "the commit of "+revision, want, got)
	}
}
