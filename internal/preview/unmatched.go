package preview

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const ruleUnmatched = "entry-unmatched"

// checkEntries warns of the entries of Kustomize that match nothing after the change, but for those that did not before either.
// For a new app of a preview, only the changed files count.
func (c *description) checkEntries(ctx context.Context) {
	if c.After.Failed != nil || c.Pair.Before == c.Pair.After {
		return
	}
	found := c.unmatchedEntries(ctx, c.After)
	if len(found) == 0 {
		return
	}
	earlier := c.unmatchedEntries(ctx, c.Before)
	hasEarlierObjects := c.Pair.Before != nil && c.Before.Failed == nil
	for _, f := range found {
		isOld := slices.ContainsFunc(earlier, func(old finding.Finding) bool { return old.Message == f.Message })
		isAboutChange := hasEarlierObjects || c.isValidation || c.apps.Changes.Touch(f.File)
		if !isOld && isAboutChange {
			c.Findings = append(c.Findings, f)
		}
	}
}

// unmatchedEntries returns a finding for each entry of one side that matches nothing.
func (c *description) unmatchedEntries(ctx context.Context, side rendered.Side) (found []finding.Finding) {
	if side.Node == nil || side.Failed != nil {
		return nil
	}
	for _, in := range side.Inputs {
		objects, _ := in.Objects(ctx) // A source that was left out has no entries either.
		for _, entry := range in.UnmatchedEntries(ctx, objects) {
			f := finding.Finding{Rule: ruleUnmatched, Severity: finding.Warning, App: c.Name, File: entry.File, Line: entry.Line}
			if entry.Line == 0 {
				f.File, f.Line = side.File, lineOfOption(side.Node, in, entry.List)
			}
			if f.Line == 0 || mayMatchInCluster(side, objects, entry) {
				continue
			}
			message, next := describeUnmatched(entry)
			f.Message, f.Next = c.mask.Hide(message), finding.Prose(c.mask.Hide(next))
			found = append(found, f)
		}
	}
	return found
}

// lineOfOption returns the line of a list in the Kustomize options of an Application. It returns 0 if a template or an override file
// has the list, which can be meant for other apps too.
func lineOfOption(n *graph.Node, in *graph.Input, list string) int {
	if written, _ := n.Written(); written == nil || len(in.Overrides) > 0 {
		return 0
	}
	return n.WrittenLine(graph.PathOf(in.Source.Source).Key(render.ToolKustomize).Key(list))
}

// mayMatchInCluster reports whether a patch is for a kind that the objects lack, and that a chart may render only if the cluster
// serves it.
func mayMatchInCluster(side rendered.Side, objects []manifest.Text, entry render.UnmatchedEntry) bool {
	if entry.Target == nil {
		return false
	}
	asksForAPIs := func(r *rendered.Release) bool { return len(r.Chart.APIVersions()) > 0 }
	isOfKind := func(t manifest.Text) bool { return strings.Contains(t.Content, "\nkind: "+entry.Target.Kind+"\n") }
	return slices.ContainsFunc(side.Releases, asksForAPIs) && !slices.ContainsFunc(objects, isOfKind)
}

func describeUnmatched(entry render.UnmatchedEntry) (message, next string) {
	if entry.Target == nil {
		const few = 5
		next = "remove the entry"
		if len(entry.Images) > 0 {
			next += ", or use an image name that the bases produce: " + phrase.List(entry.Images, few)
		}
		return phrase.Named("the entry", entry.Image) + " in the kustomization's images list matches no container", next
	}
	t := entry.Target
	var fields []string
	for _, field := range [][2]string{
		{"group", t.Group}, {"version", t.Version}, {"kind", t.Kind}, {"name", t.Name}, {"namespace", t.Namespace},
		{"labelSelector", t.LabelSelector}, {"annotationSelector", t.AnnotationSelector},
	} {
		if field[1] != "" {
			fields = append(fields, field[0]+": "+field[1])
		}
	}
	message = "the patch matches no object: its target is {" + strings.Join(fields, ", ") + "}"
	return message, "remove the patch, or target the object by the name that the bases give it"
}
