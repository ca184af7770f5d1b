package publish

import (
	"bytes"
	"context"
	"fmt"
	"math"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const (
	ruleOtherObject  = "artifact-file-taken"
	ruleImmutable    = "object-immutable"
	ruleForeignOwner = "artifact-file-foreign"
)

// repoFile describes an existing manifest file.
type repoFile struct {
	// same is true if the file has the wanted text, ignoring line endings. The other fields are then not set.
	same bool
	// object is nil unless the file contains exactly one object.
	object *artifact.Object
	owner  string
}

// readFile reads a manifest file and compares it with the wanted text, if any. It returns nil if the file is missing.
func (p *planner) readFile(at layout.Object, want []byte) (*repoFile, error) {
	data, found, err := p.in.Repo.ReadFile(at.Path())
	if err != nil {
		return nil, errRead(at.Path(), err)
	}
	if !found && want == nil && !p.options.WorkTree { // a file to remove may exist only in HEAD
		if data, found, err = p.in.Repo.HeadFile(at.Path()); err != nil {
			return nil, errRead(at.Path()+" in HEAD", err)
		}
	}
	if !found {
		return nil, nil //nolint:nilnil // a missing file is not an error
	}
	h := &repoFile{same: want != nil && yamltext.SameText(data, want)}
	if h.same {
		return h, nil
	}
	stream, err := artifact.Read(bytes.NewReader(data))
	if err != nil || len(stream.Objects) != 1 || len(stream.Problems) > 0 {
		return h, nil //nolint:nilerr // reading from memory cannot fail; the file is not a single object
	}
	h.object = &stream.Objects[0]
	if h.object.ID.Namespace == "" {
		h.object.ID.Namespace = at.Namespace // Argo CD defaults to the folder's namespace
	}
	if h.owner, err = h.object.Owner(); err != nil {
		h.object = nil
	}
	return h, nil
}

// contains reports whether the file holds any version of the object.
func (h *repoFile) contains(id layout.ObjectID) bool {
	return h != nil && (h.same || h.object != nil && h.object.ID == id)
}

// planFiles assigns a file to each item that belongs in git, and compares it with the repo.
func (p *planner) planFiles(ctx context.Context, items []artifact.Item) error {
	var ids []layout.ObjectID
	var written []*artifact.Item
	p.unwritten, p.written = map[layout.ObjectID]bool{}, map[layout.ObjectID]plannedFile{}
	for at := range items {
		i := &items[at]
		r := p.releases[i.From]
		r.Findings = append(r.Findings, i.Findings...)
		switch {
		case i.Failed():
			r.add(i, Refused, "", firstError(i.Findings))
			p.markUnwritten(i)
		case i.Left != "":
			r.add(i, Left, "", i.Left)
			p.markUnwritten(i)
			if err := p.warnExistingSecret(i); err != nil {
				return err
			}
		default:
			p.keepRendered(i)
			ids, written = append(ids, i.Object.ID), append(written, i)
		}
	}
	p.taken, p.gone, p.moves = map[string]bool{}, map[string]bool{}, map[string]*artifact.Item{}
	places := layout.ObjectFiles(ids)
	for n, at := range places {
		if plain := ids[n].Files()[0]; plain != at {
			p.moves[plain.Path()] = written[n]
		}
	}
	for n, at := range places {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := p.compare(written[n], at); err != nil {
			return err
		}
	}
	return nil
}

// compare decides whether one object's file is added, changed, unchanged or refused.
func (p *planner) compare(i *artifact.Item, at layout.Object) error {
	file, err := p.readFile(at, i.Object.Text)
	if err != nil {
		return err
	}
	at, file, from, err := p.choosePath(i, at, file)
	if err != nil {
		return err
	}
	id, r, path := i.Object.ID, p.releases[i.From], at.Path()
	p.taken[path], p.written[id] = true, plannedFile{i, path}
	if i.Owner != p.owners[i.From] {
		p.unlabelled[i.From]++
	}
	refuse := func(rule, message string, next finding.Advice) error {
		r.addFinding(finding.Error, rule, path, i.Object.Place(), message, next)
		r.add(i, Refused, path, message)
		return nil
	}
	same, inHead, err := p.committed(file, path, i.Object.Text)
	if err != nil {
		return err
	}
	switch {
	case file == nil && from != "":
		r.add(i, Add, path, "moves from "+from+", which another resource needs")
	case file == nil:
		r.add(i, Add, path, "")
	case same:
		r.add(i, Unchanged, path, "")
		return nil
	case !inHead:
		r.add(i, Add, path, "not committed yet")
	case file.same:
		r.add(i, Change, path, "")
	case file.object == nil:
		return refuse(ruleOtherObject, "cannot overwrite a file that is not exactly one resource",
			"move or remove the file, then commit")
	case file.contains(id) && file.owner != i.Owner:
		by := "no release"
		if file.owner != "" {
			by = "release " + file.owner
		}
		return refuse(ruleForeignOwner, "the file is not from this release: its labels name "+by,
			"commit the file's removal, or remove the resource from the release")
	case file.contains(id):
		if field := claimChange(*file.object, i.Object); field != "" {
			return refuse(ruleImmutable, field+" is immutable on an existing PVC",
				"restore the setting; to replace the volume and lose its data, edit the file yourself")
		}
		r.add(i, Change, path, "")
	case file.belongsTo(p.moves[path]):
		r.add(i, Change, path, file.object.Place()+" moves to another file")
	default:
		next := "move or remove the file, then commit"
		if file.holdsOwnObject(at) && file.owner != "" {
			next = fmt.Sprintf("include release %s in this run so that its resource can move", file.owner)
		}
		return refuse(ruleOtherObject, "the file contains another resource, "+file.object.Place(), finding.Prose(next))
	}
	p.plan.changes = append(p.plan.changes, gitrepo.Change{Path: path, Data: i.Object.Text})
	return nil
}

// claimChange returns an immutable field that differs between two versions of a PersistentVolumeClaim, or "". Such a
// difference usually means that an override is missing from the platform's settings.
func claimChange(old, updated artifact.Object) string {
	id := manifest.ID{Group: old.ID.Group, Kind: old.ID.Kind}
	if id.Kind != "PersistentVolumeClaim" {
		return ""
	}
	before, _ := values.DecodeObject("", old.Text) // both texts have already parsed without error
	after, _ := values.DecodeObject("", updated.Text)
	for _, path := range values.Differences(before, after, math.MaxInt) {
		if manifest.Immutable(id, before, after, path) {
			return path[:min(len(path), 2)].String()
		}
	}
	return ""
}

// committed reports whether the file has the given text both in the work tree and in HEAD. With Options.WorkTree, it
// ignores HEAD. The inHead result is false only if the work tree has the text and HEAD lacks the file.
func (p *planner) committed(file *repoFile, path string, text []byte) (same, inHead bool, err error) {
	if file == nil || !file.same {
		return false, true, nil
	}
	if p.options.WorkTree {
		return true, true, nil
	}
	data, found, err := p.in.Repo.HeadFile(path)
	if err != nil {
		return false, false, errRead(path+" in HEAD", err)
	}
	return found && yamltext.SameText(data, text), found, nil
}

func (r *Release) add(i *artifact.Item, action Action, path, reason string) {
	r.Objects = append(r.Objects, Object{Object: i.Object.Place(), Action: action, File: path, Reason: reason,
		Protected: i.Protected && action != Left && action != Refused, Line: i.Object.Line})
}

func firstError(list []finding.Finding) string {
	for _, f := range list {
		if f.Severity == finding.Error {
			return f.Message
		}
	}
	return ""
}
