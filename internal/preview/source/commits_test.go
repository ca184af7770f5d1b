package source

import "testing"

func TestIsSameCommit(t *testing.T) {
	home(t)
	dir := newClone(t, ownURL, files{"a": "1"})
	git(t, dir, "tag", "v1.0.0")
	git(t, dir, "branch", "stable")
	tip := commit(t, dir, files{"a": "2"})
	git(t, dir, "tag", "-a", "-m", "release", "v2.0.0")
	git(t, dir, "switch", "-qc", "change")
	commit(t, dir, files{"a": "3"})
	git(t, dir, "tag", "v3.0.0")
	r := open(t, Options{Dir: dir, Base: "main"})
	r.Follow([]string{"main", "stable"})
	for name, tc := range map[string]struct {
		side               *Side
		url, first, second string
		isSame, isKnown    bool
	}{
		"an older tag":                    {r.Base, ownURL, "v1.0.0", "main", false, true},
		"another branch":                  {r.Base, ownURL, "stable", "main", false, true},
		"a tag of the tip":                {r.Base, ownURL, "v2.0.0", "main", true, true},
		"the merge moves the tip":         {r.Work, ownURL, "v2.0.0", "main", false, true},
		"a tag and its commit":            {r.Work, ownURL, "v2.0.0", tip, true, true},
		"a tag and the default branch":    {r.Work, ownURL, "v1.0.0", "HEAD", false, true},
		"a fast-forward reaches the tag":  {r.Work, ownURL, "v3.0.0", "main", false, false},
		"a branch may be the default one": {r.Work, ownURL, "HEAD", "stable", false, false},
		"the clone lacks the tag":         {r.Work, ownURL, "v9.0.0", "main", false, false},
		"no clone has the repo":           {r.Work, ownURL + "2", "v1.0.0", "main", false, false},
	} {
		isSame, isKnown := tc.side.isSameCommit(t.Context(), tc.url, tc.first, tc.second)
		if isSame != tc.isSame || isKnown != tc.isKnown {
			t.Errorf("%s: got %t, %t; want %t, %t", name, isSame, isKnown, tc.isSame, tc.isKnown)
		}
	}
}

func TestBranchesThatAChangeReaches(t *testing.T) {
	home(t)
	dir := newClone(t, ownURL, files{"a": "1"})
	git(t, dir, "branch", "behind")
	git(t, dir, "switch", "-qc", "apart")
	commit(t, dir, files{"b": "1"})
	git(t, dir, "switch", "-q", "main")
	commit(t, dir, files{"a": "2"})
	r := open(t, Options{Dir: dir, Base: "main"})
	r.Follow([]string{"main"})
	for branch, want := range map[string]bool{"main": true, "behind": true, "apart": false, "unknown": false} {
		if got := r.Work.Own(ownURL, branch); got != want {
			t.Errorf("%s: got %t, want %t", branch, got, want)
		}
	}
}
