// Package gitconfig represents git's config, and reads it when there is no git binary. go-git's reader ignores includes
// and rejects some valid files. Errors never quote a value, because it may be a credential.
package gitconfig

import (
	"iter"
	"slices"
	"strings"
)

// Entry is one setting. Key is in lower case, except for its subsection. A key without "=" has the value "true".
type Entry struct{ Key, Value, Origin string }

// Config lists settings in the order in which git reads them; the last one wins.
type Config []Entry

// Get returns the last entry for key, or the zero Entry.
func (c Config) Get(key string) Entry {
	for _, e := range slices.Backward(c) {
		if e.Key == key {
			return e
		}
	}
	return Entry{}
}

// Bool reports whether a key is set to anything but false.
func (c Config) Bool(key string) bool { return IsTrue(c.Get(key).Value) }

// IsTrue reports whether value is anything other than one of git's spellings of false.
func IsTrue(value string) bool {
	return !slices.Contains([]string{"", "false", "no", "off", "0"}, strings.ToLower(value))
}

// Each yields the subsection and the entry of every setting whose key is <section>.<subsection>.<name>.
func (c Config) Each(section, name string) iter.Seq2[string, Entry] {
	return func(yield func(string, Entry) bool) {
		for _, e := range c {
			rest, inSection := strings.CutPrefix(e.Key, section+".")
			if subsection, ok := strings.CutSuffix(rest, "."+name); ok && inSection && !yield(subsection, e) {
				return
			}
		}
	}
}
