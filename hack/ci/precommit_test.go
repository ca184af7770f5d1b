//go:build e2e

package ci

import (
	"strings"
	"testing"
)

// publish commits a source, tags it as the release, and returns the repository.
func (m *machine) publish(list files) string {
	repo := m.t.TempDir()
	m.git(repo, "init", "--quiet", "--initial-branch=main")
	m.commit(repo, list)
	m.git(repo, "tag", "--annotate", "--message=Release", version)
	return repo
}

// hookConfig returns the manual's configuration for a repository and a revision.
func hookConfig(t *testing.T, repo, rev string) string {
	return strings.NewReplacer("https://git.example.com/example/kubectl-apl.git", "file://"+repo, "COMMIT", rev).Replace(snippet(t, "repos:"))
}

func TestPreCommit(t *testing.T) {
	t.Parallel()
	m := newMachine(t)
	values, _ := m.platform()
	config := hookConfig(t, m.publish(source(t, realRelease())), version)
	// This user has none of the inputs.
	m.commit(values, files{".pre-commit-config.yaml": config, ".apl.yaml": "inputs:\n  charts: ../missing\n  releases: ../missing.json\n"})
	m.exits(0, values, "pre-commit", "install")
	refused := func(args ...string) string {
		t.Helper()
		before := m.git(values, "rev-parse", "HEAD")
		out := m.exits(1, values, args...)
		lacks(t, out, secret)
		if m.git(values, "rev-parse", "HEAD") != before {
			t.Errorf("%q made a commit", args)
		}
		return out
	}
	leak := files{custom: "config:\n  password: " + secret + "\n"}

	write(t, values, leak)
	contains(t, refused("git", "commit", "--all", "--message=Leak"), "secret-named-key", custom)

	// The secret is still staged, although the file is clean.
	m.git(values, "add", custom)
	write(t, values, files{custom: "replicaCount: 2\n"})
	out := refused("git", "commit", "--message=Leak")
	contains(t, out, "secret-named-key")
	lacks(t, out, "Installed")

	contains(t, m.git(values, "commit", "--all", "--message=Clean"), "Passed")

	// A secret that got past the hook is found by a run on all files, and does not stop other commits.
	write(t, values, leak)
	m.git(values, "commit", "--all", "--no-verify", "--message=Leak")
	contains(t, refused("pre-commit", "run", "--all-files"), "secret-named-key")
	m.commit(values, nil)

	// Values are checked against the charts that this machine has.
	write(t, values, files{".apl.yaml": "inputs:\n  charts: ../apl-core\n", custom: "replicaCount: many\n"})
	m.git(values, "add", "--all")
	contains(t, refused("git", "commit", "--message=Typo"), "values-schema")
	m.commit(values, files{custom: "replicaCount: 3\n"})
}

func TestPreCommitChoosesReleaseOrBuild(t *testing.T) {
	t.Parallel()
	m, repo := newMachine(t).withGo(), t.TempDir()
	tool := m.publish(withProgram(source(t, pack("#!/bin/sh\necho released\n"))))
	tagged := m.git(tool, "rev-parse", "--short", "HEAD")
	later := m.commit(tool, nil)
	m.git(repo, "init", "--quiet")
	for _, c := range []struct{ rev, version, want string }{
		{version, "", "released"},
		{version, "source", "built"},
		{later, "", "built"},
		{later, version, "released"},
		{tagged, "", "released"}, // a short id makes pre-commit fetch everything
		{later[:10], "", "built"},
	} {
		m.commit(repo, files{".pre-commit-config.yaml": hookConfig(t, tool, `"`+c.rev+`"`)})
		contains(t, m.with("KUBECTL_APL_VERSION="+c.version).exits(0, repo, "pre-commit", "run", "--verbose"), "\n"+c.want)
	}
}
