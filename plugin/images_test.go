package plugin_test

import (
	"github.com/rogpeppe/go-internal/testscript"

	"github.com/kubectl-apl/kubectl-apl/internal/test/imageserver"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// startRegistry starts a registry with the images of its arguments, and puts its host into $REGISTRY. The plugin asks no other.
func startRegistry(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) > 0, "registry IMAGE...")
	server := imageserver.Start(0, args...)
	ts.Defer(server.Close)
	ts.Setenv("REGISTRY", server.Host)
	ts.Setenv(cli.RegistriesVariable, server.Host)
}
