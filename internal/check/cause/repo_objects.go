package cause

import (
	"bytes"
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	files "github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Objects implements syncrisk.Repo. It finds manifests, and the objects that values hold, as those of an -artifacts release do. It
// renders no chart.
func (r *Repo) Objects(word string, skipped *argocd.Application) (objects []manifest.Object) {
	var upcoming map[string][]byte
	if r.Upcoming != nil {
		upcoming = r.Upcoming()
	}
	id, _ := skipped.ID() // Without an ID, it has no value files.
	for _, file := range slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(slices.Clone(r.Files.Files), maps.Keys(upcoming))))) {
		if path.Dir(file) == path.Dir(layout.CustomFile(id)) || !inventory.IsManifest(file) {
			continue
		}
		text, isUpcoming := upcoming[file]
		if !isUpcoming {
			text, _ = r.Files.Read(file) // An unreadable file has no objects.
		}
		if !bytes.Contains(text, []byte(word)) || !bytes.Contains(text, []byte("apiVersion")) {
			continue
		}
		for doc := range (files.File{Name: file, Text: text}).Documents() {
			tree, _ := doc.Decode() // The checks of that file report a syntax error.
			objects = append(objects, objectsWithin(tree, namespaceOfFile(file))...)
		}
	}
	return objects
}

// namespaceOfFile returns the namespace whose folder has a value file or a manifest, or "".
func namespaceOfFile(file string) string {
	for _, dir := range []string{layout.ValuesDir, layout.NamespacesDir} {
		if below, isBelow := strings.CutPrefix(file, dir+"/"); isBelow {
			namespace, _, _ := strings.Cut(below, "/")
			return namespace
		}
	}
	return ""
}

// objectsWithin returns the outermost objects of a value. Those without a namespace get the given one.
func objectsWithin(value any, namespace string) (objects []manifest.Object) {
	tree := kubefields.NestedMap(value)
	apiVersion, kind := kubefields.NestedString(tree, "apiVersion"), kubefields.NestedString(tree, "kind")
	if name := kubefields.NestedString(tree, "metadata", "name"); apiVersion != "" && kind != "" && name != "" {
		id := manifest.ID{Kind: kind, Name: name, Namespace: cmp.Or(kubefields.NestedString(tree, "metadata", "namespace"), namespace)}
		if group, _, hasGroup := strings.Cut(apiVersion, "/"); hasGroup {
			id.Group = group
		}
		return []manifest.Object{{ID: id, Tree: tree}}
	}
	for _, item := range slices.AppendSeq(slices.Clone(kubefields.Nested[[]any](value)), maps.Values(tree)) {
		objects = append(objects, objectsWithin(item, namespace)...)
	}
	return objects
}
