package apps

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// finishPreview prints a preview, and returns the error that sets the exit code. The root argument is the top of
// the work tree, and failOn is nil without --fail-on.
func (o *diffOptions) finishPreview(previewed *result.Report, root string, failOn result.FailOn) error {
	if previewed.Behind != nil && !o.HumanReadable() {
		o.Warn("%s", view.Behind(previewed))
	}
	r := o.View().Preview(previewed)
	r.Subject = fmt.Sprintf("%s: the work tree against %s (%.12s)", filepath.Base(root), o.base.revision, previewed.Base)
	if failOn != nil {
		found := failOn.Found(previewed)
		isBlocking := func(f finding.Finding) bool {
			return slices.Contains(failOn, result.Harm) || slices.Contains(found, f.Rule)
		}
		r.Add(view.Accepted(previewed, group.Where(previewed.Stopping(), isBlocking)))
		if err := o.writeFailOnResult(previewed, found); err != nil {
			return err
		}
		return o.Finish(r, previewed, len(found) > 0, cli.Outcome{Text: failOnOutcome(previewed, failOn, found)})
	}
	err := o.Finish(r, previewed, false, cli.Outcome{})
	switch {
	case err != nil:
		return err
	case previewed.Differs():
		return cli.ErrFindings
	case previewed.Incomplete():
		return errors.New("the preview is incomplete, because it had to skip some apps or guess their settings; it found no difference in the rest")
	}
	return nil
}

// writeFailOnResult writes the result of --fail-on to the file that KUBECTL_APL_RESULT_FILE names, if any. The scripts in ci/ read
// it beside a report for people, which saves them a second preview with -o json.
func (o *diffOptions) writeFailOnResult(previewed *result.Report, metConditions []string) error {
	const variable = "KUBECTL_APL_RESULT_FILE"
	file := o.Getenv(variable)
	if file == "" {
		return nil
	}
	isClean := len(metConditions) == 0 && !previewed.Differs() && !previewed.Incomplete()
	fields := fmt.Sprintf("met=%s\nclean=%t\n", strings.Join(metConditions, ","), isClean)
	if err := os.WriteFile(file, []byte(fields), 0o600); err != nil {
		return fmt.Errorf("write the file of %s: %w", variable, err)
	}
	return nil
}

// failOnOutcome returns the sentence that explains the exit code under --fail-on. metConditions are the conditions of
// the flag that the preview meets.
func failOnOutcome(previewed *result.Report, failOn result.FailOn, metConditions []string) string {
	if len(metConditions) > 0 {
		return fmt.Sprintf("The check fails because of --fail-on=%s.", strings.Join(metConditions, ","))
	}
	if !previewed.Differs() && !previewed.Incomplete() {
		return "" // The run would pass without --fail-on too.
	}
	passes := "The check passes with --fail-on=" + strings.Join(failOn, ",")
	isUnknown := func(a result.App) bool { return a.Result == result.Failed || (a.Reason != "" && a.MayBeAffected()) }
	switch {
	case slices.ContainsFunc(previewed.Apps, isUnknown):
		return passes + ". However, a part of the change could not be previewed, so it may have other risks."
	case previewed.Incomplete():
		return passes + ", provided that the assumptions below are correct."
	}
	return passes + "."
}
