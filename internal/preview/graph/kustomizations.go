package graph

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Kustomization is a kustomization of a side. Its references start at the top of the repo, and have no symbolic links.
type Kustomization struct {
	kustomize.References
	File string
}

// Kustomizations says how the kustomizations of a side refer to files and to each other. It builds none.
type Kustomizations struct {
	ByFolder map[string]Kustomization
	// NamedBy holds the folders of the kustomizations that refer to a file or folder, by its path.
	NamedBy map[string][]string
}

// Kustomizations returns those of the side. A file is parsed once, for all sides and graphs that share their ParsedFiles.
func (s *Side) Kustomizations() Kustomizations {
	return s.kustomizations.Get(struct{}{}, func() Kustomizations {
		all := Kustomizations{ByFolder: map[string]Kustomization{}, NamedBy: map[string][]string{}}
		for _, file := range s.Tree.Paths() {
			if render.IsKustomization(path.Base(file)) {
				all.ByFolder[path.Dir(file)] = s.readKustomization(file)
			}
		}
		for _, dir := range slices.Sorted(maps.Keys(all.ByFolder)) {
			k := all.ByFolder[dir]
			k.Others = append(k.Others, s.readByPlugins(all, k)...)
			all.ByFolder[dir] = k
			for _, name := range slices.Concat(k.Resources, k.Patches, k.Others) {
				all.NamedBy[name] = append(all.NamedBy[name], dir)
			}
		}
		return all
	})
}

func (s *Side) readKustomization(file string) Kustomization {
	references := s.Graph.Parsed.references.Get(s.Tree.Digest(file), func() kustomize.References {
		text, _ := s.Tree.ReadFile(file) // Its app reports a kustomization that cannot be read.
		return kustomize.ReadReferences(yamltext.AsUTF8(text))
	})
	references.Resources = s.fromTop(file, references.Resources)
	references.Patches = s.fromTop(file, references.Patches)
	references.Others = s.fromTop(file, references.Others)
	return Kustomization{References: references, File: file}
}

// fromTop returns the paths that some entries of a kustomization lead to.
func (s *Side) fromTop(kustomization string, entries []string) (names []string) {
	for _, entry := range entries {
		name := path.Join(path.Dir(kustomization), entry)
		if remote, isRemote := kustomize.ParseRemote(entry); isRemote && s.Own(remote.URL, remote.Ref) {
			name = remote.Dir
		}
		names = append(names, s.Tree.RealPath(name))
	}
	return names
}

// readByPlugins returns the files that the generators and transformers of a kustomization name in their configurations. Such a
// configuration is an entry itself, a file, or a resource of a folder.
func (s *Side) readByPlugins(all Kustomizations, k Kustomization) []string {
	var entries []string
	for _, entry := range k.Plugins {
		if kustomize.IsInline(entry) {
			entries = append(entries, kustomize.PluginReferences([]byte(entry))...)
			continue
		}
		for _, file := range slices.Sorted(maps.Keys(all.IncludedBy(s.fromTop(k.File, []string{entry})...))) {
			entries = append(entries, kustomize.PluginReferences(s.Tree.Peek(file))...)
		}
	}
	return s.fromTop(k.File, entries)
}

// Including returns some folders, and those of all kustomizations that build on them.
func (k Kustomizations) Including(folders ...string) changeset.Paths {
	return reachable(folders, func(name string) []string { return k.NamedBy[name] })
}

// IncludedBy returns some folders, with all files and folders that their kustomizations have as resources, at any depth.
func (k Kustomizations) IncludedBy(folders ...string) changeset.Paths {
	return reachable(folders, func(name string) []string { return k.ByFolder[name].Resources })
}

// reachable returns some paths, and all that a function leads to from them in any number of steps.
func reachable(start []string, neighbours func(string) []string) changeset.Paths {
	found := changeset.Paths{}
	for queue := slices.Clone(start); len(queue) > 0; queue = queue[1:] {
		if next := queue[0]; !found[next] {
			found.Add(next)
			queue = append(queue, neighbours(next)...)
		}
	}
	return found
}

// ReferredFrom returns all that the kustomization of a folder refers to at any depth, with the files of the kustomizations.
func (k Kustomizations) ReferredFrom(folder string) (paths []string) {
	for _, name := range slices.Sorted(maps.Keys(k.IncludedBy(folder))) {
		one := k.ByFolder[name]
		paths = append(paths, cmp.Or(one.File, name))
		paths = append(paths, slices.Concat(one.Patches, one.Others)...)
	}
	return paths
}

// MayReach returns the folders of the kustomizations that can read a file. Besides those that name the file or its chart, these
// are the ones above a file that none names, because the configuration of an external plugin can name it.
func (k Kustomizations) MayReach(file string) changeset.Paths {
	nearest := slices.Clone(k.NamedBy[file])
	isNamed := len(nearest) > 0
	for dir := file; dir != "."; {
		dir = path.Dir(dir)
		switch own, isKustomization := k.ByFolder[dir]; {
		case !isKustomization:
			nearest = append(nearest, k.NamedBy[dir]...)
		case !isNamed, own.File == file:
			nearest = append(nearest, dir)
		}
	}
	return k.Including(nearest...)
}
