package preview

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// forest is the trees of owners of one side.
type forest struct {
	// inFiles holds all declarations in files, and roots those of them that no known app applies.
	inFiles, roots []*node
	// given holds the Applications of -f and of root charts, and operated those that apl-operator creates.
	given, operated []*node
	// applied holds the manifests that known apps apply, and listed the folders in which they look for them.
	applied, listed pathSet
}

// findForests returns the forests of both sides, with all that their declarations own. Their roots are not picked yet.
// The base comes first, because only it decides which hosts get credentials, and which branch the change is for.
func (g *graph) findForests(ctx context.Context) (base, work *forest) {
	base = g.base.findDeclarations(ctx, g.Operator.Before)
	work = g.work.findDeclarations(ctx, g.Operator.After)
	for _, file := range slices.Sorted(maps.Keys(g.Outside)) {
		for _, a := range g.Outside[file] {
			d := &declared{name: a.Name(), file: file, tree: a.Object(), app: a}
			inGit := func(n *node) bool { return n.name == d.name && n.spec() == d.spec() }
			if !slices.ContainsFunc(base.inFiles, inGit) {
				base.given = append(base.given, g.base.node(d, nil))
				work.given = append(work.given, g.work.node(d, nil))
			}
		}
	}
	g.repo.Follow(g.followedBranches(base.tops()))
	for _, f := range []*forest{base, work} {
		expand(ctx, f.tops())
	}
	return base, work
}

// tops returns the nodes that were not found through an owner.
func (f *forest) tops() []*node { return slices.Concat(f.inFiles, f.given, f.operated) }

func (s *side) findDeclarations(ctx context.Context, operated []*argocd.Application) *forest {
	f := &forest{}
	type file struct {
		name   string
		parsed *parsedFile
	}
	var files []*file
	for _, name := range s.Tree.Paths() {
		if isData(name) && templatesOf(s.Tree, name) == "" {
			files = append(files, &file{name: name})
		}
	}
	_ = concurrent.Each(ctx, files, func(_ int, f *file) { f.parsed = s.parseFile(f.name) })
	for _, file := range files {
		if file.parsed == nil {
			break // The run was interrupted.
		}
		for _, d := range file.parsed.declared {
			f.inFiles = append(f.inFiles, s.node(d, nil))
		}
	}
	for _, d := range s.folderApps(f.inFiles) {
		f.operated = append(f.operated, s.node(d, nil))
	}
	for _, a := range operated {
		f.operated = append(f.operated, s.node(s.graph.generate(a.Object(), &declared{file: a.File}), nil))
	}
	return f
}

// parseFile returns the declarations in a file of the side, which need not exist.
func (s *side) parseFile(name string) *parsedFile {
	return s.graph.parsed.Get(name+"\x00"+s.Tree.Digest(name), func() *parsedFile {
		text, _ := s.Tree.ReadFile(name) // Argo CD does not read a huge file or a link out of the repo either.
		return s.graph.parse(render.File{Name: name, Text: render.AsUTF8(text)})
	})
}

// folderApps returns the Applications with which apl-operator applies env/manifests, if this is a values repo. They are
// not in git. Argo CD reads a values repo at an address inside the cluster, so folderApps also makes that an alias.
func (s *side) folderApps(inFiles []*node) (apps []*declared) {
	var url, revision string
	for _, n := range inFiles {
		if n.app == nil || !strings.HasPrefix(n.file, layout.ManifestsDir+"/") {
			continue
		}
		if _, moved := n.app.InNewForm(); moved {
			url, revision, _ = n.app.ValuesSource()
			s.graph.repo.Alias(url)
		}
	}
	if url == "" {
		return nil
	}
	for _, file := range s.Tree.Paths() {
		name, namespace := argocd.FolderAppOf(file)
		isListed := len(apps) > 0 && apps[len(apps)-1].name == name
		if name == "" || isListed {
			continue
		}
		dir := layout.GlobalDir
		if namespace != "" {
			dir = path.Join(layout.NamespacesDir, namespace)
		}
		folder := argocd.FolderApp{
			Name: name, Namespace: argocd.Namespace, RepoURL: url, Revision: revision, Path: dir, Destination: namespace, Automated: true,
		}
		apps = append(apps, s.graph.generate(folder.Object(), &declared{file: dir}))
	}
	return apps
}

