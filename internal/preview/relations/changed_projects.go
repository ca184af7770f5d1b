package relations

import (
	"bytes"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/argoproject"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ChangedProjects returns the names of the projects that a change adds, edits or removes, for a caller that has compared no app yet.
// It renders only the changed apps whose files mention a project.
func ChangedProjects(ctx context.Context, apps *graph.Graph, pairs []*graph.Pair) map[string]bool {
	x := &index{Apps: apps, Pairs: pairs}
	names := x.projectsChangedInFiles()
	for _, p := range pairs {
		if !p.SameInput() && x.mentions(p, argoproject.Kind) {
			markChangedProjects(names, x.objectsOf(ctx, p, apps.Base), x.objectsOf(ctx, p, apps.Work))
		}
	}
	return names
}

// findChangedProjects is like ChangedProjects, and takes the edits of the compared apps.
func (x *index) findChangedProjects() map[string]bool {
	names := x.projectsChangedInFiles()
	for _, s := range x.synced {
		for _, e := range s.Edits {
			if argoproject.Is(e.ID) {
				names[e.ID.Name] = true
			}
		}
	}
	return names
}

// projectsChangedInFiles returns the names of the projects that differ in a plain manifest, whether or not an app applies it.
func (x *index) projectsChangedInFiles() map[string]bool {
	names := map[string]bool{}
	for _, file := range x.Apps.Changes.Paths {
		if changeset.IsData(file) {
			markChangedProjects(names, objectsBesideProjects(x.Apps.Base, file), objectsBesideProjects(x.Apps.Work, file))
		}
	}
	return names
}

// objectsBesideProjects returns the objects of a file, but does not parse one that cannot have a project.
func objectsBesideProjects(s *graph.Side, file string) []manifest.Object {
	if !bytes.Contains(s.Tree.Peek(file), []byte(argoproject.Kind)) {
		return nil
	}
	return objectsInFile(s, file)
}

// markChangedProjects adds the name of each project that only one of two lists has with its namespace and spec.
func markChangedProjects(names map[string]bool, before, after []manifest.Object) {
	earlier := projectsAmong(before, "", "")
	now := projectsAmong(after, "", "")
	for _, project := range slices.Concat(earlier, now) {
		if !slices.ContainsFunc(earlier, project.equals) || !slices.ContainsFunc(now, project.equals) {
			names[project.Name] = true
		}
	}
}

func (p definedProject) equals(other definedProject) bool {
	return p.Name == other.Name && p.Namespace == other.Namespace && values.Equal(p.Spec, other.Spec)
}
