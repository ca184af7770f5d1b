package gitrepo

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

// TestOfOthers holds that a repository of another user is written by whom git lets do so: as root in a container, most often.
func TestOfOthers(t *testing.T) {
	if os.Getuid() != 0 {
		t.Skip("only the superuser can give files away")
	}
	repo := gittest.NewWith(t, map[string]string{"a": "1"})
	err := filepath.WalkDir(repo.Dir, func(path string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return os.Lchown(path, 12345, 12345)
	})
	if err != nil {
		t.Fatal(err)
	}
	list := changes(map[string]string{"b": "2"})
	_, err = openTest(t, repo).Save(context.Background(), list, "apl: test")
	wantError(t, "git would refuse", err, ErrNotTrusted)
	if err == nil || !strings.Contains(err.Error(), "safe.directory "+repo.Dir) {
		t.Errorf("the next step is not told: %v", err)
	}
	diff(t, "nothing is written", "<none>", repo.Read(t, "b"))
	repo.Write(t, "../.gitconfig", "[safe]\n\tdirectory = "+repo.Dir+"\n")
	save(t, openTest(t, repo), map[string]string{"b": "2"})
}
