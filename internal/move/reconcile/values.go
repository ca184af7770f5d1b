package reconcile

import (
	"context"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// planValues brings both value files up to date.
func (d *decision) planValues(ctx context.Context) error {
	doc, problem := valuesinput.Managed(d.in.Managed.Read(d.id))
	if doc == nil {
		d.add(problem)
		return nil
	}
	inputs := valuefile.Inputs{Version: d.version, Settings: d.settings}
	if d.applied == nil {
		inputs.Release = valuefile.Digest(d.release.Entry())
	}
	if err := d.planManaged(ctx, doc, inputs); err != nil {
		return err
	}
	return d.planCustom()
}

// planCustom makes sure that the custom file exists and is committed. Only followOverrides changes an existing file.
func (d *decision) planCustom() error {
	path := layout.CustomFile(d.id)
	existing, found, err := d.readOrFollow(path)
	if err != nil {
		return err
	}
	if !found {
		return d.newCustom(path)
	}
	if f, encrypted := valuesinput.Encrypted(path, existing); encrypted {
		f.Severity = finding.Warning // only a warning, because the file is not changed
		d.add(f)
	}
	committed, err := d.inHead(path)
	if err == nil && !committed {
		d.scanUncommitted(path, existing)
		d.write(path, existing, existing, reasonUncommitted)
	}
	return err
}

// newCustom writes an empty custom file, but blocks the app if the old file seems to have been renamed. A missing file
// only stops the sync, whereas an empty file would make Argo CD sync the app without its overrides.
func (d *decision) newCustom(file string) error {
	siblings, err := d.in.Repo.List(path.Dir(file))
	if other := inventory.RenamedValueFile(file, siblings); other != "" {
		d.block("value-file-missing", file+" is missing, and "+other+" may hold its overrides", "rename that file, or remove it")
		return nil
	}
	d.write(file, nil, valuefile.Custom(nil), reasonMissing)
	return err
}

// planManaged writes the managed file if its values differ from those in the repo.
func (d *decision) planManaged(ctx context.Context, computed *values.Document, inputs valuefile.Inputs) error {
	path := layout.ManagedFile(d.id)
	doc, err := d.withoutRemoved(computed)
	if err != nil {
		return err
	}
	d.managed = doc
	existing, found, err := d.in.Repo.ReadFile(path)
	if err != nil {
		return &readError{path, err}
	}
	body, was, intact := valuefile.ReadManaged(existing)
	if err := d.findHidden(body, doc); err != nil {
		return err
	}
	text := []byte(doc.Text())
	_, above := valuefile.Managed(text, inputs)
	omitsTheSame := valuefile.OmittedComments(valuefile.Omitted(string(body))) == valuefile.OmittedComments(valuefile.Omitted(doc.Text()))
	if intact && (yamltext.SameText(body, text) || omitsTheSame && valuesinput.SameMeaning(body, text)) {
		d.scanManaged(doc, existing, above)
		return d.planUncommittedValues(path, existing)
	}
	if intact {
		doc = inLayoutOf(body, doc)
		d.managed = doc
	}
	file, _ := valuefile.Managed([]byte(doc.Text()), inputs)
	file, err = d.guardManaged(ctx, doc, file, above)
	if err != nil {
		return err
	}
	if !found {
		d.write(path, nil, file, reasonMissing)
		return nil
	}
	if f, encrypted := valuesinput.Encrypted(path, existing); encrypted {
		d.add(f)
		return nil
	}
	reason := reasonComputed
	if !intact {
		reason = reasonEdited
		d.warnOfEdits(path, body, doc)
	}
	d.inputs = was.Changed(inputs)
	d.nameChangedObjects(body, doc)
	d.write(path, existing, file, reason)
	return d.keepRawValues(body, doc)
}

// maxLost limits how many edited keys a finding lists.
const maxLost = 10

// warnOfEdits warns that a managed file was edited by hand, and lists the keys that are overwritten.
func (d *decision) warnOfEdits(path string, body []byte, doc *values.Document) {
	f := finding.Finding{Rule: "managed-edited", Severity: finding.Warning, File: path,
		Message: "manual edits are overwritten", Next: finding.Prose("put overrides in " + layout.CustomFile(d.id))}
	if was, err := values.Parse(path, body); err == nil {
		lost := values.Differences(was.Values, doc.Values, maxLost+1)
		var names []string
		for _, p := range lost[:min(len(lost), maxLost)] {
			names = append(names, d.detector.MaskPath(p).String())
		}
		if len(lost) > maxLost {
			names = append(names, "and more")
		}
		if len(names) > 0 {
			f.Message += " at " + strings.Join(names, ", ")
		}
	}
	d.add(f)
}

// The reasons for an Update. An app's first change sets its Reason.
const (
	reasonComputed    = "managed values changed"
	reasonEdited      = "managed values were edited by hand"
	reasonMissing     = "a value file is missing"
	reasonUncommitted = "a file is not committed"
	reasonChart       = "chart path or version changed"
	reasonFields      = "a field of the Application changed"
	reasonFollows     = "an override follows the platform"
)

// keepRawValues blocks an update that would drop one of the app's _rawValues: the old managed file has the value, but
// neither the new one nor the custom file does.
func (d *decision) keepRawValues(old []byte, updated *values.Document) error {
	raw, _ := rawvalues.Read(d.id, d.readOrFollow) // checkUserFiles reports an error
	if len(raw) == 0 || d.applied != nil {         // the operator may have read newer settings than this clone has
		return nil
	}
	path := layout.CustomFile(d.id)
	text, _, err := d.readOrFollow(path)
	if err != nil {
		return err
	}
	managed, _ := values.DecodeObject("", old) // nil if invalid, so it holds no override
	custom, _ := values.DecodeObject("", text) // nil if invalid
	before, after := values.Merge(managed, custom), values.Merge(updated.Values, custom)
	for _, leaf := range raw {
		if rawvalues.Has(before, leaf) && !rawvalues.Has(after, leaf) {
			d.add(finding.Finding{Rule: rawvalues.Rule, Severity: finding.Error, Path: d.detector.MaskPath(leaf.Path).String(),
				Message: "the update would drop this _rawValues override from the managed file",
				Next:    finding.Prose("copy it to " + path + ", or remove it from " + layout.AppsDir)})
		}
	}
	return nil
}
