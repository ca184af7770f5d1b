package reconcile

import (
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// readFields finds the fields besides spec.source in which the operator's Application differs from the file. It reports
// another destination, because following it would deploy the app a second time, elsewhere.
func (d *decision) readFields() {
	if d.applied == nil {
		return
	}
	written, _ := d.applied.Get(d.id)
	inGit := d.file.application.Object()
	for _, leaf := range d.applied.Fields(written.Live, "destination") {
		if changesMeaning(inGit, leaf) {
			d.add(finding.Finding{Rule: "destination-differs", Severity: finding.Warning, File: d.file.path,
				Path: d.detector.MaskPath(leaf.Path).String(), Message: "not followed: apl-operator sets another destination than git",
				Next: "if the app is to move there, set spec.destination in this file"})
		}
	}
	d.fields = d.applied.Fields(written.Live, "project", "syncPolicy", "ignoreDifferences", "revisionHistoryLimit")
	changed := map[string]any{}
	for _, leaf := range d.fields {
		if changesMeaning(inGit, leaf) {
			values.Put(changed, leaf.Path, leaf.Value)
		}
	}
	if len(changed) > 0 {
		for _, f := range d.scanner.Object(d.id, d.file.path, changed) {
			d.add(f)
		}
	}
}

// changesMeaning reports whether Argo CD would read an Application differently if a leaf were set in it.
func changesMeaning(application map[string]any, leaf values.Leaf) bool {
	value, _ := values.Lookup(application, leaf.Path)
	_, hasMap := value.(map[string]any)
	_, setsMap := leaf.Value.(map[string]any) // an empty one, which says nothing about the keys below it
	if hasMap && setsMap || values.Equal(value, leaf.Value) {
		return false
	}
	edited := argocd.Copy(application)
	values.Put(edited, leaf.Path, leaf.Value)
	return !values.Equal(argocd.NormalizeSpec(application), argocd.NormalizeSpec(edited))
}

// updated returns an Application file with the platform's chart and the operator's other fields. If it cannot edit the
// file in place, it re-encodes it, which loses comments, and sets rewritten.
func (d *decision) updated(text []byte) (_ []byte, rewritten bool, err error) {
	if d.version != "" {
		if text, rewritten, err = argocd.WithChart(text, d.chartPath(), d.version); err != nil {
			return nil, false, err
		}
	}
	if len(d.fields) == 0 {
		return text, rewritten, nil
	}
	want, err := values.DecodeObject(d.file.path, text)
	if err != nil {
		return nil, false, err
	}
	changed := slices.DeleteFunc(slices.Clone(d.fields), func(leaf values.Leaf) bool { return !changesMeaning(want, leaf) })
	if len(changed) == 0 {
		return text, rewritten, nil
	}
	for _, leaf := range changed {
		values.Put(want, leaf.Path, leaf.Value)
	}
	text, reencoded, err := revise(text, want)
	return text, rewritten || reencoded, err
}

// revise returns an Application file with the wanted content. It sets rewritten if it had to re-encode the file.
func revise(text []byte, want map[string]any) (_ []byte, rewritten bool, err error) {
	if edited, err := values.Revise("", text, want); err == nil {
		return edited, false, nil
	}
	if hasMoreDocuments(text) {
		return nil, false, errors.New("cannot rewrite a file with other content; move the Application to its own file")
	}
	text, err = values.Marshal(want)
	return text, true, err
}
