package argocd

import "strings"

// expand replaces $NAME and ${NAME} in text with value(NAME), and reports whether it removed an empty or unclosed "${".
// It reimplements os.Expand, which Argo CD uses, because this package does not import os.
func expand(text string, value func(name string) string) (expanded string, broken bool) {
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] != '$' || i+1 == len(text) {
			b.WriteByte(text[i])
			continue
		}
		name, width := variable(text[i+1:])
		switch {
		case name != "":
			b.WriteString(value(name))
		case width > 0:
			broken = true
		default: // no name follows, so keep the $
			b.WriteByte('$')
		}
		i += width
	}
	return b.String(), broken
}

// variable returns the variable name at the start of a non-empty text, and the number of bytes that it takes up.
func variable(rest string) (name string, width int) {
	if rest[0] == '{' {
		end := strings.IndexByte(rest, '}')
		if end < 0 {
			return "", 1
		}
		return rest[1:end], end + 1
	}
	if strings.IndexByte("*#$@!?-0123456789", rest[0]) >= 0 { // one-character shell variables
		return rest[:1], 1
	}
	for width < len(rest) && isNameByte(rest[width]) {
		width++
	}
	return rest[:width], width
}

func isNameByte(c byte) bool {
	return c == '_' || c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
}

// revisionVariable is the prefix of the variables in Argo CD's build environment (newEnv) that change with every
// commit.
const revisionVariable = "ARGOCD_APP_REVISION"

func (a *Application) environment(s Source) map[string]string {
	return map[string]string{
		"ARGOCD_APP_NAME":                   a.Name(),
		"ARGOCD_APP_NAMESPACE":              a.DestinationNamespace(),
		"ARGOCD_APP_PROJECT_NAME":           a.Project(),
		"ARGOCD_APP_SOURCE_REPO_URL":        s.RepoURL,
		"ARGOCD_APP_SOURCE_PATH":            s.Path,
		"ARGOCD_APP_SOURCE_TARGET_REVISION": s.TargetRevision,
	}
}

type substituted struct {
	text  string
	fixed []string // variables whose values come from the Application
	// unknown is set if a variable was undefined or malformed. changing is set if a variable depends on the revision.
	unknown, changing bool
}

// substitute expands $NAME and ${NAME} as Argo CD does: $$ becomes $, and unknown names become empty.
func substitute(text string, environment map[string]string) substituted {
	var out substituted
	if !strings.Contains(text, "$") {
		out.text = text
		return out
	}
	var broken bool
	out.text, broken = expand(text, func(name string) string {
		if name == "$" {
			return "$"
		}
		known, ok := environment[name]
		switch {
		case ok:
			out.fixed = append(out.fixed, name)
		case strings.HasPrefix(name, revisionVariable):
			out.changing = true
		default:
			out.unknown = true
		}
		return known
	})
	out.unknown = out.unknown || broken
	return out
}
