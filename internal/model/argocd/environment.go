package argocd

import "strings"

// BuildEnvironment is Argo CD's build environment for one source: the variables that it replaces in Helm parameters and in
// the names of value files.
type BuildEnvironment struct {
	// App, Namespace and Project are the Application's name, destination namespace and project.
	App, Namespace, Project string
	// RepoURL, Path and TargetRevision are the fields of the source.
	RepoURL, Path, TargetRevision string
	// Revision is the commit or chart version that TargetRevision resolves to. It is "" if that is not known.
	Revision string
}

// revisionVariable is the prefix of the variables that change with every commit.
const revisionVariable = "ARGOCD_APP_REVISION"

func (e BuildEnvironment) variables() map[string]string {
	return map[string]string{
		"ARGOCD_APP_NAME":                   e.App,
		"ARGOCD_APP_NAMESPACE":              e.Namespace,
		"ARGOCD_APP_PROJECT_NAME":           e.Project,
		"ARGOCD_APP_SOURCE_REPO_URL":        e.RepoURL,
		"ARGOCD_APP_SOURCE_PATH":            e.Path,
		"ARGOCD_APP_SOURCE_TARGET_REVISION": e.TargetRevision,
		revisionVariable:                    e.Revision,
		revisionVariable + "_SHORT":         e.Revision[:min(7, len(e.Revision))],
		revisionVariable + "_SHORT_8":       e.Revision[:min(8, len(e.Revision))],
	}
}

// Substituted is a text whose variables were replaced.
type Substituted struct {
	Text string
	// Fixed names the variables whose values came from the Application.
	Fixed []string
	// Unknown is true if a variable was undefined or malformed, and Changing if one depends on the revision.
	Unknown, Changing bool
}

// Substitute replaces $NAME and ${NAME} as Argo CD does: $$ becomes $, and unknown names become empty.
func (e BuildEnvironment) Substitute(text string) Substituted {
	if !strings.Contains(text, "$") {
		return Substituted{Text: text}
	}
	variables := e.variables()
	var out Substituted
	expanded, broken := expand(text, func(name string) string {
		value, known := variables[name]
		switch {
		case name == "$":
			return "$"
		case strings.HasPrefix(name, revisionVariable):
			out.Changing = true
		case known:
			out.Fixed = append(out.Fixed, name)
		default:
			out.Unknown = true
		}
		return value
	})
	out.Text = expanded
	out.Unknown = out.Unknown || broken
	return out
}

// expand replaces $NAME and ${NAME} in text with value(NAME), and reports whether it removed an empty or unclosed "${".
// Otherwise it equals os.Expand, which Argo CD uses.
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
