package treediff

import "slices"

// Amend returns the edits that turn a base into a value, as Diff does. It also keeps each recorded edit that changes
// neither of the two, such as the removal of an item that the base lacks today. That edit applies again if the item returns.
func Amend(recorded []Edit, base, value any) []Edit {
	if gives(recorded, base, value) {
		return recorded
	}
	assumed := base
	for _, e := range recorded {
		if e.Items != nil {
			assumed = e.undoIdleItems(assumed, value)
		}
	}
	amended := Diff(assumed, value)
	isIdle := func(e Edit) bool { return gives([]Edit{e}, base, base) && gives([]Edit{e}, value, value) }
	for _, e := range recorded {
		switch {
		case e.Items != nil:
		case e.Lines != nil:
			amended = withIdleHunks(amended, e, isIdle)
		case isIdle(e):
			amended = append(amended, e)
		}
	}
	if !gives(amended, base, value) {
		return Diff(base, value)
	}
	return amended
}

// gives reports whether edits turn a base into a value, without a conflict.
func gives(edits []Edit, base, value any) bool {
	result, conflicts := Apply(edits, base)
	return len(conflicts) == 0 && equal(result, value)
}

// undoIdleItems returns the base as it would be without those changes of a list's edit that both values have by themselves.
func (e Edit) undoIdleItems(base, value any) any {
	items, wanted, areLists := both[[]any](At(base, e.Path), At(value, e.Path))
	if !areLists {
		return base
	}
	undone := slices.DeleteFunc(slices.Clone(items), func(item any) bool {
		isRepetition := slices.Contains(e.Items.Had, labelsOf([]any{item})[0])
		return holds(e.Items.Add, item) && holds(wanted, item) && !isRepetition
	})
	editedTexts := e.Items.editedTexts()
	for _, c := range e.Items.Change {
		_, isEditedText := editedTexts[c.Index]
		changed := slices.IndexFunc(undone, func(item any) bool { return equal(item, c.Value) })
		switch {
		case isEditedText: // The base has a newer version of the text, and does not lack it.
		case IsAbsent(c.Value) && !hasVersionOf(items, c.Was) && !hasVersionOf(wanted, c.Was):
			undone = slices.Insert(undone, min(c.Index, len(undone)), c.Was)
		case changed >= 0 && holds(wanted, c.Value) && !holds(items, c.Was):
			undone[changed] = c.Was
		}
	}
	result, _ := Apply([]Edit{{Path: e.Path, Value: undone, Was: items}}, base) // At has found the place.
	return result
}

// hasVersionOf reports whether a list has an item, or one with its identity.
func hasVersionOf(items []any, wanted any) bool {
	id := identity(wanted)
	return holds(items, wanted) || id != "" && slices.ContainsFunc(items, func(item any) bool { return identity(item) == id })
}

// WithContext gives each removal of lines the lines that stand around it in a base. Only those show later that the other side
// has removed the same lines, and has not changed them.
func WithContext(edits []Edit, base any) []Edit {
	edits = slices.Clone(edits)
	for i, e := range edits {
		content, isText := At(base, e.Path).(string)
		if e.Lines == nil || !isText {
			continue
		}
		t, lines := newText(content), *e.Lines
		lines.Hunks = slices.Clone(lines.Hunks)
		for n, h := range lines.Hunks {
			isBareRemoval := len(h.Remove) > 0 && len(h.Add)+len(h.After)+len(h.Before) == 0
			if isBareRemoval && len(t.find(h.Remove)) == 1 {
				lines.Hunks[n] = t.withContext(h, t.find(h.Remove)[0])
			}
		}
		edits[i].Lines = &lines
	}
	return edits
}

// withIdleHunks adds the idle hunks of a recorded edit to the edit of the same text.
func withIdleHunks(edits []Edit, recorded Edit, isIdle func(Edit) bool) []Edit {
	hunks := slices.DeleteFunc(slices.Clone(recorded.Lines.Hunks), func(h Hunk) bool {
		return !isIdle(Edit{Path: recorded.Path, Lines: &Lines{Hunks: []Hunk{h}}})
	})
	i := slices.IndexFunc(edits, func(e Edit) bool { return equal(e.Path, recorded.Path) || len(e.Path)+len(recorded.Path) == 0 })
	switch {
	case len(hunks) == 0:
	case i < 0:
		edits = append(edits, Edit{Path: recorded.Path, Lines: &Lines{Hunks: hunks}})
	case edits[i].Lines != nil:
		edits[i].Lines.Hunks = append(edits[i].Lines.Hunks, hunks...)
	}
	return edits
}

// Answers reports whether a person has settled the conflicts that edits have with a new base. The value is what that
// person has made of their result on the old base. A change elsewhere settles nothing.
func Answers(edits []Edit, old, now, value any) bool {
	last, _ := Apply(edits, old)
	_, conflicts := Apply(Amend(edits, old, value), now)
	for _, c := range conflicts {
		before, after := At(last, c.Path), At(value, c.Path)
		_, isList := before.([]any)
		isAnswered := !isList && !equal(before, after)
		if !c.Cause.Decidable() {
			isAnswered = takesUp(At(old, c.Path), before, At(now, c.Path), after)
		}
		if !isAnswered {
			return false
		}
	}
	return true
}

// takesUp reports whether an edit of our text or command line deals with each chunk that is in conflict. If there is no
// such chunk, the edit must have all of their new lines.
func takesUp(base, ours, theirs, edited any) bool {
	if IsAbsent(theirs) {
		return false
	}
	result := newLines(linesOf(edited))
	has := func(block []string) bool { return len(block) > 0 && len(result.find(block)) > 0 }
	chunks := Chunks(linesOf(base), linesOf(ours), linesOf(theirs))
	if !slices.ContainsFunc(chunks, Chunk.IsConflict) {
		isMissing := func(c Chunk) bool { return c.IsTheirs() && len(c.Theirs) > 0 && !has(c.Theirs) }
		return !slices.ContainsFunc(chunks, isMissing) && !equal(ours, edited)
	}
	return !slices.ContainsFunc(chunks, func(c Chunk) bool {
		isRewritten := len(c.Ours) > 0 && !has(c.Ours)
		return c.IsConflict() && !isRewritten && !has(c.Theirs)
	})
}

// linesOf returns the lines of a text, or a line for each item of a list.
func linesOf(value any) (lines []string) {
	if content, isText := value.(string); isText {
		return SplitLines(content)
	}
	items, _ := value.([]any)
	for _, item := range items {
		lines = append(lines, encode(item))
	}
	return lines
}
