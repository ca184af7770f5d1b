// Command apl-controller commits what apl-operator computes to the values repo, collects submissions and publishes
// schemas. Package internal/controller implements it.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/spf13/pflag"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // kubectl's auth providers, for a kubeconfig on a laptop
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/kubectl-apl/kubectl-apl/internal/controller"
	_ "github.com/kubectl-apl/kubectl-apl/internal/lib/notranslations"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/webhook"
)

// version is set with -ldflags -X. If it is empty, as after go install, the module version is used.
var version string

func main() { os.Exit(run(os.Args[1:], os.Stdout, os.Stderr, controller.DefaultTiming(time.Now))) }

// run returns the exit code: 0 after a shutdown signal, 1 if the controller fails, and 2 for invalid arguments.
func run(args []string, out, errOut io.Writer, timing controller.Timing) int {
	f, err := parseFlags(args, errOut)
	if info, ok := debug.ReadBuildInfo(); ok {
		f.Version = cmp.Or(version, info.Main.Version, "(devel)")
	}
	switch {
	case errors.Is(err, pflag.ErrHelp):
		return 0
	case err != nil:
		fmt.Fprintln(errOut, "apl-controller:", err)
		return 2
	case f.showVersion:
		fmt.Fprintln(out, "apl-controller", f.Version)
		return 0
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal kills the process immediately
	f.Log = webhook.NewLog(errOut)
	f.Timing = timing
	f.Metrics = metrics.Registry
	if err := f.serve(ctx); err != nil {
		f.Log.Error("controller failed", "error", err.Error())
		return 1
	}
	return 0
}

func (f *flags) serve(ctx context.Context) (err error) {
	if err := setRoots(f.caDir); err != nil {
		return err
	}
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = f.kubeconfig
	overrides := &clientcmd.ConfigOverrides{CurrentContext: f.context}
	if f.Config, err = clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, overrides).ClientConfig(); err != nil {
		return fmt.Errorf("find the cluster: %s; pass --kubeconfig", urlmask.Text(err.Error()))
	}
	if f.WorkDir == "" {
		if f.WorkDir, err = os.MkdirTemp("", "apl-controller-"); err != nil {
			return fmt.Errorf("%w; pass --work-dir", err)
		}
		defer func() { err = errors.Join(err, os.RemoveAll(f.WorkDir)) }()
	}
	return controller.Run(ctx, f.Options)
}
