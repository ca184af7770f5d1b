package render

import (
	"bytes"
	"path"
	"regexp"
	"slices"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// PlainSecrets returns the manifests that have the Secrets of a kustomization, without their CRDs. It reports true only if a build can
// give no Secret an entry that these files lack, so that a search for secrets needs no build. It reports false for other sources.
func (s *Source) PlainSecrets() (files []File, hasAll bool) {
	k, isKustomization := s.renderer.(*kustomizeSource)
	if !isKustomization || s.Err != nil || s.HasRemoteBase || len(k.generated) > 0 {
		return nil, false
	}
	for _, folder := range k.folders {
		if mayWriteAnyField(folder.Kustomization) || slices.ContainsFunc(k.patchesIn(folder), mayNameSecret) {
			return nil, false
		}
		for _, entry := range folder.Resources {
			text := WithoutCRDs(k.snapshot.Files[path.Join(folder.path(), entry)]) // A base has no text, and is one of the folders.
			mentions := countSecretWords(text)
			if mentions == 0 {
				continue
			}
			// A further mention can be a Secret inside another object, which a patch of that object can fill.
			if mentions != countSecrets(text) {
				return nil, false
			}
			files = append(files, File{path.Join(folder.dir, entry), text})
		}
	}
	if files != nil && slices.ContainsFunc(k.folders, k.mayChangeSecrets) {
		return nil, false
	}
	return files, true
}

// mayWriteAnyField reports whether a kustomization has an entry that generates a Secret, or that can write to a field of its choice.
func mayWriteAnyField(k *types.Kustomization) bool {
	plugins := len(k.Generators) + len(k.Transformers) + len(k.Validators)
	copies := len(k.Replacements) + len(k.Vars) //nolint:staticcheck // Kustomize still reads it.
	hasLabelFields := slices.ContainsFunc(k.Labels, func(label types.Label) bool { return len(label.FieldSpecs) > 0 })
	return len(k.SecretGenerator)+plugins+copies+len(k.Crds) > 0 || hasLabelFields
}

// entriesField matches the fields that hold the entries of a Secret.
var entriesField = regexp.MustCompile(`\b(data|stringData)\b`)

// mayChangeSecrets reports whether a kustomization can change the entries of a Secret without naming its kind. The target of a patch can
// select the Secret, and the configurations can point a built-in transformer, such as that of labels, at its entries.
func (k *kustomizeSource) mayChangeSecrets(folder *kustomization) bool {
	namesEntries := func(entry string) bool {
		text, isFile := k.snapshot.Files[path.Join(folder.path(), entry)]
		return !isFile || entriesField.Match(text)
	}
	return slices.ContainsFunc(folder.Configurations, namesEntries) || slices.ContainsFunc(k.patchesIn(folder), mayTargetSecret)
}

// patchesIn returns the patches of a kustomization. Each has its text in the field Patch, also if that is in a file.
func (k *kustomizeSource) patchesIn(folder *kustomization) []types.Patch {
	patches := slices.Concat(folder.Patches, folder.PatchesJson6902) //nolint:staticcheck // Kustomize still reads it.
	for _, entry := range folder.PatchesStrategicMerge {             //nolint:staticcheck // Kustomize still reads it.
		patches = append(patches, types.Patch{Path: string(entry), Patch: string(entry)}) // It is a path or a text.
	}
	for i, patch := range patches {
		if text, isFile := k.snapshot.Files[path.Join(folder.path(), patch.Path)]; isFile {
			patches[i].Patch = string(text)
		}
	}
	return patches
}

// exactKind matches the kind of a target that is no pattern.
var exactKind = regexp.MustCompile(`^\w+$`)

// mayTargetSecret reports whether the target of a patch can select a Secret. A patch that deletes its targets does not count.
func mayTargetSecret(patch types.Patch) bool {
	maySelect := patch.Target != nil && (patch.Target.Kind == "Secret" || !exactKind.MatchString(patch.Target.Kind))
	return maySelect && !onlyDeletes([]byte(patch.Patch))
}

// mayNameSecret reports whether a document of a patch has the kind Secret, and so can change or make one. Deleting one does not count.
func mayNameSecret(patch types.Patch) bool {
	return slices.ContainsFunc(yamltext.Split(patch.Patch), func(document string) bool {
		return countSecretWords([]byte(document)) > 0 && !onlyDeletes([]byte(document))
	})
}

// onlyDeletes reports whether a patch is one document that deletes its object.
func onlyDeletes(patch []byte) bool {
	parsed, err := values.Parse("", patch)
	return err == nil && !parsed.MoreDocuments && parsed.Values["$patch"] == "delete"
}

// countSecretWords counts the matches of secretWord in a text of YAML, apart from those in lines that are comments.
func countSecretWords(text []byte) (count int) {
	for line := range bytes.Lines(text) {
		isComment := bytes.HasPrefix(bytes.TrimLeft(line, " "), []byte("#"))
		if !isComment && bytes.Contains(line, []byte("Secret")) { // The pattern alone is slow.
			count += len(secretWord.FindAllIndex(line, -1))
		}
	}
	return count
}

// countSecrets counts the objects of the kind Secret in a file. It returns 0 if a document is no object.
func countSecrets(text []byte) (count int) {
	objects, _ := manifest.Objects([]manifest.Text{{Content: string(text)}})
	for _, o := range objects {
		if o.ID.Kind == "Secret" {
			count++
		}
	}
	return count
}
