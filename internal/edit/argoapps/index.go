// Package argoapps gives the apps of any Argo CD repository to the commands that read and edit values. It takes them from the
// preview's map, lists the layers of each, chooses the layer that takes an edit, and edits its text. It writes no file.
//
// The map can lack apps, so an edit needs both a file whose path belongs to the app, and no other reader in the map. If an
// assumed app also reads the file, the edit is refused instead of going to a later layer. A copy in a later layer would
// override the line that the team changes for each release.
package argoapps

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// Index holds the apps of a work tree. It is not safe for concurrent use, but its apps can be loaded and rendered in parallel.
type Index struct {
	// Apps holds the known apps, and the sets of which none is known. It is sorted by name.
	Apps []*App
	// Request holds what is known of the cluster, and Options opens the repo again for a preview.
	Request preview.Request
	Options source.Options

	// uncommitted holds the files that differ from HEAD.
	uncommitted []string
	repo        *source.Repo
	found       *preview.Apps
	// read returns a file as it is on disk. The preview's tree has it as git would store it, perhaps with other line endings.
	read func(file string) ([]byte, error)
	// replaced holds the files that count with another text than they have on disk. One that is to be created has none.
	replaced map[string][]byte
	// committed is Input.Committed.
	committed func(file string) ([]byte, bool, error)
	// owned holds the known apps of each owner.
	owned map[*graph.Pair][]*App
	// byPair holds the sources of each Application, also of one that is only assumed to exist.
	byPair *concurrent.Cache[*graph.Pair, []*App]
	// readerLists caches the results of readerListOf.
	readerLists *concurrent.Cache[readFile, readerList]
	knownWords  func() knownWords
	// parents caches the results of App.parent, by the owner.
	parents *concurrent.Cache[*graph.Pair, *parentChart]
}

// App is one source of an Application. An Application or a set that yields no source is an App too, which fails to load.
type App struct {
	// Name is that of the Application. A second source that renders objects adds its chart or folder, as in shop:redis.
	Name string
	Pair *graph.Pair
	// Input is nil if the Application or set yields no source.
	Input *graph.Input

	// Kustomized holds an app for each entry of a kustomization's helmCharts. The only entry has the name of its source, and one
	// of several adds its release, as in shop:redis. The index does not list them.
	Kustomized []*App

	index *Index
	// chart is nil unless the app is a chart, and ownership is nil if it has no Input.
	chart     *render.ChartInput
	ownership func() ownership
}

// Input is what Open needs.
type Input struct {
	// Repo has HEAD as its base. The index takes it over, and Open closes it after an error.
	Repo    *source.Repo
	Request preview.Request
	// Read returns a file of the work tree as it is on disk.
	Read func(file string) ([]byte, error)
	// File is the value file that the user has named, or "". If it does not exist, it counts as empty.
	File string
	// Committed returns a file of HEAD, and reports whether HEAD has it. It is nil unless an edit is going to be committed.
	Committed func(file string) ([]byte, bool, error)
}

// Open finds the apps of a work tree. It loads only the charts that may render Applications. The caller must call Close.
func Open(ctx context.Context, in Input) (*Index, error) {
	in.Request.Parsed = &graph.ParsedFiles{} // The preview of an edit reads the same manifests.
	in.Request.LongNames = true
	empty := Index{Request: in.Request, Options: in.Repo.Options(), uncommitted: in.Repo.Changed(), repo: in.Repo, read: in.Read, committed: in.Committed}
	replaced := map[string][]byte{}
	if _, err := in.Read(in.File); in.File != "" && errors.Is(err, fs.ErrNotExist) {
		replaced[in.File] = nil
	}
	x, err := empty.find(ctx, replaced)
	if err != nil {
		in.Repo.Close()
		return nil, err
	}
	return x.atHead(ctx, in), nil
}

// find returns a new index of the same repo, in which some files have other texts.
func (x *Index) find(ctx context.Context, replaced map[string][]byte) (_ *Index, err error) {
	index := &Index{Request: x.Request, Options: x.Options, uncommitted: x.uncommitted, repo: x.repo, read: x.read, committed: x.committed, replaced: replaced}
	x.repo.Work = x.repo.Work.With(replaced)
	index.found, err = preview.FindApps(ctx, x.repo, x.Request)
	if err != nil {
		return nil, err
	}
	index.Request = index.Request.WithArgoCD(index.found.ArgoCD)
	index.Request.Workers = index.found.Workers // Kustomize takes longer to start than to build one app.
	index.listKnown()
	return index, nil
}

