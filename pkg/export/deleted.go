package export

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// warnDeleted warns about each exported file whose object no longer exists, because applying the file would recreate
// the object. The files are kept: the user may be connected to the wrong cluster. The check is skipped if apps were
// selected by name.
func (p *planner) warnDeleted(objects []object) error {
	if len(p.wanted.Apps) > 0 {
		return nil
	}
	have := map[layout.ObjectID]bool{}
	for _, o := range objects {
		have[o.id] = true
	}
	for _, path := range p.in.Paths {
		if !slices.ContainsFunc(p.wanted.Kinds, func(k Kind) bool { return k.storedAt(path) }) {
			continue
		}
		text, _, err := p.in.Files.ReadFile(path)
		if err != nil {
			return fmt.Errorf("read %s: %w", path, err)
		}
		if !untouched(text) {
			continue
		}
		tree, err := values.DecodeObject(path, text)
		if err != nil {
			continue // invalid YAML, so export did not write this file
		}
		for _, kind := range p.wanted.Kinds {
			o, err := newObject(kind, tree)
			listed := kind.Kind != p.forbiddenKind && (p.namespace(kind) == "" || p.namespace(kind) == o.id.Namespace)
			if err != nil || have[o.id] || !listed || kind.wanted != nil && !kind.wanted(o, p.wanted) {
				continue
			}
			p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: RuleGone, Severity: finding.Warning, App: o.name(), File: path,
				Message: "the cluster no longer has " + o.place() + "; applying this file would recreate it",
				Next:    "remove the file unless you want the resource back"})
		}
	}
	return nil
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
