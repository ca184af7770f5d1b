package plugin

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
)

// finishPreview prints a preview, and returns the error that sets the exit code. The root argument is the top of
// the work tree, and failOn is nil without --fail-on.
func (o *diffOptions) finishPreview(result *preview.Report, root string, failOn preview.FailOn) error {
	if result.Behind != nil && !o.humanReadable() {
		o.warn("%s", view.Behind(result))
	}
	r := o.view().Preview(result)
	r.Subject = fmt.Sprintf("%s: the work tree against %s (%.12s)", filepath.Base(root), o.base.revision, result.Base)
	r.Failed = r.Failed || result.Incomplete()
	if failOn != nil {
		found := failOn.Found(result)
		return o.finish(r, result, len(found) > 0, outcome{text: failOnOutcome(result, failOn, found)})
	}
	switch err := o.finish(r, result, false, outcome{}); {
	case err != nil:
		return err
	case result.Differs():
		return errFindings
	case result.Incomplete():
		return errors.New("no difference was found, but the change can affect apps that were not compared, or only under an assumption")
	}
	return nil
}

// failOnOutcome explains the exit code. It returns "" if the code would be 0 without --fail-on too. The scripts in ci/
// tell these two kinds of success apart by the words "Passes --fail-on".
func failOnOutcome(result *preview.Report, failOn preview.FailOn, found []string) string {
	if len(found) > 0 {
		return fmt.Sprintf("Fails --fail-on %s.", strings.Join(found, ","))
	}
	if !result.Differs() && !result.Incomplete() {
		return ""
	}
	passes := "Passes --fail-on " + strings.Join(failOn, ",")
	failed := slices.ContainsFunc(result.Apps, func(a preview.App) bool { return a.Result == preview.Failed })
	if failed || result.Incomplete() {
		return passes + ", but the risks of what failed or was not compared are unknown."
	}
	return passes + "."
}
