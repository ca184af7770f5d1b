package argoapps

import (
	"bytes"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// defaultsFile has the default values of a chart.
const defaultsFile = "values.yaml"

// Place is where a layer of an app's values is written: a file of values, or a field of the Application in its file.
type Place struct {
	File string `json:"file"`
	// Field is the field of the Application's Helm options, or "" for a file of values.
	Field string `json:"field,omitempty"`
	// Apps holds all apps that read the place.
	Apps []string `json:"apps"`
	// Obstacle says why the place is never written, as in "it is encrypted", or is "".
	Obstacle string `json:"obstacle,omitempty"`

	kind placeKind
}

// placeKind is the rank of a place for a key that no layer sets yet. The lowest takes the edit.
type placeKind int

const (
	valueFile placeKind = iota
	inlineValues
	chartDefaults
	// newValuesObject is an Application that has no inline values yet.
	newValuesObject
	// parameters only takes the keys that it has.
	parameters
)

// The obstacles that callers tell apart.
const (
	isEncrypted = "it is encrypted"
	isMissing   = "it does not exist yet"
)

// String returns the file, with the field if there is one.
func (p Place) String() string {
	if p.Field == "" {
		return p.File
	}
	return "helm." + p.Field + " in " + p.File
}

// IsShared reports whether the only thing that keeps the place from taking an edit is that other apps read it.
func (p Place) IsShared() bool { return p.Obstacle == "" && len(p.Apps) > 1 }

// IsMissing reports whether the place is a file that does not exist, and that --file can create.
func (p Place) IsMissing() bool { return p.Obstacle == isMissing }

// takesEdit reports whether a place may be written. If the user has named a file, only the places in it may.
func (p Place) takesEdit(named string) bool {
	if named != "" {
		return p.File == named && p.Obstacle == ""
	}
	return p.Obstacle == "" && !p.IsShared()
}

// places returns the places of a chart's values, lowest precedence first: its values.yaml if this repo has the chart, its
// value files, and its inline values. It loads no chart.
func (a *App) places(n *graph.Node, in *graph.Input) (places []Place) {
	if a.isInThisRepo() {
		places = append(places, a.placeOfFile(n, in, path.Join(in.Path, defaultsFile), chartDefaults))
	}
	for _, file := range in.ValueFiles {
		places = append(places, a.placeOfFile(n, in, file.Name, valueFile))
	}
	helm := helmOptions(n, in)
	switch {
	case helm[render.FieldValuesObject] != nil:
		return append(places, a.placeOfField(render.FieldValuesObject, inlineValues))
	case kube.NestedString(helm, render.FieldValues) != "":
		return append(places, a.placeOfField(render.FieldValues, inlineValues))
	}
	return append(places, a.placeOfField(render.FieldValuesObject, newValuesObject))
}

// helmOptions returns the Helm options of a source as its Application has them, or nil.
func helmOptions(n *graph.Node, in *graph.Input) map[string]any {
	source, _ := values.Lookup(n.Tree, graph.PathOf(in.Source.Source))
	return kube.NestedMap(source, "helm")
}

func (a *App) placeOfFile(n *graph.Node, in *graph.Input, file string, kind placeKind) Place {
	place := Place{File: file, kind: kind, Apps: []string{a.Name}}
	isOfWorkTree := a.reads[file]
	if isOfWorkTree {
		place.Apps = a.index.readersOf(file, kind)
	}
	info, err := n.Side.Tree.Lstat(file)
	text, _ := n.Side.Tree.ReadFile(file) // Loading the app reports this error.
	_, isWhollyEncrypted := valuesinput.Encrypted(file, text)
	switch {
	case slices.ContainsFunc(in.Encrypted, func(e render.EncryptedFile) bool { return e.Name == file }):
		place.Obstacle = isEncrypted
	case !isOfWorkTree:
		place.Obstacle = "it is in another repository or revision, or behind a symbolic link"
	case err != nil:
		place.Obstacle = isMissing
	case info.Mode().Type() == fs.ModeSymlink:
		place.Obstacle = "it is a symbolic link"
	case isWhollyEncrypted:
		place.Obstacle = isEncrypted
	case isGenerated(text):
		place.Obstacle = hasGeneratedHeader
	}
	return place
}

// readersOf returns the names of the apps that read a file. A broken Application or set counts if it may read the file once
// it is mended.
func (x *Index) readersOf(file string, kind placeKind) []string {
	readers := x.readers[file]
	for _, broken := range x.broken {
		if broken.mayRead(file, kind) {
			readers = append(slices.Clip(readers), broken.Name)
		}
	}
	return readers
}

// mayRead reports whether the manifest of a broken app names a value file, or the chart of a values.yaml.
func (a *App) mayRead(file string, kind placeKind) bool {
	n := a.Pair.After
	text, _ := n.Side.Tree.ReadFile(n.File) // A generated manifest has no file.
	if n.Tree != nil {
		text = []byte(phrase.JSON(n.Tree))
	}
	namesFolder := bytes.Contains(text, []byte(path.Dir(file)))
	if kind != chartDefaults {
		return namesFolder && bytes.Contains(text, []byte(path.Base(file)))
	}
	scope := changeset.Paths{}
	scope.Add(n.ScopedPaths()...)
	return namesFolder || scope.Covers(file)
}

// placeOfField returns the place of a field of the Application's Helm options.
func (a *App) placeOfField(field string, kind placeKind) Place {
	n := a.Pair.After
	place := Place{File: n.File, Field: field, Apps: []string{a.Name}, kind: kind}
	written, _ := n.Written()
	for _, user := range a.index.users[written] { // Two overlays can each make an Application of one manifest.
		if user.Pair != a.Pair {
			place.Apps = append(place.Apps, user.Name)
		}
	}
	text, _ := n.Side.Tree.ReadFile(n.File) // A missing file has no manifest.
	switch override := overrideOf(a.Input, field); {
	case override != "":
		place.File = override
		place.Obstacle = "it overrides the Application, and tools such as Argo CD Image Updater write it"
	case a.Pair.HasSetAsOwner():
		place.Obstacle = "it is the template of the ApplicationSet " + a.Pair.Owner.Name()
		place.Apps = a.index.owned[a.Pair.Owner]
	case written == nil && a.Pair.Owner != nil:
		place.Obstacle = a.Pair.Owner.Name() + " generates the Application"
		place.Apps = a.index.owned[a.Pair.Owner]
	case written == nil:
		place.Obstacle = "the Application is not in this repository"
	case isGenerated(text):
		place.Obstacle = hasGeneratedHeader
	}
	return place
}

// overrideOf returns the last override file, such as .argocd-source.yaml, that replaces a field of the Helm options, or "".
func overrideOf(in *graph.Input, field string) string {
	fields := []string{render.FieldValues, render.FieldValuesObject} // Argo CD takes only one of them.
	if field == render.FieldParameters {
		fields = []string{field}
	}
	for _, file := range slices.Backward(in.Overrides) {
		override, _ := values.DecodeObject(file.Name, file.Text) // Loading the app reports this error.
		if slices.ContainsFunc(fields, func(name string) bool { return kube.NestedMap(override, "helm")[name] != nil }) {
			return file.Name
		}
	}
	return ""
}

const hasGeneratedHeader = "its header says that it is generated"

var (
	// header matches the comments and blank lines at the start of a YAML file.
	header = regexp.MustCompile(`\A\x{feff}?(?:[ \t]*(?:#.*|---[ \t]*)?\r?\n)*`)
	// generatedNote matches how generators mark their output. A sentence about a generated password does not count.
	generatedNote = regexp.MustCompile(`(?im)^\W*(?:warning\W+|note\W+)?(?:code |this (?:file )?(?:is|was|has been) (?:an? )?)?` +
		`(?:auto\w*[- ]?)?generated\b|\bdo(?: not|n't) (?:manually |hand-)?(?:edit|modify)\b`)
)

func isGenerated(text []byte) bool { return generatedNote.Match(header.Find(text)) }

// missingPlaces returns the value files that the Application names and that Argo CD skips, because they do not exist.
func (a *App) missingPlaces() (places []Place) {
	for _, entry := range a.Input.MissingValueFiles {
		if _, inRepo, hasRef := strings.Cut(entry, "/"); hasRef && strings.HasPrefix(entry, "$") {
			entry = "/" + inRepo
		}
		if !strings.ContainsAny(entry, "$*?[") {
			places = append(places, Place{File: argo.ValueFilePath(a.Input.Path, entry), Apps: []string{a.Name}, Obstacle: isMissing})
		}
	}
	return places
}

// placeForNewKey returns the index of the place that takes a key which none of the places sets, or -1. Among value files, the
// last one comes first.
func placeForNewKey(places []Place, named string) int {
	best := -1
	for i, p := range places {
		takesNewKey := p.takesEdit(named) && p.kind != parameters
		ranksFirst := best < 0 || p.kind <= places[best].kind
		if takesNewKey && ranksFirst {
			best = i
		}
	}
	return best
}

// PlaceForNewKey returns the place that takes a key which no layer sets yet, and reports whether the app has one.
func (a *App) PlaceForNewKey() (Place, bool) {
	if !a.IsChart() {
		return Place{}, false
	}
	places := a.places(a.Pair.After, a.Input)
	if i := placeForNewKey(places, ""); i >= 0 {
		return places[i], true
	}
	return Place{}, false
}
