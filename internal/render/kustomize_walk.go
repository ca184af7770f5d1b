package render

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// maxKustomized limits the bytes that a build reads. A base counts each time that it is included.
	maxKustomized = 32 << 20
	// folderCost is the least that a kustomization counts for, which limits their number too.
	folderCost = 16 << 10
)

// kustomizeWalk reads the files of a kustomization into a snapshot, and points each reference to its copy there.
type kustomizeWalk struct {
	*loading
	result *kustomizeSource
	flags  kustomize.Flags
	repos  map[kustomize.Remote]*kustomizeRepo
	// sizes holds the bytes of each folder of the snapshot with all its bases, or 0 while it is being read.
	sizes map[string]int
	size  int
	// inherited holds the namespace that each folder with a chart at or below it has got from the first that includes it.
	inherited map[string]string
	// charts counts the charts that were read, each time that they were included.
	charts int
	// mounts counts the folders of the snapshot outside the repo of the source.
	mounts int
	// patchesSource is true if a patch may change the source of an Application.
	patchesSource bool
	// refused is the first error for which Argo CD fails, and skipped the first for which its result is unknown.
	refused, skipped error
}

// kustomizeRepo is the repo of the source, or that of a remote base.
type kustomizeRepo struct {
	files fs.FS
	// mount is its folder in the snapshot.
	mount         string
	url, revision string
	isRemote      bool
}

// kustomization is a folder that has one.
type kustomization struct {
	*types.Kustomization
	repo *kustomizeRepo
	// dir is the folder in the repo, without symbolic links.
	dir  string
	file File
	// charts holds the charts among its plugins that have not been read yet.
	charts []kustomize.Chart
	// inherited is the namespace of the nearest kustomization that includes this one and sets any.
	inherited string
}

func (k *kustomization) path() string { return path.Join(k.repo.mount, k.dir) }

func newKustomizeWalk(s *loading) *kustomizeWalk {
	w := &kustomizeWalk{loading: s, repos: map[kustomize.Remote]*kustomizeRepo{}, sizes: map[string]int{}, inherited: map[string]string{}}
	w.result = &kustomizeSource{
		snapshot:  kustomize.Snapshot{Kustomizations: map[string]*types.Kustomization{}, Files: map[string][]byte{}},
		generated: map[string]func(context.Context, helmengine.Options) ([]byte, error){},
	}
	w.result.snapshot.IsOlder = !s.loader.ArgoCD.Peek().Has(argoversion.ClaimTemplateOption)
	if s.PluginRuns == "" {
		w.flags = s.repos.BuildOptions()
	}
	return w
}

// refuse records why Argo CD fails. The walk goes on, because the preview must know all the files that are read.
func (w *kustomizeWalk) refuse(err error) {
	if w.refused == nil {
		w.refused = err
	}
}

// skip records why the result is unknown. The error may be nil.
func (w *kustomizeWalk) skip(err error) {
	if w.skipped == nil {
		w.skipped = err
	}
}

// refuseEntry records that Kustomize refuses an entry of a kustomization. That is nil for the folder of the source.
func (w *kustomizeWalk) refuseEntry(from *kustomization, entry, problem string) {
	message := fmt.Sprintf("%q %s", urlmask.URL(entry), problem)
	if strings.Contains(entry, "\n") || strings.Contains(entry, ": ") { // It is meant as an inline patch, and can hold a secret.
		message = "an entry is neither a path nor a valid object"
	}
	if from == nil {
		w.refuse(errors.New(message))
		return
	}
	w.refuse(&values.Error{Name: from.file.Name, Line: from.file.lineOf(entry), Message: message})
}

// need notes that an entry only works with a build option. If the options are unknown, it is taken to be set.
func (w *kustomizeWalk) need(option string, from *kustomization, entry string) {
	switch {
	case w.flags.Has(option), slices.Contains(w.BuildOptions, option):
	case w.flags.From == "":
		w.BuildOptions = append(w.BuildOptions, option)
	default:
		w.refuseEntry(from, entry, fmt.Sprintf("can only be loaded with the build option %s, which is missing from %s", option, w.flags.From))
	}
}

