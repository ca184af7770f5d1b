package gitlog_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

func TestRevert(t *testing.T) {
	const (
		start    = "a: 1\nb: 1\nc: 1\nd: 1\ne: 1\n"
		changeA  = "sed -i.old 's/a: 1/a: 2/' f && rm f.old"
		changeB  = "sed -i.old 's/b: 1/b: 3/' f && rm f.old"
		changeE  = "sed -i.old 's/e: 1/e: 3/' f && rm f.old"
		renamed  = "mv f g"
		onlyNewE = "a: 1 b: 1 c: 1 d: 1 e: 3"
	)
	// The undone and the later commit are shell commands. wantOld is the result with a git that has no merge-tree, if that differs.
	cases := map[string]struct{ undone, later, want, wantOld string }{
		"the last commit":              {undone: changeA, later: "touch other", want: "f=a: 1 b: 1 c: 1 d: 1 e: 1"},
		"a later line stays":           {undone: changeA, later: changeE, want: "f=" + onlyNewE},
		"also the next line":           {undone: changeA, later: changeB, want: "f=a: 1 b: 3 c: 1 d: 1 e: 1"},
		"the same line again":          {undone: changeA, later: "sed -i.old 's/a: 2/a: 3/' f && rm f.old", want: "f has a conflict"},
		"a commit that is back":        {undone: changeA, later: "git checkout -q HEAD~ -- f"},
		"an added file":                {undone: "echo new >g", later: changeE, want: "g is removed"},
		"an added file that is edited": {undone: "echo new >g", later: "echo more >>g", want: "g has a conflict"},
		"a removed file":               {undone: "rm f", later: "touch other", want: "f=a: 1 b: 1 c: 1 d: 1 e: 1"},
		"a file that has moved since":  {undone: changeA, later: renamed, want: "g=a: 1 b: 1 c: 1 d: 1 e: 1", wantOld: "f has a conflict"},
		"a move before a later line": {
			undone: renamed, later: "sed -i.old 's/e: 1/e: 3/' g && rm g.old", want: "f=" + onlyNewE + "; g is removed", wantOld: "g has a conflict",
		},
		"a mode": {undone: "git update-index --chmod=+x f && chmod +x f", later: "touch other", want: "f is not plain"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			clone := gittest.NewWith(t, map[string]string{"f": start})
			for _, script := range []string{tc.undone, tc.later} {
				shell := exec.CommandContext(t.Context(), "sh", "-c", script+" && git add -A && git commit -qm Change")
				shell.Dir, shell.Env = clone.Dir, clone.Environ()
				fixture.Check(t, shell.Run())
			}
			fixture.Same(t, "the files", revertBeforeLast(t, clone), tc.want)
			fixture.Same(t, "the work tree", clone.Git(t, "status", "--porcelain"), "")

			hideMergeTree(t)
			if tc.wantOld == "" {
				tc.wantOld = tc.want
			}
			fixture.Same(t, "with an old git", revertBeforeLast(t, clone), tc.wantOld)
		})
	}
}

// hideMergeTree puts a git into PATH that rejects merge-tree, as one before 2.38 rejects its options.
func hideMergeTree(t *testing.T) {
	dir := t.TempDir()
	script := fmt.Sprintf("#!/bin/sh\ncase \"$*\" in *merge-tree*) exit 129;; esac\nexec %q \"$@\"\n", fixture.Must(exec.LookPath("git")))
	fixture.Check(t, os.WriteFile(filepath.Join(dir, "git"), []byte(script), 0o700))
	t.Setenv("PATH", dir+string(filepath.ListSeparator)+os.Getenv("PATH"))
}

// revertBeforeLast describes the revert of the parent of HEAD.
func revertBeforeLast(t *testing.T, clone gittest.Repo) string {
	repo := fixture.Must(gitlog.Open(t.Context(), clone.Dir))
	files := fixture.Must(repo.Revert(t.Context(), fixture.Must(repo.StepOf(t.Context(), "HEAD~"))))
	for _, f := range files {
		switch {
		case f.HasConflict:
			return f.Path + " has a conflict"
		case !f.IsPlain():
			return f.Path + " is not plain"
		}
	}
	commit := fixture.Must(repo.CommitReverted(t.Context(), files))
	var parts []string
	for path := range strings.FieldsSeq(clone.Git(t, "diff", "--no-renames", "--name-only", "HEAD", commit)) {
		text, err := clone.Try(nil, "show", commit+":"+path)
		if err != nil {
			parts = append(parts, path+" is removed")
			continue
		}
		parts = append(parts, path+"="+strings.Join(strings.Fields(text), " "))
	}
	return strings.Join(parts, "; ")
}
