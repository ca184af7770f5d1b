package migrate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// compose builds the app's three files, scans them for secrets, and compares them with the repo.
func (d *decision) compose(ctx context.Context, form argocd.Form) error {
	text, err := d.diff.Text()
	if err != nil {
		d.block("values-write", err.Error(), "simplify the live values")
		return nil
	}
	if text.Rewritten {
		d.add(finding.Finding{Rule: "values-rewritten", Severity: finding.Warning, File: layout.CustomFile(d.id),
			Message: "comments and formatting are lost; the values are unchanged"})
	}
	object, warnings, err := d.source.Build(form)
	if err != nil {
		d.block("application-source", err.Error(), "")
		return nil
	}
	for _, f := range warnings {
		d.add(f)
	}
	application, err := values.Marshal(object)
	if err != nil {
		d.block("application-write", fmt.Sprintf("Application %s: %v", d.source.Name(), err), "")
		return nil
	}
	managed, aboveManaged := valuefile.Managed([]byte(d.managed.Text()), d.inputs())
	custom, err := d.keepCustom(ctx, valuefile.Custom(text.Bytes), text.Values)
	if err != nil {
		return err
	}
	doc := d.readBack(managed, custom)
	if doc == nil {
		return nil
	}
	d.custom = cmp.Or(d.kept, doc).Values // verify with the custom file that will be in the repo
	d.checkRepoURLs(object)
	d.scanned = true
	d.addSecrets(d.scanner.Values(d.id, layout.ManagedFile(d.id), d.managed, aboveManaged))
	d.listCustom(d.managed.Values, doc)
	d.addSecrets(d.scanner.Values(d.id, layout.CustomFile(d.id), doc, 0))
	d.addSecrets(d.scanner.Object(d.id, layout.ApplicationFile(d.id), object))
	d.scanRendered(ctx, doc, aboveManaged)
	return d.planFiles(managed, custom, application, text.Values)
}

// inputs returns the origin of the managed values, for the header of the managed file.
func (d *decision) inputs() valuefile.Inputs {
	inputs := valuefile.Inputs{Version: d.platformVersion(), Settings: d.settings}
	if r, _ := d.in.Registry.Get(d.id); d.applied == nil {
		inputs.Release = valuefile.Digest(r.Entry())
	}
	return inputs
}

// platformVersion returns the chart revision of the live Application, or else the version in the settings. It returns
// "" if that is not a valid git revision: a line break in it would corrupt the managed file's header comment.
func (d *decision) platformVersion() string {
	version := d.platform
	if source, err := d.source.ChartSource(); err == nil && source.Path != "" && source.TargetRevision != "" {
		version = source.TargetRevision
	}
	version = strings.TrimSpace(version)
	if argocd.CheckRevision(version) != nil {
		return ""
	}
	return version
}

// readBack parses both composed value files and returns the custom one. It blocks the app and returns nil if the
// managed file no longer has the managed values, or if the custom file is invalid.
func (d *decision) readBack(managed, custom []byte) *values.Document {
	reread, err := values.DecodeObject(layout.ManagedFile(d.id), managed)
	if err != nil || !values.Equal(reread, d.managed.Values) {
		d.block("values-write", "the managed values change when the file header is added",
			"take them from helmfile, with --helmfile DIR")
		return nil
	}
	doc, err := d.helm.Parse(layout.CustomFile(d.id), custom)
	if err != nil {
		d.block("values-write", "the generated custom values are invalid: "+err.Error(), "")
		return nil
	}
	return doc
}

// listCustom adds the keys that the custom file sets to d.Custom. The base argument holds the managed values.
func (d *decision) listCustom(base map[string]any, doc *values.Document) {
	masker := d.masker(base, doc.Values, values.Merge(base, doc.Values))
	var raw []rawvalues.Raw
	if d.options.ListOverrides {
		raw = rawvalues.InManaged(d.id, base, func(file string) ([]byte, error) {
			text, _, err := d.in.Repo.ReadFile(file)
			return text, err
		})
	}
	for _, leaf := range values.Leaves(doc.Values, nil) {
		if len(leaf.Path) == 0 {
			continue
		}
		path := d.detector.MaskPath(leaf.Path)
		d.Custom = append(d.Custom, path.String())
		if !d.options.ListOverrides {
			continue
		}
		managed, isSet := values.Lookup(base, leaf.Path)
		o := Override{Path: path.String(), Managed: phrase.JSON(managed), Custom: phrase.JSON(leaf.Value)}
		if masker().Covers(leaf.Path, managed, leaf.Value) {
			o.Managed, o.Custom = urlmask.Mask, urlmask.Mask
		}
		if !isSet {
			o.Managed = ""
		}
		if rawvalues.FileOf(raw, leaf.Path) != "" {
			o.Managed = "not known, because the console's raw value replaces it"
		}
		d.Overrides = append(d.Overrides, o)
	}
}

