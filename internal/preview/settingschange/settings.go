package settingschange

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/helmfileinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const teamsDir = "env/teams"

// side is one side of a values repo.
type side struct {
	fs     fs.FS
	inputs []helmfileinput.Input
	files  map[string]*settingsFile // by path
	teams  []string                 // apl-core takes each folder of env/teams for a team, whatever it holds
	inGit  map[string]applicationFile
}

// settingsFile is a file that the operator loads.
type settingsFile struct {
	text []byte
	doc  map[string]any
	err  error // why the file cannot be loaded; it quotes no value
}

// isValuesRepo reports whether a repo has the platform's settings. Other repos can have a folder env/apps too.
func isValuesRepo(repo fs.FS) bool {
	for _, file := range []string{layout.SettingsFile, layout.VersionsFile} {
		if _, err := fs.Stat(repo, file); err == nil {
			return true
		}
	}
	files, _ := fs.Glob(repo, layout.AppsDir+"/*.yaml") // The pattern is valid.
	return slices.ContainsFunc(files, func(file string) bool {
		doc, _ := helmfileinput.Read(repo, file) // An invalid file has no kind.
		return doc["kind"] == "AplApp"
	})
}

// readSettings reads the files that the operator loads. It does not parse them yet, since most changes edit none.
func readSettings(repo fs.FS) *side {
	s := &side{fs: repo, inputs: helmfileinput.Inputs(repo), files: map[string]*settingsFile{}}
	for _, input := range s.inputs {
		text, err := fs.ReadFile(repo, input.Name)
		s.files[input.Name] = &settingsFile{text: text, err: err}
	}
	entries, _ := fs.ReadDir(repo, teamsDir) // A platform need not have teams.
	for _, entry := range entries {
		if entry.IsDir() {
			s.teams = append(s.teams, entry.Name())
		}
	}
	return s
}

// document returns the content of a settings file, or nil if the side does not have it.
func (s *side) document(name string) (map[string]any, error) {
	file := s.files[name]
	if file == nil {
		return nil, nil
	}
	if file.doc == nil && file.err == nil {
		file.doc, file.err = s.parse(name, file.text)
	}
	return file.doc, file.err
}

func (s *side) parse(name string, text []byte) (map[string]any, error) {
	if _, encrypted := valuesinput.Encrypted(name, text); encrypted {
		return nil, fmt.Errorf("%s is encrypted, and a preview decrypts nothing", name)
	}
	if hasMoreDocuments(text) {
		return nil, fmt.Errorf("%s has several YAML documents, which apl-operator refuses; keep one", name)
	}
	doc, err := helmfileinput.Read(s.fs, name)
	if err == nil && doc == nil {
		doc = map[string]any{}
	}
	return doc, err
}

func hasMoreDocuments(text []byte) bool {
	doc, err := values.Parse("", text)
	return err == nil && doc.MoreDocuments
}

// assemble returns the combined settings, and the first error. Where a file cannot be loaded, the file of the fallback
// side takes its place, so that a broken file does not look like flags that were removed.
func (s *side) assemble(fallback *side) (settings map[string]any, first error) {
	settings = map[string]any{}
	for _, input := range s.inputs {
		doc, err := s.document(input.Name)
		if err == nil {
			err = input.AddTo(settings, argocd.Copy(doc))
		}
		if err == nil {
			continue
		}
		if first == nil {
			first = err
		}
		if doc, _ := fallback.document(input.Name); doc != nil {
			_ = input.AddTo(settings, argocd.Copy(doc)) // The first error is the one to report.
		}
	}
	return settings, first
}

// version returns spec.version of the platform.
func version(settings map[string]any) string {
	return kubefields.NestedString(settings, "otomi", "version")
}

// classify sorts the changed files. It returns those that change the operator's settings, and records the others.
func (r *Result) classify(change Change, base, work *side) (edited []string) {
	// The files are compared, because a link's target can have changed without it.
	for _, name := range values.Keys(base.files, work.files) {
		if !sameSettings(base, work, name) {
			edited = append(edited, name)
		}
	}
	for _, name := range change.Paths {
		team, _, inTeam := strings.Cut(strings.TrimPrefix(name, teamsDir+"/"), "/")
		isLoaded := base.files[name] != nil || work.files[name] != nil
		switch {
		case slices.Contains(edited, name), !amongSettings(name):
		case isLoaded:
			r.Explained = append(r.Explained, name)
		case isTeamFile(name) && inTeam && slices.Contains(base.teams, team) != slices.Contains(work.teams, team):
			edited = append(edited, name)
		case isProse(name):
		case sameValues(change, name):
			r.Explained = append(r.Explained, name)
		case name == layout.AppsFile:
			r.NotCompared = append(r.NotCompared, File{Path: name, Reason: "no known version of apl-operator reads this file; they read " + layout.AppsDir})
		default:
			r.Unloaded = append(r.Unloaded, File{Path: name, Reason: "apl-operator does not load this file, and no known app reads it"})
		}
	}
	slices.Sort(edited)
	return edited
}

// sameSettings reports whether both sides load the same settings from a file, whatever its comments and layout.
func sameSettings(base, work *side, name string) bool {
	before, after := base.files[name], work.files[name]
	if before == nil || after == nil {
		return false
	}
	if before.text != nil && bytes.Equal(before.text, after.text) {
		return true
	}
	docBefore, errBefore := base.document(name)
	docAfter, errAfter := work.document(name)
	return errBefore == nil && errAfter == nil && values.Equal(docBefore, docAfter)
}

// sameValues reports whether a file is YAML with the same content on both sides.
func sameValues(change Change, name string) bool {
	before, errBefore := fs.ReadFile(change.Base, name)
	after, errAfter := fs.ReadFile(change.Work, name)
	if errBefore != nil || errAfter != nil || hasMoreDocuments(before) || hasMoreDocuments(after) {
		return false
	}
	return valuesinput.SameMeaning(before, after)
}

// amongSettings reports whether a path is in one of the folders from which the operator loads files.
func amongSettings(name string) bool {
	dirs := []string{"apps", "catalogs", "databases", "settings", "teams", "users"}
	return slices.ContainsFunc(dirs, func(dir string) bool { return strings.HasPrefix(name+"/", "env/"+dir+"/") })
}

func isTeamFile(name string) bool { return strings.HasPrefix(name, teamsDir+"/") }

// isProse reports whether a file is a text for people, or only keeps its folder in git.
func isProse(name string) bool {
	return slices.Contains([]string{".md", ".txt", ".gitkeep", ".gitignore"}, path.Ext(name))
}
