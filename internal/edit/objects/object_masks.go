package objects

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// masked returns a copy of an object with a mask in place of each secret of its own app, and of each random field.
func (r *renderedApp) masked(ctx context.Context, o manifest.Object) (map[string]any, error) {
	if tree := r.maskedObjects[o.ID]; tree != nil {
		return tree, nil
	}
	if r.Chart == nil {
		return r.maskedAsExported(ctx, o)
	}
	release, err := r.markers()
	if err != nil {
		return nil, err
	}
	generated := r.GeneratedSecrets(ctx)
	// First mask by position: the fields that get a secret or a random value.
	fields := release.Fields(ctx, generated)
	fields[o.ID] = append(fields[o.ID], manifest.SecretFields(o.Tree)...)
	noise, err := random.Fields(ctx, r.output.Render, r.output.Output)
	if err != nil {
		return nil, err
	}
	for _, field := range noise {
		fields[field.Object] = append(fields[field.Object], field.Path)
	}
	concealed, isMap := fields.Conceal(o.ID, nil, o.Tree).(map[string]any)
	if !isMap {
		return nil, finding.Errorf("a %s of %s depends on a secret or a random value as a whole; use %s",
			o.ID.Kind, r.Name, finding.Command("kubectl apl values"))
	}
	// Then mask by content: the texts of secrets in any other field.
	masker := mask.New(r.Detector, o.Tree)
	masker.ByLine = true
	masker.AddTexts(slices.Concat(secretvalues.Texts(generated), r.Detector.Texts(release.Supplied)))
	r.maskedObjects[o.ID], _ = masker.Tree(nil, concealed).(map[string]any)
	return r.maskedObjects[o.ID], ctx.Err()
}

// maskedAsExported returns an object of an app without a chart, with the masks of kubectl apl render.
func (r *renderedApp) maskedAsExported(ctx context.Context, o manifest.Object) (map[string]any, error) {
	exported, isExported := r.export(ctx, o.ID)
	masked, isMap := withMasksOf(o.Tree, exported.Plain.Tree, exported.Masked).(map[string]any)
	if !isExported || !isMap {
		return nil, finding.Errorf("a %s of %s may have secrets that cannot be found; see why with %s",
			o.ID.Kind, r.Name, finding.Command("kubectl apl render", r.Argo.Pair.Name()))
	}
	r.maskedObjects[o.ID] = masked
	return masked, nil
}

// shown returns an object as the commands why and edit show it. The result has the masks that r.masked adds, and also each
// mask that kubectl apl render prints, because that command knows the secrets of other apps too.
func (r *renderedApp) shown(ctx context.Context, o manifest.Object) (map[string]any, error) {
	masked, err := r.masked(ctx, o)
	if err != nil || r.Chart == nil {
		return masked, err
	}
	exported, isExported := r.export(ctx, o.ID)
	if !isExported { // To be safe, each word of the app's own Secrets is masked instead.
		shown, _ := mask.NewContents(marker.Data(r.output.Texts)).Conceal(masked).(map[string]any)
		return shown, ctx.Err()
	}
	shown, isMap := withMasksOf(masked, exported.Plain.Tree, exported.Masked).(map[string]any)
	if !isMap {
		return nil, finding.Errorf("a %s of %s depends on a secret as a whole; use %s", o.ID.Kind, r.Name, finding.Command("kubectl apl values"))
	}
	return shown, nil
}

// export returns an object as kubectl apl render prints it, and reports whether that command has it.
func (r *renderedApp) export(ctx context.Context, id manifest.ID) (output.Document, bool) {
	if _, isKnown := r.exported[id]; !isKnown {
		r.exportAll(ctx, []manifest.ID{id})
	}
	document, isExported := r.exported[id]
	return document, isExported
}

// exportAll fills the cache of export for some objects. That costs about as much as for one.
func (r *renderedApp) exportAll(ctx context.Context, ids []manifest.ID) {
	r.exported = map[manifest.ID]output.Document{}
	apps, _ := r.repo.Export(ctx, r.repo, r.App, ids) // After an error, there are none.
	for _, a := range apps {
		for _, document := range a.Documents { // Argo CD applies the last of two copies.
			r.exported[document.Plain.ID] = document
		}
	}
}

// withMasksOf copies the masks of another value onto the given one. The other value comes in two versions, plain and masked.
// Each difference between them counts as a mask, because a masked field keeps its type and can be 0 or a word.
func withMasksOf(value, plain, masked any) any {
	if values.Equal(plain, masked) {
		return value
	}
	switch v := value.(type) {
	case map[string]any:
		return fieldsWithMasksOf(v, plain, masked)
	case []any:
		return itemsWithMasksOf(v, plain, masked)
	case string:
		maskedText, _ := masked.(string)
		if v == plain && strings.Contains(maskedText, urlmask.Mask) { // A text can have a mask in only some of its lines.
			return maskedText
		}
		plainText, _ := plain.(string)
		return linesWithMasksOf(v, plainText, maskedText)
	}
	return urlmask.Mask
}

// linesWithMasksOf is withMasksOf for a text that has masks of its own. It masks the whole text unless the lines can be paired.
func linesWithMasksOf(text, plain, masked string) string {
	lines, plainLines, maskedLines := strings.Split(text, "\n"), strings.Split(plain, "\n"), strings.Split(masked, "\n")
	if len(plainLines) != len(lines) || len(maskedLines) != len(lines) {
		return urlmask.Mask
	}
	for i := range lines {
		if maskedLines[i] != plainLines[i] {
			lines[i] = urlmask.Mask
		}
	}
	return strings.Join(lines, "\n")
}

// fieldsWithMasksOf is withMasksOf for a map. It also masks a key that is in plain but not in masked.
func fieldsWithMasksOf(fields map[string]any, plain, masked any) map[string]any {
	plainFields, _ := plain.(map[string]any)
	maskedFields, _ := masked.(map[string]any)
	out := map[string]any{}
	for _, key := range values.Keys(fields, nil) {
		_, isInPlain := plainFields[key]
		_, isInMasked := maskedFields[key]
		if isInPlain && !isInMasked { // The key itself is a secret.
			out[urlmask.Mask] = urlmask.Mask
			continue
		}
		out[key] = withMasksOf(fields[key], plainFields[key], maskedFields[key])
	}
	return out
}

// itemsWithMasksOf is withMasksOf for a list. It masks the whole list if items, plain and masked differ in length, because
// their items cannot be paired then.
func itemsWithMasksOf(items []any, plain, masked any) any {
	plainItems, _ := plain.([]any)
	maskedItems, _ := masked.([]any)
	if len(plainItems) != len(items) || len(maskedItems) != len(items) {
		return urlmask.Mask
	}
	out := make([]any, len(items))
	for i := range items {
		out[i] = withMasksOf(items[i], plainItems[i], maskedItems[i])
	}
	return out
}
