//go:build e2e && long

package ci

import (
	"path/filepath"
	"testing"
)

// The build has the flags of make, so it only links. The check is the manual's line for other systems.
func TestInstallBuildsThisSource(t *testing.T) {
	t.Parallel()
	m, dir := newMachine(t), t.TempDir()
	values, _ := m.platform()
	m.withGo().with("GOOS=plan9").exits(0, values, must(filepath.Abs(root+"/ci/install.sh")), dir)

	const line = "kubectl-apl validate --repo values --charts apl-core -o junit > validate.xml"
	contains(t, read(root, "docs/guide/ci.md"), line)
	m.with("PATH="+dir).exits(0, filepath.Dir(values), "sh", "-c", line)
	contains(t, read(values, "../validate.xml"), `failures="0"`)
}
