package reconcile

import (
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const ruleUnreadable = "file-unreadable"

// readError is the failure to read one file of an app. It blocks that app, whereas any other error ends the run.
type readError struct {
	path  string
	cause error
}

func (e *readError) Error() string { return "read " + e.path + ": " + e.cause.Error() }

func (e *readError) Unwrap() error { return e.cause }

func (e *readError) finding() finding.Finding {
	return finding.Finding{Rule: ruleUnreadable, Severity: finding.Error, File: e.path,
		Message: "cannot read the file: " + e.cause.Error(), Next: "make it a regular file, and commit it"}
}

// blockIfUnreadable turns a readError into a finding that blocks the app. It returns any other error.
func (d *decision) blockIfUnreadable(err error) error {
	unreadable, ok := errors.AsType[*readError](err)
	if !ok {
		return err
	}
	d.add(unreadable.finding())
	return nil
}

// readOrFollow reads a file that the plan will not change, and that may therefore be a committed link.
func (p *planner) readOrFollow(path string) (data []byte, found bool, err error) {
	data, found, err = inventory.ReadOrFollow(p.in.Repo, path)
	if err != nil {
		return nil, false, &readError{path, err}
	}
	return data, found, nil
}

// checkUserFiles blocks an update while the app's custom file or its file in env/apps is invalid. Nobody could then
// tell whether the overrides still fit.
func (d *decision) checkUserFiles() error {
	if d.Action != Update && d.Action != Add {
		return nil
	}
	_, err := rawvalues.Read(d.id, d.readOrFollow)
	if _, unreadable := errors.AsType[*readError](err); unreadable {
		return err
	}
	if err != nil {
		d.add(valuesinput.Unreadable(err, "fix the file so that its _rawValues can be checked"))
	}
	file := layout.CustomFile(d.id)
	text, _, err := d.readOrFollow(file)
	if err != nil {
		return err
	}
	if _, encrypted := valuesinput.Encrypted(file, text); encrypted {
		return nil // planCustom has warned of it
	}
	if _, err := d.in.Config.Helm.Parse(file, text); err != nil {
		d.add(valuesinput.Unreadable(err, "correct the file; until you do, Argo CD cannot render the app"))
	}
	return nil
}