// planFiles compares the composed files with the repo, and sets the app's changes and action.
func (d *decision) planFiles(managed, custom, application []byte, customValues map[string]any) error {
	contents := [][]byte{managed, custom, application}
	for i, path := range paths(d.id) {
		state, existing, err := d.fileState(path, contents[i])
		if err != nil {
			return err
		}
		if f, encrypted := valuesinput.Encrypted(path, existing); encrypted {
			d.blockAt(f)
			continue
		}
		if _, _, intact := valuefile.ReadManaged(existing); path == layout.ManagedFile(d.id) && existing != nil && !intact {
			d.add(finding.Finding{Rule: "managed-edited", Severity: finding.Warning, File: path,
				Message: "manual edits are overwritten", Next: finding.Prose("put overrides in " + layout.CustomFile(d.id))})
		}
		if path == layout.CustomFile(d.id) && state == Update && existing != nil {
			equivalent, err := d.committedIsEquivalent(path, customValues)
			if err != nil {
				return err
			}
			if equivalent {
				state = Same // only comments or formatting differ, so leave the user's edit alone
			}
		}
		if path == layout.ApplicationFile(d.id) && state == Update && differsOnlyInDefaults(existing, contents[i]) {
			contents[i] = existing
			if state, _, err = d.fileState(path, existing); err != nil {
				return err
			}
		}
		if path == layout.ApplicationFile(d.id) && existing != nil && state != Same {
			d.warnOfEdits(path, existing, contents[i])
		}
		d.Files = append(d.Files, File{Path: path, Change: state})
		if state != Same {
			d.changes = append(d.changes, gitrepo.Change{Path: path, Data: contents[i]})
		}
	}
	switch {
	case d.blocked():
		d.changes, d.Files = nil, []File{}
	case len(d.changes) == 0:
		d.Action, d.Reason = Unchanged, "up to date"
	default:
		d.Action, d.Reason = Migrate, d.describe()
		d.prepareBackup(managed, custom)
	}
	return nil
}

// differsOnlyInDefaults reports whether two generated Application files differ only in default values, which the live
// Application may include or omit. It is false if the existing file was edited by hand, because comments in that file
// were not scanned for secrets.
func differsOnlyInDefaults(existing, want []byte) bool {
	was, _ := values.DecodeObject("", existing) // nil if invalid
	is, _ := values.DecodeObject("", want)      // nil if invalid
	remarshaled, err := values.Marshal(was)
	return err == nil && yamltext.SameText(remarshaled, existing) && values.Equal(argocd.NormalizeSpec(was), argocd.NormalizeSpec(is))
}

// warnOfEdits warns that the existing Application file will be overwritten, and lists the paths that differ. The
// differences may be unsynced edits or merely outdated content; the two cannot be distinguished.
func (d *decision) warnOfEdits(path string, existing, want []byte) {
	f := finding.Finding{Rule: "application-differs", Severity: finding.Warning, File: path,
		Message: "the file is overwritten from the live Application",
		Next:    "to keep its edits, restore them from git and sync before migrating again"}
	was, errWas := values.DecodeObject(path, existing)
	is, errIs := values.DecodeObject(path, want)
	if errWas == nil && errIs == nil {
		differs := values.Differences(was, is, maxEffects)
		if len(differs) == 0 {
			return
		}
		if !slices.ContainsFunc(differs, func(p values.Path) bool { return p[len(p)-1].Key != "targetRevision" }) {
			f.Severity, f.Next = finding.Info, "" // only the platform version changed
		}
		f.Message += "; it differs at " + d.join(differs)
	}
	d.add(f)
}

// keepCustom returns the content for the custom file. Users maintain that file, so an existing one is kept if its
// values are equivalent, or if it has stayed in git while the app was disabled. Otherwise the app is blocked.
func (d *decision) keepCustom(ctx context.Context, custom []byte, want map[string]any) ([]byte, error) {
	path := layout.CustomFile(d.id)
	existing, found, err := d.in.Repo.ReadFile(path)
	switch {
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", path, err)
	case !found:
		return custom, nil
	}
	if _, encrypted := valuesinput.Encrypted(path, existing); encrypted {
		return custom, nil // planFiles blocks the app for an encrypted file
	}
	doc, err := d.helm.Parse(path, existing)
	if err != nil {
		d.unreadable(err, "fix the file")
		return custom, nil
	}
	if d.equivalent(doc.Values, want) {
		return existing, nil
	}
	returns, err := d.returnsToGit(ctx, existing)
	if err != nil {
		return nil, err
	}
	if returns {
		d.restoreOverrides(doc, want)
		return existing, nil
	}
	d.kept = doc
	d.add(finding.Finding{Rule: "custom-differs", Severity: finding.Error, File: path,
		Message: "values.custom.yaml differs from the live overrides: " + d.join(values.Differences(doc.Values, want,
			maxEffects)),
		Next: "sync the file first, or commit its removal to regenerate it"})
	return custom, nil
}

// committedIsEquivalent reports whether the custom file in HEAD is equivalent to the given values.
func (d *decision) committedIsEquivalent(path string, want map[string]any) (bool, error) {
	data, found, err := d.in.Repo.HeadFile(path)
	if err != nil {
		return false, fmt.Errorf("read %s in HEAD: %w", path, err)
	}
	if !found {
		return false, nil
	}
	doc, err := d.helm.Parse(path, data)
	return err == nil && d.equivalent(doc.Values, want), nil
}

// equivalent reports whether two sets of custom values give the same result when merged over the managed values. They
// need not be equal: a custom file may repeat a value that has since become managed.
func (d *decision) equivalent(a, b map[string]any) bool {
	return values.Equal(values.Merge(d.computed.Values, a), values.Merge(d.computed.Values, b))
}

func (d *decision) describe() string {
	reason := "all values are managed"
	if n := len(d.Custom); n > 0 {
		reason = finding.Count(n, "custom value")
	}
	if n := len(d.restored); n > 0 {
		reason += fmt.Sprintf(", %d restored", n)
	}
	if n := len(d.Introduced); n > 0 {
		reason += fmt.Sprintf(", %s introduced (%s)", finding.Count(n, "key"), d.Introduced[0].Effect)
	}
	return reason
}
