package judge

import "strings"

// generator is how a set learns of its members. A new generator implements it, and gets a line in randomGenerator.
type generator interface {
	// spec returns the entry of spec.generators, and the parameters that hold a member's name and folder.
	spec(r *repo, s *set) (spec tree, name, dir string)
	// admit gives a new member the folder that the generator needs.
	admit(s *set, member *app)
	write(s *set, files Files)
}

func (r *repo) randomGenerator() generator {
	return oneOf[generator](r, listGenerator{}, directoriesGenerator{}, filesGenerator{oneOf(r, ".json", ".yaml")})
}

// set is an ApplicationSet. Of a member, only the name, the folder and the files count; the rest is in the template.
type set struct {
	metadata
	dir       string // what a git generator searches
	generator generator
	members   []*app
	template  *app

	goTemplate       bool
	preserve         bool
	applicationsSync string
}

func (r *repo) randomSet() *set {
	s := &set{generator: r.randomGenerator(), template: r.newApp("template"), goTemplate: r.chance(50), preserve: r.chance(20)}
	s.name = r.unique(r.name + "-set")
	s.file = r.randomFile(s.name)
	s.dir = "sets/" + s.name
	s.template.prune = r.chance(85)
	s.template.allowEmpty = r.chance(65)
	s.template.finalizer = oneOf(r, "", "", "", resourcesFinalizer)
	if r.chance(25) {
		s.applicationsSync = r.randomApplicationsSync()
	}
	if r.chance(8) {
		s.annotations = r.randomOptions(kindSet)
	}
	s.add(r.randomLeaf())
	if r.chance(30) {
		s.add(r.randomLeaf())
	}
	return s
}

func (r *repo) randomApplicationsSync() string {
	return oneOf(r, "create-only", "create-update", "create-delete", "sync")
}

func (s *set) add(member *app) {
	s.generator.admit(s, member)
	s.members = append(s.members, member)
}

func (s *set) manifest(r *repo) tree {
	generator, name, dir := s.generator.spec(r, s)
	template := *s.template
	template.name = s.parameter(name)
	template.dir = s.parameter(dir)
	application := template.manifest(r)
	meta := application["metadata"].(tree)
	delete(meta, "namespace")
	spec := tree{"generators": []any{generator}, "template": tree{"metadata": meta, "spec": application["spec"]}}
	if s.goTemplate {
		spec["goTemplate"] = true
	}
	policy := tree{}
	if s.preserve {
		policy["preserveResourcesOnDeletion"] = true
	}
	if s.applicationsSync != "" {
		policy["applicationsSync"] = s.applicationsSync
	}
	if len(policy) > 0 {
		spec["syncPolicy"] = policy
	}
	m := s.header(r, argoAPI, kindSet, tree{"namespace": argoNamespace})
	m["spec"] = spec
	return m
}

// parameter returns the reference to a parameter, which is named as a Go template names it.
func (s *set) parameter(name string) string {
	if s.goTemplate {
		return "{{." + name + "}}"
	}
	return "{{" + strings.TrimSuffix(name, ".path") + "}}"
}

type listGenerator struct{}

func (listGenerator) spec(_ *repo, s *set) (spec tree, name, dir string) {
	elements := []any{}
	for _, member := range s.members {
		elements = append(elements, tree{"app": member.name, "dir": member.dir})
	}
	return tree{"list": tree{"elements": elements}}, "app", "dir"
}

func (listGenerator) admit(_ *set, member *app) { member.dir = "deploy/" + member.name }

func (listGenerator) write(*set, Files) {}

type directoriesGenerator struct{}

func (directoriesGenerator) spec(r *repo, s *set) (spec tree, name, dir string) {
	patterns := []any{tree{"path": s.dir + "/*"}, tree{"path": s.dir + "/*-off", "exclude": true}}
	return tree{"git": tree{"repoURL": r.url, "revision": "HEAD", "directories": patterns}}, "path.basename", "path.path"
}

func (directoriesGenerator) admit(s *set, member *app) { member.dir = s.dir + "/" + member.name }

func (directoriesGenerator) write(*set, Files) {}

type filesGenerator struct{ extension string }

func (g filesGenerator) spec(r *repo, s *set) (spec tree, name, dir string) {
	patterns := []any{tree{"path": s.dir + "/*" + g.extension}}
	return tree{"git": tree{"repoURL": r.url, "revision": "main", "files": patterns}}, "app", "dir"
}

func (filesGenerator) admit(_ *set, member *app) { member.dir = "deploy/" + member.name }

func (g filesGenerator) write(s *set, files Files) {
	encode := toYAML
	if g.extension == ".json" {
		encode = toJSON
	}
	for _, member := range s.members {
		files[s.dir+"/"+member.name+g.extension] = encode(tree{"app": member.name, "dir": member.dir})
	}
}
