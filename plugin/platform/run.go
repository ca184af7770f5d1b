package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/run"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// ExitCodeError makes Main return the exit code of a job.
type ExitCodeError int

func (e ExitCodeError) Error() string { return fmt.Sprint("exit code ", int(e)) }

// exitInterrupted is the exit code that shells use for Ctrl-C.
const exitInterrupted = 130

type runOptions struct {
	cli.Command
	image, runbook, account string
	variables, parameters   []string
	user                    int64
	timeout, startTimeout   time.Duration
}

// NewCmdRun returns the command kubectl apl run.
func NewCmdRun(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &runOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "run INSTANCE --image IMAGE -- COMMAND...\n  kubectl apl run INSTANCE --runbook NAME",
		Short: "Run a command or a runbook as an Operation",
		Long: `Creates an Operation on an ApplicationInstance in the namespace given with -n,
streams its log, and exits with its exit code. Ctrl-C stops the Operation. The
arguments are not interpreted by a shell.`,
		Example: `  # Run a command
  kubectl apl run cluster-ops -n ops --image busybox -- df -h

  # Run a WorkflowTemplate
  kubectl apl run cluster-ops -n ops --runbook rotate-certs --param zone=east`,
		ValidArgsFunction: o.completeInstance,
	})
	f.StringVar(&o.image, "image", "", "container image of the command")
	f.StringArrayVar(&o.variables, "env", nil, "environment variable as NAME=VALUE, which is stored in the Operation")
	f.Int64Var(&o.user, "run-as-user", 0, "user ID (default: the image's user, or 65532 in a restricted namespace)")
	f.DurationVar(&o.timeout, "timeout", 0, "stop the command after this long; 0 means no limit")
	f.StringVar(&o.runbook, "runbook", "", "WorkflowTemplate to run")
	f.StringArrayVar(&o.parameters, "param", nil, "NAME=VALUE for the runbook")
	f.StringVar(&o.account, "service-account", "", "service account to run as (default "+instances.DefaultServiceAccount+")")
	f.DurationVar(&o.startTimeout, "start-timeout", 5*time.Minute, "how long to wait for the Operation to start")
	f.AddDryRun("server")
	f.Output("yaml", "json")
	f.Lookup("output").Usage = "format of a dry run's Operation: yaml, json"
	return o.Cmd
}

func (o *runOptions) namespace() string {
	name, _, _ := o.Connection.Flags.ToRawKubeConfigLoader().Namespace() // a bad kubeconfig is reported later
	return cmp.Or(name, *o.Connection.Flags.Namespace, "default")
}

func (o *runOptions) completeInstance(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return o.Connection.CompleteObjects(cmd, word, path.Dir(apps.APIVersion), apps.Kind, o.namespace())
}

// escapeDollars keeps the kubelet from expanding $(NAME) and $$ in an argument or a variable.
func escapeDollars(text string) string {
	if strings.Contains(text, "$(") || strings.Contains(text, "$$") {
		return strings.ReplaceAll(text, "$", "$$")
	}
	return text
}

func (o *runOptions) operation(instance string, command []string) (*ops.Operation, error) {
	parameters := map[string]any{}
	for _, pair := range slices.Concat(o.variables, o.parameters) {
		name, value, ok := strings.Cut(pair, "=")
		if !ok || name == "" {
			return nil, errors.New("--env and --param take NAME=VALUE")
		}
		if o.runbook != "" {
			values.Put(parameters, values.Path{}.Key("workflowTemplateParameters").Key(name), value)
		} else {
			values.Put(parameters, values.Path{}.Key("env").Key(name), escapeDollars(value))
		}
	}
	for name, value := range map[string]string{"image": o.image, "workflowTemplate": o.runbook, "serviceAccountName": o.account} {
		if value != "" {
			parameters[name] = value
		}
	}
	for i := range command {
		command[i] = escapeDollars(command[i])
	}
	if len(command) > 0 {
		parameters["command"] = command
	}
	if o.Cmd.Flags().Changed("run-as-user") {
		parameters["runAsUser"] = o.user
	}
	if o.timeout != 0 {
		parameters["activeDeadlineSeconds"] = int64(math.Ceil(o.timeout.Seconds()))
	}
	operation := &ops.Operation{
		APIVersion: ops.APIVersion, Kind: ops.Kind,
		GenerateName: instance + "-", Namespace: o.namespace(),
		Spec: ops.Spec{
			TargetRef: ops.TargetRef{APIVersion: apps.APIVersion, Kind: apps.Kind, Name: instance},
			Type:      ops.RunCommand, Engine: "job", Parameters: &runtime.RawExtension{Raw: []byte(phrase.JSON(parameters))},
		},
	}
	if o.runbook != "" {
		operation.Spec.Type, operation.Spec.Engine = ops.Runbook, "workflow"
	}
	if _, problems := instances.CheckOperation(operation); problems.Errors() != "" {
		return nil, errors.New(problems.Errors())
	}
	return operation, nil
}

func (o *runOptions) run(ctx context.Context, args []string) error {
	switch dash := o.Cmd.ArgsLenAtDash(); {
	case dash != 1 && (dash >= 0 || len(args) != 1):
		return finding.Errorf("expected one INSTANCE, and the command after --; see %s", finding.Command("kubectl apl run --help"))
	case o.image == "" && (o.runbook == "" || len(args) > 1):
		return errors.New("pass --image with a command, or --runbook without one")
	case o.Cmd.Flags().Changed("output") && !o.Dry():
		return errors.New("--output needs --dry-run; a real run prints the log")
	case o.startTimeout <= 0:
		return errors.New("--start-timeout must be greater than 0")
	}
	operation, err := o.operation(args[0], args[1:])
	if err = cmp.Or(o.Excludes("runbook", "image", "env", "timeout", "run-as-user"), o.OnlyWith("runbook", "param"), err); err != nil {
		return err
	}
	runner := &run.Runner{Now: o.Env.Now, Log: o.Streams.Out, Say: func(text string) { o.LogStep(text) }, StartTimeout: o.startTimeout}
	if o.DryRun != cluster.DryRunClient {
		config, err := o.Connection.Config()
		if err != nil {
			return err
		}
		runner.RequestTimeout, config.Timeout = config.Timeout, 0 // a client timeout would cut off the log
		if runner.Client, err = kubernetes.NewForConfig(config); err != nil {
			return err
		}
		if err := runner.Create(ctx, operation, o.Dry()); err != nil {
			return err
		}
	}
	if operation.ManagedFields = nil; o.Dry() {
		return o.Finish(&report.Report{}, operation, false, cli.Outcome{Text: "Dry run: nothing was written."})
	}
	return o.follow(ctx, runner, operation)
}

// follow streams the job's log to standard output, and returns a non-zero exit code as an exitCodeError.
func (o *runOptions) follow(ctx context.Context, runner *run.Runner, operation *ops.Operation) error {
	o.LogStep("created operation " + operation.Name + " in namespace " + operation.Namespace)
	switch code, err := runner.Follow(ctx); {
	case err != nil && ctx.Err() != nil:
		o.PrintMessage(finding.MessageOf(err).Map(finding.Visible))
		return ExitCodeError(exitInterrupted)
	case code != 0:
		why := cmp.Or(meta.FindStatusCondition(operation.Status.Conditions, ops.Failed), &metav1.Condition{})
		o.PrintStderr(&report.Report{Verdict: fmt.Sprintf("%s with exit code %d.", operation.Status.Phase, code), Failed: true, Outcome: why.Message})
		return ExitCodeError(code)
	default:
		return err
	}
}
