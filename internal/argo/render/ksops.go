package render

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

const kindKsops = "ksops"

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
	for _, entry := range kube.Nested[[]any](config, "files") {
		file, ok := w.readEncrypted(k, entry)
		if !ok || encryptedIdentity.Match(file.Text) {
			return false
		}
		texts = append(texts, w.opaque(file).Text)
	}
	for _, from := range kube.Nested[[]any](config, "secretFrom") {
		secret, ok := w.secretFrom(k, from)
		if !ok {
			return false
		}
		texts = append(texts, []byte(phrase.JSON(secret)))
	}
	for _, text := range texts {
		text = behavior.ReplaceAll(text, nil)
		if bytes.Contains(text, []byte("kustomize.config.k8s.io/behavior")) { // A resource cannot merge into another.
			return false
		}
		text = needsHash.ReplaceAllFunc(text, hashAnnotation)
		w.noteInline(k.file.Name, text)
		k.Resources = append(k.Resources, w.addFile(k, text))
	}
	return len(texts) > 0
}

// hashAnnotation returns the internal annotation that replaces a match of needsHash, in the same quotes.
func hashAnnotation(match []byte) []byte {
	old := needsHash.FindSubmatch(match)[1]
	state := "disabled"
	if string(old) == "true" {
		state = "enabled"
	}
	match = bytes.Replace(match, []byte("kustomize.config.k8s.io/needs-hash"), []byte("internal.config.kubernetes.io/needsHashSuffix"), 1)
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
	for _, entry := range slices.Concat(kube.Nested[[]any](from, "files"), kube.Nested[[]any](from, "binaryFiles")) {
		key, name := splitFileSource(fmt.Sprint(entry))
		file, ok := w.readEncrypted(k, name)
		if !ok {
			return nil, false
		}
		sum := digest(file.Text)
		w.Encrypted = append(w.Encrypted, EncryptedFile{file.Name, sum})
		data[key] = sum
	}
	for _, entry := range kube.Nested[[]any](from, "envs") {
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
	secret := map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": kube.NestedMap(from, "metadata"), "stringData": data}
	if kind := kube.NestedString(from, "type"); kind != "" {
		secret["type"] = kind
	}
	return secret, true
}
