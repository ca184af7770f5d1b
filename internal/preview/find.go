package preview

import (
	"cmp"
	"context"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// finder collects the Applications of one side.
type finder struct {
	*run
	side  *source.Side
	found []*declared
	// parents maps the folder of each chart whose templates declare Applications to true once an app uses it.
	parents map[string]bool
}

// maxDepth limits the levels of charts that render Applications, because a chart can render itself under new names.
const maxDepth = 3

// find returns the Applications of a side: those in files, those that sets generate, and those that charts render.
func (r *run) find(ctx context.Context, side *source.Side) []*declared {
	f := &finder{run: r, side: side, parents: map[string]bool{}}
	var list []declared
	for _, name := range side.Tree.Paths() {
		list = append(list, f.read(name)...)
	}
	list = append(list, f.folderApps(list)...)
	for _, file := range slices.Sorted(maps.Keys(r.Outside)) {
		for _, a := range r.Outside[file] {
			list = append(list, declared{name: a.Name(), file: file, app: a})
		}
	}
	for depth := 0; len(list) > 0; depth++ {
		from := len(f.found)
		for _, d := range list {
			f.add(ctx, d)
		}
		list = nil
		for _, d := range f.found[from:] {
			list = append(list, f.children(ctx, d, depth)...)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(f.parents)) {
		if !f.parents[dir] {
			const reason = "the chart renders Applications, but its own Application is not in git; pass that with -f"
			f.found = append(f.found, &declared{name: dir, file: dir, err: unsupportedError(reason)})
		}
	}
	return f.found
}

// wrapsApps matches a Chart.yaml that names Argo's chart for Applications.
var wrapsApps = regexp.MustCompile(`name: *["']?argocd-apps\b`)

// read returns the declarations in a file. It only notes those in a chart's templates.
func (f *finder) read(name string) []declared {
	if dir, _, ok := strings.Cut("/"+name, "/templates/"); ok && has(f.side.Tree, path.Join(".", dir, "Chart.yaml")) {
		if text, _ := f.side.Tree.ReadFile(name); declares(text, topKind) {
			f.parents[path.Join(".", dir)] = false
		}
		return nil
	}
	if path.Base(name) == "Chart.yaml" {
		if text, _ := f.side.Tree.ReadFile(name); wrapsApps.Match(text) {
			f.parents[path.Dir(name)] = false
		}
	}
	if ext := path.Ext(name); ext != ".yaml" && ext != ".yml" && ext != ".json" {
		return nil
	}
	key := name + "\n" + f.side.Tree.Digest(name)
	if _, ok := f.parsed[key]; !ok {
		text, _ := f.side.Tree.ReadFile(name) // Argo CD does not read a huge file or a link out of the repo either
		f.parsed[key] = parse(name, text)
	}
	return f.parsed[key]
}

// add adds an Application, or the Applications of a set.
func (f *finder) add(ctx context.Context, d declared) {
	apps := []*argocd.Application{d.app}
	if d.set != nil {
		d.locate = nil
		apps, d.err = appset.Generate(ctx, d.set, func(ctx context.Context, url, revision string) (fs.FS, error) {
			f.trust(url)
			return f.side.Files(ctx, url, revision)
		})
	}
	if d.err != nil {
		f.found = append(f.found, &d)
		return
	}
	for _, a := range apps {
		one := d
		one.app, one.name = a, a.Name()
		f.trust(a.RepoURLs()...)
		f.found = append(f.found, &one)
	}
}

func (f *finder) trust(urls ...string) {
	if f.side == f.repo.Base {
		f.repo.Trust(urls...)
	}
}

// folderApps returns the Applications with which apl-operator applies env/manifests, if this is a values repo. They are
// not in git. Argo CD reads a values repo at an address inside the cluster, so folderApps also makes that an alias.
func (f *finder) folderApps(list []declared) (out []declared) {
	var form argocd.Form
	for _, d := range list {
		if d.app == nil || !strings.HasPrefix(d.file, layout.ManifestsDir+"/") {
			continue
		}
		if own, moved := d.app.InNewForm(); moved && own.ValuesRepoURL != form.ValuesRepoURL {
			form = own
			f.repo.Alias(form.ValuesRepoURL)
		}
	}
	if form.ValuesRepoURL == "" {
		return nil
	}
	for _, file := range f.side.Tree.Paths() {
		name, namespace := argocd.FolderAppOf(file)
		if name == "" || len(out) > 0 && out[len(out)-1].name == name {
			continue
		}
		dir := layout.GlobalDir
		if namespace != "" {
			dir = path.Join(layout.NamespacesDir, namespace)
		}
		folder := argocd.FolderApp{Name: name, Namespace: argocd.Namespace, RepoURL: form.ValuesRepoURL, Path: dir, Destination: namespace, Automated: true}
		d, _ := declare(folder.Object(), dir, 0)
		out = append(out, d)
	}
	return out
}

// children returns the declarations that an app's charts render. If a chart does not render, an error replaces its
// Applications, so that they count neither as removed nor as unchanged.
func (f *finder) children(ctx context.Context, d *declared, depth int) (out []declared) {
	if d.app == nil {
		return nil
	}
	parts, _ := split(f.side, d)
	for _, p := range parts {
		if !f.isParent(p) {
			continue
		}
		objects, err := f.rendered(ctx, p)
		if depth == maxDepth {
			objects, err = nil, unsupportedError("it is nested too deeply")
		}
		if err != nil {
			reason := "the chart that declares them does not render" // the app's own result has the masked cause
			if skipped(err) {
				reason = err.Error()
			}
			out = append(out, declared{name: "the apps of " + d.name, file: d.file, line: d.line, parent: d, err: unsupportedError(reason)})
		}
		for _, o := range objects {
			if child, ok := declare(o.Tree, d.file, d.line); ok && !d.descendsFrom(child.name) {
				child.parent = d
				out = append(out, child)
			}
		}
	}
	return out
}

// isParent reports whether a part's chart or one of its subcharts is known to render Applications, and marks those as used.
func (f *finder) isParent(p part) (found bool) {
	for dir := range f.parents {
		if p.own && (dir == p.dir() || strings.HasPrefix(dir, path.Join(p.dir(), "charts")+"/")) && p.tool(f.side.Tree) == toolHelm {
			f.parents[dir], found = true, true
		}
	}
	return found || path.Base(p.Chart) == "argocd-apps"
}

func (f *finder) rendered(ctx context.Context, p part) ([]manifest.Object, error) {
	l, err := f.load(ctx, p)
	if err != nil || l.Chart == nil {
		return nil, err
	}
	documents, errRender := l.Chart.Render(ctx, l.Rendering)
	texts, _ := proof.Applied(documents, "")
	objects, err := manifest.Objects(texts)
	return objects, cmp.Or(errRender, err)
}

func has(files fs.FS, name string) bool {
	_, err := fs.Stat(files, name)
	return err == nil
}
