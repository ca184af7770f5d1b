package argoapps

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// List lists the apps of an Argo CD repository.
//
// It has the form of a Kubernetes list, so that kubectl's printers take it.
type List struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `SourceList`.
	Kind string `json:"kind"`
	// Items has one entry for each source of an Application.
	Items []Listed `json:"items"`
	// Assumed lists the assumed apps, which are charts and overlays that have no Application in git. The list includes the apps that
	// an ApplicationSet generates from data outside git.
	Assumed []Listed `json:"assumed,omitempty"`

	// Unparsed lists the files that look like an Application or an ApplicationSet, but are not valid YAML because they contain
	// template syntax.
	Unparsed []string `json:"unparsed,omitempty"`
	// namedSets holds the sets that the user has named, and of which no app is known.
	namedSets []Listed
}

// NewList returns the list of some known apps.
func NewList(items []Listed) *List {
	return &List{APIVersion: finding.APIVersion, Kind: "SourceList", Items: items}
}

// HasBroken reports whether Argo CD cannot render one of some apps.
func HasBroken(items []Listed) bool {
	return slices.ContainsFunc(items, func(item Listed) bool { return item.Broken })
}

// AddSets records those of some named apps that are sets of which no app is known.
func (l *List) AddSets(named []*App) {
	for _, set := range group.Where(named, (*App).lacksApps) {
		l.namedSets = append(l.namedSets, set.describe())
	}
}

// ForScripts returns the list with the sets of AddSets among its items. Scripts read from such an item why the set has no known app.
func (l *List) ForScripts() *List {
	all := *l
	all.Items = append(slices.Clone(l.Items), l.namedSets...)
	slices.SortStableFunc(all.Items, func(a, b Listed) int { return strings.Compare(a.App, b.App) })
	return &all
}

// Applications counts the Applications of the items.
func (l *List) Applications() int {
	return len(group.By(l.Items, func(item Listed) *graph.Pair { return item.pair }))
}

// Listed is one source of an Application.
type Listed struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `Source`.
	Kind string `json:"kind"`
	// App is the name of the app.
	App string `json:"app"`
	// File is the file of the Application, or of the ApplicationSet or chart that generates the Application.
	File string `json:"file"`
	// Line is the line in `file` at which the Application is defined.
	Line int `json:"line,omitempty"`
	// Set is the name of the ApplicationSet that generates an assumed app.
	Set string `json:"set,omitempty"`
	// Tool is `helm`, `kustomize`, `directory` or `plugin`. It is omitted if the tool is unknown.
	//
	// That is so if the source's folder is not available, and no option tells.
	Tool string `json:"tool,omitempty"`
	// RepoURL is the URL of the source's repository. It is omitted for a folder of the current repository.
	RepoURL string `json:"repoURL,omitempty"`
	// Path is the source's folder in its repository.
	Path string `json:"path,omitempty"`
	// Chart is the name of the source's Helm chart.
	Chart string `json:"chart,omitempty"`
	// Revision is the source's `targetRevision`.
	Revision string `json:"revision,omitempty"`
	// Cluster is the destination cluster. It is omitted for the cluster that Argo CD runs in.
	Cluster string `json:"cluster,omitempty"`
	// Namespace is the destination namespace.
	Namespace string `json:"namespace,omitempty"`
	// EditFile is the file to which an edit adds a new key. It is omitted if the app does not have a values file of its own.
	EditFile string `json:"editFile,omitempty"`
	// OwnFiles lists the values files that an edit of the app can change, lowest precedence first.
	OwnFiles []string `json:"ownFiles,omitempty"`
	// ParentFile is the file of the parent chart that has values for only this app. It is omitted if the app has an `editFile` or an
	// `editFolder`.
	//
	// Only names tell that the values are for the app alone.
	ParentFile string `json:"parentFile,omitempty"`
	// EditFolder is the folder that contains all files that an edit can change, for an app without a chart.
	EditFolder string `json:"editFolder,omitempty"`
	// Problem says why the plugin cannot render the app.
	//
	// It only covers what the app's files show.
	Problem string `json:"problem,omitempty"`
	// Broken is true if Argo CD cannot render the app either.
	Broken bool `json:"broken,omitempty"`

	// SharedProblem stands for Problem in a list of apps that all lack a download, or is "".
	SharedProblem string `json:"-"`
	// HasValues is true if the source has Helm values.
	HasValues bool `json:"-"`
	pair      *graph.Pair
}

