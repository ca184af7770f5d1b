package objects

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// renderedApp is an app with the documents that Argo CD applies. It caches what searches need again, so it is not safe for
// concurrent use.
type renderedApp struct {
	appedit.App
	repo   appedit.Repo
	input  helmtemplate.Input
	output random.Side

	// lastValues and lastOutput belong to the last render, which the proof of an edit mostly repeats.
	lastValues map[string]any
	lastOutput []manifest.Text
	// edited is the render that has proved an edit, or nil.
	edited []manifest.Text
	// maskedObjects caches the results of masked.
	maskedObjects map[manifest.ID]map[string]any
	// exported caches the results of export.
	exported map[manifest.ID]output.Document
	// lastExport is what exportAll has got last, and wholeExport caches the result of exportWhole.
	lastExport, wholeExport []output.App
	// kustomized caches the charts of inKustomizedChart.
	kustomized []*renderedApp
	// generated caches the result of generatedNames.
	generated linesearch.GeneratedNames
	// detected caches the secrets that hide masks.
	detected *secret.Texts
}

// renderApp renders an app for a search. It returns an error if an Application of the platform has inline values, because
// those values win over the value files.
func renderApp(ctx context.Context, repo appedit.Repo, a appedit.App) (*renderedApp, error) {
	if a.Layers == nil {
		return renderWithoutChart(ctx, repo, a)
	}
	if fields := render.InlineValues(a.Source); len(fields) > 0 {
		return nil, finding.Errorf("helm.%s in its Application overrides the value files; run %s", fields[0], finding.Command("kubectl apl validate"))
	}
	release := a.Release()
	release.Engine.Parsed = &helmengine.Parsed{}
	input, output, err := release.TryApplied(ctx)
	if err != nil {
		return nil, err
	}
	return &renderedApp{App: a, repo: repo, input: input, output: output, maskedObjects: map[manifest.ID]map[string]any{}}, nil
}

// renderWithoutChart returns the objects of an app that Kustomize, Jsonnet or plain manifests yield.
func renderWithoutChart(ctx context.Context, repo appedit.Repo, a appedit.App) (*renderedApp, error) {
	rendered := &renderedApp{App: a, repo: repo, maskedObjects: map[manifest.ID]map[string]any{}}
	rendered.input.Namespace = a.Argo.Namespace()
	rendered.input.Engine.Parsed = &helmengine.Parsed{}
	var err error
	rendered.output.Texts, err = a.Argo.Objects(ctx)
	return rendered, err
}

// renderWith renders the app with other user-supplied values.
func (r *renderedApp) renderWith(ctx context.Context, supplied map[string]any) (_ []manifest.Text, err error) {
	// Reuse the last render if the values are the same.
	if r.lastOutput == nil || !values.Equal(supplied, r.lastValues) {
		r.lastValues = supplied
		r.lastOutput, err = r.input.Render(ctx, r.TypedForHelm(supplied))
	}
	return r.lastOutput, err
}

// objectName returns the KIND/NAME of an object, with secrets masked.
func (r *renderedApp) objectName(id manifest.ID) string { return r.hide(workload.NameOf(id)) }

// hide returns a text with names from rendered objects, with a mask in place of each secret that the scan finds in the app's values.
func (r *renderedApp) hide(text string) string {
	if r.detected == nil {
		r.detected = new(r.Detector.Texts(r.input.Values))
	}
	return mask.HideInName(*r.detected, text)
}

// shownPath returns the path of a key or a field, with a mask in place of each name that the scan takes for a secret.
func (r *renderedApp) shownPath(path treediff.Path) string {
	return itempath.String(itempath.Mask(path, r.Detector.MaskPath))
}

// command returns a command of the plugin for the app, such as "kubectl apl values docs/wiki --set a=b".
func (r *renderedApp) command(name, flags string) finding.Advice {
	return finding.Command("kubectl apl " + name + " " + finding.ShellQuote(r.Name) + " " + flags)
}

