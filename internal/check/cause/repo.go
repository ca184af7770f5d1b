package cause

import (
	"bytes"
	"context"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/argoproject"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/resourcefilter"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Charts loads charts, each source only once. It must be safe for concurrent use.
type Charts interface {
	Chart(ctx context.Context, source chart.Source) (*chart.Chart, error)
}

// Repo finds the CRDs that a values repo holds in env/manifests, or that its apps render. It also has the projects and namespaces
// among those manifests. For a kind, it renders only the apps whose chart has the words of that CRD. What cannot be read or rendered
// defines nothing. A Repo keeps what it has read, so make one for each run. It is safe for concurrent use.
type Repo struct {
	// Files is the repo. Its Read must be safe for concurrent use if the Repo is used that way.
	Files inventory.Repo
	// Charts may be nil. Only the manifests count then.
	Charts Charts
	// Cluster is what is known of the cluster that the apps are rendered for.
	Cluster facts.Cluster
	// Upcoming returns the managed files that the platform's update is about to write, by their paths. It may be nil.
	Upcoming func() map[string][]byte

	once, manifestsOnce sync.Once
	projects            map[string]argoproject.Project
	levels              map[string]podsecurity.Level
	filtersInFiles      concurrent.Cache[struct{}, []resourcefilter.Filter]
	manifests           []manifest.Text // the manifests that may hold a CRD
	sources             []source
	found               concurrent.Cache[[2]string, []*dryrun.Definition]
	files               concurrent.Cache[*chart.Chart, []string]
	groups              concurrent.Cache[*chart.Chart, map[string][]string]

	mutex   sync.Mutex
	renders []sharedRender
}

// source is an app whose chart has CRDs.
type source struct {
	id    app.ID
	chart *chart.Chart
}

type sharedRender struct {
	app    App
	result func() (rendered, error)
}

// Checker returns a checker that knows the repo's CRDs. It shares its renders with the Repo.
func (r *Repo) Checker(server dryrun.Server, known facts.Cluster) Checker {
	return Checker{Server: server, Cluster: known, Definitions: r, KubeVersion: r.Cluster.KubeVersion}
}

// Find implements dryrun.Definitions. It returns the CRDs for a kind from the repo's manifests and from the output of its
// apps. It renders only the apps whose chart may define the kind, and caches the result.
func (r *Repo) Find(ctx context.Context, group, kind string) []*dryrun.Definition {
	r.once.Do(func() {
		r.manifestsOnce.Do(r.readManifests)
		r.readSources(ctx)
	})
	return r.found.Get([2]string{group, kind}, func() []*dryrun.Definition {
		texts := slices.Clip(r.manifests)
		mayDefine := func(text string) bool { return dryrun.MayDefine(text, group, kind) }
		for _, s := range r.sources {
			if !slices.ContainsFunc(r.groupFiles(s.chart, group), mayDefine) {
				continue
			}
			a, err := r.Files.App(s.id)
			if err != nil || a.Application == nil {
				continue
			}
			out, err := r.render(ctx, NewApp(a, s.chart, r.Cluster))
			if err == nil {
				texts = append(texts, out.side.Texts...)
			}
		}
		return dryrun.FindIn(texts, group, kind)
	})
}

// readManifests collects from the repo's manifests the files that may hold a CRD, the AppProjects, and the Pod Security
// levels of namespaces. It skips unreadable files.
func (r *Repo) readManifests() {
	r.projects = map[string]argoproject.Project{}
	r.levels = map[string]podsecurity.Level{}
	for _, file := range r.Files.Files {
		if !strings.HasPrefix(file, layout.ManifestsDir+"/") || !inventory.IsManifest(file) {
			continue
		}
		text, err := r.Files.Read(file)
		if err == nil && bytes.Contains(text, []byte(dryrun.DefinitionKind)) {
			r.manifests = append(r.manifests, manifest.Text{Content: string(text)})
		}
		if err == nil && bytes.Contains(text, []byte(argoproject.Kind)) {
			r.addProjects(text)
		}
		if err == nil && bytes.Contains(text, []byte(podsecurity.Label)) {
			objects, _ := manifest.Objects([]manifest.Text{{Content: string(text)}}) // The checks of manifests report an invalid one.
			podsecurity.AddLevels(r.levels, objects)
		}
	}
}

// addProjects keeps the AppProjects of a manifest.
func (r *Repo) addProjects(text []byte) {
	objects, _ := manifest.Objects([]manifest.Text{{Content: string(text)}}) // The checks of manifests report an invalid one.
	for _, o := range objects {
		if found, isProject := argoproject.Of(o); isProject {
			r.projects[found.Name] = found
		}
	}
}

// filters returns the Argo CD settings that exclude kinds of resources, as found in the repo's files, for example in the
// values of Argo CD's own app.
func (r *Repo) filters() []resourcefilter.Filter {
	return r.filtersInFiles.Get(struct{}{}, func() []resourcefilter.Filter { return resourcefilter.FindAll(r.Files.Files, r.Files.Read) })
}

// Project implements syncrisk.Repo.
func (r *Repo) Project(name string) (argoproject.Project, bool) {
	r.manifestsOnce.Do(r.readManifests)
	found, isKnown := r.projects[name]
	return found, isKnown
}

// Level implements syncrisk.Repo.
func (r *Repo) Level(namespace string) podsecurity.Level {
	r.manifestsOnce.Do(r.readManifests)
	return r.levels[namespace]
}

// Mentions implements syncrisk.Repo. It reports whether any file of the repo contains the given word. It skips the folder
// with the given Application's value files.
func (r *Repo) Mentions(word string, skipped *argocd.Application) bool {
	id, _ := skipped.ID() // Without an ID, it has no value files.
	return slices.ContainsFunc(r.Files.Files, func(file string) bool {
		if path.Dir(file) == path.Dir(layout.CustomFile(id)) {
			return false
		}
		text, _ := r.Files.Read(file) // An unreadable file has no words.
		return mask.HasWord(string(text), word)
	})
}

// readSources fills r.sources with the apps whose chart may hold a CRD. It skips an app whose chart cannot be loaded.
func (r *Repo) readSources(ctx context.Context) {
	if r.Charts == nil {
		return
	}
	for _, a := range r.applications(ctx) {
		if a.Application == nil {
			continue
		}
		from, err := a.Application.ChartSource()
		if err != nil {
			continue
		}
		loaded, err := r.Charts.Chart(ctx, live.ChartSource(from))
		if err == nil && len(r.definitionFiles(loaded)) > 0 {
			r.sources = append(r.sources, source{a.ID, loaded})
		}
	}
}

// applications returns the repo's apps without reading their value files, most of which are never needed. An app that
// cannot be read is returned as a zero App. The files are parsed on all cores, because every other check waits for them.
func (r *Repo) applications(ctx context.Context) []inventory.App {
	var reading sync.Mutex
	repo := r.Files
	repo.Read = func(file string) ([]byte, error) {
		if strings.HasPrefix(file, layout.ValuesDir+"/") {
			return nil, fs.ErrNotExist
		}
		reading.Lock()
		defer reading.Unlock()
		return r.Files.Read(file)
	}
	ids := repo.Apps()
	apps := make([]inventory.App, len(ids))
	_ = concurrent.Each(ctx, ids, func(i int, id app.ID) { // The caller's next step reports a cancellation.
		if a, err := repo.App(id); err == nil {
			apps[i] = a
		}
	})
	return apps
}

// definitionFiles returns the files of a chart that may hold a CRD.
func (r *Repo) definitionFiles(c *chart.Chart) []string {
	return r.files.Get(c, func() []string { return c.FilesWith(dryrun.DefinitionKind) })
}

// groupFiles returns the files of a chart that may hold a CRD of an API group.
func (r *Repo) groupFiles(c *chart.Chart, group string) []string {
	return r.groups.Get(c, func() map[string][]string { return dryrun.ByGroup(r.definitionFiles(c)) })[group]
}

// render renders an app. If the chart has CRDs, Find may need the same output, so the output is cached and shared between
// apps with the same input. r may be nil.
func (r *Repo) render(ctx context.Context, a App) (rendered, error) {
	if r == nil || a.Chart == nil || len(r.definitionFiles(a.Chart)) == 0 {
		return render(ctx, a)
	}
	r.mutex.Lock()
	i := slices.IndexFunc(r.renders, func(s sharedRender) bool { return sameInput(s.app, a) })
	if i < 0 {
		i = len(r.renders)
		r.renders = append(r.renders, sharedRender{a, sync.OnceValues(func() (rendered, error) { return render(ctx, a) })})
	}
	shared := r.renders[i]
	r.mutex.Unlock()
	out, err := shared.result()
	// The shared output may come from another app, whose equal values are in other files. So return it with this app,
	// and keep only the options of the render.
	a.Rendering = out.Rendering
	out.App = a
	return out, err
}

func sameInput(a, b App) bool {
	sameRelease := a.Chart == b.Chart && a.Release == b.Release && a.Namespace == b.Namespace
	sameCluster := a.KubeVersion == b.KubeVersion && slices.Equal(a.APIVersions, b.APIVersions)
	sameFlags := a.SkipCRDs == b.SkipCRDs && a.SkipSchema == b.SkipSchema
	sameOptions := sameRelease && sameCluster && sameFlags
	return sameOptions && values.Equal(a.Values, b.Values)
}
