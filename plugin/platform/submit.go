package platform

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/collect"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// maxSubmission is the size limit of a ConfigMap, in bytes.
const maxSubmission = 1 << 20

type submitOptions struct {
	cli.Command
	filename string
	current  bool
	request  collect.Request

	file     string // the content of the file, with the comment that names its base
	baseLine int    // the line of that comment, or 0
	fileBase string // the digest in that comment, or ""
}

// NewCmdSubmit returns the command kubectl apl submit.
func NewCmdSubmit(streams cli.Streams, env cli.Env, connection *cli.Connection) *cobra.Command {
	o := &submitOptions{Command: cli.NewCommand(streams, env, connection)}
	f := o.Define(o.run, &cobra.Command{
		Use:   "submit APP (--current | -f FILE [--wait])",
		Short: "Submit custom values without access to git",
		Long: `Sends an app's complete custom values file to the cluster. apl-controller or
kubectl apl collect then commits the file. Exits 1 if the values are rejected or
conflict with git.`,
		Example: `  # Download the current custom values file
  kubectl apl submit harbor/harbor --current > values.custom.yaml

  # Submit the file after editing it, and wait for the commit
  kubectl apl submit harbor/harbor -f values.custom.yaml --wait`,
		Args:              cli.ExactArgs("APP"),
		ValidArgsFunction: cli.CompleteApps(cli.RepoApps(&o.Repo.Dir), cli.ClusterApps(connection)).App,
	})
	f.StringVarP(&o.filename, "filename", "f", "", "file with the custom values, or -")
	_ = o.Cmd.MarkFlagFilename("filename", "yaml", "yml") // the flag exists
	f.BoolVar(&o.current, "current", false, "print the app's current custom values file, with its version in a comment")
	f.Mark(cli.ExcludesRepo, "current")
	f.Bool("wait", false, "wait until the values are committed or rejected")
	f.Duration("timeout", cli.WaitTime, "with --wait, how long to wait")
	f.Dir(&o.Repo.Dir, "repo", "clone that the values are based on, if you did not use --current")
	f.BoolVar(&o.request.Replace, "replace", false, "replace someone else's pending submission")
	f.AddDryRun("server")
	f.Output("text", "yaml", "json", "wide")
	return o.Cmd
}

func (o *submitOptions) run(ctx context.Context, args []string) (err error) {
	ids, err := cli.AppIDs(ctx, "APP", args, cli.RepoApps(&o.Repo.Dir), cli.ClusterApps(o.Connection))
	if err != nil {
		return err
	}
	o.request.App = ids[0]
	err = cmp.Or(o.Excludes("current", "filename", "repo", "replace", "wait", "dry-run", "output"),
		o.Excludes("wait", "dry-run"), o.OnlyWith("wait", "timeout"))
	switch {
	case err != nil:
		return err
	case o.WaitTimeout() < 0:
		return errors.New("--timeout must not be negative")
	case o.current:
		return o.printCurrent(ctx)
	case o.filename == "":
		return errors.New("missing -f; pass the file with the values, or - for standard input")
	}
	if err := cli.EachInput(ctx, "-f", []string{o.filename}, o.Streams.In, o.readValues); err != nil {
		return err
	}
	o.request.Text, o.fileBase, o.baseLine = submission.CutBaseLine(o.file)
	o.request.Base = o.fileBase
	if o.fileBase == "" && o.Repo.Dir != "" { // The clone's HEAD may be newer than the version that a file names.
		repo, err := o.OpenRepo()
		if err != nil {
			return err
		}
		o.request.Base, err = collect.Base(repo, o.request.App)
		if err != nil {
			return err
		}
	}
	if o.DryRun == cluster.DryRunClient {
		return o.show(collect.Prepare(o.request), nil)
	}
	return o.submit(ctx)
}

// submit sends the values to the cluster and reports the result. With --wait, it first waits until the values are
// committed or refused.
func (o *submitOptions) submit(ctx context.Context) error {
	client, err := o.Connection.Client()
	if err != nil {
		return err
	}
	sent := o.sentRecord(client, o.fileBase)
	if o.fileBase != "" || o.request.Base == "" { // A base from --repo is newer than any earlier submission.
		o.request.Continues = sent.digestOf(o.filename)
	}
	o.request.DryRun = o.Dry()
	receipt, err := collect.Submit(ctx, client, o.request)
	if err != nil {
		return o.withNextStep(receipt, err)
	}
	if receipt.Refused || o.Dry() {
		return o.show(receipt, nil)
	}
	sent.save(o.filename, o.request.Text)
	if !o.Has("wait") {
		return o.show(receipt, nil)
	}
	o.Streams.Progress("waiting for the commit", 0, 0)
	collected, err := move.AwaitOutcome(ctx, client, receipt.Object, o.WaitTimeout())
	if err != nil {
		o.warnAbout(receipt)
		return err
	}
	return o.show(receipt, collected)
}

