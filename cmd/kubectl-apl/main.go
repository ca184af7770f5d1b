// Command kubectl-apl is the kubectl plugin "kubectl apl". It migrates an Akamai App Platform to a git layout in which
// every app is a file. Package plugin implements the commands.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	_ "github.com/kubectl-apl/kubectl-apl/internal/lib/latecollection"
	_ "github.com/kubectl-apl/kubectl-apl/internal/lib/notranslations"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// version is set with -ldflags -X. If it is empty, as after go install, the module version is used.
var version string

// completionTime is how long a shell is blocked at most while it waits for completions.
const completionTime = 2 * time.Second

func main() { os.Exit(withoutStackTrace(os.Stderr, run)) }

// withoutStackTrace returns the exit code of a run, and reports a panic in one sentence. plugin.Main recovers none, so a
// test that calls it fails on one.
func withoutStackTrace(errOut io.Writer, run func() int) (code int) {
	defer func() {
		if recovered := recover(); recovered != nil {
			p := concurrent.NewPanic(recovered)
			fmt.Fprintf(errOut, "error: a bug has stopped the command at %s (%s); please report it, with the output of kubectl apl version\n", p.Place, p.Cause())
			code = plugin.ExitFailed
		}
	}()
	return run()
}

func run() int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop)      // a second signal kills the process immediately
	klog.SetLogger(logr.Discard())    // discard client-go's log: its errors are returned too
	build, _ := debug.ReadBuildInfo() // nil if the binary has no build info
	self, _ := os.Executable()        // empty if the system does not know it
	return plugin.Main(ctx, cli.Arguments(os.Args),
		cli.Streams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr},
		cli.Env{
			Lookup: os.LookupEnv, Now: time.Now, Version: binaryVersion(build), Build: build, Executable: self, CompletionTime: completionTime,
			Registries: []string{"*"},
		})
}

func binaryVersion(build *debug.BuildInfo) string {
	switch {
	case version != "":
		return version
	case build != nil && build.Main.Version != "":
		return build.Main.Version
	}
	return "(devel)"
}
