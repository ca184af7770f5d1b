package argoapps

import (
	"cmp"
	"io/fs"
	"path"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Place is a location of an app's Helm values: a values file, or a field of the Application.
type Place struct {
	// File is the path of the file.
	File string `json:"file"`
	// Field is the field of the Application's Helm options that contains the values, such as `valuesObject`. It is omitted for a
	// values file.
	Field string `json:"field,omitempty"`
	// Line is present for a value in the generator of an ApplicationSet, or in a file of a parent chart. It is the line of the
	// value.
	Line int `json:"line,omitempty"`
	// Apps lists all apps that read values from this location.
	//
	// Other places can share the slice.
	Apps []string `json:"apps"`
	// UnknownAppsOf is the name of an ApplicationSet whose apps also read this location, in clusters that are not defined in git.
	UnknownAppsOf string `json:"unknownAppsOf,omitempty"`
	// Assumed lists the folders and values files of the assumed apps that read this location.
	Assumed []string `json:"assumed,omitempty"`
	// Obstacle says why the plugin never writes to this location, as in "it is encrypted".
	Obstacle string `json:"obstacle,omitempty"`

	kind    placeKind
	readers []*App
	// app names the app whose place this is, and known those of the Apps that are not only assumed.
	app   string
	known []string
	// isOwn is true if the path of the file makes it the app's own, whoever else reads it.
	isOwn bool
	// hasOtherKnownReader is true if a reader is neither the app itself nor among the Assumed.
	hasOtherKnownReader bool
	// isNew is true for an optional value file that does not exist yet.
	isNew bool
	// isTemplate is true for a field that the template of an ApplicationSet or of a parent chart makes.
	isTemplate bool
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
	// generatorValue is a value in the generator of an ApplicationSet, or in a file of a parent chart. It is no layer, and only takes
	// the keys that it reaches.
	generatorValue
)

// The obstacles that callers tell apart.
const (
	isEncrypted    = "it is encrypted"
	isOverrideFile = "it overrides the Application, and tools such as Argo CD Image Updater write it"
	isMissing      = "it does not exist yet"
	isUnapplied    = "no known app applies it, so a push would deploy nothing"
	isElsewhere    = "it is in another repository or revision, or behind a symbolic link"
)

// String returns the file, with the field or the line if there is one.
func (p Place) String() string {
	if p.Field == "" {
		return finding.Finding{File: p.File, Line: p.Line}.Place()
	}
	return render.FieldName(p.Field) + " in " + p.File
}

// IsShared reports whether the only thing that keeps the place from taking an edit is that other apps read it.
func (p Place) IsShared() bool { return p.Obstacle == "" && len(p.Apps) > 1 }

// IsLower reports whether the only thing that keeps the place from taking an edit is that it is not the app's own.
func (p Place) IsLower() bool { return p.Obstacle == "" && !p.IsShared() && !p.isOwn }

// IsUnapplied reports whether the place is an Application that only --file writes, because no known app applies it.
func (p Place) IsUnapplied() bool { return p.Obstacle == isUnapplied }

// IgnoreAdvice says how to take the Assumed readers off the map, or returns "" if there are none.
func (p Place) IgnoreAdvice() string {
	if len(p.Assumed) == 0 {
		return ""
	}
	return result.IgnoreAdvice(p.Assumed...)
}

// IsPlainText reports whether this repository has the values of the place, and not in an encrypted form.
func (p Place) IsPlainText() bool { return p.Obstacle != isEncrypted && p.Obstacle != isElsewhere }

// CanBeNamed reports whether --file lets the place take an edit.
func (p Place) CanBeNamed() bool { return p.Obstacle == "" || p.IsMissing() || p.IsUnapplied() }

// IsOfOwner reports whether the place is in the template or among the values of the app's ApplicationSet or parent chart.
func (p Place) IsOfOwner() bool { return p.isTemplate || p.kind == generatorValue }

// IsOverrideFile reports whether the place is in a file such as .argocd-source.yaml, which no edit writes.
func (p Place) IsOverrideFile() bool { return p.Obstacle == isOverrideFile }

// IsMissing reports whether the place is a file that does not exist, and that --file can create.
func (p Place) IsMissing() bool { return p.Obstacle == isMissing }

// inWorkTree returns the app's chart without any edit.
func (a *App) inWorkTree() rendered.Chart {
	return rendered.Chart{ChartInput: a.chart, Of: a.Pair.After.WithLines(), In: a.Input}
}

// places returns the places of a chart's values, lowest precedence first: its values.yaml if this repo has the chart, and
// then one for each of its slots. It loads no chart.
func (a *App) places(c rendered.Chart) (places []Place) {
	if file := c.DefaultsFile(); file != "" {
		places = append(places, a.placeOfFile(c, file, chartDefaults))
	}
	for _, slot := range c.Slots {
		switch {
		case slot.IsMissing:
			places = append(places, a.placeOfOptionalFile(c, slot.Name))
		case !slot.IsInline:
			places = append(places, a.placeOfFile(c, slot.Name, valueFile))
		case c.Kustomization != "":
			places = append(places, a.placeInKustomization(c))
		default:
			places = append(places, a.placeInApplication(c))
		}
	}
	return places
}

func (a *App) placeInApplication(c rendered.Chart) Place {
	switch helm := helmOptions(c); {
	case helm[render.FieldValuesObject] != nil:
		return a.placeOfField(render.FieldValuesObject, inlineValues)
	case kubefields.NestedString(helm, render.FieldValues) != "":
		return a.placeOfField(render.FieldValues, inlineValues)
	}
	return a.placeOfField(render.FieldValuesObject, newValuesObject)
}

// placeInKustomization returns the place of valuesInline.
func (a *App) placeInKustomization(c rendered.Chart) Place {
	place := a.placeOfFile(c, c.Kustomization, newValuesObject)
	place.Field = render.FieldValuesInline
	text, _ := c.Of.Side.Tree.ReadFile(place.File) // The place has an obstacle then.
	kustomization, _ := values.DecodeObject(place.File, text)
	field := c.InlinePath()
	entry, isEntry := values.Lookup(kustomization, field[:len(field)-1])
	if !isEntry {
		place.Obstacle = cmp.Or(place.Obstacle, "the chart is configured as a generator, and not in helmCharts")
	}
	if kubefields.NestedMap(entry, place.Field) != nil {
		place.kind = inlineValues
	}
	return place
}

// forSecrets matches the names of the files that teams encrypt.
var forSecrets = regexp.MustCompile(`(?i)(^|[-_.])(secrets?|sops|enc|encrypted)[-_.]`)

// placeOfOptionalFile returns the place of a missing file that Argo CD skips. An edit creates it, unless it is named for secrets.
func (a *App) placeOfOptionalFile(c rendered.Chart, file string) Place {
	place := a.placeOfFile(c, file, valueFile)
	place.isNew = true
	if place.IsMissing() && !forSecrets.MatchString(path.Base(file)) {
		place.Obstacle = ""
	}
	return place
}

// helmOptions returns the Helm options of a source as its Application has them, or nil.
func helmOptions(c rendered.Chart) map[string]any {
	source, _ := values.Lookup(c.Of.Tree, graph.PathOf(c.In.Source.Source))
	return kubefields.NestedMap(source, "helm")
}

func (a *App) placeOfFile(c rendered.Chart, file string, kind placeKind) Place {
	readers := newReaderList(a)
	isOfWorkTree := a.reads(file)
	if isOfWorkTree {
		readers = a.readersOfValues(file)
	}
	place := a.placeWith(file, kind, readers)
	place.Obstacle = obstacleOf(c.Of, c.In, file, isOfWorkTree)
	return place
}

// obstacleOf says why a file of a source is never written, or returns "".
func obstacleOf(n *graph.Node, in *graph.Input, file string, isOfWorkTree bool) string {
	info, err := n.Side.Tree.Lstat(file)
	text, _ := n.Side.Tree.ReadFile(file) // Loading the app reports this error.
	_, isWhollyEncrypted := valuesinput.Encrypted(file, text)
	switch {
	case slices.ContainsFunc(in.Encrypted, func(e render.EncryptedFile) bool { return e.Name == file }):
		return isEncrypted
	case !isOfWorkTree:
		return isElsewhere
	case err != nil:
		return isMissing
	case info.Mode().Type() == fs.ModeSymlink:
		return "it is a symbolic link"
	case isWhollyEncrypted:
		return isEncrypted
	case isGenerated(text):
		return hasGeneratedHeader
	}
	return ""
}

// placeOfField returns the place of a field of the Application's Helm options.
func (a *App) placeOfField(field string, kind placeKind) Place {
	n := a.Pair.After
	readers := []*App{a}
	written, _ := n.Written()
	if written != nil {
		for _, other := range a.index.found.Map.AlsoMadeFrom(a.Pair) {
			readers = append(readers, a.index.appsOf(other)...)
		}
	}
	place := a.placeWith(n.File, kind, newReaderList(readers...))
	place.Field = field
	text, _ := n.Side.Tree.ReadFile(n.File) // A missing file has no manifest.
	switch override := overrideOf(a.Input, field); {
	case override != "":
		place.File = override
		place.Obstacle = isOverrideFile
	case a.Pair.StandsFor != nil:
		place.Obstacle = "it is the template of the ApplicationSet " + a.Pair.StandsFor.Name()
		place.isTemplate = true
	case a.Pair.HasSetAsOwner():
		place.Obstacle = "it is the template of the ApplicationSet " + a.Pair.Owner.Name()
		place.isTemplate = true
		place.setReaders(a.withSiblings())
	case written == nil && a.parent() != nil:
		place.Obstacle = "no value of the parent chart " + a.Pair.Owner.Name() + " sets this key"
		place.isTemplate = true
	case written == nil && a.Pair.Owner != nil:
		place.Obstacle = a.Pair.Owner.Name() + " generates the Application"
		place.setReaders(a.withSiblings())
	case written == nil:
		place.Obstacle = "the Application is not in this repository"
	case isGenerated(text):
		place.Obstacle = hasGeneratedHeader
	}
	return place
}

// withSiblings returns the known apps that have the app's owner, or else the app itself.
func (a *App) withSiblings() []*App {
	if siblings := a.index.owned[a.Pair.Owner]; siblings != nil {
		return siblings
	}
	return []*App{a}
}

func (p *Place) setReaders(readers []*App) {
	p.readers = readers
	p.Apps = Names(readers)
}

// overrideOf returns the last override file, such as .argocd-source.yaml, that replaces a field of the Helm options, or "".
func overrideOf(in *graph.Input, field string) string {
	fields := []string{render.FieldValues, render.FieldValuesObject} // Argo CD takes only one of them.
	if field == render.FieldParameters {
		fields = []string{field}
	}
	for _, file := range slices.Backward(in.Overrides) {
		override, _ := values.DecodeObject(file.Name, file.Text) // Loading the app reports this error.
		if slices.ContainsFunc(fields, func(name string) bool { return kubefields.NestedMap(override, "helm")[name] != nil }) {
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

// placeForNewKey returns the index of the place that takes a key which none of the places sets, or -1. Among value files, the
// last one comes first.
func placeForNewKey(places []Place, mayWrite placeFilter) int {
	best := -1
	for i, p := range places {
		takesNewKey := mayWrite(p) && p.kind != parameters
		ranksFirst := best < 0 || p.kind <= places[best].kind
		if takesNewKey && ranksFirst {
			best = i
		}
	}
	return best
}

// PlaceForNewKey returns the place that takes a key which no layer sets yet, and reports whether the app has one.
func (a *App) PlaceForNewKey() (Place, bool) {
	charts := ChartsAmong(a)
	if len(charts) != 1 {
		return Place{}, false
	}
	places := charts[0].places(charts[0].inWorkTree())
	chosen, isDeployed := charts[0].choosePlace(places, -1, Scope{}, func(mayWrite placeFilter) int { return placeForNewKey(places, mayWrite) })
	if chosen < 0 || !isDeployed || !(Scope{}).mayWrite(places[chosen]) {
		return Place{}, false
	}
	return places[chosen], true
}

// OwnFiles returns the value files of an app's charts that can take an edit, lowest precedence first.
func (a *App) OwnFiles() (files []string) {
	for _, chart := range ChartsAmong(a) {
		for _, place := range chart.places(chart.inWorkTree()) {
			if place.Field == "" && (Scope{}).mayWrite(place) {
				files = append(files, place.File)
			}
		}
	}
	return group.Once(files)
}

// choosePlace returns the result of Scope.firstChoice. It reports false if
// that is an Application which must not take the edit, because no known app applies it. The place with the index setter sets
// the key already, so the team applies it somehow.
func (a *App) choosePlace(places []Place, setter int, scope Scope, choose func(placeFilter) int) (chosen int, isDeployed bool) {
	chosen = scope.firstChoice(choose)
	if chosen < 0 || chosen == setter || !a.isApplicationFile(places[chosen].File) {
		return chosen, true
	}
	if len(a.valueFiles()) > 0 {
		return chosen, scope.File != "" || !a.Pair.IsUnapplied()
	}
	withoutDoubt := choose(lacksKnownReader)
	return chosen, withoutDoubt < 0 || !a.wouldNotDeploy(places[withoutDoubt], scope)
}
