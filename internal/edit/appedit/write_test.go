package appedit

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

// commitEdit checks an edit of shop/web and commits it, as one run of a command does.
func commitEdit(t *testing.T, repo testRepo, request valuesedit.Request) (move.Written, error) {
	t.Helper()
	edits, err := EditApps(t.Context(), repo.atHead(), []string{"web"}, EditRequest{Request: request, Command: fmt.Sprint(request)})
	fixture.Check(t, err)
	return Override(t.Context(), repo.Deps, edits.Override)
}

func TestOverride(t *testing.T) {
	t.Parallel()
	const committed = "limit: 3\n"
	for name, tc := range map[string]struct {
		// inWorkTree is the custom file before the run, if that differs from HEAD's.
		inWorkTree string
		request    valuesedit.Request
		files      []string
		wantError  string
	}{
		"a value changes the custom file":      {request: setting("replicas=3"), files: []string{customFile}},
		"a removal changes the managed file":   {request: valuesedit.Request{Remove: keys("banner")}, files: []string{choicesPath, managedFile}},
		"a killed run has left the same edit":  {inWorkTree: committed + "replicas: 3\n", request: setting("replicas=3"), files: []string{customFile}},
		"other uncommitted changes are spared": {inWorkTree: "limit: 4\n", request: setting("replicas=3"), wantError: "has uncommitted changes, and nothing was written"},
	} {
		t.Run(name, func(t *testing.T) {
			repo := newClone(t, platformFiles("shop/web", "banner: hi\n", committed))
			if tc.inWorkTree != "" {
				repo.git.Write(t, customFile, tc.inWorkTree)
			}
			_, err := commitEdit(t, repo, tc.request)
			if fixture.FailsAs(t, err, tc.wantError) {
				fixture.Same(t, "the work tree", repo.git.Read(t, customFile), tc.inWorkTree)
				return
			}
			fixture.Same(t, "the files of the commit", strings.Fields(repo.git.Git(t, "show", "--name-only", "--format=")), tc.files)
			again, err := commitEdit(t, repo, tc.request)
			fixture.Check(t, err)
			fixture.Same(t, "the commit of a second run", again.Commit, "")
			fixture.Same(t, "the status", repo.git.Git(t, "status", "--porcelain"), "")
		})
	}
}

func TestOverrideOfAFileThatHasJustChanged(t *testing.T) {
	t.Parallel()
	repo := newClone(t, platformFiles("shop/web", "", "limit: 3\n"))
	edits, err := EditApps(t.Context(), repo.atHead(), []string{"web"}, EditRequest{Request: setting("replicas=3")})
	fixture.Check(t, err)
	repo.git.Commit(t, map[string]string{customFile: "limit: 4\n"})
	_, err = Override(t.Context(), repo.Deps, edits.Override)
	fixture.FailsAs(t, err, "has just changed")
	fixture.Same(t, "the file", repo.git.Read(t, customFile), "limit: 4\n")
}

// The removal of a list's first item would remove another item if it ran twice.
func TestRepeatedEditAfterAFailedPush(t *testing.T) {
	t.Parallel()
	repo := newClone(t, platformFiles("shop/web", "", "env: [{name: A}, {name: B}]\n"))
	remote := gittest.New(t, "--bare")
	repo.git.Git(t, "remote", "add", "origin", remote.Dir)
	repo.git.Git(t, "push", "-qu", "origin", "main")
	request := EditRequest{Write: move.Write{Push: true}, Command: "remove the first"}
	request.Add(valuesedit.ItemEdit{Operation: valuesedit.Delete, Path: fixture.Must(itempath.Parse("env[0]"))})
	run := func() (*Edits, error) {
		edits, err := EditApps(t.Context(), repo.atHead(), []string{"web"}, request)
		fixture.Check(t, err)
		_, err = Override(t.Context(), repo.Deps, edits.Override)
		return edits, err
	}

	repo.git.Git(t, "remote", "set-url", "origin", filepath.Join(t.TempDir(), "gone"))
	if _, err := run(); err == nil {
		t.Fatal("the push has not failed")
	}
	fixture.Same(t, "unpushed", HasUnpushed(t.Context(), repo.atHead().Head, []string{customFile}), true)
	fixture.Same(t, "the unfinished apps of another command", Unfinished(t.Context(), repo.atHead().Head, "another"), nil)

	repo.git.Git(t, "remote", "set-url", "origin", remote.Dir)
	edits, err := run()
	fixture.Check(t, err)
	fixture.Same(t, "finishes the earlier run", edits.FinishesEarlier, true)
	fixture.Same(t, "the effect of the earlier commit", changedObjectsOf(edits), []string{"Deployment/web"})
	fixture.Same(t, "the remote's values", fixture.Values(t, remote.Git(t, "show", "main:"+customFile)), fixture.Values(t, "env: [{name: B}]"))
	fixture.Same(t, "still unfinished", HasFailed(repo.atHead().Head, request.Command), false)
}

// A note of a7f91939 names no app.
func TestUnfinishedEditOfAnOlderRelease(t *testing.T) {
	t.Parallel()
	repo := newClone(t, platformFiles("shop/web", "", "limit: 3\n"))
	const format = `{"command":%q,"files":{%q:%q,%q:%q}}`
	repo.git.Write(t, ".git/"+unfinishedName, fmt.Sprintf(format, digest([]byte("remove")), customFile, digest([]byte("limit: 3\n")), choicesPath, digest(nil)))
	fixture.Same(t, "the apps", Unfinished(t.Context(), repo.atHead().Head, "remove"), []string{"shop/web"})
}

func TestPushedChange(t *testing.T) {
	t.Parallel()
	repo := newClone(t, platformFiles("shop/web", "", "limit: 3\n"))
	first := repo.atHead().Head.FileLog().Head
	repo.git.Commit(t, map[string]string{customFile: "limit: 4\n"})
	repo.git.Commit(t, map[string]string{customFile: "limit: 4\nreplicas: 3\n"})
	edits, err := FinishEdit(t.Context(), repo.atHead(), []string{"shop/web"}, EditRequest{})
	fixture.Check(t, err)
	for name, tc := range map[string]struct {
		remoteBefore string
		want         []string
	}{
		"each pushed commit counts":                      {remoteBefore: first, want: []string{"ConfigMap", "Deployment"}},
		"if the remote had them, the last change counts": {remoteBefore: repo.atHead().Head.FileLog().Head, want: []string{"Deployment"}},
	} {
		t.Run(name, func(t *testing.T) {
			var kinds []string
			for id := range edits.Single().pushedChange(t.Context(), repo.atHead().Head, tc.remoteBefore).After {
				kinds = append(kinds, id.Kind)
			}
			slices.Sort(kinds)
			fixture.Same(t, "the changed kinds", kinds, tc.want)
		})
	}
}
