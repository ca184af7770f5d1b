//go:build e2e

package ci

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestActionNamesTheTargetBranch checks the flags that diff gets in each kind of clone, and that the refs stay as they were.
func TestActionNamesTheTargetBranch(t *testing.T) {
	t.Parallel()
	outer := newMachine(t)
	values, _ := outer.platform()
	pr := outer.propose(values, files{custom: "config:\n  motto: one\n"})
	const named = "--base=origin/main --merge-base --fail-on=harm -o"
	for name, c := range map[string]struct {
		commit string
		depth  int
		git    []string // a command to run in the clone
		want   string
	}{
		"the merge":                     {commit: pr.merge, depth: 2, want: named},
		"the merge, without its parent": {commit: pr.merge, depth: 1, want: named},
		"an old state of the target":    {commit: pr.merge, want: named},
		"the branch, behind its target": {commit: pr.head, git: []string{"update-ref", "refs/remotes/origin/main", pr.base}, want: named},
		"a tag that hides the target":   {commit: pr.merge, depth: 2, git: []string{"tag", "origin/main"}, want: "--base=" + pr.base + " --merge-base=false"},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJob(newMachine(t), startAPI(t), pr, files{"args": "--fetch", "validate": "false"})
			j.workspace = t.TempDir()
			j.checkout(j.workspace, values, c.commit, c.depth)
			if c.git != nil {
				j.git(j.workspace, c.git...)
			}
			arguments := filepath.Join(t.TempDir(), "arguments")
			program := []string{"#!/bin/sh", `echo "$@" >'` + arguments + `'`, `exec '` + must(exec.LookPath("kubectl-apl")) + `' "$@"`}
			j.source = source(t, pack(strings.Join(program, "\n")))

			refs := j.git(j.workspace, "for-each-ref")
			summary := j.ends(true).summary
			contains(t, read(arguments), c.want)
			contains(t, summary, "1 changed")
			lacks(t, summary, "wiki", "behind")
			if after := j.git(j.workspace, "for-each-ref"); after != refs {
				t.Errorf("the refs went from\n%s\nto\n%s", refs, after)
			}
		})
	}
}
