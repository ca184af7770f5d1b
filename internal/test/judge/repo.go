package judge

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"sigs.k8s.io/yaml"
)

// firstValue is what every value holds before an edit.
const firstValue = "rev-1"

type tree = map[string]any

// repo is the model of a repository: a root Application, and the items below it. An edit changes the model, and files
// writes it out.
type repo struct {
	name, url string
	random    *rand.Rand
	serial    int // makes names and values unique

	root     *app
	passRoot bool
	first    string // see Change.First

	commonValue string // what the files of commonDir hold

	loose     Files  // files that belong to no app
	leftovers []*app // apps that nothing declares any more, but whose files stay
	// patches are edits of the written files, for what the model cannot express.
	patches []func(Files)
}

// item is something that an app deploys: an object, an Application or an ApplicationSet.
type item interface {
	meta() *metadata
	manifest(r *repo) tree
}

// metadata is what all items have.
type metadata struct {
	name        string
	file        string // its place in a folder of manifests
	annotations tree
}

func (m *metadata) meta() *metadata { return m }

// header returns a manifest without content.
func (m *metadata) header(r *repo, apiVersion, kind string, more tree) tree {
	meta := tree{"name": m.name, "labels": tree{Label: r.name}}
	if len(m.annotations) > 0 {
		meta["annotations"] = m.annotations
	}
	maps.Copy(meta, more)
	return tree{"apiVersion": apiVersion, "kind": kind, "metadata": meta}
}

func newRepo(name, url string, random *rand.Rand) *repo {
	return &repo{name: name, url: url, random: random, serial: 1, commonValue: firstValue, loose: Files{"README.md": "# Deployments\n"}}
}

func (r *repo) files() Files {
	files := maps.Clone(r.loose)
	for _, a := range append(r.apps(), r.leftovers...) {
		a.source.write(r, a, files)
	}
	for _, s := range find[*set](r) {
		s.item.generator.write(r, s.item, files)
	}
	for _, patch := range r.patches {
		patch(files)
	}
	return files
}

// apps returns the root and all Applications below it, also those of sets.
func (r *repo) apps() []*app {
	apps := []*app{r.root}
	for i := 0; i < len(apps); i++ {
		for _, it := range apps[i].items {
			switch it := it.(type) {
			case *app:
				if it != r.root {
					apps = append(apps, it)
				}
			case *set:
				apps = append(apps, it.members...)
			}
		}
	}
	return apps
}

// placed is an item with the app that deploys it.
type placed[T item] struct {
	owner *app
	item  T
}

func (p placed[T]) remove() {
	p.owner.items = slices.DeleteFunc(p.owner.items, func(it item) bool { return it == item(p.item) })
}

// find returns all items of one type.
func find[T item](r *repo) (found []placed[T]) {
	for _, a := range r.apps() {
		for _, it := range a.items {
			if typed, ok := it.(T); ok {
				found = append(found, placed[T]{a, typed})
			}
		}
	}
	return found
}

func (r *repo) chance(percent int) bool { return r.random.IntN(100) < percent }

// unique returns a word that the repository does not have yet.
func (r *repo) unique(prefix string) string {
	r.serial++
	return fmt.Sprintf("%s%d", prefix, r.serial)
}

func (r *repo) newValue() string { return r.unique("new-") }

func pick[T any](r *repo, list []T) T { return list[r.random.IntN(len(list))] }

func oneOf[T any](r *repo, list ...T) T { return pick(r, list) }

// toYAML and toJSON get only maps, lists and scalars, which always have an encoding.
func toYAML(v any) string {
	data, _ := yaml.Marshal(v)
	return string(data)
}

func toJSON(v any) string {
	data, _ := json.Marshal(v)
	return string(data) + "\n"
}
