package judge

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// generator is how a set learns of its members. A new generator implements it, and gets a line in randomGenerator.
type generator interface {
	// spec returns the entry of spec.generators, and the parameters that it yields.
	spec(r *repo, s *set) (tree, parameterNames)
	// admit gives a new member the folder that the generator needs.
	admit(s *set, member *app)
	write(r *repo, s *set, files Files)
}

// parameterNames are the parameters that hold a member's name, folder and namespace. The last can be missing.
type parameterNames struct{ name, dir, namespace string }

// tunable is a generator with settings that decide about single members.
type tunable interface {
	// tune changes the settings for a member.
	tune(r *repo, member *app)
}

func (r *repo) randomGenerator() generator {
	flat := oneOf[generator](r, listGenerator{}, filesGenerator{oneOf(r, ".json", ".yaml")}, r.randomClusters(), r.randomClusters())
	merge := func(inner generator) generator {
		return &mergeGenerator{generator: inner, overrides: map[string]tree{}, inFiles: r.chance(40)}
	}
	switch r.random.IntN(12) {
	case 0, 1:
		return directoriesGenerator{}
	case 2:
		return &selectedGenerator{generator: oneOf[generator](r, flat, directoriesGenerator{})}
	case 3:
		return matrixGenerator{&selectedGenerator{generator: oneOf[generator](r, flat, directoriesGenerator{})}}
	case 4:
		return merge(flat)
	case 5, 6:
		return merge(matrixGenerator{flat})
	case 7:
		return matrixGenerator{merge(flat)}
	}
	return flat
}

// tunables returns the generators with settings, from the outside in.
func tunables(g generator) (found []tunable) {
	for g != nil {
		if t, ok := g.(tunable); ok {
			found = append(found, t)
		}
		switch outer := g.(type) {
		case *selectedGenerator:
			g = outer.generator
		case *mergeGenerator:
			g = outer.generator
		case matrixGenerator:
			g = outer.generator
		default:
			g = nil
		}
	}
	return found
}

type listGenerator struct{}

func (listGenerator) spec(_ *repo, s *set) (tree, parameterNames) {
	elements := []any{}
	for _, member := range s.members {
		elements = append(elements, tree{"app": member.name, "dir": member.dir})
	}
	return listOf(elements...), parameterNames{name: "app", dir: "dir"}
}

func listOf(elements ...any) tree {
	return tree{"list": tree{"elements": append([]any{}, elements...)}}
}

func (listGenerator) admit(_ *set, member *app) { member.dir = "deploy/" + member.name }

func (listGenerator) write(*repo, *set, Files) {}

type directoriesGenerator struct{}

func (directoriesGenerator) spec(r *repo, s *set) (tree, parameterNames) {
	patterns := []any{tree{"path": s.dir + "/*"}, tree{"path": s.dir + "/*-off", "exclude": true}}
	return tree{"git": tree{"repoURL": r.url, "revision": "HEAD", "directories": patterns}}, parameterNames{name: "path.basename", dir: "path.path"}
}

func (directoriesGenerator) admit(s *set, member *app) { member.dir = s.dir + "/" + member.name }

func (directoriesGenerator) write(*repo, *set, Files) {}

type filesGenerator struct{ extension string }

func (g filesGenerator) spec(r *repo, s *set) (tree, parameterNames) {
	return gitFiles(r, s.dir+"/*"+g.extension), parameterNames{name: "app", dir: "dir"}
}

func gitFiles(r *repo, pattern string) tree {
	return tree{"git": tree{"repoURL": r.url, "revision": "main", "files": []any{tree{"path": pattern}}}}
}

func (filesGenerator) admit(_ *set, member *app) { member.dir = "deploy/" + member.name }

func (g filesGenerator) write(_ *repo, s *set, files Files) {
	encode := toYAML
	if g.extension == ".json" {
		encode = toJSON
	}
	for _, member := range s.members {
		files[s.dir+"/"+member.name+g.extension] = encode(tree{"app": member.name, "dir": member.dir})
	}
}

// selectedGenerator gives another generator a selector that leaves out members by name.
type selectedGenerator struct {
	generator
	excluded []string
}

func (g *selectedGenerator) spec(r *repo, s *set) (tree, parameterNames) {
	spec, names := g.generator.spec(r, s)
	spec["selector"] = tree{"matchExpressions": []any{notIn(names.name, append([]string{"nothing"}, g.excluded...)...)}}
	return spec, names
}

func (g *selectedGenerator) tune(_ *repo, member *app) { g.excluded = toggle(g.excluded, member.name) }

func notIn(key string, values ...string) tree {
	return tree{"key": key, "operator": "NotIn", "values": values}
}

// toggle returns the list without the name if it has it, and otherwise with it.
func toggle(names []string, name string) []string {
	if slices.Contains(names, name) {
		return group.Where(names, func(other string) bool { return other != name })
	}
	return append(names, name)
}

// matrixGenerator gives each result of another generator the namespace of the set's template.
type matrixGenerator struct{ generator }

func (g matrixGenerator) spec(r *repo, s *set) (tree, parameterNames) {
	first, names := g.generator.spec(r, s)
	names.namespace = "namespace"
	return tree{"matrix": tree{"generators": []any{first, listOf(tree{"namespace": s.template.namespace})}}}, names
}

// mergeGenerator overrides the parameters of some members: their namespace, or a state that its selector leaves out.
type mergeGenerator struct {
	generator
	overrides map[string]tree // by the member's name
	// inFiles is true if a git generator reads the overrides, instead of a list.
	inFiles bool
}

func (g *mergeGenerator) spec(r *repo, s *set) (tree, parameterNames) {
	first, names := g.generator.spec(r, s)
	second := gitFiles(r, "overrides/"+s.dir+"/*.yaml")
	if !g.inFiles {
		var elements []any
		for _, name := range sortedKeys(g.overrides) {
			elements = append(elements, g.element(names, name))
		}
		second = listOf(elements...)
	}
	merge := tree{"mergeKeys": []any{names.name}, "generators": []any{first, second}}
	return tree{"merge": merge, "selector": tree{"matchExpressions": []any{notIn("state", "parked")}}}, names
}

func (g *mergeGenerator) element(names parameterNames, member string) tree {
	element := tree{names.name: member}
	maps.Copy(element, g.overrides[member])
	return element
}

func (g *mergeGenerator) write(r *repo, s *set, files Files) {
	g.generator.write(r, s, files)
	if !g.inFiles {
		return
	}
	_, names := g.generator.spec(r, s)
	for name := range g.overrides {
		files["overrides/"+s.dir+"/"+name+".yaml"] = toYAML(g.element(names, name))
	}
}

func (g *mergeGenerator) tune(r *repo, member *app) {
	_, hasNamespace := g.generator.(matrixGenerator)
	switch {
	case g.overrides[member.name] != nil:
		delete(g.overrides, member.name)
	case hasNamespace && r.chance(70):
		g.overrides[member.name] = tree{"namespace": r.name + "-b"}
	default:
		g.overrides[member.name] = tree{"state": "parked"}
	}
}
