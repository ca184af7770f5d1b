package settings

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Keys that the platform interprets in the settings of every app.
const (
	appsKey    = "apps"
	enabledKey = "enabled"
	rawKey     = "_rawValues"
)

// namePattern matches an app name. The name is used as a key in the platform's templates and as a file name.
var namePattern = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`)

// Apps holds the settings of the platform's apps by name. The zero value has no apps.
type Apps struct {
	apps map[string]located
}

// located holds the settings of one app, with their source document and their path in it.
type located struct {
	tree map[string]any
	doc  *values.Document
	at   values.Path
}

// Error is returned for an invalid apps.yaml. It lists every problem, sorted by position.
type Error struct{ Findings []finding.Finding }

// Error returns one line per finding, in the form "file:line:column: message; next step".
func (e *Error) Error() string {
	lines := make([]string, 0, len(e.Findings))
	for _, f := range e.Findings {
		where := values.Error{Name: f.File, Line: f.Line, Column: f.Column, Message: f.Message}
		lines = append(lines, where.Error()+"; "+f.Next.String())
	}
	return strings.Join(lines, "\n")
}

// Parse parses env/settings/apps.yaml, whose key "apps" maps app names to settings. The settings can have any shape,
// but install flags must be booleans and _rawValues is not allowed. An empty file has no apps. For an invalid file,
// Parse returns an *Error. The name argument is the file name in that error.
func Parse(name string, data []byte) (*Apps, error) {
	doc, err := values.Parse(name, data)
	if err != nil {
		return nil, &Error{Findings: []finding.Finding{parseFinding(name, err)}}
	}
	r := reader{doc: doc}
	apps := r.file()
	if len(r.findings) > 0 {
		slices.SortStableFunc(r.findings, finding.Compare)
		return nil, &Error{Findings: r.findings}
	}
	return apps, nil
}

type reader struct {
	doc      *values.Document
	findings []finding.Finding
}

func (r *reader) add(rule string, path values.Path, message string, next finding.Advice) {
	line, column := r.doc.Position(path)
	r.findings = append(r.findings, finding.Finding{Rule: rule, Severity: finding.Error, File: r.doc.Name,
		Line: line, Column: column, Path: path.String(), Message: message, Next: next})
}

// addWithoutPath adds a finding for an unknown key. It omits the path, because the key could be a secret.
func (r *reader) addWithoutPath(rule string, path values.Path, message string, next finding.Advice) {
	r.add(rule, path, message, next)
	r.findings[len(r.findings)-1].Path = ""
}

// warnings reports each parser warning, such as a duplicate key, as an error, because Helm would silently lose data.
func (r *reader) warnings() {
	for _, w := range r.doc.Warnings {
		f := finding.Finding{Rule: "settings-parse", Severity: finding.Error, File: r.doc.Name,
			Line: w.Line, Column: w.Column, Message: w.Message, Next: "keep one of the two"}
		if w.Line == 0 { // the warning applies to the whole document
			f.Next = "simplify the YAML"
		}
		r.findings = append(r.findings, f)
	}
}

func (r *reader) file() *Apps {
	r.warnings()
	for _, key := range slices.Sorted(maps.Keys(r.doc.Values)) {
		if key != appsKey {
			r.addWithoutPath("settings-parse", values.Path{}.Key(key), "unknown key, expected "+appsKey, "put app settings under "+appsKey+".NAME")
		}
	}
	out := &Apps{apps: map[string]located{}}
	root := values.Path{}.Key(appsKey)
	list, ok := r.doc.Values[appsKey].(map[string]any)
	if !ok && r.doc.Values[appsKey] != nil {
		r.add("settings-parse", root, appsKey+" is not a map", "write a map keyed by app name")
	}
	for _, name := range slices.Sorted(maps.Keys(list)) {
		at := root.Key(name)
		tree, ok := list[name].(map[string]any)
		switch {
		case !namePattern.MatchString(name):
			r.addWithoutPath("settings-parse", at, "invalid app name", "use lowercase letters, digits and hyphens")
		case !ok && list[name] != nil:
			r.add("settings-parse", at, "app settings must be a map", "write them as a map, such as enabled: true")
		default:
			r.checkFlags(name, tree, at)
			if _, raw := tree[rawKey]; raw {
				r.add("settings-parse", at.Key(rawKey), rawKey+" has no effect here", "move chart values to the release's custom file")
			}
			out.apps[name] = located{tree: tree, doc: r.doc, at: at}
		}
	}
	return out
}

// checkFlags requires an app's install flags to be booleans. Another type could switch a release on or off by accident.
func (r *reader) checkFlags(name string, tree map[string]any, at values.Path) {
	for _, flag := range flagsOf(name) {
		switch v, ok := values.Lookup(tree, flag); {
		case !ok, v == nil:
		default:
			if _, boolean := v.(bool); !boolean {
				r.add("settings-flag", append(slices.Clip(at), flag...), "this install flag must be a boolean", "write true or false, without quotes")
			}
		}
	}
}

// Names returns the names of the apps, sorted.
func (a *Apps) Names() []string { return slices.Sorted(maps.Keys(a.apps)) }

// Lookup returns the named app's setting at path, and whether it is set. If it is not, the platform's default applies.
func (a *Apps) Lookup(name string, path values.Path) (any, bool) {
	app, ok := a.apps[name]
	if !ok {
		return nil, false
	}
	return values.Lookup(app.tree, path)
}

// Position returns the file and the 1-based line and column of a setting, or of its nearest existing parent. It returns
// zero values if there is no app of that name.
func (a *Apps) Position(name string, path values.Path) (file string, line, column int) {
	app, ok := a.apps[name]
	if !ok {
		return "", 0, 0
	}
	line, column = app.doc.Position(append(slices.Clip(app.at), path...))
	return app.doc.Name, line, column
}

// Tree returns the content of apps.yaml as a map with the single key "apps". The caller must not modify the result.
func (a *Apps) Tree() map[string]any {
	list := map[string]any{}
	for name, app := range a.apps {
		tree := app.tree
		if tree == nil {
			tree = map[string]any{}
		}
		list[name] = tree
	}
	return map[string]any{appsKey: list}
}
