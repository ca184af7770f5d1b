package plugin_test

import (
	"context"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// This file holds each edit of a script to the CI job: what an edit commits without consent passes that job, and what it asks about
// fails the job.

// scriptEdit is an edit without consent that a script is about to run, in a clone without changes.
type scriptEdit struct {
	ts      *testscript.TestScript
	process *sharedProcess
	args    []string
	// dir is a folder of the clone, and head its commit before the edit.
	dir, head string
}

var (
	// givesConsent matches the flags that accept a finding, or keep the edit from being committed as it is checked.
	givesConsent = regexp.MustCompile(`^(-y|--(yes|accept-data-loss|allow-immutable|no-commit|dry-run|push|wait)\b)`)
	// findsApps matches the flags of an edit that the job needs too.
	findsApps = regexp.MustCompile(`^(-f|--(repo|repo-map|filename|charts|charts-cache|schema-dir|helm|argocd-version|kube-version|api-versions))(=|$)`)
	// neededConsent matches the advice of an edit that nobody could be asked about.
	neededConsent = regexp.MustCompile(`to write it anyway, run the same command with (.*)`)
)

// beforeEdit returns nil unless the arguments are those of such an edit.
func beforeEdit(ts *testscript.TestScript, args []string) *scriptEdit {
	process, shares := ts.Value(sharedProcessKey{}).(*sharedProcess)
	isEdit := len(args) > 0 && slices.Contains([]string{"values", "set", "patch", "undo"}, args[0]) && slices.Contains(args, "--write")
	if !shares || !isEdit || slices.ContainsFunc(args, givesConsent.MatchString) {
		return nil
	}
	e := &scriptEdit{ts: ts, process: process, args: args, dir: ts.MkAbs(".")}
	if at := slices.Index(args, "--repo"); at >= 0 {
		e.dir = ts.MkAbs(args[at+1])
	}
	changes, errStatus := e.git("status", "--porcelain")
	head, errHead := e.git("rev-parse", "HEAD")
	if errStatus != nil || errHead != nil || changes != "" {
		return nil
	}
	e.head = head
	return e
}

func (e *scriptEdit) git(args ...string) (string, error) {
	cmd := exec.CommandContext(context.Background(), "git", append([]string{"-C", e.dir}, args...)...)
	cmd.Env = []string{"HOME=" + e.ts.Getenv("HOME"), "GIT_CONFIG_NOSYSTEM=1"}
	out, err := cmd.Output()
	return strings.TrimSpace(string(out)), err
}

// holdToJob compares the outcome of the edit with that of the job. It leaves the clone as the edit has left it.
func (e *scriptEdit) holdToJob(got outcome) {
	if e == nil || e.process.cmd == nil {
		return
	}
	consent := neededConsent.FindStringSubmatch(got.out)
	head, _ := e.git("rev-parse", "HEAD")
	switch {
	case got.code == plugin.ExitDone && head != e.head:
		e.runJob(plugin.ExitDone)
	case got.code == plugin.ExitFinding && consent != nil:
		forced := e.run(slices.Concat(e.args, strings.Fields(consent[1]), []string{"--no-commit"}))
		if forced.code != plugin.ExitDone {
			e.ts.Fatalf("with %s, the edit fails:\n%s%s", consent[1], forced.errOut, forced.out)
		}
		e.runJob(plugin.ExitFinding)
		_, err := e.git("stash", "--quiet", "--include-untracked")
		e.ts.Check(err)
	}
}

// runJob runs the preview of the job, on the work tree.
func (e *scriptEdit) runJob(want int) {
	job := []string{"diff", "--base", e.head, "--fail-on", "harm"}
	for i, arg := range e.args {
		switch {
		case arg == "--fetch", findsApps.MatchString(arg) && strings.Contains(arg, "="):
			job = append(job, arg)
		case findsApps.MatchString(arg):
			job = append(job, arg, e.args[i+1])
		}
	}
	if got := e.run(job); got.code != want {
		e.ts.Fatalf("the CI job disagrees with the edit: %s exits %d:\n%s%s", strings.Join(job, " "), got.code, got.errOut, got.out)
	}
}

func (e *scriptEdit) run(args []string) outcome {
	got, err := e.process.run(e.process.cmd.Env, sharedCommand{Dir: e.ts.MkAbs("."), Args: args})
	e.ts.Check(err)
	return got
}
