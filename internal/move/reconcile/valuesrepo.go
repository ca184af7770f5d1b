package reconcile

import (
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const reasonRepo = "the values repo has moved"

// followValuesRepo points the app's Application file at Input.ValuesRepo. It runs after all other decisions, because
// a blocked or skipped app follows too: the new repo has the same value files, and the old one may go away.
func (d *decision) followValuesRepo() {
	if d.Action == Blocked {
		d.changes = nil
		d.inputs = nil
		d.Files = []File{}
	}
	if d.in.ValuesRepo.URL == "" || d.file == nil || d.file.application == nil || d.Action == Remove {
		return
	}
	planned := slices.IndexFunc(d.changes, func(c gitrepo.Change) bool { return c.Path == d.file.path })
	before := d.file.text
	if planned >= 0 {
		before = d.changes[planned].Data
	} else if head, found, err := d.readCommitted(d.file.path); found && err == nil {
		before = head // an earlier run may have left the edit in the work tree
	}
	after, err := d.withValuesRepo(before)
	_, excluded := d.in.Config.Excluded(d.id)
	switch {
	case err != nil:
		d.warnNotFollowed(err.Error())
	case yamltext.SameText(before, after):
	case excluded:
		d.warnNotFollowed(layout.ConfigFile + " excludes the app")
	case planned >= 0:
		d.changes[planned].Data = after
		d.plan.movedTo = d.in.ValuesRepo.String()
	case !d.isCommitted(before, after):
		d.warnNotFollowed("the file has uncommitted changes")
	default:
		if d.Action == "" {
			d.Action = Same
		}
		d.write(d.file.path, d.file.text, after, reasonRepo)
		d.plan.movedTo = d.in.ValuesRepo.String()
	}
}

// isCommitted reports whether HEAD has the Application file, and the work tree has one of the given texts. Anything
// else is a person's edit, which no check has seen.
func (d *decision) isCommitted(before, after []byte) bool {
	committed, _ := d.inHead(d.file.path) // false if it cannot be read
	return committed && (yamltext.SameText(d.file.text, before) || yamltext.SameText(d.file.text, after))
}

func (d *decision) warnNotFollowed(why string) {
	if d.Action == "" {
		d.Action = Skipped
		d.Reason = reasonRepo
	}
	d.add(finding.Finding{Rule: argocd.RuleRepoDiffers, Severity: finding.Warning, File: d.file.path,
		Message: "the app does not follow the root app to " + d.in.ValuesRepo.String() + ": " + why,
		Next:    "set repoURL and targetRevision of the source with ref: " + layout.ValuesRef + " in this file"})
}

// withValuesRepo returns an Application file whose values source is Input.ValuesRepo. Another spelling of that repo
// stays as it is, and so does a file without such a source.
func (p *planner) withValuesRepo(text []byte) ([]byte, error) {
	repo := p.in.ValuesRepo
	object, _ := values.DecodeObject("", text) // an invalid file has no sources
	list, _ := values.Lookup(object, values.Path{}.Key("spec").Key("sources"))
	sources, _ := list.([]any)
	changed, conflict := false, false
	for _, item := range sources {
		source, _ := item.(map[string]any)
		url, _ := source["repoURL"].(string)
		revision, _ := source["targetRevision"].(string)
		sameRepo := argocd.SameRepo(url, repo.URL)
		sameRevision := argocd.SameRevision(revision, repo.Revision)
		if repo.URL == "" || source["ref"] != layout.ValuesRef {
			conflict = conflict || sameRepo && !sameRevision
			continue
		}
		if !sameRepo {
			source["repoURL"] = repo.URL
		}
		if !sameRevision {
			source["targetRevision"] = repo.Revision
		}
		changed = changed || !sameRepo || !sameRevision
	}
	switch {
	case !changed:
		return text, nil
	case conflict:
		return nil, errors.New("another source reads that repo at another revision, which Argo CD rejects")
	}
	edited, _, err := revise(text, object)
	return edited, err
}

// movedRepoLine returns the line of a commit message that says where the values repo has moved to, or "".
func (p *Plan) movedRepoLine() string {
	if p.movedTo == "" {
		return ""
	}
	return "The values repo has moved to " + p.movedTo + ".\n"
}
