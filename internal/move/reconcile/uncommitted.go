package reconcile

import (
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// planUncommittedChart commits an Application file that an earlier run left in the work tree. To detect that case,
// it applies the update to the file in HEAD and compares the result with the work tree.
func (d *decision) planUncommittedChart() error {
	if d.options.WorkTree || len(d.changes) > 0 && d.changes[len(d.changes)-1].Path == d.file.path {
		return nil
	}
	head, found, err := d.in.Repo.HeadFile(d.file.path)
	if err != nil {
		return &readError{d.file.path, err}
	}
	if !found || yamltext.SameText(head, d.file.text) {
		return nil
	}
	text, _, err := d.updated(head)
	if err != nil {
		return nil //nolint:nilerr // no run has made the work tree's file from that one
	}
	moved, _ := d.withValuesRepo(text) // nil if the file cannot follow
	if yamltext.SameText(text, d.file.text) || yamltext.SameText(moved, d.file.text) && !yamltext.SameText(text, head) {
		d.write(d.file.path, d.file.text, d.file.text, reasonUncommitted)
	}
	return nil
}

// planUncommittedValues commits managed values that an earlier run left in the work tree.
func (d *decision) planUncommittedValues(path string, existing []byte) error {
	if d.options.WorkTree {
		return nil
	}
	head, found, err := d.in.Repo.HeadFile(path)
	if err != nil {
		return &readError{path, err}
	}
	body, now, _ := valuefile.ReadManaged(existing)
	before, was, intact := valuefile.ReadManaged(head)
	if !found || !intact || !yamltext.SameText(before, body) {
		d.inputs = was.Changed(now)
		d.write(path, existing, existing, reasonUncommitted)
	}
	return nil
}

// scanUncommitted scans a user's uncommitted file, and blocks the app if the file has secrets or is invalid.
func (d *decision) scanUncommitted(path string, text []byte) {
	doc, err := valuesinput.Parse(path, text)
	if err != nil {
		d.block("values-parse", err.Error(), "fix it, or commit it yourself")
		return
	}
	for _, f := range d.scanner.Values(d.id, path, doc, 0) {
		d.add(f)
	}
}
