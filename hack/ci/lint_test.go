//go:build e2e && long

package ci

import (
	"strings"
	"testing"
)

func TestShellcheck(t *testing.T) {
	t.Parallel()
	newMachine(t).exits(0, root, "sh", "-c", "shellcheck --external-sources ci/*.sh")
}

// TestActionlint checks the manual's workflow against the inputs of action.yml.
func TestActionlint(t *testing.T) {
	t.Parallel()
	m, dir := newMachine(t), t.TempDir()
	m.git(dir, "init", "--quiet")
	secondJob := "  " + strings.ReplaceAll(snippet(t, "schemas:"), "\n", "\n  ")
	workflow := strings.ReplaceAll(snippet(t, "on:")+secondJob, "example/kubectl-apl@main", "./")
	write(t, dir, files{"action.yml": read(root, "action.yml"), ".github/workflows/validate.yaml": workflow})
	m.exits(0, dir, "actionlint")
	write(t, dir, files{".github/workflows/validate.yaml": strings.Replace(workflow, "args:", "flags:", 1)})
	contains(t, m.exits(1, dir, "actionlint"), `input "flags" is not defined`)
}
