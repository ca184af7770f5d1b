package kustomize

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/resid"
	"sigs.k8s.io/kustomize/kyaml/utils"
)

// AsOlder returns a snapshot of which the library, which acts as Kustomize 5.8.3, makes what 5.8.1 makes of the given one. Where it
// cannot arrange that, the error wraps errors.ErrUnsupported. It does not modify its argument.
func AsOlder(snapshot Snapshot) (Snapshot, error) {
	older := snapshot
	older.Kustomizations = maps.Clone(snapshot.Kustomizations)
	for _, dir := range slices.Sorted(maps.Keys(snapshot.Kustomizations)) {
		k := *snapshot.Kustomizations[dir]
		if difference := snapshot.unbridged(dir, &k); difference != "" {
			return older, unsupportedError(difference + " is not supported for a Kustomize before 5.8.3")
		}
		k.Labels = withClaimTemplates(k.Labels)
		images, err := onlySHA256(k.Images)
		if err != nil {
			return older, err
		}
		k.Images = images
		older.dropStringData(dir, &k)
		older.Kustomizations[dir] = &k
	}
	return older, nil
}

// DiffersInOlder reports whether Kustomize 5.8.1 can give another result than 5.8.3, for one of the causes that AsOlder knows.
func (s Snapshot) DiffersInOlder() bool {
	for dir, k := range s.Kustomizations {
		labelsTemplates := slices.ContainsFunc(k.Labels, func(l types.Label) bool { return l.IncludeTemplates })
		switch {
		case labelsTemplates && s.mentions("volumeClaimTemplates"),
			len(k.Images) > 0 && (s.mentions("@sha512:") || s.mentions("@sha384:")),
			slices.ContainsFunc(k.SecretGenerator, merges) && s.mentions("stringData"),
			s.unbridged(dir, k) != "":
			return true
		}
	}
	return false
}

// unsupportedError is an errors.ErrUnsupported with its own text.
type unsupportedError string

func (e unsupportedError) Error() string { return string(e) }
func (e unsupportedError) Unwrap() error { return errors.ErrUnsupported }

// withClaimTemplates lets includeTemplates reach the claim templates of a StatefulSet.
func withClaimTemplates(labels []types.Label) []types.Label {
	labels = slices.Clone(labels)
	for i := range labels {
		labels[i].IncludeVolumeClaimTemplates = labels[i].IncludeTemplates
	}
	return labels
}

// onlySHA256 keeps the entries from matching an image with another kind of digest. The name of an entry is a regular expression.
func onlySHA256(images []types.Image) ([]types.Image, error) {
	images = slices.Clone(images)
	for i, image := range images {
		images[i].Name += `(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?$`
		if _, err := regexp.Compile(images[i].Name); err != nil {
			return nil, fmt.Errorf("the name %q in images is not a valid regular expression, which crashes Kustomize; correct it", image.Name)
		}
	}
	return images, nil
}

func merges(generator types.SecretArgs) bool {
	return types.NewGenerationBehavior(generator.Behavior) == types.BehaviorMerge
}

// dropStringData makes a generator drop the stringData of the Secret that it merges into. Kustomize patches only after it has
// run the generators. So those move to a component, and an earlier component empties that field.
func (s Snapshot) dropStringData(dir string, k *types.Kustomization) {
	if !slices.ContainsFunc(k.SecretGenerator, merges) || !s.mentions("stringData") {
		return
	}
	const emptyingDir, generatingDir = ".kubectl-apl-empty", ".kubectl-apl-generate"
	component := types.TypeMeta{APIVersion: types.ComponentVersion, Kind: types.ComponentKind}
	emptying := &types.Kustomization{TypeMeta: component}
	generating := &types.Kustomization{TypeMeta: component, GeneratorOptions: k.GeneratorOptions}
	for _, generator := range k.SecretGenerator {
		if !merges(generator) {
			continue
		}
		secret := resid.NewResIdWithNamespace(resid.Gvk{Kind: "Secret"}, regexp.QuoteMeta(generator.Name), cmp.Or(generator.Namespace, resid.DefaultNamespace))
		emptying.Patches = append(emptying.Patches, types.Patch{Target: &types.Selector{ResId: secret}, Patch: `[{"op": "add", "path": "/stringData", "value": {}}]`})
		generator.EnvSources = fromSubfolder(generator.EnvSources)
		generator.FileSources = fromSubfolder(generator.FileSources)
		generating.SecretGenerator = append(generating.SecretGenerator, generator)
	}
	s.Kustomizations[path.Join(dir, emptyingDir)] = emptying
	s.Kustomizations[path.Join(dir, generatingDir)] = generating
	k.SecretGenerator = slices.DeleteFunc(slices.Clone(k.SecretGenerator), merges)
	k.Components = slices.Concat([]string{"./" + emptyingDir, "./" + generatingDir}, k.Components)
}

