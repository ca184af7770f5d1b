package export

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// warnDeleted warns about each exported file whose object no longer exists, or whose machine is no longer approved, because
// applying the file would undo that. The files are kept: the user may be connected to the wrong cluster. The check is skipped
// if apps were selected by name.
func (p *planner) warnDeleted(objects []object) error {
	if len(p.wanted.Apps) > 0 {
		return nil
	}
	live := map[layout.ObjectID]object{}
	for _, o := range objects {
		live[o.id] = o
	}
	for _, path := range p.in.Paths {
		if !slices.ContainsFunc(p.wanted.Kinds, func(k Kind) bool { return k.storedAt(path) }) {
			continue
		}
		text, _, err := p.in.Files.ReadFile(path)
		if err != nil {
			return fmt.Errorf("read %s: %w", path, err)
		}
		tree, err := values.DecodeObject(path, text)
		if err != nil {
			continue // invalid YAML, so export did not write this file
		}
		for _, kind := range p.wanted.Kinds {
			o, err := newObject(kind, tree)
			listed := kind.Kind != p.forbiddenKind && (p.namespace(kind) == "" || p.namespace(kind) == o.id.Namespace)
			if err != nil || !listed {
				continue
			}
			if kind.wanted == nil || kind.wanted(o, p.wanted) {
				p.warnOutdated(path, o, live[o.id], untouched(text))
			}
		}
	}
	return nil
}

// warnOutdated compares the object of a file with the live one, whose tree is nil if the cluster lacks it. A file that export
// did not leave as it is may have an object that was never applied.
func (p *planner) warnOutdated(path string, stored, live object, isAsExported bool) {
	f := finding.Finding{Rule: RuleGone, Severity: finding.Warning, App: stored.name(), File: path}
	approves := stored.kind.Kind == kindTalosMachine && skipTalosMachine(stored) == ""
	switch {
	case live.tree == nil && isAsExported:
		f.Message = "the cluster no longer has " + stored.place() + "; applying this file would recreate it"
		f.Next = "remove the file unless you want the resource back"
	case live.tree != nil && approves && skipTalosMachine(live) != "":
		f.Message = stored.place() + " is no longer approved; applying this file would approve it again"
		f.Next = "remove the file unless you want the machine back"
	default:
		return
	}
	p.plan.Findings = append(p.plan.Findings, f)
}

// storedAt reports whether path is in a folder that holds objects of this kind.
func (k Kind) storedAt(path string) bool {
	place, _ := layout.Parse(path)
	switch p := place.(type) {
	case layout.Application:
		return k.Kind == argocd.Kind
	case layout.Object:
		folder, _, _ := strings.Cut(p.Folder, ".")
		return folder == strings.ToLower(k.Kind)
	}
	return false
}
