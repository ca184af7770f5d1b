package judge

import "strings"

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
	for _, g := range tunables(s.generator) {
		if r.chance(25) {
			g.tune(r, pick(r, s.members))
		}
	}
	return s
}

func (r *repo) randomApplicationsSync() string {
	return oneOf(r, "create-only", "create-update", "create-delete", "sync")
}

func (s *set) add(member *app) {
	s.generator.admit(s, member)
	member.inSet = true
	s.members = append(s.members, member)
}

func (s *set) manifest(r *repo) tree {
	generator, names := s.generator.spec(r, s)
	template := *s.template
	template.name = s.parameter(names.name)
	template.dir = s.parameter(names.dir)
	if names.namespace != "" {
		template.namespace = s.parameter(names.namespace)
	}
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
