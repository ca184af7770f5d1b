package appedit_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestDraft(t *testing.T) {
	t.Parallel()
	const managed = "replicas: 2\nnodeSelector: {pool: a}\nseed: " + appedit.Generated + "\n"
	for name, tc := range map[string]struct {
		custom string
		// The editor opens an object, or else the app at a path. The user replaces old by now.
		object, path, old, now string
		// want is the custom file after the edit. missed is the reason for a field that is not set.
		want, missed, wantError string
	}{
		"the custom file is written as it is saved": {custom: "limit: 3 # Ours.\n", old: "3", now: "4", want: "limit: 4 # Ours.\n"},
		"it keeps the bytes of Windows":             {custom: "\ufefflimit: 3\r\nbanner: a\r\n", old: "3\nbanner", now: "4\nbanner", want: "\ufefflimit: 4\r\nbanner: a\r\n"},

		"of a map, only the change is written": {path: "metrics", old: "false", now: "true", want: "metrics:\n  enabled: true\n"},
		"a new key starts as null":             {path: "banner", old: "null", now: "hi", want: "banner: hi\n"},
		"the path must stay the only key":      {path: "replicas", old: "2", now: "2\nlimit: 1", wantError: "must have replicas as its only key"},
		"a repeated key would be lost":         {path: "replicas", old: "2", now: "3\nreplicas: 4", wantError: "the text:2: "},
		"a conflict must be answered":          {path: "replicas", old: "2", now: "2\n>>>>>>> theirs", wantError: "the text:2: a conflict is unresolved"},

		"a field leads to its key":      {object: "deploy/web", old: "pool: a", now: "pool: b", want: "nodeSelector:\n  pool: b\n"},
		"a number becomes the string":   {object: "deploy/web", old: "pool: a", now: "pool: 1.10", want: "nodeSelector:\n  pool: \"1.10\"\n"},
		"so does a boolean":             {object: "deploy/web", old: "pool: a", now: "pool: on # ours", want: "nodeSelector:\n  pool: \"on\"\n"},
		"a number stays in its field":   {object: "deploy/web", old: "replicas: 2", now: "replicas: 3", want: "replicas: 3\n"},
		"a masked field is not set":     {object: "deploy/web", old: "'***'", now: "--seed=mine", missed: "this field contains a secret"},
		"the name says which object":    {object: "deploy/web", old: "name: web\nspec", now: "name: other\nspec", wantError: "change them back"},
		"a Secret is never in the file": {object: "secret/web", wantError: "does not belong in git"},
	} {
		t.Run(name, func(t *testing.T) {
			repo := appedit.NewFolder(t, appedit.PlatformFiles("shop/web", managed, tc.custom))
			var edits *appedit.Edits
			draft, err := openDraft(t, repo.Repo, tc.object, tc.path)
			if err == nil {
				fixture.Conceals(t, string(draft.Text), appedit.Generated)
				edits, err = draft.Check(t.Context(), repo.Repo, replaced(t, draft.Text, tc.old, tc.now), appedit.EditRequest{})
			}
			switch {
			case fixture.FailsAs(t, err, tc.wantError):
			case tc.missed != "":
				fixture.Same(t, "the reason fits", strings.Contains(edits.Objects.Missed[0].Reason, tc.missed), true)
				fixture.Same(t, "the changed apps", edits.Changed(), nil)
			default:
				fixture.Same(t, "the custom file", edits.EditedText(), tc.want)
			}
		})
	}
}

func TestOutdatedDraft(t *testing.T) {
	t.Parallel()
	for _, opened := range []struct{ object, path string }{{}, {path: "replicas"}, {object: "deploy/web"}} {
		repo := appedit.NewFolder(t, appedit.PlatformFiles("shop/web", "", "replicas: 2\n"))
		draft, err := openDraft(t, repo.Repo, opened.object, opened.path)
		fixture.Check(t, err)
		fixture.Check(t, os.WriteFile(filepath.Join(repo.Tree.Dir, appedit.CustomFile), []byte("replicas: 3\n"), 0o600))
		_, err = draft.Check(t.Context(), repo.Repo, replaced(t, draft.Text, "replicas: 2", "replicas: 4"), appedit.EditRequest{})
		if !errors.Is(err, appedit.ErrOutdatedDraft) {
			t.Errorf("%+v: the error is %v", opened, err)
		}
	}
}

func TestDraftOfAFollowedList(t *testing.T) {
	t.Parallel()
	env := func(level string) string { return "env:\n- name: LEVEL\n  value: " + level + "\n" }
	for name, tc := range map[string]struct {
		newManaged, want string
	}{
		"it has the platform's new item": {newManaged: env("info") + "- name: NEW\n", want: env("debug") + "- name: NEW\n"},
		"a conflict has git's markers":   {newManaged: env("warn"), want: "<<<<<<< yours\n  value: debug\n=======\n  value: warn\n>>>>>>> the platform's\n"},
	} {
		t.Run(name, func(t *testing.T) {
			repo := appedit.NewClone(t, appedit.PlatformFiles("shop/web", env("info"), ""))
			var request valuesedit.Request
			request.Add(valuesedit.ItemEdit{Operation: valuesedit.Set, Path: fixture.Must(itempath.Parse("env[name=LEVEL].value")), Value: "debug"})
			_, err := appedit.CommitEdit(t, repo, request)
			fixture.Check(t, err)
			repo.Git().Commit(t, map[string]string{appedit.ManagedFile: appedit.PlatformFiles("shop/web", tc.newManaged, "")[appedit.ManagedFile]})
			draft, err := openDraft(t, repo.Repo, "", "env")
			fixture.Check(t, err)
			if !strings.Contains(string(draft.Text), tc.want) {
				t.Errorf("the text lacks %q:\n%s", tc.want, draft.Text)
			}
			fixture.Same(t, "the findings", appedit.Remarks(draft.Conflicts), []string{"warning override-conflict env"})
		})
	}
}

func openDraft(t *testing.T, repo appedit.Repo, object, path string) (*appedit.Draft, error) {
	if object != "" {
		return objects.DraftObjects(t.Context(), repo, "", []string{object})
	}
	return appedit.DraftValues(t.Context(), repo, "web", fixture.Must(itempath.Parse(path)))
}

// replaced replaces a part that a text must have.
func replaced(t *testing.T, text []byte, old, now string) []byte {
	t.Helper()
	if !bytes.Contains(text, []byte(old)) {
		t.Fatalf("the text lacks %q:\n%s", old, text)
	}
	return bytes.Replace(text, []byte(old), []byte(now), 1)
}
