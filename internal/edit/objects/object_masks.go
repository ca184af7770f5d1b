package objects

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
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
		return nil, finding.Errorf("a %s of %s is generated entirely from a secret or a random value; use %s",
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
	masked, isMap := exported.WithMasks(o.Tree).(map[string]any)
	if !isExported || !isMap {
		return nil, finding.Errorf("a %s of %s may contain secrets that cannot be masked; see why with %s",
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
	shown, isMap := exported.WithMasks(masked).(map[string]any)
	if !isMap {
		return nil, finding.Errorf("a %s of %s is generated entirely from a secret; use %s", o.ID.Kind, r.Name, finding.Command("kubectl apl values"))
	}
	return shown, nil
}

// export returns an object as kubectl apl render prints it, and reports whether that command has it.
func (r *renderedApp) export(ctx context.Context, id manifest.ID) (output.Document, bool) {
	r.exportAll(ctx, []manifest.ID{id})
	document, isExported := r.exported[id]
	return document, isExported
}

// exportAll fills the cache of export for some objects. That costs about as much as for one.
func (r *renderedApp) exportAll(ctx context.Context, ids []manifest.ID) {
	lacks := func(id manifest.ID) bool {
		_, isKnown := r.exported[id]
		return !isKnown
	}
	if !slices.ContainsFunc(ids, lacks) {
		return
	}
	r.exported = map[manifest.ID]output.Document{}
	r.lastExport, _ = r.repo.Export(ctx, r.repo, r.App, ids) // After an error, there are none.
	for _, a := range r.lastExport {
		for _, document := range a.Documents { // Argo CD applies the last of two copies.
			r.exported[document.Plain.ID] = document
		}
	}
}

// exportWhole returns the app's Application with all its objects, as kubectl apl render prints it.
func (r *renderedApp) exportWhole(ctx context.Context) []output.App {
	if r.wholeExport == nil {
		r.wholeExport, _ = r.repo.Export(ctx, r.repo, r.App, nil) // After an error, there are none.
	}
	return r.wholeExport
}