// followedBranches returns the branches of this repo that Applications and the templates of sets name.
func (g *graph) followedBranches(nodes []*node) (branches []string) {
	for _, n := range nodes {
		sources := append(templateSources(n.tree), kube.NestedMap(n.tree, "spec", "source"))
		for _, s := range append(sources, kube.Nested[[]any](n.tree, "spec", "sources")...) {
			branch := g.repo.Branch(kube.NestedString(s, "repoURL"), kube.NestedString(s, "targetRevision"))
			if strings.Contains(branch, "{{") { // Its apps can follow any branch, so also the one that the change is for.
				branch = source.Head
			}
			if branch != "" && !slices.Contains(branches, branch) {
				branches = append(branches, branch)
			}
		}
	}
	return branches
}

// trust lets hosts get the user's credentials, if it is the base that names them.
func (s *side) trust(urls ...string) {
	if s == s.graph.base {
		s.graph.repo.Trust(urls...)
	}
}

// expand loads nodes and all that they own, level by level.
func expand(ctx context.Context, level []*node) {
	seen := map[*node]bool{}
	for len(level) > 0 && ctx.Err() == nil {
		var fresh []*node
		for _, n := range level {
			if seen[n] {
				continue
			}
			seen[n] = true
			fresh = append(fresh, n)
			if n.app != nil {
				n.side.trust(n.app.RepoURLs()...)
			}
		}
		_ = concurrent.Each(ctx, fresh, func(_ int, n *node) { n.load(ctx) })
		level = nil
		for _, n := range fresh {
			level = append(level, n.children...)
		}
	}
}

// appliedBy returns the manifests of this repo that some nodes apply, or the nodes that they own, at any revision. It
// also returns the folders in which they look.
func appliedBy(nodes ...*node) (files, folders pathSet) {
	files, folders = pathSet{}, pathSet{}
	seen := map[*node]bool{}
	for queue := slices.Clone(nodes); len(queue) > 0; queue = queue[1:] {
		n := queue[0]
		if seen[n] {
			continue
		}
		seen[n] = true
		queue = append(queue, n.children...)
		for _, in := range n.inputs {
			if n.side.graph.repo.Branch(in.RepoURL, source.Head) == "" {
				continue
			}
			folders.add(in.Folders...)
			for _, file := range in.Manifests {
				files.add(file.Name)
			}
			if n.hidden != nil { // The Applications of a kustomization that is not built stay roots.
				continue
			}
			for _, file := range in.Parts {
				files.add(file.Name)
			}
		}
	}
	return files, folders
}

// isBrokenInput reports whether a node is a file that does not parse, and that a known app renders. That app fails, and
// the file may be a value file with an Application in it.
func isBrokenInput(n *node) bool {
	if n.tree != nil {
		return false
	}
	read := pathSet{}
	for _, other := range n.side.nodes.Range {
		for _, in := range other.(*node).inputs {
			if in.Err == nil {
				read.add(in.reads.Paths...)
			}
		}
	}
	return read.covers(n.file)
}

// doubt returns the condition under which a root exists, if a known app passes over its file, as in apps/disabled.
func (f *forest) doubt(n *node) string {
	_, own := appliedBy(n)
	if dir := path.Dir(n.file); !f.listed.covers(dir) || own.covers(dir) {
		return ""
	}
	return "if something applies " + n.file
}

// findRoots picks the declarations that no other app applies. An app that nothing applies must not count as applying
// others, so the roots are found in rounds, from the top.
func (f *forest) findRoots() {
	f.roots = nil
	f.applied, f.listed = appliedBy(slices.Concat(f.given, f.operated)...)
	for open := slices.DeleteFunc(slices.Clone(f.inFiles), isBrokenInput); ; {
		open = slices.DeleteFunc(open, func(n *node) bool { return f.applied[n.file] })
		if len(open) == 0 {
			return
		}
		appliers := map[string][]*node{}
		for _, n := range open {
			files, _ := appliedBy(n)
			for file := range files {
				appliers[file] = append(appliers[file], n)
			}
		}
		var free, rest []*node
		for _, n := range open {
			if len(appliers[n.file]) == 0 {
				free = append(free, n)
			} else {
				rest = append(rest, n)
			}
		}
		if len(free) == 0 { // Those that are left apply themselves, or each other.
			i := max(0, slices.IndexFunc(open, func(n *node) bool { return slices.Contains(appliers[n.file], n) }))
			free = []*node{rest[i]}
			rest = slices.Delete(rest, i, i+1)
		}
		f.roots = append(f.roots, free...)
		files, folders := appliedBy(free...)
		maps.Copy(f.applied, files)
		maps.Copy(f.listed, folders)
		open = rest
	}
}
