package valuesedit

import (
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Add adds edits whose paths may also end at a key, as the flags of Flag do.
func (r *Request) Add(edits ...ItemEdit) {
	for _, edit := range edits {
		key := itempath.Key(edit.Path)
		isOfKey := len(key) == len(edit.Path)
		switch {
		case isOfKey && edit.Operation == Delete:
			r.Remove = append(r.Remove, key)
		case isOfKey && edit.Operation == Set:
			r.Set = append(r.Set, values.Assignment{Name: key.Name(), Value: phrase.JSON(edit.Value), JSON: true})
		default:
			r.Items = append(r.Items, edit)
		}
	}
}

// Flag returns the flag of the values command that makes the edit. It returns "" for Replace, which only an editor makes.
// For Set, a path that has an index and no selector needs --follow too, if the list has an override that does not follow.
func (e ItemEdit) Flag() string {
	name := itempath.String(e.Path)
	withValue := finding.ShellQuote(name + "=" + phrase.EscapeInvisible(phrase.JSON(e.Value)))
	switch e.Operation {
	case Append:
		return "--append-json " + withValue
	case Remove:
		return "--remove-json " + withValue
	case Delete:
		return "--remove " + finding.ShellQuote(name)
	case Replace:
		return ""
	}
	if plain, err := itempath.Resolve(nil, e.Path); err == nil {
		name = plain.Name()
	}
	return SetFlag(name, e.Value)
}

// plainValue matches the texts that need no escape in --set.
var plainValue = regexp.MustCompile(`^[\w./:@-]+$`)

// SetFlag uses --set where Helm reads the same value from it, and otherwise --set-json. The name is in the syntax of those flags.
func SetFlag(name string, value any) string {
	encoded := phrase.JSON(value)
	plain := strings.Trim(encoded, `"`)
	read, err := (&values.Document{}).Set([]values.Assignment{{Name: "key", Value: plain}})
	isPlain := plainValue.MatchString(plain) && !argocd.PrintsOtherwise(plain)
	readsTheSame := err == nil && values.Equal(read.Values["key"], value)
	if isPlain && readsTheSame {
		return "--set " + finding.ShellQuote(name+"="+plain)
	}
	return "--set-json " + finding.ShellQuote(name+"="+phrase.EscapeInvisible(encoded))
}