// readValues reads the file of -f. It refuses an empty file, which is usually the output of a failed command and would
// remove all custom values.
func (o *submitOptions) readValues(name string, r io.Reader) error {
	switch data, err := io.ReadAll(io.LimitReader(r, maxSubmission+1)); {
	case err != nil:
		return fmt.Errorf("-f %s: %w", name, repotree.WithoutPath(err))
	case o.file != "":
		return errors.New("-f names a folder with several files; pass the app's one custom file")
	case len(data) > maxSubmission:
		return fmt.Errorf("-f %s: larger than the %d KiB that a ConfigMap holds", name, maxSubmission>>10)
	case strings.TrimSpace(string(data)) == "":
		return fmt.Errorf("-f %s: it is empty; to remove all custom values, submit a file with only a comment", name)
	case yamltext.CheckUTF8(data) != nil:
		return fmt.Errorf("-f %s: %w", name, yamltext.CheckUTF8(data))
	case strings.Contains(string(data), "\u0085"): // a server-side apply reads it as a line break, and folds it
		return fmt.Errorf("-f %s: it has the control character U+0085, which the cluster would alter; remove it", name)
	default:
		o.file, o.filename = string(data), name
		return nil
	}
}

// show prints the report of a submission. receipt is the answer to submitting the values. collected says whether the
// values were then committed to git; it is nil without --wait.
func (o *submitOptions) show(receipt *collect.Receipt, collected *move.Outcome) error {
	findings := slices.Clone(receipt.Findings)
	if collected != nil {
		findings = append(collected.Findings, findings...)
	}
	for i, f := range findings {
		if f.File != submission.Key {
			continue
		}
		findings[i].File = o.filename
		if o.baseLine > 0 && f.Line >= o.baseLine { // The submitted text lacks that line.
			findings[i].Line++
		}
	}
	name := o.request.App.String()
	hadPending := receipt.Before != nil && receipt.Before.Collected == ""
	verdict, ending := "Accepted: the values of "+name+".", cli.Outcome{Text: "Dry run: nothing was submitted.", Next: cli.RunForReal}
	switch {
	case receipt.Refused:
		verdict, ending = "Refused: the values of "+name+".", cli.Outcome{Text: "Nothing was submitted.", Next: cli.RunAgain}
	case o.DryRun == cluster.DryRunClient:
		verdict = "Not validated: the values of " + name + ". --dry-run=server validates them."
	case !o.Dry():
		ending = cli.Outcome{Text: "Submitted.", Next: "apl-controller commits it, or someone with access to git runs: " +
			finding.Command("kubectl apl collect").ForOthers()}
	}
	if !receipt.Refused {
		o.warnAbout(receipt)
		if hadPending && o.Dry() {
			o.Warn("there is a pending submission%s; unless it is yours, you will need --replace", submittedBy(receipt.Before))
		} else if hadPending {
			ending.Text = "Submitted, replacing a pending submission" + submittedBy(receipt.Before) + "."
		}
	}
	isRejected := collected != nil && collected.Commit == ""
	failed := receipt.Refused || isRejected
	switch {
	case collected == nil: // without --wait, the verdict above stands
	case failed:
		verdict, ending = "Not committed: the values of "+name+".", cli.Outcome{Next: cli.RunAgain}
	default:
		ending = cli.Outcome{Text: fmt.Sprintf("Committed as %.10s.", collected.Commit)}
	}
	excerpts := check.NewExcerpts(func(string) ([]byte, error) { return []byte(o.file), nil }, secret.New())
	r := &report.Report{Verdict: verdict, Groups: report.NonEmpty(report.Group{Findings: findings}), Excerpt: excerpts.Line}
	o.FindingsToStderr(findings)
	return o.Finish(r, cli.PrintFunc(func(w io.Writer) error {
		if failed {
			return nil
		}
		tree, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(receipt.Object) // a built-in type always converts
		return cli.PrintData(w, o.Format, tree)
	}), failed, ending)
}

// warnAbout prints the warnings for a submission. One says that apl-webhook has not validated it. The other says
// that the base is unknown. The base is the version of the custom file that the user started from.
func (o *submitOptions) warnAbout(r *collect.Receipt) {
	if o.DryRun == cluster.DryRunClient {
		return
	}
	if !r.Validated {
		o.Warn("not validated: apl-webhook is not installed, or does not enforce its rules; the values are validated when they are collected")
	}
	if r.Object.Annotations[submission.BaseAnnotation] == "" {
		o.Warn("the base of these values is unknown, so they can replace only a custom file without values; start from %s",
			finding.Command("kubectl apl submit", o.request.App.String(), "--current"))
	}
}

func submittedBy(s *submission.Submission) string {
	if s.By == "" {
		return ""
	}
	return " by " + collect.Person(s.By)
}

// withNextStep turns an error of collect.Submit into a message that tells the user what to do. It returns an error that
// it does not know unchanged.
func (o *submitOptions) withNextStep(r *collect.Receipt, err error) error {
	id := o.request.App
	get := finding.Command("kubectl get configmap", submission.NameFor(id), "-n", submission.Namespace, "-o", "yaml")
	switch {
	case errors.Is(err, collect.ErrWaiting):
		return finding.Errorf("%s has a pending submission%s; read it with %s, then have it collected or use --replace", id, submittedBy(r.Before), get)
	case errors.Is(err, cluster.ErrChanged):
		return finding.Errorf("the submission for %s has just changed; read it with %s, then try again", id, get)
	case errors.Is(err, cluster.ErrNotFound):
		return fmt.Errorf("namespace %s not found; install apl-webhook, or check --context", submission.Namespace)
	case errors.Is(err, cluster.ErrForbidden):
		return fmt.Errorf("%w; Role apl-submitter, which is installed with apl-webhook, allows it", err)
	case errors.Is(err, cluster.ErrWebhook):
		return finding.Errorf("%w; nothing was submitted; check %s, then try again", err, finding.Command("kubectl get pods -n apl-webhook"))
	}
	return err
}
