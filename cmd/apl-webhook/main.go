// Command apl-webhook is the admission webhook of kubectl-apl. It rejects custom values that violate a chart's schema,
// and Applications that list their value files in the wrong order. Package webhook implements it.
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
	"strings"
	"syscall"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"

	_ "github.com/kubectl-apl/kubectl-apl/internal/lib/notranslations"
	"github.com/kubectl-apl/kubectl-apl/webhook"
)

// version is set with -ldflags -X. If it is empty, as after go install, the module version is used.
var version string

// namespaceFile contains the namespace of the current pod.
const namespaceFile = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"

func main() { os.Exit(run(os.Args[1:], os.Stdout, os.Stderr)) }

// run returns the exit code: 0 after a shutdown signal, 1 if the server fails, and 2 for invalid arguments.
func run(args []string, out, errOut io.Writer) int {
	options := webhook.DefaultOptions()
	if info, ok := debug.ReadBuildInfo(); ok {
		options.Version = cmp.Or(version, info.Main.Version, "(devel)")
	}
	if namespace, err := os.ReadFile(namespaceFile); err == nil { // the file exists only in a pod
		options.Namespace = strings.TrimSpace(string(namespace))
	}
	flags, showVersion := newFlagSet(&options)
	flags.SetOutput(errOut)
	switch err := flags.Parse(args); {
	case errors.Is(err, pflag.ErrHelp):
		return 0
	case err != nil:
		fmt.Fprintln(errOut, "apl-webhook:", err)
		return 2
	case flags.NArg() > 0:
		fmt.Fprintf(errOut, "apl-webhook: unexpected argument %q\n", flags.Arg(0))
		return 2
	case *showVersion:
		fmt.Fprintln(out, "apl-webhook", options.Version)
		return 0
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal kills the process immediately
	if err := serve(ctx, options, errOut); err != nil {
		return 1
	}
	return 0
}

func serve(ctx context.Context, options webhook.Options, errOut io.Writer) error {
	options.Log, options.Now = webhook.NewLog(errOut), time.Now
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(clientcmd.NewDefaultClientConfigLoadingRules(), nil).ClientConfig()
	if err == nil {
		options.Config = config
		err = webhook.Run(ctx, options)
	}
	if err != nil {
		options.Log.Error("webhook failed", "error", err.Error())
	}
	return err
}
