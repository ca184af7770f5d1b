package recording

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

func TestRecordingInARepoThatIgnoresJSON(t *testing.T) {
	for withSecrets, want := range map[bool]string{
		false: "facts/.gitignore facts/apl-recording.json facts/applications.json facts/crds/example.test.json",
		true:  "",
	} {
		repo := gittest.New(t)
		repo.Commit(t, map[string]string{".gitignore": "*.json\n"})
		c := Cluster{Installation: &Installation{definitions: map[string][]object{"example.test": {{"group": "example.test"}}}}}
		if _, err := Write(filepath.Join(repo.Dir, "facts"), c, nil, withSecrets); err != nil {
			t.Fatal(err)
		}
		repo.Git(t, "add", "-A")
		if got := strings.Join(strings.Fields(repo.Git(t, "ls-files", "facts")), " "); got != want {
			t.Errorf("with secrets %t: git adds %q, want %q", withSecrets, got, want)
		}
	}
}
