package judge

import (
	"fmt"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// String returns the root, every file of the base, and the change as a patch.
func (c *Change) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, "== %s: %s\n", c.Name, strings.Join(c.Edits, ", "))
	fmt.Fprintf(&text, "== the root, applied by hand (passed with -f: %t)\n%s", c.PassRoot, c.Root)
	if c.Clusters != "" {
		text.WriteString("== the cluster Secrets of the base are passed with -f\n")
	}
	for _, name := range sortedKeys(c.Before) {
		fmt.Fprintf(&text, "== %s\n%s", name, c.Before[name])
	}
	text.WriteString("== the change\n")
	for _, name := range c.ChangedFiles() {
		text.WriteString(udiff.Unified("a/"+name, "b/"+name, c.Before[name], c.After[name]))
	}
	return text.String()
}

// String returns the change, what Argo CD did, and the state in which it left each Application and set.
func (r *Record) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, "%s== what Argo CD did\n", r.Change)
	for _, e := range r.events() {
		if e.confirmed {
			text.WriteString("after a confirmation: ")
		}
		fmt.Fprintf(&text, "%s of %s\n", e.what, e.key)
	}
	text.WriteString("== when it was quiet\n")
	for _, key := range group.Where(sortedKeys(r.After), isDeclaration) {
		fmt.Fprintf(&text, "%s: %s\n", key, r.After[key].Status)
	}
	return text.String()
}

// Tally sums up the verdicts of a run. The zero value is ready for use.
type Tally struct {
	changes, eventful, faulty, excusedChanges, events int

	excused map[string]int // events, by cause
	byKind  map[string]int // changes, by the kind of fault
	byEdit  map[string]int // faulty changes, by their edits
}

// Add counts the verdict on one change.
func (t *Tally) Add(c *Change, v Verdict) {
	if t.changes == 0 {
		*t = Tally{excused: map[string]int{}, byKind: map[string]int{}, byEdit: map[string]int{}}
	}
	t.changes++
	t.events += v.Events
	t.eventful += min(v.Events, 1)
	t.excusedChanges += min(len(v.Excused), 1)
	for cause, count := range v.Excused {
		t.excused[cause] += count
	}
	if len(v.Faults) == 0 {
		return
	}
	t.faulty++
	t.byEdit[c.Edits[0]]++
	kinds := map[string]bool{}
	for _, fault := range v.Faults {
		kinds[fault.Kind] = true
	}
	for kind := range kinds {
		t.byKind[kind]++
	}
}

func (t *Tally) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, "%d changes, %d with faults. In %d, Argo CD did something: %d creations, changes and deletions. %d needed an excuse.\n",
		t.changes, t.faulty, t.eventful, t.events, t.excusedChanges)
	section := func(heading string, counts map[string]int) {
		if len(counts) > 0 {
			fmt.Fprintln(&text, heading)
		}
		for _, name := range sortedKeys(counts) {
			fmt.Fprintf(&text, "%5d  %s\n", counts[name], name)
		}
	}
	section("Excused objects, by cause:", t.excused)
	section("Changes with faults, by kind of fault:", t.byKind)
	section("Changes with faults, by first edit:", t.byEdit)
	return text.String()
}
