// Package mask removes secret values from reports and recordings. It also detects masked recordings, so that a mask is
// never used as a value.
package mask

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Text is the placeholder that is written in place of a secret.
const Text = "masked-by-kubectl-apl-record"

// In reports whether the placeholder Text appears anywhere in a tree.
func In(tree any) bool { return secret.Texts{Text}.In(tree) }

// Application returns a copy of an Application in which each value that holds a secret is replaced by the placeholder.
// Inline values stay byte for byte unless they contain a secret, in which case they lose their comments.
func Application(object map[string]any, detector *secret.Detector) map[string]any {
	out := argocd.Copy(object)
	spec, _ := out["spec"].(map[string]any)
	sources, _ := spec["sources"].([]any)
	hydrator, _ := spec["sourceHydrator"].(map[string]any)
	var parents []map[string]any
	var folds []func(Secrets)
	for _, s := range append([]any{spec["source"], hydrator["drySource"]}, sources...) {
		source, _ := s.(map[string]any)
		helm, _ := source["helm"].(map[string]any)
		parents, folds = append(parents, source, helm), append(folds, unfold(helm, detector))
	}
	known := Find(detector, out)
	for _, path := range known.Paths {
		replace(out, path)
	}
	// The same secret can appear under a harmless key. Names are not masked: a password can equal the app's name.
	metadata, _ := out["metadata"].(map[string]any)
	for _, parent := range append(parents, metadata, spec) {
		for _, key := range []string{"values", "valuesObject", "parameters", "plugin", "kustomize", "directory", "annotations", "info"} {
			if parent[key] != nil && known.In(parent[key]) {
				parent[key] = hide(parent[key], known)
			}
		}
	}
	for _, fold := range folds {
		fold(known)
	}
	return out
}

// unfold parses helm.values in place, so that single values can be masked. The returned function converts it to text.
func unfold(helm map[string]any, detector *secret.Detector) (fold func(known Secrets)) {
	text, ok := helm["values"].(string)
	if !ok {
		return func(Secrets) {}
	}
	doc, err := values.Parse("", []byte(text))
	if err != nil { // mask everything
		return func(Secrets) { helm["values"] = Text }
	}
	// The parsed tree omits comments, repeated keys and further documents, so scan those as text.
	outside := len(doc.Warnings) > 0 && len(detector.Scan(text)) > 0
	doc.Comments(func(_ int, comment string) { outside = outside || len(detector.ScanText(comment)) > 0 })
	helm["values"] = doc.Values
	return func(known Secrets) {
		if outside || known.In(text) || In(helm["values"]) {
			tree, _ := helm["values"].(map[string]any)
			masked, _ := values.Marshal(tree) // on an error, only the mask is left
			text = "# " + Text + "\n" + string(masked)
		}
		helm["values"] = text
	}
}

// replace masks the value at path. If a key of the path is masked and so cannot be found, it masks the enclosing map.
func replace(value any, path values.Path) any {
	switch v := value.(type) {
	case map[string]any:
		if len(path) == 0 || v[path[0].Key] == nil {
			return map[string]any{Text: Text}
		}
		v[path[0].Key] = replace(v[path[0].Key], path[1:])
		return v
	case []any:
		if len(path) > 0 && path[0].IsIndex && path[0].Index < len(v) {
			v[path[0].Index] = replace(v[path[0].Index], path[1:])
			return v
		}
	}
	return Text
}

// hide masks every scalar and key that contains a known secret.
func hide(value any, known Secrets) any {
	switch v := value.(type) {
	case map[string]any:
		for key, child := range v {
			if known.In(key) {
				return map[string]any{Text: Text}
			}
			v[key] = hide(child, known)
		}
	case []any:
		for i := range v {
			v[i] = hide(v[i], known)
		}
	default:
		if known.In(v) {
			return Text
		}
	}
	return value
}
