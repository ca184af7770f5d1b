package render

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const (
	kindKsops          = "ksops"
	behaviorAnnotation = "kustomize.config.k8s.io/behavior"
	hashAnnotationKey  = "kustomize.config.k8s.io/needs-hash"
)

var (
	// needsHash matches the annotation with which a plugin asks for a hash in a name. Kustomize turns it into its own.
	needsHash = regexp.MustCompile(`kustomize\.config\.k8s\.io/needs-hash["']?: *["']?(\w+)["']?`)
	// behavior matches the annotation with which a plugin's object can change one of a base.
	behavior = regexp.MustCompile(`(?m)^[ \t]*kustomize\.config\.k8s\.io/behavior: *["']?create["']?`)
	// encryptedIdentity matches a manifest of which SOPS has encrypted more than the data.
	encryptedIdentity = regexp.MustCompile(`(?m)^(apiVersion|kind): *["']?ENC\[`)
)

// followKsops adds the objects that ksops would decrypt to the resources of a kustomization, with placeholders for
// their values. It reports whether it could.
func (w *kustomizeWalk) followKsops(k *kustomization, config map[string]any) bool {
	var texts [][]byte
	for _, entry := range kubefields.Nested[[]any](config, "files") {
		file, ok := w.readEncrypted(k, entry)
		if !ok || encryptedIdentity.Match(file.Text) {
			return false
		}
		texts = append(texts, w.opaque(file).Text)
	}
	for _, from := range kubefields.Nested[[]any](config, "secretFrom") {
		secret, ok := w.secretFrom(k, from)
		if !ok {
			return false
		}
		texts = append(texts, []byte(phrase.JSON(secret)))
	}
	for _, text := range texts {
		text = behavior.ReplaceAll(text, nil)
		if bytes.Contains(text, []byte(behaviorAnnotation)) { // A resource cannot merge into another, but a generator can.
			if !addAsGenerators(k, text) {
				return false
			}
			continue
		}
		text = needsHash.ReplaceAllFunc(text, hashAnnotation)
		w.noteInline(k.file, text)
		k.Resources = append(k.Resources, w.addFile(k, text))
	}
	return len(texts) > 0
}

// addAsGenerators adds a secretGenerator for each object of a text. It reports false if one is no Secret.
func addAsGenerators(k *kustomization, text []byte) bool {
	objects, err := manifest.Objects([]manifest.Text{{Content: string(text)}})
	if err != nil || slices.ContainsFunc(objects, func(o manifest.Object) bool { return o.ID.Kind != "Secret" }) {
		return false
	}
	for _, o := range objects {
		annotations := textsAt(o.Tree, "metadata", "annotations")
		generator := types.SecretArgs{Type: kubefields.NestedString(o.Tree, "type")}
		generator.Name, generator.Namespace, generator.Behavior = o.ID.Name, o.ID.Namespace, annotations[behaviorAnnotation]
		generator.Options = &types.GeneratorOptions{
			Labels: textsAt(o.Tree, "metadata", "labels"), Annotations: annotations, DisableNameSuffixHash: annotations[hashAnnotationKey] != "true",
		}
		delete(annotations, behaviorAnnotation)
		delete(annotations, hashAnnotationKey)
		data := textsAt(o.Tree, "data")
		maps.Copy(data, textsAt(o.Tree, "stringData"))
		for _, key := range slices.Sorted(maps.Keys(data)) {
			generator.LiteralSources = append(generator.LiteralSources, key+"="+data[key])
		}
		k.SecretGenerator = append(k.SecretGenerator, generator)
	}
	return true
}

func textsAt(tree map[string]any, keys ...string) map[string]string {
	texts := map[string]string{}
	for key, value := range kubefields.NestedMap(tree, keys...) {
		texts[key] = fmt.Sprint(value)
	}
	return texts
}

// hashAnnotation returns the internal annotation that replaces a match of needsHash, in the same quotes.
func hashAnnotation(match []byte) []byte {
	old := needsHash.FindSubmatch(match)[1]
	state := "disabled"
	if string(old) == "true" {
		state = "enabled"
	}
	match = bytes.Replace(match, []byte(hashAnnotationKey), []byte("internal.config.kubernetes.io/needsHashSuffix"), 1)
	return bytes.Replace(match, old, []byte(state), 1)
}

// readEncrypted reads a file that ksops names. Its path starts at the kustomization.
func (w *kustomizeWalk) readEncrypted(k *kustomization, entry any) (File, bool) {
	relative, _ := entry.(string)
	name := path.Join(k.dir, relative)
	if path.IsAbs(relative) || !fs.ValidPath(name) {
		return File{}, false
	}
	text, err := fs.ReadFile(k.repo.files, name)
	return File{k.repo.describe(name), text}, err == nil && w.count(len(text))
}

// secretFrom returns the Secret that ksops makes of whole files and of files of environment variables.
func (w *kustomizeWalk) secretFrom(k *kustomization, from any) (map[string]any, bool) {
	data := map[string]any{}
	for _, entry := range slices.Concat(kubefields.Nested[[]any](from, "files"), kubefields.Nested[[]any](from, "binaryFiles")) {
		key, name := splitFileSource(fmt.Sprint(entry))
		file, ok := w.readEncrypted(k, name)
		if !ok {
			return nil, false
		}
		sum := digest(file.Text)
		w.Encrypted = append(w.Encrypted, EncryptedFile{file.Name, sum})
		data[key] = sum
	}
	for _, entry := range kubefields.Nested[[]any](from, "envs") {
		file, ok := w.readEncrypted(k, entry)
		if !ok {
			return nil, false
		}
		for line := range strings.Lines(string(w.opaque(file).Text)) {
			key, value, isVariable := strings.Cut(strings.TrimSpace(line), "=")
			if isVariable && !strings.HasPrefix(key, "#") {
				data[key] = value
			}
		}
	}
	secret := map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": kubefields.NestedMap(from, "metadata"), "stringData": data}
	if kind := kubefields.NestedString(from, "type"); kind != "" {
		secret["type"] = kind
	}
	return secret, true
}
