package render

import (
	"bytes"
	"context"
	"path"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// followData reads the files of a generator of ConfigMaps or Secrets.
func (w *kustomizeWalk) followData(ctx context.Context, k *kustomization, sources types.KvPairSources, isSecret bool) {
	for i, entry := range sources.EnvSources {
		sources.EnvSources[i] = w.includeData(ctx, k, entry, entry, isSecret)
	}
	for i, entry := range sources.FileSources {
		key, name := splitFileSource(entry)
		sources.FileSources[i] = key + "=" + w.includeData(ctx, k, entry, name, isSecret)
	}
}

// includeData copies the file that an entry of a generator names, and returns the reference to it, or "". An entry of a
// Secret may be a literal in the wrong list, so an error then gives only its line.
func (w *kustomizeWalk) includeData(ctx context.Context, k *kustomization, entry, name string, isSecret bool) string {
	refused, skipped := w.refused, w.skipped
	if file := w.include(ctx, k, name); file != nil {
		return file.reference
	}
	mayBeLiteral := strings.Contains(entry, "=") || len(mask.Tokens(entry)) > 0
	if !isSecret || !mayBeLiteral {
		return ""
	}
	const problem = "an entry of a Secret's envs or files names no file that can be read; write KEY=VALUE under literals"
	if refused == nil && w.refused != nil {
		w.refused = &values.Error{Name: k.file.Name, Line: k.lineOf(entry), Message: problem}
	}
	if skipped == nil && w.skipped != nil {
		w.skipped = Unsupported("%s:%d: %s", k.file.Name, k.lineOf(entry), problem)
	}
	return ""
}

// lineOf returns the first line that has a text, or 0.
func (k *kustomization) lineOf(text string) int {
	before, _, found := bytes.Cut(k.file.Text, []byte(text))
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
