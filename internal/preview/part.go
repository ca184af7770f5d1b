package preview

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// part is one source of an Application that renders objects.
type part struct {
	argocd.Source
	side *source.Side
	of   *declared
	at   values.Path // the source's place in the Application
	own  bool        // it is a folder of the side's tree
}

// split returns the parts of an Application, in the order in which Argo CD renders them.
func split(side *source.Side, d *declared) (parts []part, err error) {
	if d.err != nil {
		return nil, d.err
	}
	if kube.NestedMap(d.app.Object(), "spec", "sourceHydrator") != nil {
		return nil, unsupportedError("the source hydrator is not supported")
	}
	sources, _, err := d.app.Sources()
	if err != nil || len(sources) == 0 {
		return nil, cmp.Or(err, errors.New("the Application has no source"))
	}
	for _, s := range sources {
		if at, _ := values.ParsePath(s.At); s.Renders() {
			parts = append(parts, part{s, side, d, at, s.Chart == "" && side.Own(s.RepoURL, s.TargetRevision)})
		}
	}
	return parts, nil
}

func (p part) tree() object {
	found, _ := values.Lookup(p.of.app.Object(), p.at)
	return kube.NestedMap(found)
}

func (p part) dir() string { return path.Clean(p.Path) }

// The tools that render a source, by their fields in it.
const (
	toolHelm      = "helm"
	toolDirectory = "directory"
	toolKustomize = "kustomize"
	toolPlugin    = "plugin"
)

// tool returns the tool that Argo CD picks for the part, given the files of its repo.
func (p part) tool(files fs.FS) string {
	switch {
	case p.OtherTool() != "":
		return p.OtherTool()
	case p.Chart != "", len(p.Helm()) > 0:
		return toolHelm
	case kustomization(files, p.dir()) != "":
		return toolKustomize
	case has(files, path.Join(p.dir(), "Chart.yaml")):
		return toolHelm
	}
	return toolDirectory
}

// refusal returns an error if the tool is a program that we do not run.
func refusal(tool string) error {
	switch tool {
	case toolKustomize:
		return unsupportedError("Kustomize is not supported")
	case toolPlugin:
		return unsupportedError("plugins are not run")
	}
	return nil
}

func kustomization(files fs.FS, dir string) string {
	for _, name := range []string{"kustomization.yaml", "kustomization.yml", "Kustomization"} {
		if has(files, path.Join(dir, name)) {
			return path.Join(dir, name)
		}
	}
	return ""
}

// input identifies all that a part is rendered from.
type input struct {
	key string
	// elsewhere identifies the files of this repo at the paths that the part reads from other repos. If they change, a URL
	// that matches no remote may be this repo after all.
	elsewhere, url string
	err            error // the part is known to be unsupported
}

// input reads no other repo and loads no chart, so it is cheap enough to run for every app.
func (p part) input() (in input) {
	a, tree := p.of.app, p.side.Tree
	key := []any{p.tree(), a.Name(), a.Project(), kube.NestedMap(a.Object(), "spec", "destination")}
	reads := func(s argocd.Source, name string) {
		switch {
		case s.Chart != "":
		case p.side.Own(s.RepoURL, s.TargetRevision):
			key = append(key, tree.Digest(name))
		case name == "." && !has(tree, "Chart.yaml") && !p.side.Resembles(s.RepoURL): // every repo has a root
		case !p.side.Own(s.RepoURL, "") && has(tree, name):
			in.elsewhere, in.url = in.elsewhere+tree.Digest(name), s.RepoURL
		}
	}
	reads(p.Source, p.dir())
	tool := p.OtherTool()
	if p.own {
		tool = p.tool(tree)
		switch {
		case tool == toolHelm:
			key = append(key, p.side.ChartKey(live.ChartSource(p.Source)))
		case tool == toolKustomize:
			key = append(key, tree.Digest(kustomizeInputs(tree, p.dir(), p.tree()[toolKustomize], map[string]bool{})...))
		case tool == toolPlugin, kube.NestedMap(p.tree(), toolDirectory, "jsonnet") != nil:
			key = append(key, tree.Digest(".")) // it can read any file
		}
	}
	for _, entry := range kube.Nested[[]any](p.Helm(), "valueFiles") {
		file, refused := a.ResolveValueFile(p.Source, fmt.Sprint(entry))
		if key = append(key, file.Source.RepoURL, file.Source.TargetRevision); refused != "" {
			file.Path = "."
		}
		reads(file.Source, file.Path)
	}
	if p.Helm()["fileParameters"] != nil {
		key = append(key, tree.Digest("."))
	}
	in.key, in.err = phrase.JSON(key), refusal(tool)
	return in
}

// kustomizeInputs returns the paths that Kustomize may read for a folder. It takes every string of a kustomization, and
// of the options in the Application, for a path.
func kustomizeInputs(files fs.FS, dir string, options any, seen map[string]bool) (paths []string) {
	name := kustomization(files, dir)
	if name == "" || seen[dir] {
		return nil
	}
	seen[dir] = true
	text, _ := fs.ReadFile(files, name)
	tree, _ := values.DecodeObject(name, text) // an invalid file refers to nothing
	var walk func(value any)
	walk = func(value any) {
		switch v := value.(type) {
		case object:
			for _, item := range v {
				walk(item)
			}
		case []any:
			for _, item := range v {
				walk(item)
			}
		case string:
			if target := path.Join(dir, v[strings.Index(v, "=")+1:]); fs.ValidPath(target) && has(files, target) {
				paths = append(append(paths, target), kustomizeInputs(files, target, nil, seen)...)
			}
		}
	}
	walk([]any{tree, options})
	slices.Sort(paths)
	return paths
}
