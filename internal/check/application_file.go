package check

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkApplications checks each selected Application file, on its own and against the files that it refers to.
func (r *run) checkApplications(ctx context.Context) error {
	var list []*applicationFile
	for _, a := range r.applications {
		id := r.appOf(a)
		if _, excluded := r.in.Config.Excluded(id); excluded {
			if r.selected.touches(a.path) {
				r.found = append(r.found, r.secretsOf(a)...)
			}
			continue
		}
		u := r.unitOf(id)
		isAppSelected := u != nil && u.selected
		isFileSelected := r.selected.touches(a.path)
		if isAppSelected || isFileSelected {
			list = append(list, a)
		}
		// The file of an app counts as checked with that app. Any other file is recorded on its own.
		isFileOfApp := u != nil && u.application == a
		if isFileSelected && !isFileOfApp {
			r.checked = append(r.checked, finding.Unit{App: name(id), File: a.path})
		}
	}
	return r.each(ctx, len(list), func(_ context.Context, i int) []finding.Finding { return r.checkApplication(list[i]) })
}

// checkApplication checks one file. It skips Applications that do not belong to a platform app.
func (r *run) checkApplication(a *applicationFile) []finding.Finding {
	id := r.appOf(a)
	switch {
	case a.app == nil: // The file has no readable Application.
		return []finding.Finding{a.unusable(name(id))}
	case !a.bound: // The Application is not that of a platform app.
		return nil
	}
	s := a.subject()
	secrets := r.secretsOf(a)
	list := slices.Concat(application(s), a.clusterFields(), credentials(s, secrets), r.otherRepo(s), r.missingFiles(s), r.misplaced(a))
	if r.duplicated[a.path] { // the duplicate was already reported, so drop findings about metadata.name
		list = slices.DeleteFunc(list, func(p placed) bool { return p.at.Compare(values.PathOf("metadata", "name")) == 0 })
	}
	return slices.Concat(a.locate(list, s.name()), secrets, a.textFindings())
}

// locate adds the app, file, line and column to findings about the file's Application.
func (a *applicationFile) locate(list []placed, appName string) []finding.Finding {
	var out []finding.Finding
	for _, p := range list {
		f := p.Finding
		f.App, f.File, f.Path = appName, a.path, p.at.String()
		f.Line, f.Column = a.position(p.at)
		out = append(out, f)
	}
	return out
}

// appOf returns the app that a file belongs to, or the zero ID. If the file has no readable Application, the file name
// decides.
func (r *run) appOf(a *applicationFile) app.ID {
	if a.id != (app.ID{}) || a.app != nil {
		return a.id
	}
	for _, u := range r.units {
		if layout.ApplicationFile(u.id) == a.path {
			return u.id
		}
	}
	return app.ID{}
}

// unitOf returns an app's unit, which lists its files. It returns nil if the app is not in the repo or is excluded.
func (r *run) unitOf(id app.ID) *unit {
	i, found := slices.BinarySearchFunc(r.units, id, func(u *unit, id app.ID) int { return app.Compare(u.id, id) })
	if !found {
		return nil
	}
	return r.units[i]
}

// name returns an app's ID as text, or "" for the zero ID.
func name(id app.ID) string {
	if id == (app.ID{}) {
		return ""
	}
	return id.String()
}

// unusable returns the finding for a file without a readable Application.
func (a *applicationFile) unusable(appName string) finding.Finding {
	f := finding.Finding{Rule: RuleManifest, Severity: finding.Error, App: appName, File: a.path,
		Next: "correct the file; until you do, Argo CD cannot sync the folder that contains it"}
	var at *values.Error
	switch {
	case errors.Is(a.err, errEmpty):
		f.Rule, f.Severity, f.Message = RuleShape, finding.Warning, "the file is empty"
		f.Next = "add the Application, or remove the file: " + finding.Command("git rm", a.path)
	case a.object != nil: // The YAML parses, but is not a valid Application.
		p := a.whyInvalid(appName)
		f.Rule, f.Path, f.Message, f.Next = RuleShape, p.at.String(), p.Message, p.Next
		f.Line, f.Column = a.position(p.at)
	case errors.As(a.err, &at):
		f.Line, f.Column, f.Message = at.Line, at.Column, at.Message
	default:
		f.Message = fmt.Sprintf("cannot read the file: %v", a.err)
	}
	return f
}

// whyInvalid returns a finding that explains why the file's object is not a valid Application. appName is the app that
// the file belongs to, or "" if that is unknown.
func (a *applicationFile) whyInvalid(appName string) placed {
	version, _ := a.object["apiVersion"].(string)
	kind, _ := a.object["kind"].(string)
	metadata, _ := a.object["metadata"].(map[string]any)
	objectName, _ := metadata["name"].(string)
	switch {
	case a.object["items"] != nil:
		return errorAt(values.PathOf("kind"), RuleShape, "Application lists are not validated", "use one file per Application")
	case kind != argocd.Kind:
		return errorAt(values.PathOf("kind"), RuleShape, fmt.Sprintf("unknown kind %q", kind), "set kind: "+argocd.Kind)
	case version != argocd.APIVersion:
		return errorAt(values.PathOf("apiVersion"), RuleShape, fmt.Sprintf("unknown apiVersion %q", version), "set apiVersion: "+argocd.APIVersion)
	case objectName == "":
		return errorAt(values.PathOf("metadata", "name"), RuleShape, "the Application has no name", "set it to match the file name")
	}
	next := finding.Prose("restore the file from git")
	if appName != "" { // Without a name, migrate would move all apps.
		next = "regenerate it: " + finding.Command("kubectl apl migrate", appName)
	}
	return errorAt(values.PathOf("spec"), RuleShape, "the field is missing, or is not a map", next)
}

// textFindings reports extra documents, Argo CD's skip marker and duplicate keys.
func (a *applicationFile) textFindings() []finding.Finding {
	var out []finding.Finding
	add := func(severity finding.Severity, line, column int, message string, next finding.Advice) {
		f := finding.Finding{Rule: RuleShape, Severity: severity, App: name(a.id), File: a.path, Line: line, Column: column, Message: message, Next: next}
		if len(out) < maxFaults {
			out = append(out, f)
		}
	}
	if len(a.more) > 0 { // a.more holds the starting line of each document after the first.
		add(finding.Error, a.more[0], 1, "extra YAML document: validate, reconcile and remove expect one Application", "use one file per object")
	}
	if i := bytes.Index(a.text, []byte(argocd.SkipMarker)); i >= 0 {
		at := positionAt(a.text, i)
		add(finding.Error, at.line, at.column, argocd.SkipMarker+" makes Argo CD skip this file", "remove the marker")
	}
	if a.doc != nil {
		for _, w := range a.doc.Warnings {
			if w.Line > 0 {
				lineInFile := w.Line + a.above // w.Line counts from the start of the document.
				add(SeverityOf(w), lineInFile, w.Column, "duplicate key: the last one wins", "remove one of them")
			}
		}
	}
	return out
}