// count adds to the bytes that the build reads, and reports whether they are within the limit.
func (w *kustomizeWalk) count(size int) bool {
	w.size = min(w.size+size, maxKustomized+1)
	if w.size > maxKustomized {
		w.refuse(limit.Errorf("the kustomization includes more than %d MiB, or too many folders", maxKustomized>>20))
	}
	return w.size <= maxKustomized
}

// open reads the kustomization of a folder. It returns nil after an error.
func (w *kustomizeWalk) open(from *kustomization, repo *kustomizeRepo, dir string) *kustomization {
	var found []File
	for _, base := range KustomizationFiles() {
		name := path.Join(dir, base)
		if info, err := fs.Stat(repo.files, name); err != nil || info.IsDir() {
			continue
		}
		text, err := fs.ReadFile(repo.files, name)
		if err != nil {
			w.skip(err)
			return nil
		}
		found = append(found, File{repo.describe(name), text})
	}
	if len(found) != 1 {
		w.explainFolder(from, repo, dir, len(found))
		return nil
	}
	parsed, err := w.loader.Kustomizations.Parse(found[0].Name, found[0].Text)
	if err != nil {
		w.refuse(err)
		return nil
	}
	return &kustomization{Kustomization: parsed, repo: repo, dir: realPath(repo.files, dir), file: found[0]}
}

func (w *kustomizeWalk) explainFolder(from *kustomization, repo *kustomizeRepo, dir string, kustomizations int) {
	switch _, err := fs.ReadDir(repo.files, dir); {
	case err != nil: // It is a submodule.
		w.skip(err)
	case kustomizations == 0:
		w.refuseEntry(from, repo.describe(dir), "has no kustomization.yaml")
	default:
		w.refuseEntry(from, repo.describe(dir), "has more than one kustomization file")
	}
}

// follow adds a kustomization to the snapshot, with all that it refers to.
func (w *kustomizeWalk) follow(ctx context.Context, k *kustomization) {
	size, isKnown := w.sizes[k.path()]
	if isKnown && size == 0 {
		w.refuse(&values.Error{Name: k.file.Name, Message: "the kustomization includes itself"})
	}
	w.checkInherited(k)
	start, chartsBefore := w.size, w.charts
	if !w.count(max(size, folderCost, len(k.file.Text))) || isKnown || ctx.Err() != nil {
		w.skip(ctx.Err())
		return
	}
	if k.CheckEmpty() != nil {
		w.refuse(&values.Error{Name: k.file.Name, Line: 1, Message: "the kustomization is empty"})
	}
	w.checkClaimTemplates(k)
	w.sizes[k.path()] = 0
	w.result.settings = append(w.result.settings, k.file)
	w.result.folders = append(w.result.folders, k)
	w.result.snapshot.Kustomizations[k.path()] = k.Kustomization
	for i, entry := range k.Resources {
		k.Resources[i] = w.resource(ctx, k, entry)
	}
	for i, entry := range k.Components {
		k.Components[i] = w.resource(ctx, k, entry)
	}
	w.followPatches(ctx, k)
	w.followSettings(ctx, k)
	k.Generators = w.plugins(ctx, k, k.Generators)
	w.followCharts(ctx, k)
	k.Transformers = w.plugins(ctx, k, k.Transformers)
	k.Validators = w.plugins(ctx, k, k.Validators)
	if len(k.charts) > 0 {
		w.refuse(&values.Error{Name: k.file.Name, Message: "a chart can only be one of the generators"})
	}
	w.sizes[k.path()] = w.size - start
	if w.charts > chartsBefore {
		w.inherited[k.path()] = k.inherited
	}
}

// resource reads an entry that can be a file or a folder, and returns its new reference.
func (w *kustomizeWalk) resource(ctx context.Context, from *kustomization, entry string) string {
	folder, file := w.resolve(ctx, from, entry)
	switch {
	case folder != nil:
		folder.inherited = cmp.Or(from.Namespace, from.inherited)
		w.follow(ctx, folder)
		return from.relative(folder.path())
	case file != nil:
		w.noteParsed(from, file)
		return file.reference
	}
	return ""
}

