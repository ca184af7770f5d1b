package settingschange

import (
	"fmt"
	"math"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// edit is a setting that the change adds, removes or gives another value.
type edit struct {
	file string
	line int         // in the work tree or, for a removed setting, in the base
	path values.Path // from the root of the file
	// before and after are nil where the setting is absent.
	before, after any
}

// valuePair holds the managed values of a release on both sides.
type valuePair struct{ before, after map[string]any }

// findEdits returns the edited settings, sorted by file and key. It passes over files that cannot be loaded.
func findEdits(base, work *side) []edit {
	var edits []edit
	for _, name := range values.Keys(base.files, work.files) {
		before, errBefore := base.document(name)
		after, errAfter := work.document(name)
		if errBefore != nil || errAfter != nil || sameSettings(base, work, name) {
			continue
		}
		lineBefore := base.lines(name)
		lineAfter := work.lines(name)
		for _, at := range values.Differences(before, after, math.MaxInt) {
			e := edit{file: name, path: at, line: lineBefore(at)}
			e.before, _ = values.Lookup(before, at)
			value, present := values.Lookup(after, at)
			if present {
				e.after = value
				e.line = lineAfter(at)
			}
			edits = append(edits, e)
		}
	}
	return edits
}

// lines returns a function that gives the line of a key in a settings file, or 0.
func (s *side) lines(name string) func(values.Path) int {
	var doc *values.Document
	if file := s.files[name]; file != nil {
		doc, _ = values.Parse(name, file.text) // Helm's parser can refuse what the operator's takes.
	}
	return func(at values.Path) int {
		if doc == nil {
			return 0
		}
		line, _ := doc.Position(at)
		return line
	}
}

// Setting returns the place of the edited setting behind a changed managed value of an Application. Helmfile does not
// tell, so this is the edit that has the same value and the most similar key, or else the only edit that can be the
// cause. If several can, it is the file or folder that has them all, without a line. The file is "" if none can.
func (r *Result) Setting(application string, at values.Path) (file string, line int) {
	pair, computed := r.computed[application]
	before, _ := values.Lookup(pair.before, at)
	after, _ := values.Lookup(pair.after, at)
	if !computed || values.Equal(before, after) {
		return "", 0
	}
	if best, found := bestMatch(r.edits, at, before, after); found {
		return best.file, best.line
	}
	// A raw value reaches the managed values as it is, so it would have matched.
	others := slices.DeleteFunc(slices.Clone(r.edits), edit.isRaw)
	switch {
	case len(others) == 0:
		return "", 0
	case len(others) == 1:
		return others[0].file, others[0].line
	}
	return commonPath(others[0].file, others[len(others)-1].file), 0
}

// commonPath returns a file if both names are equal, or else the folder that has both.
func commonPath(first, last string) string {
	for first != last && first != "." && !strings.HasPrefix(last, first+"/") {
		first = path.Dir(first)
	}
	return first
}

// Computes reports whether helmfile gave the values of an Application.
func (r *Result) Computes(application string) bool {
	_, computed := r.computed[application]
	return computed
}

// Version returns the place of spec.version if the change edits it, and otherwise no file.
func (r *Result) Version() (file string, line int) {
	for _, e := range r.edits {
		if e.file == layout.SettingsFile && e.path.String() == "spec.version" {
			return e.file, e.line
		}
	}
	return "", 0
}

// Downgrade returns the two versions if the change sets spec.version to an earlier release, and reports whether it does.
func (r *Result) Downgrade() (from, to string, isDowngrade bool) {
	for _, e := range r.edits {
		if e.file != layout.SettingsFile || e.path.String() != "spec.version" {
			continue
		}
		before, wasRelease := settings.ReleaseOf(fmt.Sprint(e.before))
		after, isRelease := settings.ReleaseOf(fmt.Sprint(e.after))
		if wasRelease && isRelease && after.LessThan(before) {
			return "v" + before.String(), "v" + after.String(), true
		}
	}
	return "", "", false
}

// bestMatch returns the edit that makes the same change as that of a value, and shares the most trailing keys with it.
func bestMatch(edits []edit, at values.Path, before, after any) (best edit, found bool) {
	most := -1
	for _, e := range edits {
		shared := sharedSuffix(e.path, at)
		sameChange := values.Equal(e.before, before) && values.Equal(e.after, after)
		sameResult := shared > 0 && values.Equal(e.after, after)
		restoresDefault := shared > 0 && e.after == nil && values.Equal(e.before, before)
		if shared > most && (sameChange || sameResult || restoresDefault) {
			best = e
			most = shared
		}
	}
	return best, most >= 0
}

func sharedSuffix(a, b values.Path) int {
	n := 0
	for n < min(len(a), len(b)) && a[len(a)-1-n] == b[len(b)-1-n] {
		n++
	}
	return n
}

// rawValuesPath returns the key of a file in env/apps whose content the platform passes to Helm as it is.
func rawValuesPath() values.Path { return values.Path{}.Key("spec").Key("_rawValues") }

func (e edit) isRaw() bool { return isAppFile(e.file) && e.path.HasPrefix(rawValuesPath()) }

func isAppFile(name string) bool { return strings.HasPrefix(name, layout.AppsDir+"/") }
