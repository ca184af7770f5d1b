package plugin_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// modelSteps is the length of one seed's run.
const modelSteps = 50

// TestOverridesInATeam lets two people and the platform work on one app at random, with real commands and real git. After each
// reconcile, a key has the platform's present items and exactly the people's edits, or it needs attention. The gate makes 200
// steps, and level 3 makes 5,000.
func TestOverridesInATeam(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	first, end := 0, 100
	if testing.Short() {
		first, end = 4, 8
	}
	for seed := first; seed < end; seed++ {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			t.Parallel()
			m := &model{team: newTeam(t), random: rand.New(rand.NewPCG(uint64(seed), 70)), platform: firstPlatform()}
			for range modelSteps {
				m.step()
			}
			t.Logf("%d keys were compared, %d of them with edits, %d needed attention, and %d commits were undone", m.compared, m.edited, m.attended, m.undone)
			if m.compared == 0 {
				t.Error("no key was compared")
			}
		})
	}
}

// items holds the values of a list's items by their names. A host has no value.
type items map[string]string

// wish is one edit of an item.
type wish struct {
	key, name, value string
	isRemoval        bool
}

// landing is a change that has reached main, as one commit or as a merge.
type landing struct {
	wishes []wish
	revert []string // the arguments of git revert, or nil
}

// model knows what the team means.
type model struct {
	*team
	random   *rand.Rand
	platform map[string]items
	former   []map[string]items // the platform's earlier states
	landed   []landing
	branches [2]branch
	serial   int
	// lastCommit is the newest commit of the last landing, and lastWishes the number of its edits. That is 0 once it cannot
	// be undone by itself.
	lastCommit string
	lastWishes int
	// takenBack holds the edits that were undone or reverted.
	takenBack []wish

	compared, edited, attended, undone int
}

// branch is what a person has not landed yet.
type branch struct {
	wishes []wish
	// hasCopy is true if a list was copied by hand. After a squash or a rebase, nothing shows whether such a copy lacks a
	// new item on purpose, so the branch is merged.
	hasCopy bool
}

func firstPlatform() map[string]items {
	variables := items{"A": "p", "B": "p", "C": "p", "D": "p"}
	return map[string]items{"env": variables, "moreEnv": maps.Clone(variables), "hosts": {"a": "", "b": "", "c": "", "d": ""}}
}

func pick[T any](m *model, from []T) T { return from[m.random.IntN(len(from))] }

func sortedKeys[V any](of map[string]V) []string { return slices.Sorted(maps.Keys(of)) }

func (m *model) fresh(prefix string) string {
	m.serial++
	return fmt.Sprint(prefix, m.serial)
}

func (m *model) step() {
	person := m.random.IntN(len(m.branches))
	switch n := m.random.IntN(22); {
	case n < 5:
		m.edit(person, false)
	case n < 9:
		m.edit(person, true)
	case n < 14:
		m.land(person)
	case n < 18:
		m.update()
	case n < 19:
		m.revert()
	case n < 21:
		m.undo()
	default:
		m.reconcile()
	}
}

// edit makes one edit on a person's branch, with the plugin or by hand.
func (m *model) edit(person int, byHand bool) {
	b := &m.branches[person]
	if b.wishes == nil {
		m.startBranch(person)
	}
	w := wish{key: pick(m, sortedKeys(m.platform))}
	has, isOverridden := m.effective(m.people[person], w.key)
	switch kind := m.random.IntN(3); {
	case kind == 0 || len(has) < 3:
		w.name = m.fresh("mine")
	case kind == 1 || w.key == "hosts":
		w.name = pick(m, sortedKeys(has))
		w.isRemoval = true
	default:
		w.name = pick(m, sortedKeys(has))
	}
	if w.key != "hosts" {
		w.value = m.fresh("u")
	}
	_, exists := has[w.name]
	switch {
	case byHand:
		m.editByHand(person, w)
		b.hasCopy = b.hasCopy || !isOverridden
	case !m.editByCommand(person, w, exists):
		return
	}
	b.wishes = append(b.wishes, w)
}

// land brings a person's branch to main. After a conflict in git, the person gives the branch up.
func (m *model) land(person int) {
	b := m.branches[person]
	if b.wishes == nil {
		return
	}
	m.branches[person] = branch{}
	way := pick(m, []string{"merge", "squash", "squash", "rebase"})
	if b.hasCopy {
		way = "merge"
	}
	revert, ok := m.landBranch(person, way)
	if ok {
		m.landed = append(m.landed, landing{wishes: b.wishes, revert: revert})
		m.lastCommit, m.lastWishes = m.headOf(m.people[person]), 1
	}
	if ok && way == "squash" {
		m.lastCommit, m.lastWishes = m.headOf(m.main), len(b.wishes)
	}
	if ok && m.random.IntN(3) > 0 {
		m.reconcile()
	}
}

// revert takes the last landing back.
func (m *model) revert() {
	last := len(m.landed) - 1
	if last >= 0 && m.landed[last].revert != nil && m.revertOnMain(m.landed[last].revert) {
		m.takenBack = append(m.takenBack, m.landed[last].wishes...)
		m.landed = m.landed[:last]
		m.lastWishes = 0
		m.reconcile()
	}
}

