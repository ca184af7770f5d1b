package render

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// KustomizationFiles returns the names that make a folder a kustomization.
func KustomizationFiles() []string {
	return []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}
}

// IsKustomization reports whether a file name is one of those.
func IsKustomization(name string) bool { return slices.Contains(KustomizationFiles(), name) }

// KustomizeBuilder returns the objects of the kustomization in a folder of a snapshot, as YAML.
type KustomizeBuilder interface {
	Build(ctx context.Context, snapshot kustomize.Snapshot, dir string) ([]string, error)
}

// helmTest matches the annotation of a hook that only helm test runs, as the library writes it.
var helmTest = regexp.MustCompile(`(?m)^    helm\.sh/hook: test(-success|-failure)?$`)

// kustomizeSource renders a kustomization.
type kustomizeSource struct {
	builder  KustomizeBuilder
	snapshot kustomize.Snapshot
	// dir is the folder of the source in the snapshot, and file the name of its kustomization in the repo.
	dir, file string
	// parsed holds the texts that the library parses as YAML.
	parsed []parsedText
	// folders holds the kustomizations, each once.
	folders []*kustomization
	// settings holds the kustomizations, and the value files of their charts.
	settings []File
	// charts holds those that its kustomizations render.
	charts []Chart
	// generated holds the files of the snapshot that are made for each render, by their paths.
	generated map[string]func(context.Context, helmengine.Options) ([]byte, error)
}

func (k *kustomizeSource) render(ctx context.Context, options Options) ([]chart.Document, error) {
	for _, file := range k.parsed {
		if err := limit.YAML(string(file.Text)); err != nil {
			return nil, fmt.Errorf("%s: %w", file.Name, err)
		}
	}
	snapshot, err := k.withGenerated(ctx, options)
	if err != nil {
		return nil, err
	}
	if options.OmitsCRDs {
		k.omitCRDs(snapshot.Files)
	}
	objects, err := k.build(ctx, snapshot)
	if errors.Is(err, errors.ErrUnsupported) {
		return nil, Unsupported("%s: %s", k.file, err)
	}
	if err != nil {
		return nil, k.locate(err)
	}
	documents := make([]chart.Document, len(objects))
	for i, text := range objects {
		isTest := strings.Contains(text, "helm.sh/hook: test") && helmTest.MatchString(text) // The pattern alone is slow.
		documents[i] = chart.Document{Source: k.file, Text: text, Test: isTest}
	}
	return documents, nil
}

// withGenerated returns the snapshot with the files that are made for each render.
func (k *kustomizeSource) withGenerated(ctx context.Context, options Options) (kustomize.Snapshot, error) {
	snapshot := k.snapshot
	snapshot.Files = maps.Clone(snapshot.Files)
	for _, name := range slices.Sorted(maps.Keys(k.generated)) {
		text, err := k.generated[name](ctx, options.Engine)
		if err != nil {
			return snapshot, err
		}
		if options.Rewrite != nil {
			text = options.Rewrite(text)
		}
		snapshot.Files[name] = text
	}
	return snapshot, nil
}

// omitCRDs removes the CRDs from those files of a snapshot that are resources, or the output of a chart.
func (k *kustomizeSource) omitCRDs(files map[string][]byte) {
	names := slices.Collect(maps.Keys(k.generated))
	for _, folder := range k.folders {
		for _, entry := range folder.Resources {
			names = append(names, path.Join(folder.path(), entry))
		}
	}
	for _, name := range names {
		if text, isFile := files[name]; isFile {
			files[name] = WithoutCRDs(text)
		}
	}
}

// loadKustomize reads all that the kustomization of the source refers to. It builds nothing.
func (s *loading) loadKustomize(ctx context.Context) {
	s.options.Kustomize = cmp.Or(s.options.Kustomize, &kustomize.Options{})
	options := s.options.Kustomize
	options.Substitute(s.substitute)
	w := newKustomizeWalk(s)
	own := &kustomizeRepo{files: s.checkout.Files, mount: "/repo", url: s.RepoURL, revision: s.TargetRevision}
	if top := w.open(nil, own, s.checkout.Dir); top != nil {
		w.edit(top)
		w.follow(ctx, top)
		w.checkAnnotations(top)
		w.result.dir = top.path()
		w.result.file = top.file.Name
		if slices.Contains(top.BuildMetadata, types.ManagedByLabelOption) {
			w.result.snapshot.Version = s.loader.ArgoCD.Kustomize()
		}
	}
	if options.Version != "" && !strings.HasPrefix(strings.TrimPrefix(options.Version, "v"), "5.") {
		w.skip(Unsupported("%s.kustomize.version selects a version of Kustomize that cannot be previewed, because only version 5 is built in", s.At))
	}
	if s.loader.Kustomize == nil {
		w.skip(Unsupported("Kustomize is not supported"))
	}
	if !s.loader.ArgoCD.IsKnown() && w.result.snapshot.DiffersInOlder() {
		s.loader.ArgoCD.Matter()
	}
	w.result.builder = s.loader.Kustomize
	s.fail(w.refused)
	s.fail(w.skipped)
	s.renderer = w.result
	// The Applications of a source that is not built are taken as in their files. A patch can make them read others.
	if s.Err != nil && s.Declares == Likely && w.patchesSource {
		s.ReadsAnything = true
	}
}

// edit applies the options of the source to its kustomization.
func (w *kustomizeWalk) edit(top *kustomization) {
	options := w.options.Kustomize
	switch err := options.Edit(top.Kustomization); {
	case errors.Is(err, kustomize.ErrDependsOnVersion):
		w.skip(Unsupported("%s.kustomize.%s", w.At, err))
	case err != nil:
		w.refuse(fmt.Errorf("%s.kustomize.%w", w.At, err))
	}
	for _, entry := range options.Components {
		if w.isSkippedComponent(top, entry) {
			continue
		}
		for _, component := range expandPattern(top, entry) {
			if !slices.Contains(top.Components, component) {
				top.Components = append(top.Components, component)
			}
		}
	}
	if w.flags.Has(kustomize.ManagedByLabel) {
		top.BuildMetadata = append(top.BuildMetadata, types.ManagedByLabelOption)
		w.buildFlags += kustomize.ManagedByLabel
	}
}

// expandPattern returns the paths that an entry matches, or else the entry.
func expandPattern(from *kustomization, entry string) []string {
	if !strings.ContainsAny(entry, "*?[") || strings.Contains(entry, "?ref=") {
		return []string{entry}
	}
	matches, _ := fs.Glob(from.repo.files, path.Join(from.dir, entry)) // An invalid pattern matches nothing.
	if len(matches) == 0 {
		return []string{entry}
	}
	for i, match := range matches {
		matches[i] = path.Clean(from.relative(path.Join(from.repo.mount, match)))
	}
	return matches
}

// checkAnnotations skips a source whose objects would be annotated with paths of the snapshot that its repo lacks.
func (w *kustomizeWalk) checkAnnotations(top *kustomization) {
	namesFiles := slices.Contains(top.BuildMetadata, types.OriginAnnotations) || slices.Contains(top.BuildMetadata, types.TransformerAnnotations)
	if namesFiles && w.mounts > 0 {
		w.skip(Unsupported("buildMetadata is not supported together with remote bases, charts or plugins"))
	}
}
