// Package output turns the apps of the work tree into what leaves the program: their objects as YAML, or their images.
package output

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Form is what is exported of an app.
type Form int

// The forms.
const (
	MaskedObjects Form = iota
	PlainObjects
	Images
	// Trees gives each object the trees Plain and Masked, and no Text. CRDs without secrets have only their Text.
	Trees
)

// Options configures Apps.
type Options struct {
	Form     Form
	Detector *secret.Detector
	Progress concurrent.Progress
	// Namespace selects the apps with that destination, unless it is empty.
	Namespace string
	// Objects limits MaskedObjects to some objects, unless it is nil. Fewer other apps then have to be searched for their secrets.
	// Each Document keeps the trees, for a caller that masks the same fields in its own copy. A text then keeps
	// the lines that have no secret, so that they can be edited.
	Objects []manifest.ID
}

// App is an Application, or a set that generates none. Only its Documents can have a secret, and only as PlainObjects, as Trees
// or with Options.Objects.
type App struct {
	Name string
	// Problem says why the app is left out, or is "". Fails is true if Argo CD cannot render it either.
	Problem string
	// SharedProblem stands for Problem in a list of apps that all lack a download, or is "".
	SharedProblem string
	// Advice has the commands in Problem, if there are any.
	Advice finding.Advice
	Fails  bool
	// Caveats holds what the objects rest on, although git does not show it.
	Caveats   []string
	Documents []Document
	Images    []Image
}

// Apps exports the selected pairs. All others count in the search for secrets.
func Apps(ctx context.Context, pairs []*graph.Pair, o Options) ([]App, error) {
	var selected, others []*graph.Pair
	for _, p := range pairs {
		isInNamespace := o.Namespace == "" || kubefields.NestedString(p.After.Destination(), "namespace") == o.Namespace
		if p.Interest == graph.Selected && isInNamespace && (!p.IsSet() || p.After.Hidden != nil) {
			selected = append(selected, p)
		} else {
			others = append(others, p)
		}
	}
	compared := make([]*rendered.Comparison, len(selected))
	err := concurrent.EachReporting(ctx, o.Progress, "rendering apps", selected, func(i int, p *graph.Pair) { compared[i] = rendered.AsNew(ctx, p, o.Objects != nil) })
	if err != nil {
		return nil, err
	}
	additions := make([]syncrisk.Assessment, len(compared))
	objects := make([][]manifest.Object, len(compared))
	if o.Form == MaskedObjects || o.Form == Trees {
		for i, c := range compared {
			additions[i] = rendered.Additions(c)
			for _, edit := range additions[i].Edits {
				objects[i] = append(objects[i], edit.After)
			}
			additions[i].Edits = slices.DeleteFunc(additions[i].Edits, func(edit syncrisk.Edit) bool { return !isSelected(edit.After.ID, o.Objects) })
		}
	}
	entries := secrets.EntriesOf(slices.Concat(objects...))
	search := secrets.Search{Detector: o.Detector, ShowsManifests: true, OnlyGenerated: true}
	maskers, contents := search.Run(ctx, compared, additions, others)
	apps := make([]App, len(compared))
	err = concurrent.Each(ctx, compared, func(i int, c *rendered.Comparison) {
		hide := func(text string) string { return contents.HideInMessage(maskers[i].Hide(text)) }
		a := App{Name: contents.HideTokens(selected[i].Name())}
		failed := c.After.Failed
		switch {
		case failed != nil:
		case o.Form == Images:
			a.Images = imagesOf(c, maskers[i])
		case o.Form == PlainObjects:
			a.Documents, failed = documentsOf(ctx, c, nil, o)
		default:
			a.Documents, failed = documentsOf(ctx, c, maskers[i].Valid(objects[i], entries), o)
		}
		if failed != nil {
			a.Problem = hide(failed.Error())
			a.SharedProblem = source.SharedReason(failed)
			a.Fails = !graph.IsSkipped(failed) && !c.After.Guessed
		}
		for _, caveat := range slices.Concat(branchCaveat(ctx, selected[i], pairs), caveatsOf(c)) {
			a.Caveats = append(a.Caveats, hide(caveat))
		}
		apps[i] = a
	})
	return apps, err
}

// isSelected reports whether an object is one of Options.Objects. A template can leave out the namespace.
func isSelected(id manifest.ID, selected []manifest.ID) bool {
	return selected == nil || slices.ContainsFunc(selected, func(other manifest.ID) bool { return id.Kind == other.Kind && id.Name == other.Name })
}

func caveatsOf(c *rendered.Comparison) (caveats []string) {
	for p := c.Pair; p != nil; p = p.Owner {
		for _, assumption := range p.After.Assumptions {
			caveats = append(caveats, "the output assumes that "+assumption.Detail)
		}
	}
	for _, r := range c.After.Releases {
		caveats = append(caveats, r.Warnings...)
	}
	for _, message := range c.Pair.After.VersionWarnings() {
		caveats = append(caveats, message+"; "+graph.VersionAdvice)
	}
	return slices.DeleteFunc(caveats, func(text string) bool { return text == "" })
}

// branchCaveat returns a caveat if Argo CD reads an app from another branch than the rendered one, or else nil.
func branchCaveat(ctx context.Context, p *graph.Pair, all []*graph.Pair) []string {
	other := p.OtherBranch(ctx, all, "")
	if other == nil {
		return nil
	}
	return []string{fmt.Sprintf("Argo CD tracks the branch %s, but %s is checked out", other.Name, other.CheckedOut)}
}
