package export

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// compareFile sets the action by comparing the object with its existing file. Only an unedited export may be
// overwritten: files written by users or by migrate take precedence. It returns an error if the file cannot be read.
func (p *planner) compareFile(o object, out *Object) error {
	existing, found, err := p.in.Files.ReadFile(out.File)
	switch {
	case err != nil:
		return fmt.Errorf("read %s: %w", out.File, err)
	case !found:
		out.Action = Add
	case decodesTo(existing, out.tree):
		out.Action = Unchanged
		if p.in.Uncommitted != nil && untouched(existing) && p.in.Uncommitted(out.File) {
			out.Action = Change // a killed run or --no-commit left the file uncommitted
		}
	case untouched(existing):
		out.Action = Change
	default:
		out.refuse(finding.Finding{Rule: RuleFile, App: o.name(), File: out.File,
			Message: "the file differs from the cluster and was edited outside export",
			Next:    "update the file, or remove it and export again"})
	}
	return nil
}

// checkInline returns the validation findings for an Application with inline values. It runs before compareFile, so
// that a migrated app's file is never reverted to inline values.
func (p *planner) checkInline(o object, file string, tree map[string]any) []finding.Finding {
	if p.in.Repo == nil || o.app == nil {
		return nil
	}
	a, err := argocd.New(tree)
	if err != nil {
		return nil // not reached: newObject has already parsed the Application
	}
	found := slices.DeleteFunc(check.Application(a), func(f finding.Finding) bool { return f.Rule != check.RuleInline })
	for i := range found {
		found[i].File, found[i].Next = file, "migrate it with its values: "+finding.Command("kubectl apl migrate", o.name())
	}
	return found
}

// validate checks the values repo as if the planned files were written, and refuses the objects that cause errors.
func (p *planner) validate(ctx context.Context) error {
	if p.in.Repo == nil {
		return nil
	}
	written := map[string]*Object{}
	in := *p.in.Repo
	in.Files, in.Select = slices.Clone(in.Files), []string{}
	for _, o := range p.plan.Objects {
		if o.Action != Add && o.Action != Change {
			continue
		}
		written[o.File] = o
		in.Select = append(in.Select, o.File)
		if o.Action == Add {
			in.Files = append(in.Files, check.File{Path: o.File})
		}
	}
	if len(written) == 0 {
		return nil
	}
	slices.SortFunc(in.Files, func(a, b check.File) int { return strings.Compare(a.Path, b.Path) })
	in.Read = func(path string) ([]byte, error) {
		if o := written[path]; o != nil {
			return file(o.body), nil
		}
		return p.in.Repo.Read(path)
	}
	result, err := check.Run(ctx, in, check.Options{})
	if err != nil {
		return err
	}
	errorsOf := map[*Object][]finding.Finding{}
	for _, f := range result.Findings {
		if f.Severity != finding.Error {
			continue
		}
		for path, o := range written {
			if f.File == path || f.OtherFile == path {
				errorsOf[o] = append(errorsOf[o], f)
			}
		}
	}
	for _, o := range p.plan.Objects {
		if found := errorsOf[o]; len(found) > 0 {
			o.refuse(found...)
		}
	}
	return nil
}
