//go:build long

package plugin_test

import (
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

// TestScriptInOwnProcesses starts each command anew, as users do. It shows that none relies on what an earlier one has
// left in the process that they share in TestScript.
func TestScriptInOwnProcesses(t *testing.T) {
	t.Parallel()
	runScripts(t, scriptFiles(t), func(*testscript.Env) error { return nil })
}
