package appdiff

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file compares the items of lists, and the lines of texts.

// items returns the items of a field that is shown as a list, or that is absent.
func (f field) items() (items []field) {
	plain, _ := f.plain.([]any)
	shown, _ := f.shown.([]any)
	for i := range shown {
		items = append(items, field{plain: plain[i], shown: shown[i], at: f.at.Index(i)})
	}
	return items
}

// steps returns the step to each item. It is made from what is shown, since a name can be a secret.
func (f field) steps() []treediff.Step {
	shown, _ := f.shown.([]any)
	return treediff.Steps(shown)
}

func (c *comparer) compareLists(path treediff.Path, app, other field) {
	items, otherItems := app.items(), other.items()
	steps, otherSteps := app.steps(), other.steps()
	partners := c.pairItems(app, other)
	for i, item := range items {
		at := append(slices.Clip(path), steps[i])
		if partner, isPaired := partners[i]; isPaired {
			c.compare(at, item, otherItems[partner])
		} else {
			c.addItem(at, item, field{})
		}
	}
	var order []int
	isPaired := map[int]bool{}
	for _, i := range slices.Sorted(maps.Keys(partners)) {
		order = append(order, partners[i])
		isPaired[partners[i]] = true
	}
	for i, item := range otherItems {
		if !isPaired[i] {
			c.addItem(append(slices.Clip(path), otherSteps[i]), field{}, item)
		}
	}
	if !slices.IsSorted(order) && hasOrder(path, app, other) {
		d := c.newDifference(path)
		d.App, d.Other = app.order(), other.order()
		c.differences = append(c.differences, d)
	}
}

// pairItems returns, for the index of an item of the app, the index of its partner. Scalars that take each other's place are a pair.
func (c *comparer) pairItems(app, other field) map[int]int {
	items, _ := c.names.outline(app.plain).([]any)
	otherItems, _ := c.names.outline(other.plain).([]any)
	pairs := treediff.Pair(items, otherItems)
	partners := map[int]int{}
	for inOther, inApp := range pairs {
		if inApp != treediff.None {
			partners[inApp] = inOther
		}
	}
	for _, gap := range pairs.Gaps(len(items)) {
		for i := range min(len(gap.Removed), len(gap.Added)) {
			if treediff.IsScalar(items[gap.Removed[i]]) && treediff.IsScalar(otherItems[gap.Added[i]]) {
				partners[gap.Removed[i]] = gap.Added[i]
			}
		}
	}
	return partners
}

// addItem records an item that only one app has. A variable is shown by its value, as if both apps had it.
func (c *comparer) addItem(path treediff.Path, app, other field) {
	fields := kubefields.NestedMap(app.shown)
	if fields == nil {
		fields = kubefields.NestedMap(other.shown)
	}
	if len(fields) == 2 && fields["name"] != nil && fields["value"] != nil {
		c.add(append(path, treediff.Step{Key: "value"}), app.child("value"), other.child("value"))
		return
	}
	c.add(path, app, other)
}

// hasOrder reports whether the order of a list can mean something. A patch of Kustomize moves the items that it names to the front.
func hasOrder(path treediff.Path, app, other field) bool {
	list := path[len(path)-1].Key
	if list == "env" { // A variable can only refer to those before it, and of two with one name the last wins.
		hasNameTwice := slices.ContainsFunc(app.steps(), func(step treediff.Step) bool { return step.IsIndex })
		return hasNameTwice || strings.Contains(phrase.JSON([]any{app.plain, other.plain}), "$(")
	}
	return list != "containers" && !workload.IsUnordered(list)
}

// order returns the items of a list by their identities, or as they are shown if they have none.
func (f field) order() (items []any) {
	for i, step := range f.steps() {
		if step.IsIndex {
			items = append(items, f.shown.([]any)[i])
		} else {
			items = append(items, strings.Trim(itempath.String(treediff.Path{step}), "[]"))
		}
	}
	return items
}

// hasLines reports whether a field is a text of several lines, each of which is shown or masked by itself.
func hasLines(f field) bool {
	plain, _ := f.plain.(string)
	shown, _ := f.shown.(string)
	return strings.Contains(plain, "\n") && strings.Count(plain, "\n") == strings.Count(shown, "\n")
}

// lines returns the lines of a field that hasLines.
func (f field) lines() (plain, shown []string) {
	return strings.Split(f.plain.(string), "\n"), strings.Split(f.shown.(string), "\n")
}

// compareLines records the lines in which two texts differ.
func (c *comparer) compareLines(path treediff.Path, app, other field) {
	plain, shown := app.lines()
	otherPlain, otherShown := other.lines()
	outline := strings.Split(c.names.outlineOfText(app.plain.(string)), "\n")
	otherOutline := strings.Split(c.names.outlineOfText(other.plain.(string)), "\n")
	d := c.newDifference(path)
	i, j := 0, 0
	for _, chunk := range treediff.Chunks(outline, outline, otherOutline) {
		var removed, added []string
		for n := range max(len(chunk.Base), len(chunk.Theirs)) {
			isInApp, isInOther := n < len(chunk.Base), n < len(chunk.Theirs)
			if isInApp && isInOther && c.names.areSame("", plain[i+n], otherPlain[j+n]) {
				continue
			}
			if isInApp {
				removed = append(removed, "- "+shown[i+n])
			}
			if isInOther {
				added = append(added, "+ "+otherShown[j+n])
			}
		}
		d.Lines = append(append(d.Lines, removed...), added...)
		i, j = i+len(chunk.Base), j+len(chunk.Theirs)
	}
	if d.Lines != nil {
		c.differences = append(c.differences, d)
	}
}