// ListApps describes some apps. It loads no chart.
func ListApps(apps []*App) *List {
	list := NewList([]Listed{})
	for _, a := range apps {
		switch {
		case a.IsAssumed():
			list.Assumed = append(list.Assumed, a.describe())
		case assume.IsKnownApp(a.Pair):
			list.Items = append(list.Items, a.describe())
		}
	}
	return list
}

// ListOthers describes the apps that are not known, as far as that takes no loading.
func (x *Index) ListOthers() (items []Listed) {
	for _, p := range x.found.Map.Others() {
		item := describePair(p, p.LongName())
		if p.After.App != nil {
			sources, _ := render.Sources(p.After.App) // An invalid Application has none.
			for _, s := range sources[:min(len(sources), 1)] {
				item.setSource(s)
			}
		}
		items = append(items, item)
	}
	return items
}

// Unparsed returns the files of assume.Map.Unparsed.
func (x *Index) Unparsed() (files []string) {
	for _, n := range x.found.Map.Unparsed() {
		files = append(files, n.File)
	}
	return group.Once(files)
}

// HasAssumedParent reports whether the item is an Application that an assumed app renders.
func (item Listed) HasAssumedParent() bool {
	return item.pair != nil && item.pair.Owner != nil && item.pair.Root().StandsFor == nil
}

func describePair(p *graph.Pair, name string) Listed {
	n := p.After
	item := Listed{APIVersion: finding.APIVersion, Kind: "Source", App: name, File: n.File, Line: n.Line, pair: p}
	if p.StandsFor != nil {
		item.Set = p.StandsFor.Name()
		if err := p.StandsFor.After.OtherURL(); err != nil { // The generator reads this repo under another URL, as in the clone of a mirror.
			item.Problem = err.Error()
		}
	}
	if !n.Guessed || p.StandsFor != nil { // Any other destination is made up.
		item.Cluster = argocd.RedactURL(n.Cluster())
		item.Namespace = kubefields.NestedString(n.Destination(), "namespace")
	}
	return item
}

func (item *Listed) setSource(s argocd.Source) {
	item.Path, item.Chart, item.Revision = s.Path, s.Chart, s.TargetRevision
	if s.Chart != "" || !item.pair.After.Side.Own(s.RepoURL, s.TargetRevision) {
		item.RepoURL = argocd.RedactURL(s.RepoURL)
	}
}

func (a *App) describe() Listed {
	item := describePair(a.Pair, a.Name)
	item.EditFolder = a.editFolder()
	item.HasValues = ChartsAmong(a) != nil
	if a.Input != nil {
		item.setSource(a.Input.Source.Source)
	}
	if a.Input != nil && !a.Input.IsToolUnknown {
		item.Tool = a.Input.Tool
	}
	if place, exists := a.PlaceForNewKey(); exists && a.Pair.After.DoubtOfRepo() == nil {
		item.EditFile = place.File
	}
	if a.Pair.After.DoubtOfRepo() == nil {
		item.OwnFiles = a.OwnFiles()
	}
	if item.EditFile == "" && item.EditFolder == "" {
		item.ParentFile = a.fileInParent()
	}
	if failure := a.failure(); failure != nil {
		item.Problem = a.Err().Error()
		item.SharedProblem = source.SharedReason(failure)
		item.Broken = !graph.IsSkipped(failure) && !a.IsAssumed()
	}
	return item
}
