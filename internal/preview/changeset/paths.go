package changeset

import "path"

// Paths holds files, and folders with all their files.
type Paths map[string]bool

// Add adds files or folders.
func (s Paths) Add(names ...string) {
	for _, name := range names {
		s[name] = true
	}
}

// Covers reports whether the set has a file, or a folder above it.
func (s Paths) Covers(name string) bool {
	for ; !s[name]; name = path.Dir(name) {
		if name == "." {
			return false
		}
	}
	return true
}
