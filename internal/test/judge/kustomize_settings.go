package judge

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// settings are the transformations that both a kustomization and spec.source.kustomize can express. Labels stay out of
// selectors, because Argo CD would retry the refused update of a StatefulSet for minutes.
type settings struct {
	prefix, suffix, namespace string
	imageTag                  string
	label, annotation         string
	scaled                    item // a StatefulSet
	replicas                  int
	patches                   []patch
}

// patch changes one item. It is left out once the app no longer has the item.
type patch struct {
	item item
	// change is the content of a strategic merge patch, and operations that of a JSON patch.
	change     tree
	operations []any
	// inFile is true if a kustomization has the patch in a file of its own.
	inFile bool
}

func (s *settings) edit(r *repo, a *app) {
	var statefulSets []item
	for _, it := range a.items {
		if o, ok := it.(*object); ok && o.kind == kindStatefulSet {
			statefulSets = append(statefulSets, o)
		}
	}
	switch choice := r.random.IntN(10); {
	case len(statefulSets) > 0 && r.chance(40):
		s.imageTag = r.newValue()
	case len(statefulSets) > 0 && r.chance(50):
		s.scaled = pick(r, statefulSets)
		s.replicas = oneOf(r, 0, 1, 1, 3)
	case choice < 2:
		s.prefix = r.unique("pre") + "-"
	case choice == 2:
		s.suffix = "-" + r.unique("post")
	case choice == 3 && !a.parent:
		s.namespace = r.name + "-b"
	case choice == 4:
		s.annotation = r.newValue()
	case choice == 5 || len(a.items) == 0:
		s.label = r.newValue()
	default:
		s.patches = append(s.patches, r.randomPatch(pick(r, a.items)))
	}
}

func (r *repo) randomPatch(it item) patch {
	replace := func(path string, value any) patch {
		return patch{operations: []any{tree{"op": "replace", "path": path, "value": value}}}
	}
	annotate := func(kind string) patch {
		return patch{change: tree{"metadata": tree{"annotations": r.randomOptions(kind)}}}
	}
	choices := []patch{{change: tree{"$patch": "delete"}}}
	switch it := it.(type) {
	case *object:
		choices = append(choices, annotate(it.kind), replace("/metadata/labels/"+valueLabel, r.newValue()),
			patch{change: tree{"metadata": tree{"labels": tree{valueLabel: r.newValue()}}}})
	case *set:
		choices = append(choices, replace("/spec/template/spec/destination/namespace", r.name+"-b"),
			patch{change: tree{"spec": tree{"syncPolicy": tree{"preserveResourcesOnDeletion": true}}}})
	case *app:
		choices = append(choices, annotate(kindApplication), replace("/spec/destination/namespace", r.name+"-b"),
			patch{change: tree{"spec": tree{"destination": tree{"namespace": r.name + "-b"}}}},
			patch{change: tree{"spec": tree{"syncPolicy": tree{"automated": tree{"prune": nil}}}}},
			patch{change: tree{"metadata": tree{"finalizers": oneOf[any](r, nil, []any{resourcesFinalizer})}}})
	}
	p := pick(r, choices)
	p.item = it
	p.inFile = r.chance(50)
	return p
}

// target returns the selector of a patch, which matches any name that the item had during the build.
func (p patch) target() tree {
	name := p.item.meta().name
	if o, ok := p.item.(*object); ok && o.kind == kindCRD {
		name = "widgets." + name + `\..*`
	}
	return tree{"name": name}
}

func (p patch) text() string {
	if p.operations != nil {
		return toYAML(p.operations)
	}
	// With a target, Kustomize ignores the kind and the name.
	content := tree{"apiVersion": "v1", "kind": "Any"}
	meta := tree{"name": "any"}
	maps.Copy(content, p.change)
	maps.Copy(meta, asTree(p.change["metadata"]))
	content["metadata"] = meta
	return toYAML(content)
}

func asTree(value any) tree {
	t, _ := value.(tree)
	return t
}

// shared returns the fields that have the same form in a kustomization and in an Application.
func (s *settings) shared(a *app) tree {
	fields := tree{}
	// A root that renames itself would be a second root.
	if !slices.Contains(a.items, item(a)) {
		setText(fields, "namePrefix", s.prefix)
		setText(fields, "nameSuffix", s.suffix)
	}
	// Argo CD would not see Applications in another namespace.
	if !a.parent {
		setText(fields, "namespace", s.namespace)
	}
	if s.annotation != "" {
		fields["commonAnnotations"] = tree{"note": s.annotation}
	}
	if slices.Contains(a.items, s.scaled) {
		fields["replicas"] = []any{tree{"name": s.scaled.meta().name, "count": s.replicas}}
	}
	return fields
}

func (s *settings) patchesOf(a *app) []patch {
	return group.Where(s.patches, func(p patch) bool { return p.item != item(a) && slices.Contains(a.items, p.item) })
}

// asKustomization returns the fields of a kustomization file in dir, and writes its patches. The settings may be nil.
func (s *settings) asKustomization(a *app, dir string, files Files) tree {
	if s == nil {
		return tree{}
	}
	fields := s.shared(a)
	if s.imageTag != "" {
		fields["images"] = []any{tree{"name": "db", "newTag": s.imageTag}}
	}
	if s.label != "" {
		fields["labels"] = []any{tree{"pairs": tree{"team": s.label}}}
	}
	for i, p := range s.patchesOf(a) {
		entry := tree{"target": p.target(), "patch": p.text()}
		if p.inFile {
			name := fmt.Sprintf("patches/%s-%d.yaml", p.item.meta().name, i)
			files[dir+"/"+name] = p.text()
			entry = tree{"target": p.target(), "path": name}
		}
		appendTo(fields, "patches", entry)
	}
	return fields
}

// asOptions returns the field "kustomize" of a source. The settings may be nil.
func (s *settings) asOptions(a *app) tree {
	if s == nil {
		return tree{}
	}
	fields := s.shared(a)
	if s.annotation != "" {
		fields["forceCommonAnnotations"] = true
	}
	if s.imageTag != "" {
		fields["images"] = []any{"db:" + s.imageTag}
	}
	if s.label != "" {
		fields["commonLabels"] = tree{"team": s.label, "instance": "$ARGOCD_APP_NAME"}
		fields["labelWithoutSelector"] = true
		fields["forceCommonLabels"] = true
	}
	for _, p := range s.patchesOf(a) {
		appendTo(fields, "patches", tree{"target": p.target(), "patch": p.text()})
	}
	return fields
}

func setText(t tree, key, text string) {
	if text != "" {
		t[key] = text
	}
}
