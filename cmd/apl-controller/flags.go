package main

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/controller"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
)

type flags struct {
	controller.Options
	kubeconfig, context string
	caDir               string
	showVersion         bool
}

func parseFlags(args []string, errOut io.Writer) (*flags, error) {
	f, set := &flags{}, pflag.NewFlagSet("apl-controller", pflag.ContinueOnError)
	set.SortFlags = false
	set.SetOutput(errOut)
	set.BoolVar(&f.DryRun, "dry-run", false, "only log what would be committed")
	set.BoolVar(&f.MoveNew, "move-new", false, "migrate platform apps that are still inline")
	secret := set.String("git-secret", "apl-secrets/apl-git-config", "Secret with the values repo's address and credentials")
	set.StringVar(&f.GitURL, "git-url", "", "URL of the values repo (default: the Secret's repoUrl)")
	set.StringVar(&f.ChartLogins, "chart-logins", "", "folder with logins for private charts: .git-credentials, repositories.yaml, config.json")
	set.StringVar(&f.caDir, "ca-dir", "", "folder with PEM certificates to trust besides the system's roots")
	set.StringVar(&f.kubeconfig, "kubeconfig", "", "kubeconfig file (default: KUBECONFIG, or the pod's service account)")
	set.StringVar(&f.context, "context", "", "kubeconfig context")
	set.StringVar(&f.Namespace, "namespace", controllerstatus.Namespace, "namespace of the controller's Lease and ConfigMap")
	set.StringVar(&f.WebhookNamespace, "webhook-namespace", catalog.Namespace, "namespace to publish schemas in")
	set.StringVar(&f.RootApp, "root-app", argocd.RootApp, "Application that syncs the Application files")
	set.StringVar(&f.WorkDir, "work-dir", "", "folder for the clone and fetched charts (default: a temporary one)")
	set.DurationVar(&f.Poll, "poll", 5*time.Second, "how often to check for commits and submissions")
	set.DurationVar(&f.QuietPeriod, "quiet-period", 2*time.Second, "how long apl-operator must not have written before a commit")
	set.DurationVar(&f.PauseLimit, "pause-limit", pause.Limit, "how long an app may be paused for its new chart; 0 pauses none")
	set.BoolVar(&f.LeaderElect, "leader-elect", true, "work only while holding the Lease")
	set.DurationVar(&f.LeaseDuration, "lease-duration", 15*time.Second, "how long another replica waits for a dead leader")
	set.StringVar(&f.HealthAddress, "health-address", ":8081", "address of /healthz and /readyz; 0 for none")
	set.StringVar(&f.MetricsAddress, "metrics-address", ":8080", "address of /metrics; 0 for none")
	set.BoolVar(&f.showVersion, "version", false, "print the version and exit")
	err := set.Parse(args)
	f.GitSecret.Namespace, f.GitSecret.Name, _ = strings.Cut(*secret, "/")
	switch {
	case err != nil:
	case set.NArg() > 0:
		err = fmt.Errorf("unexpected argument %q", urlmask.Text(set.Arg(0)))
	case f.GitSecret.Namespace == "" || f.GitSecret.Name == "":
		err = errors.New("--git-secret takes NAMESPACE/NAME")
	case f.Poll <= 0 || f.QuietPeriod <= 0:
		err = errors.New("--poll and --quiet-period must be greater than 0")
	case f.PauseLimit < 0:
		err = errors.New("--pause-limit must not be negative")
	case f.LeaseDuration < time.Second:
		err = errors.New("--lease-duration must be at least 1s")
	}
	return f, err
}
