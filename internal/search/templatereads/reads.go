// Package templatereads finds out which keys of the values a template reads for a field of its output. It walks the parse trees
// without running them: it enters both branches of each condition, follows includes and variables, and takes the fields
// from the indentation of the template's text. So it also sees a key that is not set. It can name too many keys, and it can
// miss one that a template computes, so a render has to confirm each key.
package templatereads

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Template holds what one template file prints, and where each part comes from.
type Template struct {
	name  string
	flows flows
	// effective holds the values of the whole chart, and subchart is the key of the template's own chart in them.
	effective map[string]any
	subchart  values.Path
	// itemNames holds each name that the template can give a list item, by the item's step.
	itemNames map[string][]flow
	// tests holds the flows that test each key. hasNames is true for the entries whose names are printed.
	tests    map[path][]flow
	hasNames map[path]bool
	// isComplete is false if the walk has stopped at a limit.
	isComplete bool
}

// Of walks the template file of a name, such as web/charts/cache/templates/service.yaml. The values are those that the
// templates of the whole chart see.
func Of(trees helmengine.Trees, name string, effective map[string]any) *Template {
	t := &Template{name: name, effective: effective, subchart: subchartOf(name)}
	w := &walk{trees: trees, template: t, included: map[string][]inclusion{}, nesting: map[string]int{}}
	t.flows = w.run(trees.Lookup(name), trees.Text, topScope())
	t.isComplete = !w.isOver()
	t.index()
	return t
}

// index fills the maps in which a query looks up flows.
func (t *Template) index() {
	t.itemNames = map[string][]flow{}
	t.tests = map[path][]flow{}
	t.hasNames = map[path]bool{}
	for _, f := range t.flows {
		switch f.use {
		case tested:
			t.tests[f.key] = append(t.tests[f.key], f)
		case entryName:
			t.hasNames[f.key] = true
		case written:
			steps := f.at.steps()
			if last := len(steps) - 1; last > 0 && steps[last] == "name" && isItem(steps[last-1]) {
				t.itemNames[steps[last-1]] = append(t.itemNames[steps[last-1]], f)
			}
		}
	}
}

// subchartOf returns the key of the subchart that has a template. Helm names a subchart's folder after its alias.
func subchartOf(template string) (key values.Path) {
	folders := strings.Split(template, "/")
	for i := 1; i+1 < len(folders) && folders[i] == "charts"; i += 2 {
		key = key.Key(folders[i+1])
	}
	return key
}

// topScope returns what a template file sees as its dot.
func topScope() flows {
	return flows{{at: valuesInScope, use: printed}, {at: filesInScope, use: chartFiles}}
}
