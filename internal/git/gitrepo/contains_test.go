package gitrepo

import (
	"strings"
	"testing"
)

func TestContains(t *testing.T) {
	for name, options := range map[string][]Option{"git": nil, "go-git": {WithoutGit()}} {
		t.Run(name, func(t *testing.T) {
			r := newRemote(t)
			serve(t, r, nil)
			repo, older := openTest(t, r.Repo, options...), r.at(t)
			ours := save(t, repo, map[string]string{"env/a": "2\n"})
			if _, err := repo.Push(t.Context(), ours, nil); err != nil {
				t.Fatal(err)
			}
			r.others(t, map[string]string{"other/b": "2\n"})
			later := r.at(t)
			for tip, want := range map[string]bool{ours: true, later: true, older: false, strings.Repeat("a", 40): false, "main": false, "": false} {
				if got, err := repo.Contains(t.Context(), tip, ours); got != want || err != nil {
					t.Errorf("Contains(%q) = %t, %v; want %t", tip, got, err, want)
				}
			}
			data, _, err := repo.FileAt(t.Context(), later, "other/b")
			if string(data) != "2\n" || err != nil {
				t.Errorf("the fetched commit has %q, %v", data, err)
			}
			diff(t, "the branch stays", ours+"\n", r.Git(t, "rev-parse", "HEAD"))
			diff(t, "no ref is left", "", r.Git(t, "for-each-ref", "refs/kubectl-apl"))
		})
	}
}