// objects returns the app's rendered objects for which isWanted is true. To save parsing, it first calls isWanted with
// only the kind and group of a document, if plainKind can read them.
func (r *renderedApp) objects(isWanted func(manifest.ID) bool) (targets []Target) {
	isListed := map[manifest.ID]bool{}
	for _, text := range r.output.Texts {
		if kind, isPlain := plainKind(text.Content); isPlain && !isWanted(kind) {
			continue
		}
		objects, _ := manifest.Objects([]manifest.Text{text}) // validate reports a document that is no object.
		for _, o := range objects {
			if !isWanted(o.ID) {
				continue
			}
			if isListed[o.ID] { // Argo CD applies the last of two copies.
				targets = slices.DeleteFunc(targets, func(earlier Target) bool { return earlier.Object.ID == o.ID })
			}
			isListed[o.ID] = true
			targets = append(targets, Target{app: r, Object: o, template: text.Source})
		}
	}
	return targets
}

// plainKind reads the kind and the API group of a YAML document without parsing it. It reports false unless the document
// has exactly one top-level kind and apiVersion, and is not a List.
func plainKind(document string) (id manifest.ID, isPlain bool) {
	kind, version := topLevelWord(document, "kind"), topLevelWord(document, "apiVersion")
	if kind == "" || version == "" || strings.HasSuffix(kind, "List") {
		return manifest.ID{}, false
	}
	id.Kind = kind
	if group, _, hasGroup := strings.Cut(version, "/"); hasGroup {
		id.Group = group
	}
	return id, true
}

// topLevelWord returns the value of a key without its quotes and its comment. It returns "" unless exactly one line starts with the key.
func topLevelWord(document, key string) string {
	parts := strings.Split("\n"+document, "\n"+key+": ")
	if len(parts) != 2 {
		return ""
	}
	line, _, _ := strings.Cut(parts[1], "\n")
	line, _, _ = strings.Cut(line, "#")
	return strings.Trim(line, "\"' \r\t")
}

// markers returns the input of a trace by markers.
func (r *renderedApp) markers() (marker.Release, error) {
	effective, err := r.Effective()
	return marker.Release{Supplied: r.input.Values, Effective: effective, Render: r.renderWith, Rendered: r.output.Texts}, err
}

// searcher returns the input of a search for keys.
func (r *renderedApp) searcher() (keysearch.Release, error) {
	release, err := r.markers()
	return keysearch.Release{Release: release, Trees: r.trees, Edited: r.trial}, err
}

// trees returns the parsed templates of the app's chart. If they were dropped to save memory, a render parses them again.
func (r *renderedApp) trees(ctx context.Context, template string) (helmengine.Trees, bool) {
	parsed := r.input.Engine.Parsed
	if trees, isKept := parsed.TreesWith(template); isKept {
		return trees, true
	}
	if _, err := r.input.Render(ctx, r.input.Values); err != nil {
		return helmengine.Trees{}, false
	}
	return parsed.TreesWith(template)
}

// trial returns the values and the chart that the app would have with some edits.
func (r *renderedApp) trial(ctx context.Context, edits []valuesedit.ItemEdit) (keysearch.Trial, error) {
	after, err := r.repo.Try(ctx, r.App, edits)
	if err != nil {
		return keysearch.Trial{}, err
	}
	return keysearch.Trial{Supplied: after.Supplied(), Render: r.rendererOf(after)}, nil
}

// rendererOf returns renderWith for an edited app, which has another chart if the edit has changed its values.yaml.
func (r *renderedApp) rendererOf(edited appedit.App) func(context.Context, map[string]any) ([]manifest.Text, error) {
	if edited.Chart == r.Chart {
		return r.renderWith
	}
	other := &renderedApp{App: edited, input: r.input}
	other.input.Chart = edited.Chart
	return other.renderWith
}