func (x *Index) listKnown() {
	x.owned = map[*graph.Pair][]*App{}
	x.byPair = &concurrent.Cache[*graph.Pair, []*App]{}
	x.readerLists = &concurrent.Cache[readFile, readerList]{}
	x.parents = &concurrent.Cache[*graph.Pair, *parentChart]{}
	x.knownWords = sync.OnceValue(x.findKnownWords)
	for _, p := range x.found.Map.Deployed() {
		if !p.After.Guessed {
			x.Apps = append(x.Apps, x.appsOf(p)...)
			x.owned[p.Owner] = append(x.owned[p.Owner], x.appsOf(p)...)
		}
	}
	slices.SortStableFunc(x.Apps, func(a, b *App) int { return strings.Compare(a.Name, b.Name) })
}

// Close ends the index's processes. The index may be nil.
func (x *Index) Close() {
	if x != nil {
		x.found.Close()
		x.repo.Close()
	}
}

// appsOf returns an app for each source of a loaded pair, or one without a source if the pair's sources or apps are unknown.
func (x *Index) appsOf(p *graph.Pair) []*App {
	return x.byPair.Get(p, func() (apps []*App) {
		n := p.After
		if n.Broken != nil || n.LacksApps() {
			return []*App{{Name: p.Name(), Pair: p, index: x}}
		}
		for i, name := range p.SourceNames() {
			a := x.newApp(name, p, n.Inputs[i])
			a.addCharts()
			apps = append(apps, a)
		}
		return apps
	})
}

// load returns the apps of some pairs that are not known.
func (x *Index) load(others []*graph.Pair) (apps []*App) {
	x.found.Map.Load(others)
	for _, p := range others {
		apps = append(apps, x.appsOf(p)...)
	}
	return apps
}

func (a *App) addCharts() {
	if a.Input.IsToolUnknown {
		return
	}
	for i, name := range a.Input.ChartNames(a.Name) {
		switch chart := a.Input.Charts[i]; a.Input.Tool {
		case render.ToolHelm:
			a.chart = chart
		case render.ToolKustomize:
			entry := a.index.newApp(name, a.Pair, a.Input)
			entry.chart = chart
			a.Kustomized = append(a.Kustomized, entry)
		}
	}
}

func (x *Index) newApp(name string, p *graph.Pair, in *graph.Input) *App {
	a := &App{Name: name, Pair: p, Input: in, index: x}
	a.ownership = sync.OnceValue(a.findOwnership)
	return a
}

// IsChart reports whether the app has Helm values: it is a Helm source, or an entry of helmCharts.
func (a *App) IsChart() bool { return a.chart != nil }

// ChartsAmong returns the apps that are charts, and the entries of helmCharts of the others.
func ChartsAmong(apps ...*App) (charts []*App) {
	for _, a := range apps {
		if a.IsChart() {
			charts = append(charts, a)
		}
		charts = append(charts, a.Kustomized...)
	}
	return charts
}

// Namespace returns the namespace of the app's destination, or "".
func (a *App) Namespace() string {
	return kubefields.NestedString(a.Pair.After.Destination(), "namespace")
}