// fromSubfolder returns the entries of a generator, such as key=./file, for a kustomization one folder further down.
func fromSubfolder(entries []string) (moved []string) {
	for _, entry := range entries {
		key, file, hasKey := strings.Cut(entry, "=./")
		if hasKey {
			moved = append(moved, key+"=./../"+file)
		} else {
			moved = append(moved, "./."+entry)
		}
	}
	return moved
}

// mentions reports whether a file or an inline patch has a word.
func (s Snapshot) mentions(word string) bool {
	for _, text := range s.Files {
		if bytes.Contains(text, []byte(word)) {
			return true
		}
	}
	for _, k := range s.Kustomizations {
		if slices.ContainsFunc(k.Patches, func(p types.Patch) bool { return strings.Contains(p.Patch, word) }) {
			return true
		}
	}
	return false
}

// unbridged names a part of a kustomization for which the library cannot act as the older version, or returns "".
func (s Snapshot) unbridged(dir string, k *types.Kustomization) string {
	switch {
	case slices.ContainsFunc(slices.Concat(k.Resources, k.Components), s.isAmbiguousFolderIn(dir)):
		return `a folder with ".." in its name`
	case len(k.Images) > 0 && s.hasImageVolumeInCronJob():
		return "images, together with a CronJob that has an image volume,"
	case slices.ContainsFunc(s.replacements(dir, k), splitsEmbeddedValue):
		return "a replacement with a delimiter inside embedded YAML or JSON"
	}
	return ""
}

// IsAmbiguous reports whether Kustomize 5.8.3 refuses the path of a folder, since one of its parts has ".." in it. Two entries of
// a list make such a path if the second one is indented too far: "../base - ../shared".
func IsAmbiguous(folder string) bool {
	for part := range strings.SplitSeq(folder, "/") {
		if part != ".." && strings.Contains(part, "..") {
			return true
		}
	}
	return false
}

func (s Snapshot) isAmbiguousFolderIn(dir string) func(string) bool {
	return func(entry string) bool { return IsAmbiguous(entry) && s.Kustomizations[path.Join(dir, entry)] != nil }
}

// imageVolume matches the start of a volume that mounts an image.
var imageVolume = regexp.MustCompile(`\bimage:[\s{]*(pullPolicy: \w+[\s,]*)?reference:`)

func (s Snapshot) hasImageVolumeInCronJob() bool {
	for _, text := range s.Files {
		if !bytes.Contains(text, []byte("reference:")) {
			continue
		}
		for document := range bytes.SplitSeq(text, []byte("\n---")) {
			if bytes.Contains(document, []byte("jobTemplate:")) && imageVolume.Match(document) {
				return true
			}
		}
	}
	return false
}

// replacements returns those of a kustomization, also from files.
func (s Snapshot) replacements(dir string, k *types.Kustomization) (all []types.Replacement) {
	for _, entry := range k.Replacements {
		all = append(all, entry.Replacement)
		all = append(all, parseReplacements(s.Files[path.Join(dir, entry.Path)])...)
	}
	return all
}

// splitsEmbeddedValue reports whether a target has a delimiter, and goes on into the text of a key of data or of an annotation.
// Kustomize 5.8.1 ignores the delimiter there.
func splitsEmbeddedValue(replacement types.Replacement) bool {
	for _, target := range replacement.Targets {
		hasDelimiter := target != nil && target.Options != nil && target.Options.Delimiter != ""
		if hasDelimiter && slices.ContainsFunc(target.FieldPaths, isInsideText) {
			return true
		}
	}
	return false
}

func isInsideText(fieldPath string) bool {
	parts := utils.SmarterPathSplitter(fieldPath, ".")
	if annotations := slices.Index(parts, "annotations"); annotations >= 0 {
		return len(parts) > annotations+2
	}
	return len(parts) > 2 && slices.Contains([]string{"data", "stringData"}, parts[0])
}
