package argocd

import (
	"path"
	"regexp"
	"strings"
)

// EscapeCommas escapes each unescaped comma of a Helm parameter's value, as Argo CD's cleanSetParameters does. A list
// in braces is left alone.
func EscapeCommas(value string) string {
	if strings.HasPrefix(value, "{") && strings.HasSuffix(value, "}") {
		return value
	}
	var b strings.Builder
	var previous rune
	for _, r := range value {
		if r == ',' && previous != '\\' {
			b.WriteByte('\\')
		}
		b.WriteRune(r)
		previous = r
	}
	return b.String()
}

// ValueFilePath returns the path in its repo of a value file that a source in dir names. A leading slash stands for the
// root of the repo. The result can lead out of the repo.
func ValueFilePath(dir, name string) string {
	if strings.HasPrefix(name, "/") {
		dir = "."
	}
	return path.Join(dir, name)
}

var refName = regexp.MustCompile(`^[a-zA-Z0-9_-]+$`)

// ValidRef reports whether Argo CD accepts a name as the ref of a source.
func ValidRef(name string) bool { return refName.MatchString(name) }
