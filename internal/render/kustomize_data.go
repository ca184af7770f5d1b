package render

import (
	"bytes"
	"cmp"
	"context"
	"path"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// SecretEntry is a value that a generator of Kustomize reads from this repo, and puts into a Secret.
type SecretEntry struct {
	// Secret is the name of the generator.
	Secret, Key, Value string
	File               string
	Line               int
	// IsWholeFile is true for an entry of files.
	IsWholeFile bool
}

// secretGenerator is a generator of a Secret, with the file that declares it.
type secretGenerator struct {
	name string
	file File
}

// followData reads the files of a generator, and points its entries to their copies. The secret is nil for one of ConfigMaps.
func (w *kustomizeWalk) followData(ctx context.Context, k *kustomization, sources types.KvPairSources, secret *secretGenerator) {
	var entries []SecretEntry
	for i, entry := range sources.EnvSources {
		file := w.includeData(ctx, k, entry, entry, secret != nil)
		sources.EnvSources[i] = file.reference
		if secret != nil && !file.isDownloaded {
			entries = append(entries, file.Variables()...)
		}
	}
	for i, entry := range sources.FileSources {
		key, name := splitFileSource(entry)
		file := w.includeData(ctx, k, entry, name, secret != nil)
		sources.FileSources[i] = key + "=" + file.reference
		if secret != nil && !file.isDownloaded && file.Name != "" {
			entries = append(entries, SecretEntry{Key: key, Value: string(file.Text), File: file.Name, Line: 1, IsWholeFile: true})
		}
	}
	if secret == nil || k.repo.isRemote {
		return
	}
	for _, entry := range append(entries, secret.literals(sources.LiteralSources)...) {
		entry.Secret = secret.name
		entry.File = realPath(k.repo.files, entry.File)
		w.SecretData = append(w.SecretData, entry)
	}
}

// SecretEntriesIn returns what the generators of Secrets in the kustomization of a folder read, without a build. It passes over a file
// that cannot be read.
func SecretEntriesIn(dir string, read func(name string) ([]byte, error)) (entries []SecretEntry) {
	fileAt := func(name string) File {
		text, _ := read(path.Join(dir, name))
		return File{Name: path.Join(dir, name), Text: text}
	}
	for _, name := range KustomizationFiles() {
		declaring := fileAt(name)
		tree, _ := values.DecodeObject(name, declaring.Text)
		for _, generator := range kubefields.Nested[[]any](tree, "secretGenerator") {
			own := (&secretGenerator{file: declaring}).literals(kubefields.NestedStrings(generator, "literals"))
			for _, source := range kubefields.NestedStrings(generator, "envs") {
				own = append(own, fileAt(source).Variables()...)
			}
			for _, source := range kubefields.NestedStrings(generator, "files") {
				key, name := splitFileSource(source)
				file := fileAt(name)
				own = append(own, SecretEntry{Key: key, Value: string(file.Text), File: file.Name, Line: 1, IsWholeFile: true})
			}
			for _, entry := range own {
				entry.Secret = kubefields.NestedString(generator, "name")
				entries = append(entries, entry)
			}
		}
	}
	return entries
}

// literals returns the entries KEY=VALUE of the generator. Kustomize drops the quotes around a value.
func (g *secretGenerator) literals(sources []string) (entries []SecretEntry) {
	for _, literal := range sources {
		key, value, _ := strings.Cut(literal, "=")
		firstLine, _, _ := strings.Cut(literal, "\n")
		line := cmp.Or(g.file.lineOf(firstLine), g.file.lineOf(key+"="), 1)
		entries = append(entries, SecretEntry{Key: key, Value: strings.Trim(value, `"'`), File: g.file.Name, Line: line})
	}
	return entries
}

// Variables returns the lines NAME=VALUE of a file that a generator lists under envs.
func (f File) Variables() (entries []SecretEntry) {
	number := 0
	for line := range strings.Lines(string(yamltext.AsUTF8(f.Text))) {
		number++
		name, value, isSet := strings.Cut(strings.TrimSpace(line), "=")
		endsBase64 := value == "=" // The name is then a part of a value of several lines.
		if isSet && !endsBase64 && !strings.HasPrefix(name, "#") {
			entries = append(entries, SecretEntry{Key: name, Value: value, File: f.Name, Line: number})
		}
	}
	return entries
}

// includeData copies the file that an entry of a generator names, and returns it, or the zero value. An entry of a
// Secret may be a literal in the wrong list, so an error then gives only its line.
func (w *kustomizeWalk) includeData(ctx context.Context, k *kustomization, entry, name string, isSecret bool) includedFile {
	refused, skipped := w.refused, w.skipped
	if file := w.include(ctx, k, name); file != nil {
		return *file
	}
	mayBeLiteral := strings.Contains(entry, "=") || len(mask.Tokens(entry)) > 0
	if !isSecret || !mayBeLiteral {
		return includedFile{}
	}
	const problem = "an entry of a Secret's envs or files is not a readable file; write KEY=VALUE under literals"
	if refused == nil && w.refused != nil {
		w.refused = &values.Error{Name: k.file.Name, Line: k.file.lineOf(entry), Message: problem}
	}
	if skipped == nil && w.skipped != nil {
		w.skipped = Unsupported("%s:%d: %s", k.file.Name, k.file.lineOf(entry), problem)
	}
	return includedFile{}
}

// lineOf returns the first line that has a text, or 0.
func (f File) lineOf(text string) int {
	before, _, found := bytes.Cut(f.Text, []byte(text))
	if !found {
		return 0
	}
	return 1 + bytes.Count(before, []byte("\n"))
}

// splitFileSource splits a file of a generator, which is KEY=PATH or a path. The key of a path is the name of its file.
func splitFileSource(entry string) (key, name string) {
	key, name, hasKey := strings.Cut(entry, "=")
	if !hasKey {
		return path.Base(entry), entry
	}
	return key, name
}
