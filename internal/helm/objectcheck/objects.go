package objectcheck

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/random"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// IsDefinition is the reason why a CRD counts as not checked.
const IsDefinition = "a CRD itself"

// rendered is an app with its output. Random functions are pinned, so that two outputs can be compared.
type rendered struct {
	App
	side random.Side
}

func render(ctx context.Context, a App) (rendered, error) {
	if a.Output != nil {
		return rendered{a, *a.Output}, nil
	}
	out := rendered{App: a}
	var err error
	out.Input, out.side, err = a.TryPinned(ctx)
	return out, err
}

// object is a rendered object, or a document that should have been one.
type object struct {
	manifest.Object
	source string
	// written is the ID as the manifest has it, without the namespace that a sync fills in.
	written manifest.ID
	// fixed is the result for a document that is not sent to the server.
	fixed *dryrun.Result
}

// objects returns what a sync applies of an output. As in Argo CD, the last copy of an object wins.
func (r *run) objects(texts []manifest.Text) []*object {
	var out []*object
	at := map[manifest.ID]int{}
	for _, text := range texts {
		if _, known := r.parsed[text]; !known {
			r.parsed[text] = parse(text)
		}
		for _, o := range r.parsed[text] {
			if i, twice := at[o.ID]; twice && o.named() {
				out[i] = o
				continue
			}
			at[o.ID] = len(out)
			out = append(out, o)
		}
	}
	return out
}

// named reports whether the object has a name of its own, and not one that the API server generates.
func (o *object) named() bool { return o.fixed == nil && !strings.HasSuffix(o.ID.Name, "*") }

// parse returns the objects of a text. It does not parse CRDs, which can be megabytes.
func parse(text manifest.Text) (out []*object) {
	if !hasDefinition(text.Content) {
		return parseDocument(text)
	}
	for i, document := range strings.Split(text.Content, "\n---") { // A file of crds/ can have several.
		if hasDefinition(document) {
			out = append(out, &object{source: text.Source, fixed: &dryrun.Result{Unchecked: IsDefinition}})
			continue
		}
		if i > 0 {
			document = "---" + document
		}
		text.Content = document
		out = append(out, parseDocument(text)...)
	}
	return out
}

func hasDefinition(text string) bool {
	const line = "kind: " + dryrun.DefinitionKind
	return strings.HasPrefix(text, line) || strings.Contains(text, "\n"+line)
}

func parseDocument(text manifest.Text) []*object {
	parsed, err := manifest.Objects([]manifest.Text{text})
	if errors.Is(err, limit.ErrLimit) {
		return []*object{{source: text.Source, fixed: &dryrun.Result{Unchecked: "too large"}}}
	}
	if err != nil {
		problem := dryrun.Problem{Message: strings.TrimPrefix(err.Error(), text.Source+": ")}
		return []*object{{source: text.Source, fixed: &dryrun.Result{Problems: []dryrun.Problem{problem}}}}
	}
	var out []*object
	for _, o := range slices.DeleteFunc(parsed, func(o manifest.Object) bool { return !syncrules.Applied(o.Tree) }) {
		written := o.ID
		o.ID.Namespace = cmp.Or(o.ID.Namespace, text.Namespace)
		out = append(out, &object{Object: o, source: text.Source, written: written})
	}
	return out
}