// Inputs returns the files and folders of this repo that the app is made from, those of its owners' manifests, generators and charts too.
func (a *App) Inputs() (paths []string) {
	if a.Input != nil {
		paths = slices.Clone(a.Input.Reads.Paths)
	}
	for p := a.Pair; p != nil; p = p.Owner {
		if written, _ := p.After.Written(); written != nil {
			paths = append(paths, p.After.File)
		}
		paths = append(paths, p.After.GeneratorPaths()...)
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// Uncommitted returns the files among the app's Inputs that differ from HEAD.
func (a *App) Uncommitted() []string {
	if len(a.index.uncommitted) == 0 {
		return nil
	}
	inputs := changeset.Paths{}
	inputs.Add(a.Inputs()...)
	return group.Where(a.index.uncommitted, inputs.Covers)
}

// Err returns why the app's files already show that it cannot be rendered, without a secret of its manifest. It loads no chart.
func (a *App) Err() error { return a.withoutSecrets(a.failure()) }

// ErrOfSet returns why Argo CD fails on the ApplicationSet whose unknown apps this app stands for, or nil.
func (a *App) ErrOfSet() error {
	root := a.Pair.Root()
	set := root.StandsFor
	if set == nil || !set.After.FailsOn(kubefields.NestedString(root.After.Tree, "metadata", "name")) {
		return nil
	}
	return a.index.appsOf(set)[0].Err()
}

func (a *App) failure() error {
	if a.Input == nil {
		return cmp.Or[error](a.Pair.After.Broken, graph.ErrNoCluster)
	}
	if errors.Is(a.Input.Err, source.ErrUnavailable) && len(a.Input.Reads.Elsewhere) > 0 {
		return cmp.Or(a.Pair.After.OtherURL(), a.Input.Err)
	}
	return a.Input.Err
}

// OtherBranch is graph.Pair.OtherBranch for the app's Application.
func (a *App) OtherBranch(ctx context.Context, file string) *graph.OtherBranch {
	return a.Pair.OtherBranch(ctx, a.index.found.Pairs, file)
}

// IsAddOn reports whether the app is an add-on of App Platform.
func (a *App) IsAddOn() bool { return a.Pair.IsAddOn() }

// IsAssumed reports whether no Application in git or in -f is known to deploy the app.
func (a *App) IsAssumed() bool { return a.Pair.After.Guessed || a.Pair.IsOnDemand() }

// Assumptions returns a sentence for each thing that is taken for granted of an app that IsAssumed.
func (a *App) Assumptions() (sentences []string) {
	if !a.IsAssumed() {
		return nil
	}
	for _, assumption := range a.Pair.Root().After.Assumptions {
		sentences = append(sentences, "It is assumed that "+assumption.Detail+".")
	}
	return sentences
}

// withoutSecrets returns an error with a mask in place of each secret of the app's manifest. The error may be nil.
func (a *App) withoutSecrets(err error) error {
	if err == nil {
		return nil
	}
	if hidden := mask.Find(a.index.Request.Detector, a.Pair.After.Tree).Hide(err.Error()); hidden != err.Error() {
		return errors.New(hidden)
	}
	return err
}

// Objects returns the documents of an app that loads without an error.
func (a *App) Objects(ctx context.Context) ([]manifest.Text, error) {
	texts, err := a.Input.Objects(ctx)
	return texts, a.withoutSecrets(err)
}

// ObjectsAmong returns the documents that the app has on the later side of a preview, and reports whether it renders there.
// The preview must have preview.Request.LongNames.
func (a *App) ObjectsAmong(ctx context.Context, pairs []*graph.Pair) ([]manifest.Text, bool) {
	source := slices.Index(a.Pair.After.Inputs, a.Input)
	for _, p := range pairs {
		if p.Name() == a.Pair.Name() && source < len(p.After.AllInputs()) {
			texts, err := p.After.Inputs[source].Objects(ctx)
			return texts, err == nil
		}
	}
	return nil, false
}

// WithOwnedAmong returns the names that the app's Application and all that it owns have in a preview with preview.Request.LongNames.
func (a *App) WithOwnedAmong(pairs []*graph.Pair) (names []string) {
	for _, p := range pairs {
		if p.IsAtOrBelow(func(above *graph.Pair) bool { return above.Name() == a.Pair.Name() }) {
			names = append(names, p.Name())
		}
	}
	return names
}

// OwnerNames returns the names of the apps and sets that lead to the app's Application.
func (a *App) OwnerNames() (names []string) {
	for p := cmp.Or(a.Pair.Owner, a.Pair.StandsFor); p != nil; p = cmp.Or(p.Owner, p.StandsFor) {
		names = append(names, p.Name())
	}
	return names
}

// Export returns the app's Application as kubectl apl render prints it, but with only some objects.
func (a *App) Export(ctx context.Context, ids []manifest.ID) ([]output.App, error) {
	a.Pair.Interest = graph.Selected
	defer func() { a.Pair.Interest = graph.Unselected }()
	pairs := a.index.found.Pairs
	if a.Pair.IsOnDemand() {
		pairs = append(slices.Clip(pairs), a.Pair)
	}
	return output.Apps(ctx, pairs, output.Options{Form: output.MaskedObjects, Objects: ids, Detector: a.index.Request.Detector})
}
