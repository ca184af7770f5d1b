package assume

import (
	"bytes"
	"cmp"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// This file tells whether a file has what an assumed app needs: a Kubernetes object, or values that a chart takes.

var (
	// versionAtTop matches the apiVersion of a manifest in block style, also if the rest of its text is not valid.
	versionAtTop = regexp.MustCompile(`(?m)^["']?apiVersion["']?\s*:`)
	// listAtTop matches a text that starts with a list, as an Ansible playbook or a JSON patch does.
	listAtTop = regexp.MustCompile(`\A(\s*(#.*|---\s*)\n)*\s*-\s`)
	// toolGroup matches the apiVersion of the settings of some tools, which have a name as objects do. No cluster serves these.
	toolGroup = regexp.MustCompile(`^((scaffolder\.)?backstage\.io|skaffold|eksctl\.io|k0sctl\.k0sproject\.io|k3d\.io|kpt\.dev|kustomize\.config\.k8s\.io)/`)
	// environmentFile matches the names of the value files that a chart has for its environments, such as values-prod.yaml.
	environmentFile = regexp.MustCompile(`^(values[-_.].+|.+[-_.]values)\.ya?ml$`)
)

// hasObjects reports whether a file has Kubernetes objects that the app of a folder could apply, besides Applications and sets. It
// reports false for an encrypted file, and true for a manifest that is no valid YAML.
func hasObjects(s *graph.Side, name string) bool {
	isOfTool := strings.HasPrefix(path.Base(name), ".") || changeset.IsInToolFolder(name)
	if isOfTool || !changeset.IsData(name) {
		return false
	}
	text := textOf(s.Tree, name)
	if !changeset.IsManifest(text) {
		return false
	}
	if _, isEncrypted := valuesinput.Encrypted(name, text); isEncrypted {
		return false
	}
	objects := 0
	for _, fields := range changeset.DocumentsIn(name, text) {
		switch {
		case len(fields) == 0:
		case !isObject(fields), path.Ext(name) == ".json" && isDump(fields):
			return false
		default:
			objects++
		}
	}
	declared := len(s.ParseFile(name).Declared)
	if objects+declared == 0 {
		return versionAtTop.Match(text)
	}
	return objects > declared
}

// isObject reports whether a document is a Kubernetes object or a list of them. The settings of Talos, kind and kubeadm have an
// apiVersion and a kind too, but no name.
func isObject(fields object) bool {
	version, kind := kubefields.NestedString(fields, "apiVersion"), kubefields.NestedString(fields, "kind")
	if version+kind == "" || toolGroup.MatchString(version) {
		return false
	}
	metadata := kubefields.NestedMap(fields, "metadata")
	hasName := metadata["name"] != nil || metadata["generateName"] != nil
	if hasName || fields["items"] != nil {
		return true
	}
	builtIn, _ := apitypes.New(schema.FromAPIVersionAndKind(version, kind), apitypes.OldestMinor) // Any other kind has no type.
	return builtIn != nil
}

// isDump reports whether an object or a list is as kubectl get prints it.
func isDump(fields object) bool {
	hasUID := func(item any) bool { return kubefields.NestedString(item, "metadata", "uid") != "" }
	items, isList := fields["items"].([]any)
	if isList {
		return len(items) == 0 || hasUID(items[0])
	}
	return hasUID(fields)
}

// mayHoldValues reports whether a file can be a value file of some chart. A hidden one belongs to another tool. Values can have
// objects below their keys, as extraObjects does.
func mayHoldValues(tree *source.Tree, name string) bool {
	isYAML := changeset.IsData(name) && path.Ext(name) != ".json"
	isHidden := strings.Contains("/"+name, "/.")
	if !isYAML || isHidden || isReadByName(tree, name) {
		return false
	}
	text := textOf(tree, name)
	switch {
	case listAtTop.Match(text):
		return false
	case changeset.IsManifest(text):
		return !versionAtTop.Match(text) && isMapWithoutVersion(tree, name)
	}
	return true
}

// isMapWithoutVersion reports whether a file has keys at its top, and apiVersion is none of them.
func isMapWithoutVersion(tree *source.Tree, name string) bool {
	keys := topKeys(tree, name)
	return len(keys) > 0 && !slices.Contains(keys, "apiVersion")
}

// isReadByName reports whether Helm or Kustomize finds a file by itself.
func isReadByName(tree *source.Tree, name string) bool {
	base := path.Base(name)
	isMetadata := base == render.ChartFile || base == "requirements.yaml" || render.IsKustomization(base)
	isDefaults := base == render.DefaultsFile && changeset.Has(tree, path.Join(path.Dir(name), render.ChartFile))
	return isMetadata || isDefaults || changeset.TemplatesOf(tree, name) != ""
}

// isValueFileOf reports whether the chart in a folder takes its values from a file, whose path starts at that folder. The name of
// values-prod.yaml is enough. The chart has to read one key of values/prod.yaml, and all keys of envs/prod.yaml.
func isValueFileOf(tree *source.Tree, dir, file string) bool {
	name := path.Join(dir, file)
	top, _, isNested := strings.Cut(file, "/")
	isPart := slices.Contains([]string{"crds", "charts", "ci", "tests"}, top) // The last two are for chart-testing and helm-unittest.
	if isPart || !mayHoldValues(tree, name) {
		return false
	}
	if !isNested && environmentFile.MatchString(file) {
		return true
	}
	keys, defaults := topKeys(tree, name), topKeys(tree, path.Join(dir, render.DefaultsFile))
	hasDefault := func(key string) bool { return slices.Contains(defaults, key) }
	isRead := func(key string) bool { return hasDefault(key) || namesKey(tree, dir, key) }
	if strings.Contains(file, "values") {
		return len(keys) == 0 || len(defaults) == 0 || slices.ContainsFunc(keys, isRead)
	}
	return slices.ContainsFunc(keys, hasDefault) && len(group.Where(keys, isRead)) == len(keys)
}

// namesKey reports whether the chart in a folder passes a top key to a dependency, or has a template that reads it.
func namesKey(tree *source.Tree, dir, key string) (found bool) {
	metadata, _ := values.DecodeObject("", textOf(tree, path.Join(dir, render.ChartFile))) // Loading the chart reports this error.
	for _, dependency := range kubefields.Nested[[]any](metadata, "dependencies") {
		ownKey := cmp.Or(kubefields.NestedString(dependency, "alias"), kubefields.NestedString(dependency, "name"))
		if key == ownKey || key == "global" {
			return true
		}
	}
	_ = fs.WalkDir(tree, path.Join(dir, "templates"), func(name string, _ fs.DirEntry, _ error) error { // A chart need not have templates.
		found = found || bytes.Contains(textOf(tree, name), []byte("Values."+key))
		return nil
	})
	return found
}

// topKeys returns the keys at the top of a file, sorted.
func topKeys(tree *source.Tree, name string) []string {
	fields, _ := values.DecodeObject(name, textOf(tree, name)) // A file that cannot be parsed has no keys.
	return slices.Sorted(maps.Keys(fields))
}

// textOf returns the text of a file, which is empty if it cannot be read.
func textOf(tree *source.Tree, name string) []byte {
	text, _ := tree.ReadFile(name) // The app that reads the file reports this error.
	return yamltext.AsUTF8(text)
}