// noteParsed records a file that the library parses, and whose objects or fields can end up in the output.
func (w *kustomizeWalk) noteParsed(from *kustomization, file *includedFile) {
	w.noteText(parsedText{File: file.File})
	if file.isDownloaded || from.repo.isRemote {
		w.HasRemoteBase = true
		return
	}
	w.Parts = append(w.Parts, file.File)
	if HasKindField(file.Text) && topKind.Match(file.Text) { // The first pattern is much faster.
		w.Folders = append(w.Folders, path.Dir(file.Name))
	}
}

// noteInline records a text of a file that the library parses.
func (w *kustomizeWalk) noteInline(around File, text []byte) {
	w.noteText(parsedText{File: File{around.Name, text}, around: around.Text})
}

// noteText records a text that the library parses. A CRD has the words of an Application, but declares no app.
func (w *kustomizeWalk) noteText(parsed parsedText) {
	w.result.parsed = append(w.result.parsed, parsed)
	text := parsed.Text
	if w.Declares == Likely || wordsOf(text).likelihood() == Never {
		return
	}
	for document := range bytes.SplitSeq(text, []byte("\n---")) {
		if !bytes.Contains(document, []byte("\nkind: CustomResourceDefinition\n")) {
			w.Declares = max(w.Declares, wordsOf(document).likelihood())
		}
	}
}

// parsedFile reads a file of YAML, and returns its new reference. An empty entry stays empty.
func (w *kustomizeWalk) parsedFile(ctx context.Context, from *kustomization, entry string) string {
	file := w.include(ctx, from, entry)
	if file == nil {
		return ""
	}
	w.noteParsed(from, file)
	return file.reference
}

// sourceField matches a patch for the source of an Application: as a path, or as a key in YAML or JSON.
var sourceField = regexp.MustCompile(`spec[./]source|\bsources?"?:`)

func namesSource(patch parsedText) bool { return hasMatchingLine(patch.Text, "source", sourceField) }

func (w *kustomizeWalk) followPatches(ctx context.Context, k *kustomization) {
	first := len(w.result.parsed)
	for _, patches := range [][]types.Patch{k.Patches, k.PatchesJson6902} { //nolint:staticcheck // Kustomize still reads it.
		for i, patch := range patches {
			patches[i].Path = w.parsedFile(ctx, k, patch.Path)
			w.noteInline(k.file, []byte(patch.Patch))
		}
	}
	merges := k.PatchesStrategicMerge //nolint:staticcheck // Kustomize still reads it.
	for i, patch := range merges {
		if kustomize.IsInline(string(patch)) {
			w.noteInline(k.file, []byte(patch))
		} else {
			merges[i] = types.PatchStrategicMerge(w.parsedFile(ctx, k, string(patch)))
		}
	}
	for i := first; i < len(w.result.parsed); i++ {
		w.result.parsed[i].isPatch = true
	}
	for i, replacement := range k.Replacements {
		k.Replacements[i].Path = w.parsedFile(ctx, k, replacement.Path)
	}
	patches := slices.Concat(w.result.parsed[first:], []parsedText{{File: k.file}})
	w.patchesSource = w.patchesSource || slices.ContainsFunc(patches, namesSource)
}

// followSettings reads the schemas, and the files of the built-in generators.
func (w *kustomizeWalk) followSettings(ctx context.Context, k *kustomization) {
	for _, entries := range [][]string{k.Crds, k.Configurations} {
		for i, entry := range entries {
			entries[i] = w.parsedFile(ctx, k, entry)
		}
	}
	if entry, isSet := k.OpenAPI["path"]; isSet {
		k.OpenAPI["path"] = w.parsedFile(ctx, k, entry)
	}
	for _, generator := range k.ConfigMapGenerator {
		w.followData(ctx, k, generator.KvPairSources, nil)
	}
	for _, generator := range k.SecretGenerator {
		w.followData(ctx, k, generator.KvPairSources, &secretGenerator{generator.Name, k.file})
	}
}
