package judge

import (
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// edit is one kind of change to a repository.
type edit struct {
	name string
	// apply reports whether the repository has what the edit needs.
	apply func(r *repo) bool
	// alone is true if no second edit may join it, because it relies on Change.First or names a written file.
	alone bool
}

// edits returns the kinds of edit that take any repository. A new one changes which seed gives which change.
func edits() []edit {
	return []edit{
		{name: "change an object", apply: on(find[*object], func(r *repo, o placed[*object]) { o.item.value = r.newValue() })},
		{name: "remove an object with options", apply: on(objectsWithOptions, func(_ *repo, o placed[*object]) { o.remove() })},
		{name: "move an item in its folder", apply: on(find[item], moveItem)},
		{name: "pass an object between apps", apply: passObject, alone: true},

		{name: "change a chart's values", apply: on(using[*chart], editSource)},
		{name: "change a kustomization", apply: on(using[*kustomization], editSource)},
		{name: "change Kustomize's options", apply: on(declaredKustomizations, editKustomizeOptions)},
		{name: "change a generated object", apply: on(withGenerated, func(r *repo, a sourced[*kustomization]) { a.tool.editGenerated(r) })},
		{name: "patch an app or a set", apply: on(kustomizedDeclarations, patchDeclaration)},
		{name: "change a Jsonnet input", apply: on(using[*program], editSource)},
		{name: "change a file that apps share", apply: changeCommonValue},
		{name: "change an override file", apply: on((*repo).apps, func(r *repo, a *app) { a.source.editOverride(r, a) })},
		{name: "change a source's tool", apply: on(children, func(r *repo, a placed[*app]) { a.item.source = r.randomSource(a.item) })},

		{name: "change an app", apply: on(find[*app], func(r *repo, a placed[*app]) { changeApp(r, a.item) })},
		{name: "remove an app", apply: on(find[*app], removeApp)},
		{name: "rename an app", apply: on(children, func(r *repo, a placed[*app]) { a.item.name = r.unique(r.name + "-renamed") })},
		{name: "move an app's folder", apply: on(children, func(_ *repo, a placed[*app]) { a.item.dir = "moved/" + a.item.name })},
		{name: "pass an app between parents", apply: passBetweenParents, alone: true},

		{name: "change a set", apply: on(find[*set], changeSet)},
		{name: "change a cluster", apply: on(tunings[*clustersGenerator], changeCluster), alone: true},
		{name: "change a merge or a selector", apply: on(mergesAndSelectors, tune)},
		{name: "remove a set's app", apply: on(filledSets, removeMember)},
		{name: "rename a set", apply: on(find[*set], func(r *repo, s placed[*set]) { s.item.name = r.unique(r.name + "-renamed") })},
		{name: "remove a set", apply: on(find[*set], func(_ *repo, s placed[*set]) { s.remove() })},
		{name: "pass an app between sets", apply: passBetweenSets, alone: true},
		{name: "pass an app from a set to a parent", apply: on(filledSets, passToParent), alone: true},
		{name: "pass an app from a parent to a set", apply: passToSet, alone: true},

		{name: "move an app's file to backup", apply: on(applicationFiles, moveToBackup), alone: true},
		{name: "move a file to backup", apply: on(deployedFiles, moveToBackup), alone: true},
		{name: "remove a file", apply: on(deployedFiles, removeFile), alone: true},
		{name: "break a file", apply: on(deployedFiles, breakFile), alone: true},

		// make test-e2e does not reach these as first edits. The fixed changes and second edits cover most of them.
		{name: "change a README", apply: changeReadme},
		{name: "change an object's options", apply: on(find[*object], changeOptions)},
		{name: "scale a StatefulSet", apply: on(statefulSets, func(r *repo, o placed[*object]) { o.item.replicas = oneOf(r, 0, 1, 1, 3) })},
		{name: "add an object", apply: on((*repo).apps, func(r *repo, a *app) { a.items = append(a.items, r.randomObject()) })},
		{name: "remove an object", apply: on(find[*object], func(_ *repo, o placed[*object]) { o.remove() })},
		{name: "rename an object", apply: on(find[*object], func(r *repo, o placed[*object]) { o.item.name = r.unique("renamed") })},
		{name: "change a source's options", apply: on((*repo).apps, func(r *repo, a *app) { a.source.editOption(r, a) })},
		{name: "add an app or a set", apply: on(parents, func(r *repo, a *app) { a.items = append(a.items, r.randomChild()) })},
		{name: "add a set's app", apply: on(find[*set], func(r *repo, s placed[*set]) { s.item.add(r.randomLeaf()) })},
	}
}

// on returns an edit that applies to one of the candidates.
func on[T any](candidates func(*repo) []T, apply func(*repo, T)) func(*repo) bool {
	return func(r *repo) bool {
		all := candidates(r)
		if len(all) > 0 {
			apply(r, pick(r, all))
		}
		return len(all) > 0
	}
}

func statefulSets(r *repo) []placed[*object] {
	return group.Where(find[*object](r), func(o placed[*object]) bool { return o.item.kind == kindStatefulSet })
}

func objectsWithOptions(r *repo) []placed[*object] {
	return group.Where(find[*object](r), func(o placed[*object]) bool { return len(o.item.annotations) > 0 })
}

func parents(r *repo) []*app { return group.Where(r.apps(), func(a *app) bool { return a.parent }) }

// children returns the Applications that a parent declares, without a root that declares itself.
func children(r *repo) []placed[*app] {
	return group.Where(find[*app](r), func(a placed[*app]) bool { return a.item != r.root })
}

func filledSets(r *repo) []placed[*set] {
	return group.Where(find[*set](r), func(s placed[*set]) bool { return len(s.item.members) > 0 })
}

func deployedFiles(r *repo) []string {
	return group.Where(sortedKeys(r.files()), func(name string) bool { return r.loose[name] == "" && path.Base(name) != ".gitkeep" })
}

func applicationFiles(r *repo) []string {
	files := r.files()
	return group.Where(deployedFiles(r), func(name string) bool { return strings.Contains(files[name], argoAPI) })
}

func changeOptions(r *repo, o placed[*object]) {
	if len(o.item.annotations) > 0 && r.chance(50) {
		o.item.annotations = nil
		return
	}
	o.item.annotations = r.randomOptions(o.item.kind)
}

func moveItem(r *repo, it placed[item]) {
	meta := it.item.meta()
	meta.file = oneOf(r, r.randomFile(meta.name), "sub/"+meta.name+".yaml", meta.name+".yaml.off")
}

func changeApp(r *repo, a *app) {
	switch r.random.IntN(5) {
	case 0, 1:
		a.namespace = r.name + "-b"
	case 2:
		a.finalizer = r.randomFinalizer()
	case 3:
		a.prune = !a.prune
	case 4:
		if a != r.root {
			a.revision = oneOf(r, "main", OtherBranch)
		}
	}
}

func removeApp(r *repo, a placed[*app]) {
	a.remove()
	if r.chance(50) {
		r.leftovers = append(r.leftovers, a.item)
	}
}

func changeSet(r *repo, s placed[*set]) {
	switch r.random.IntN(5) {
	case 0, 1:
		s.item.template.namespace = r.name + "-b"
	case 2:
		s.item.preserve = !s.item.preserve
	case 3:
		s.item.applicationsSync = r.randomApplicationsSync()
	case 4:
		r.keepClusters(s.item)
		s.item.generator = r.randomGenerator()
		for _, member := range s.item.members {
			s.item.generator.admit(s.item, member)
		}
	}
}

// takeMember removes one of a set's apps, and returns it.
func takeMember(r *repo, s *set) *app {
	member := pick(r, s.members)
	s.members = slices.DeleteFunc(s.members, func(a *app) bool { return a == member })
	member.inSet = false
	return member
}

func removeMember(r *repo, s placed[*set]) {
	member := takeMember(r, s.item)
	if r.chance(40) {
		member.dir += "-off"
		r.leftovers = append(r.leftovers, member)
	}
}

func moveToBackup(r *repo, name string) {
	r.patches = append(r.patches, func(files Files) {
		files["backup/"+path.Base(name)] = files[name]
		delete(files, name)
	})
}

func removeFile(r *repo, name string) {
	r.patches = append(r.patches, func(files Files) { delete(files, name) })
}

func breakFile(r *repo, name string) {
	garbage := oneOf(r, "broken: [\n", "\t{{ broken\n", "<<<<<<< HEAD\n")
	r.patches = append(r.patches, func(files Files) { files[name] += garbage })
}

func changeReadme(r *repo) bool {
	r.loose[oneOf(r, "README.md", "docs/guide.md", pick(r, r.apps()).dir+"/README.md")] = "# " + r.newValue() + "\n"
	return true
}
