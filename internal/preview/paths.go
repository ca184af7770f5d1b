package preview

import "path"

// pathSet holds files, and folders with all their files.
type pathSet map[string]bool

// add adds files or folders.
func (s pathSet) add(names ...string) {
	for _, name := range names {
		s[name] = true
	}
}

// covers reports whether the set has a file, or a folder above it.
func (s pathSet) covers(name string) bool {
	for ; !s[name]; name = path.Dir(name) {
		if name == "." {
			return false
		}
	}
	return true
}
