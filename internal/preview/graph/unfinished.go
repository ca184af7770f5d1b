package graph

import (
	"context"
	"path"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
)

var (
	// printedNil matches what a template prints for a value that is not set.
	printedNil = regexp.MustCompile(`<nil>|<no value>|%!\w\(`)
	// emptyWord matches a name or a path in which such a value has left a gap, as in values-.yaml and envs//values.yaml.
	emptyWord = regexp.MustCompile(`[-_./]\.ya?ml$|//|(^|/)-|-(/|$)`)
)

// lacksValue reports whether the name or a path of a rendered Application shows that its chart has lacked a value. A gap does not count
// in a path that exists, or in an optional value file.
func (s *Side) lacksValue(d *Declaration) bool {
	if d.App == nil {
		return false
	}
	lacksValue := printedNil.MatchString(d.Name) || emptyWord.MatchString(d.Name)
	check := func(text, file string, isOptional bool) {
		hasGap := emptyWord.MatchString(text) && !strings.Contains(text, "://") && !changeset.Has(s.Tree, file)
		lacksValue = lacksValue || printedNil.MatchString(text) || (hasGap && !isOptional)
	}
	for _, source := range argocd.SourcesIn(d.Tree) {
		dir := kubefields.NestedString(source, "path")
		check(dir, path.Join(".", dir), false)
		for _, entry := range kubefields.NestedStrings(source, "helm", "valueFiles") {
			file := argocd.ValueFilePath(dir, entry)
			if _, inRef, _ := strings.Cut(entry, "/"); strings.HasPrefix(entry, "$") {
				file = path.Join(".", inRef)
			}
			check(entry, file, kubefields.Nested[bool](source, "helm", "ignoreMissingValueFiles"))
		}
	}
	return lacksValue
}

// isUnfinished reports whether an Application that the node renders is no app, because it lacks a value which only the node's real
// Application has, such as the stage that an installer passes. If the base has lacked no value, the change is the cause, and the
// Application stays so that it fails.
func (n *Node) isUnfinished(ctx context.Context, child *Declaration) bool {
	if !n.Guessed || n.Set != "" || !n.Side.lacksValue(child) {
		return false
	}
	before := n.inBase(ctx)
	if before == nil || len(before.Children) == 0 {
		return true
	}
	return len(before.Unfinished) > 0 && before.Child(child.Name) == nil
}
