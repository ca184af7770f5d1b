package graph

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Forest is the trees of owners of one side.
type Forest struct {
	// inFiles holds all declarations in files, and Roots those of them that no known app applies.
	inFiles, Roots []*Node
	// Given holds the roots of -f and of root charts, and operated the Applications that apl-operator creates.
	Given, operated []*Node
	// applied holds the manifests that known apps apply, and listed the folders in which they look for them.
	applied, listed changeset.Paths
	listings        Listings
}

// FindForests returns the forests of both sides, with all that their declarations own. Their roots are not picked yet.
// The base comes first, because only it decides which hosts get credentials, and which branch the change is for.
func (g *Graph) FindForests(ctx context.Context) (base, work *Forest) {
	base = g.Base.findDeclarations(ctx, g.Operator.Before)
	work = g.Work.findDeclarations(ctx, g.Operator.After)
	for _, d := range g.outsideGit() {
		inGit := func(n *Node) bool { return n.Name == d.Name && n.spec() == d.spec() }
		if !slices.ContainsFunc(base.inFiles, inGit) {
			base.Given = append(base.Given, g.Base.Node(d, nil))
			work.Given = append(work.Given, g.Work.Node(d, nil))
		}
	}
	g.Repo.Follow(g.followedBranches(base.Tops()))
	for _, f := range []*Forest{base, work} {
		Expand(ctx, f.Tops())
	}
	dropGenerated(base, work)
	return base, work
}

// Tops returns the nodes that were not found through an owner.
func (f *Forest) Tops() []*Node { return slices.Concat(f.inFiles, f.Given, f.operated) }

func (s *Side) findDeclarations(ctx context.Context, operated []*argocd.Application) *Forest {
	f := &Forest{listings: newListings(s)}
	type file struct {
		name   string
		parsed *parsedFile
	}
	var files []*file
	for _, name := range s.Tree.Paths() {
		if changeset.IsData(name) && changeset.TemplatesOf(s.Tree, name) == "" && !facts.IsRecorded(s.Tree, name) {
			files = append(files, &file{name: name})
		}
	}
	_ = concurrent.Each(ctx, files, func(_ int, f *file) { f.parsed = s.ParseFile(f.name) })
	for _, file := range files {
		if file.parsed == nil {
			break // The run was interrupted.
		}
		for _, d := range file.parsed.Declared {
			f.inFiles = append(f.inFiles, s.Node(d, nil))
		}
	}
	for _, d := range s.folderApps(f.inFiles) {
		f.operated = append(f.operated, s.Node(d, nil))
	}
	for _, a := range operated {
		f.operated = append(f.operated, s.Node(s.Graph.Generate(a.Object(), &Declaration{File: a.File}), nil))
	}
	return f
}

// ParseFile returns the declarations in a file of the side, which need not exist.
func (s *Side) ParseFile(name string) *parsedFile {
	return s.Graph.Parsed.files.Get(name+"\x00"+s.Tree.Digest(name), func() *parsedFile {
		return s.Graph.parse(render.File{Name: name, Text: yamltext.AsUTF8(s.Tree.Peek(name))})
	})
}

// folderApps returns the Applications with which apl-operator applies env/manifests, if this is a values repo. They are
// not in git. Argo CD reads a values repo at an address inside the cluster, so folderApps also makes that an alias.
func (s *Side) folderApps(inFiles []*Node) (apps []*Declaration) {
	var url, revision string
	for _, n := range inFiles {
		if n.App == nil || !strings.HasPrefix(n.File, layout.ManifestsDir+"/") {
			continue
		}
		if n.details().isMoved {
			url, revision, _ = n.App.ValuesSource()
			s.Graph.Repo.Alias(url)
		}
	}
	if url == "" {
		return nil
	}
	for _, file := range s.Tree.Paths() {
		name, namespace := argocd.FolderAppOf(file)
		isListed := len(apps) > 0 && apps[len(apps)-1].Name == name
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
		apps = append(apps, s.Graph.Generate(folder.Object(), &Declaration{File: dir}))
	}
	return apps
}

