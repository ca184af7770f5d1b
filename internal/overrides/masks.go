package overrides

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/export"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// shown returns an object as why and edit show it. It has the masks of render, and those of masked.
func (r *renderedApp) shown(ctx context.Context, o manifest.Object) (map[string]any, error) {
	masked, err := r.masked(ctx, o)
	if err != nil {
		return nil, err
	}
	exported, isExported := r.export(ctx, o.ID)
	if !isExported { // Then each word of the app's own Secrets counts.
		shown, _ := mask.NewContents(marker.Data(r.output.Texts)).Conceal(masked).(map[string]any)
		return shown, ctx.Err()
	}
	shown, isMap := withMasksOf(masked, exported.Plain.Tree, exported.Masked).(map[string]any)
	if !isMap {
		return nil, fmt.Errorf("a %s of %s depends on a secret as a whole; use kubectl apl values", o.ID.Kind, r.App.ID)
	}
	return shown, nil
}

// export returns an object as render exports it, and reports whether render has it.
func (r *renderedApp) export(ctx context.Context, id manifest.ID) (export.Document, bool) {
	files := map[string][]byte{layout.CustomFile(r.App.ID): r.custom}
	options := source.Options{Dir: r.request.Tree.Dir, Charts: r.request.ChartsDir, Cache: r.request.ChartsCache}
	repo, err := source.OpenEdit(ctx, options, files, files)
	if err != nil {
		return export.Document{}, false
	}
	defer repo.Close()
	request := preview.Request{
		Apps: []string{r.App.ID.Name()}, Cluster: r.request.Cluster, Helm: r.request.Helm, Detector: r.detector, Worker: r.deps.Worker,
		MayDeclare: func(*argocd.Application) bool { return false },
	}
	apps, _ := preview.Render(ctx, repo, request, export.Options{Form: export.MaskedObjects, Object: id}) // After an error, there are none.
	for _, a := range apps {
		for _, d := range slices.Backward(a.Documents) { // Argo CD applies the last of two copies.
			if d.Plain.ID == id {
				return d, true
			}
		}
	}
	return export.Document{}, false
}

// withMasksOf returns a value with a mask wherever two other versions of it differ: a plain one, and a masked one. The masked
// one keeps the types of its fields, so it can have 0 or a word in place of a secret.
func withMasksOf(value, plain, masked any) any {
	if values.Equal(plain, masked) {
		return value
	}
	switch v := value.(type) {
	case map[string]any:
		plainFields, _ := plain.(map[string]any)
		maskedFields, _ := masked.(map[string]any)
		out := map[string]any{}
		for _, key := range values.Keys(v, nil) {
			_, isPlainKey := plainFields[key]
			if _, isShownKey := maskedFields[key]; isPlainKey && !isShownKey {
				out[redact.Mask] = redact.Mask
				continue
			}
			out[key] = withMasksOf(v[key], plainFields[key], maskedFields[key])
		}
		return out
	case []any:
		plainItems, _ := plain.([]any)
		maskedItems, _ := masked.([]any)
		if len(plainItems) != len(v) || len(maskedItems) != len(v) {
			return redact.Mask
		}
		out := make([]any, len(v))
		for i := range v {
			out[i] = withMasksOf(v[i], plainItems[i], maskedItems[i])
		}
		return out
	case string:
		if text, _ := masked.(string); v == plain && strings.Contains(text, redact.Mask) { // Only some lines may be masked.
			return text
		}
	}
	return redact.Mask
}
