package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/charset"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/collect"
	"github.com/kubectl-apl/kubectl-apl/pkg/submission"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

// maxSubmission is what a ConfigMap holds, in bytes.
const maxSubmission = 1 << 20

type submitOptions struct {
	streams    Streams
	env        Env
	connection *connection

	filename string
	repo     string
	replace  bool
	dryRun   string
	output   string

	app    app.ID
	format printer.Format
}

// NewCmdSubmit returns the command kubectl apl submit.
func NewCmdSubmit(streams Streams, env Env, connection *connection) *cobra.Command {
	o := &submitOptions{streams: streams, env: env, connection: connection}
	cmd := &cobra.Command{
		Use:   "submit APP -f FILE [--repo DIR] [--replace] [--dry-run=client|server|none]",
		Short: "Submit custom values without access to git",
		Long: `Hands in the custom values of an app, APP being namespace/releaseName. The text is the app's whole new custom file.

The API server is asked first whether it would take them, and apl-webhook judges them: by what Helm reads, by the chart's schema, and
for secrets. What is wrong is shown with its line, as kubectl apl validate shows it, and nothing is handed in then. What is accepted
waits in namespace ` + submission.Namespace + ` until kubectl apl collect takes it into the values repo.

Nothing that waits there from somebody else is written over without --replace. --repo names a clone of the values repo from which the
values come: a custom file that has changed in git since is then a conflict, and is not written over.

Exit codes: 0 accepted; 1 the rules refuse the values; 2 it could not be done.`,
		Example: `  # Would these values be accepted?
  kubectl apl submit harbor/harbor -f values.custom.yaml --dry-run=server

  # Hand them in
  kubectl apl submit harbor/harbor -f values.custom.yaml

  # The object, for kubectl apply --server-side; no cluster is asked
  kubectl apl submit harbor/harbor -f - --dry-run=client -o yaml < values.custom.yaml`,
		Args:              oneApp,
		ValidArgsFunction: completeApps(repoApps(&o.repo), clusterApps(connection)).app,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(args); err != nil {
				return err
			}
			return o.run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.StringVarP(&o.filename, "filename", "f", "", `file with the custom values, or "-" for standard input`)
	f.StringVar(&o.repo, "repo", "", "clone of the values repo whose custom file the values are made from, as HEAD has it (default: what was collected last)")
	f.BoolVar(&o.replace, "replace", false, "take the place of what somebody else has handed in and nobody has collected yet")
	addClusterDryRun(cmd, &o.dryRun)
	f.StringVarP(&o.output, "output", "o", string(printer.Text), "text prints the verdict; yaml and json print the object that is handed in: "+strings.Join(submitFormats(), ", "))
	_ = cmd.MarkFlagFilename("filename", "yaml", "yml")                                                                       // fails for an unknown flag only
	_ = cmd.MarkFlagDirname("repo")                                                                                           // as above
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(submitFormats(), cobra.ShellCompDirectiveNoFileComp)) // as above
	return cmd
}

func submitFormats() []string {
	return []string{string(printer.Text), string(printer.YAML), string(printer.JSON)}
}

// complete checks the flags. It reads nothing.
func (o *submitOptions) complete(args []string) (err error) {
	if o.app, err = app.Parse(args[0]); err != nil {
		return fmt.Errorf("APP: %w", err)
	}
	if !slices.Contains(submitFormats(), o.output) {
		return fmt.Errorf("-o %q: use one of %s", o.output, strings.Join(submitFormats(), ", "))
	}
	o.format = printer.Format(o.output)
	if o.filename == "" {
		return errors.New(`name the file with the values: -f FILE, or -f - for standard input`)
	}
	return checkClusterDryRun(o.dryRun)
}

func (o *submitOptions) run(ctx context.Context) error {
	request := collect.Request{App: o.app, Replace: o.replace, DryRun: o.dryRun == string(cluster.DryRunServer)}
	var err error
	if request.Text, err = o.text(ctx); err != nil {
		return err
	}
	if request.Base, err = o.base(); err != nil {
		return err
	}
	if o.dryRun == string(cluster.DryRunClient) {
		s, faults := collect.NewSubmission(request)
		return o.show(&collect.Receipt{Object: s.ConfigMap(), Findings: faults, Refused: len(faults) > 0}, request.Text)
	}
	client, err := o.connection.client()
	if err != nil {
		return err
	}
	receipt, err := collect.Submit(ctx, client, request)
	if err != nil {
		return o.explain(receipt, err)
	}
	return o.show(receipt, request.Text)
}

// text reads the values. A file that is empty, as a command leaves it that has failed, would take all custom values away.
func (o *submitOptions) text(ctx context.Context) (string, error) {
	list, err := inputs([]string{o.filename}, o.streams.In)
	if err != nil {
		return "", err
	}
	if len(list) != 1 {
		return "", fmt.Errorf("-f %s: it holds %d files, and an app has one custom file", o.filename, len(list))
	}
	file, err := list[0].open()
	if err != nil {
		return "", fmt.Errorf("-f %s: %w", o.filename, plainPathError(err))
	}
	defer file.Close()
	data, err := io.ReadAll(io.LimitReader(interruptible{ctx, file}, maxSubmission+1))
	switch {
	case err != nil:
		return "", fmt.Errorf("-f %s: %w", o.filename, plainPathError(err))
	case len(data) > maxSubmission:
		return "", fmt.Errorf("-f %s: it has more than %d KiB, and no ConfigMap holds that", o.filename, maxSubmission>>10)
	case strings.TrimSpace(string(data)) == "":
		return "", fmt.Errorf("-f %s: it is empty; to take all custom values away, hand in a comment that says so", o.filename)
	case charset.IsUTF16(data):
		return "", fmt.Errorf("-f %s: %s", o.filename, charset.UTF16Message)
	case !utf8.Valid(data):
		return "", fmt.Errorf("-f %s: it is no UTF-8, and Helm would not read it", o.filename)
	}
	return string(data), nil
}

// base returns the digest of the app's custom file in the clone, "" without one.
func (o *submitOptions) base() (string, error) {
	if o.repo == "" {
		return "", nil
	}
	repo, err := openRepo(o.streams, o.env, o.repo)
	if err != nil {
		return "", err
	}
	return collect.Base(repo, o.app)
}