// followedBranches returns the branches of this repo that Applications and the templates of sets name.
func (g *Graph) followedBranches(nodes []*Node) (branches []string) {
	for _, n := range nodes {
		for _, s := range argocd.SourcesIn(n.Tree) {
			branch := g.Repo.Branch(kubefields.NestedString(s, "repoURL"), kubefields.NestedString(s, "targetRevision"))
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
func (s *Side) trust(urls ...string) {
	if s == s.Graph.Base {
		s.Graph.Repo.Trust(urls...)
	}
}

// Expand loads nodes and all that they own, level by level.
func Expand(ctx context.Context, level []*Node) {
	seen := map[*Node]bool{}
	for len(level) > 0 && ctx.Err() == nil {
		var fresh []*Node
		for _, n := range level {
			if seen[n] {
				continue
			}
			seen[n] = true
			fresh = append(fresh, n)
			if n.App != nil {
				n.Side.trust(n.details().repoURLs...)
			}
			if url := kubefields.NestedString(n.Tree, "spec", "sourceHydrator", "drySource", "repoURL"); url != "" {
				n.Side.trust(url)
			}
		}
		prefetch(ctx, fresh)
		_ = concurrent.EachReporting(ctx, level[0].Side.Graph.Progress, "finding apps", fresh, func(_ int, n *Node) { n.load(ctx) })
		level = nil
		for _, n := range fresh {
			level = append(level, n.Children...)
		}
	}
}

// appliedBy returns the manifests of this repo that some nodes apply, or the nodes that they own, at any revision. It
// also returns the folders in which they look.
func appliedBy(nodes ...*Node) (files, folders changeset.Paths) {
	files, folders = changeset.Paths{}, changeset.Paths{}
	for _, n := range WithOwned(nodes...) {
		for _, in := range n.Inputs {
			if n.Side.Graph.Repo.Branch(in.RepoURL, source.Head) == "" {
				continue
			}
			folders.Add(in.Folders...)
			for _, file := range in.Manifests {
				files.Add(file.Name)
			}
			if n.Hidden != nil { // The Applications of a kustomization that is not built stay roots.
				continue
			}
			for _, file := range in.Parts {
				files.Add(file.Name)
			}
		}
	}
	return files, folders
}

// AppliesItself reports whether a root, or an app that it owns, applies the root's own file.
func (n *Node) AppliesItself() bool {
	files, _ := appliedBy(n)
	return files[n.File]
}

// isBrokenInput reports whether a node is a file that does not parse, and that a known app renders. That app fails, and
// the file may be a value file with an Application in it.
func isBrokenInput(n *Node) bool {
	if n.Tree != nil {
		return false
	}
	read := changeset.Paths{}
	for _, other := range n.Side.nodes.Range {
		for _, in := range other.(*Node).Inputs {
			if in.Err == nil {
				read.Add(in.Reads.Paths...)
			}
		}
	}
	return read.Covers(n.File)
}

// doubt returns the condition under which a root exists, if a known app passes over its file, as in apps/disabled.
func (f *Forest) doubt(n *Node) string {
	if f.listings.lists(n) {
		return ""
	}
	_, own := appliedBy(n)
	dir := path.Dir(n.File)
	isInListedFolder := f.listed.Covers(dir) && !own.Covers(dir)
	if _, isOmitted := f.listings.PassesOver(n.File, n); !isInListedFolder && !isOmitted {
		return ""
	}
	return "if something applies " + n.File
}

// findListings collects the kustomizations of the roots, and of all that they own.
func (f *Forest) findListings() {
	clear(f.listings.byFile)
	clear(f.listings.namedBy)
	for _, root := range slices.Concat(f.Given, f.operated, f.Roots) {
		for _, n := range WithOwned(root) {
			f.listings.add(root, n)
		}
	}
}

// WithOwned returns some nodes and all that they own.
func WithOwned(nodes ...*Node) (all []*Node) {
	seen := map[*Node]bool{}
	for queue := slices.Clone(nodes); len(queue) > 0; queue = queue[1:] {
		if n := queue[0]; !seen[n] {
			seen[n] = true
			all = append(all, n)
			queue = append(queue, n.Children...)
		}
	}
	return all
}

// FindRoots picks the declarations that no other app applies. An app that nothing applies must not count as applying
// others, so the roots are found in rounds, from the top.
func (f *Forest) FindRoots() {
	f.Roots = nil
	f.applied, f.listed = appliedBy(slices.Concat(f.Given, f.operated)...)
	for open := slices.DeleteFunc(slices.Clone(f.inFiles), isBrokenInput); ; {
		open = slices.DeleteFunc(open, func(n *Node) bool { return f.applied[n.File] })
		if len(open) == 0 {
			f.findListings()
			return
		}
		appliers := map[string][]*Node{}
		for _, n := range open {
			files, _ := appliedBy(n)
			for file := range files {
				appliers[file] = append(appliers[file], n)
			}
		}
		var free, rest []*Node
		for _, n := range open {
			if len(appliers[n.File]) == 0 {
				free = append(free, n)
			} else {
				rest = append(rest, n)
			}
		}
		if len(free) == 0 { // Those that are left apply themselves, or each other.
			i := max(0, slices.IndexFunc(open, func(n *Node) bool { return slices.Contains(appliers[n.File], n) }))
			free = []*Node{rest[i]}
			rest = slices.Delete(rest, i, i+1)
		}
		f.Roots = append(f.Roots, free...)
		files, folders := appliedBy(free...)
		maps.Copy(f.applied, files)
		maps.Copy(f.listed, folders)
		open = rest
	}
}