// undo takes back the newest commit of the last landing, and types that twice. The plugin may refuse.
func (m *model) undo() {
	if m.lastWishes == 0 {
		return
	}
	last := &m.landed[len(m.landed)-1]
	left := len(last.wishes) - m.lastWishes
	m.lastWishes = 0
	if slices.ContainsFunc(last.wishes[left:], m.isSharedRemoval) {
		return
	}
	args := []string{"undo", "--commit", m.lastCommit, "--write"}
	if code, _ := m.run(m.main, args...); code != 0 {
		return
	}
	head := m.headOf(m.main)
	m.mustRun(m.main, args...)
	if m.headOf(m.main) != head {
		m.fail("the second undo has made a commit")
	}
	m.takenBack = append(m.takenBack, last.wishes[left:]...)
	*last = landing{wishes: last.wishes[:left]}
	m.undone++
	m.reconcile()
}

// isSharedRemoval reports whether both people have removed an item, one of them perhaps by taking back its addition. git
// merges those edits into one, which an undo takes back.
func (m *model) isSharedRemoval(w wish) bool {
	isSame := func(other wish) bool { return other.isRemoval && other.key == w.key && other.name == w.name }
	hasSame := func(l landing) bool { return slices.ContainsFunc(l.wishes, isSame) }
	addedIt := func(other wish) bool { return !other.isRemoval && other.key == w.key && other.name == w.name }
	return w.isRemoval && (slices.ContainsFunc(m.landed[:len(m.landed)-1], hasSame) || slices.ContainsFunc(m.takenBack, addedIt))
}

// update lets the platform change one item, or go back to an earlier state.
func (m *model) update() {
	m.former = append(m.former, m.platform)
	m.platform = maps.Clone(m.platform)
	key := pick(m, sortedKeys(m.platform))
	list := maps.Clone(m.platform[key])
	value := map[bool]string{true: m.fresh("p")}[key != "hosts"]
	switch kind := m.random.IntN(5); {
	case kind == 0:
		list = pick(m, m.former)[key]
	case kind == 1 || len(list) < 3:
		list[m.fresh("new")] = value
	case kind == 2:
		delete(list, pick(m, sortedKeys(list)))
	case key == "hosts":
		delete(list, pick(m, sortedKeys(list)))
		list[m.fresh("renamed")] = ""
	default:
		list[pick(m, sortedKeys(list))] = value
	}
	m.platform[key] = list
	m.reconcile()
}

// wanted returns the platform's items of a key with the edits that have landed, and those edits by item.
func (m *model) wanted(key string) (items, map[string]wish) {
	wishes := map[string]wish{}
	for _, l := range m.landed {
		for _, w := range l.wishes {
			if w.key == key {
				wishes[w.name] = w
			}
		}
	}
	want := maps.Clone(m.platform[key])
	for name, w := range wishes {
		want[name] = w.value
		if w.isRemoval {
			delete(want, name)
		}
	}
	return want, wishes
}

// reconcile runs the command on main, and holds each key to the model. Half of those that need attention get an answer.
func (m *model) reconcile() {
	m.reconcileMain(m.platform)
	_, out := m.run(m.main, "get", "--overrides", "--skip-charts", "-o", "json")
	var list struct {
		Items []struct {
			Path, State, Why string
			NeedsAttention   bool
		}
	}
	if err := json.Unmarshal([]byte(out), &list); err != nil {
		m.fail("get --overrides: %v: %s", err, out)
	}
	needsAttention, inConflict := map[string]bool{}, map[string]bool{}
	for _, o := range list.Items {
		needsAttention[o.Path] = o.NeedsAttention
		inConflict[o.Path] = o.State == "conflict" && !strings.Contains(o.Why, "the override reverts") // After a squash, any item can be in question.
	}
	for _, key := range sortedKeys(m.platform) {
		want, wishes := m.wanted(key)
		if inConflict[key] {
			m.checkArrived(key, want)
		}
		if needsAttention[key] {
			m.attended++
			if m.random.IntN(2) == 0 {
				m.answer(key, wishes)
			}
			continue
		}
		m.compared++
		m.edited += min(len(wishes), 1)
		if got, _ := m.effective(m.main, key); !maps.Equal(got, want) {
			m.fail("%s needs no attention, and has %v; want %v", key, got, want)
		}
	}
}

// checkArrived holds a key that is in conflict to the model: each item that it has, and that the platform has too, is up to date.
func (m *model) checkArrived(key string, want items) {
	got, _ := m.effective(m.main, key)
	for name, value := range got {
		if wanted, isWanted := want[name]; isWanted && value != wanted {
			m.fail("%s is in conflict, and has %v; want %v", key, got, want)
		}
	}
}

// answer uses --follow, which may drop an edit that is in conflict. It must not invent one.
func (m *model) answer(key string, wishes map[string]wish) {
	if code, _ := m.run(m.main, "values", "web", "--follow", key, "--write"); code != 0 {
		return
	}
	got, _ := m.effective(m.main, key)
	var left []wish
	for _, name := range sortedKeys(wishes) {
		value, has := got[name]
		if w := wishes[name]; has && !w.isRemoval && value == w.value || !has && w.isRemoval {
			left = append(left, w)
		}
	}
	var others []wish
	for _, l := range m.landed {
		others = append(others, slices.DeleteFunc(slices.Clone(l.wishes), func(w wish) bool { return w.key == key })...)
	}
	m.landed = []landing{{wishes: append(others, left...)}}
	m.lastWishes = 0
	lostOwnItem := slices.ContainsFunc(sortedKeys(wishes), func(name string) bool {
		_, has := got[name]
		return strings.HasPrefix(name, "mine") && !wishes[name].isRemoval && !has
	})
	if want, _ := m.wanted(key); !maps.Equal(got, want) || lostOwnItem {
		m.fail("after --follow, %s has %v; want %v, from the edits %v", key, got, want, wishes)
	}
}
