package reconcile

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// readClashes finds releases with the same app name. They would share their managed values and Application file.
func (p *planner) readClashes() {
	var present []app.ID
	for r := range p.in.Registry.All() {
		if r.Present() {
			present = append(present, r.ID)
		}
	}
	p.clashes = map[app.ID]app.ID{}
	for _, group := range layout.SharedApplications(present) {
		for i, id := range group {
			p.clashes[id] = group[(i+1)%len(group)]
		}
	}
}

// blockIfNameClash blocks an app that shares its app name with another, because its managed values are ambiguous.
func (d *decision) blockIfNameClash() bool {
	other, clash := d.clashes[d.id]
	if clash {
		d.block("app-name-twice", fmt.Sprintf("%s and %s have the same app name %s", d.id, other, d.id.Name()),
			"rename one of the releases")
	}
	return clash
}

// blockIfFileConflict blocks a new app if its name clashes, if its Application is defined in another file, or if an
// unrelated file has the path of its Application file.
func (d *decision) blockIfFileConflict() (bool, error) {
	if d.blockIfNameClash() {
		return true, nil
	}
	own := layout.ApplicationFile(d.id)
	if file, found := d.renamed[d.id.Name()]; found {
		d.block(ruleOtherFile, fmt.Sprintf("the Application is in %s, expected %s", file, own), "move it there")
		return true, nil
	}
	if d.hasPlaceholder() {
		return false, nil
	}
	_, found, err := d.in.Repo.ReadFile(own)
	if err != nil {
		return false, &readError{own, err}
	}
	if found {
		d.block(ruleOtherFile, own+" exists but is not a platform Application",
			"set namespace argocd and label otomi.io/app=managed, or move the file")
	}
	return found, nil
}

// hasMoreDocuments reports whether a file has several YAML documents. It also returns true for a file that it cannot
// parse, because Argo CD may still find objects in it.
func hasMoreDocuments(text []byte) bool {
	doc, err := values.Parse("", text)
	return err != nil || doc.MoreDocuments
}
