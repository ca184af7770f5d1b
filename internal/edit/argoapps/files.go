package argoapps

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file is for an app without a chart, which has files in place of layers.

// Files returns the files of this repo that can set a field of the app's objects.
func (a *App) Files() []string {
	if a.Input == nil {
		return nil
	}
	return rendered.FilesOf(a.Pair.After, a.Input)
}

// Lines returns the input of a search in the app's files, some of which may be edited. It has no Access.
func (a *App) Lines(ctx context.Context, edited linesearch.Texts) (linesearch.App, error) {
	lines, err := rendered.Lines(ctx, a.Pair.After, a.Input, a.Text, edited)
	lines.Generator = a.linesGenerator(edited, Scope{})
	return lines, a.withoutSecrets(err)
}

// PlaceOf returns one of the app's Files with its readers.
func (a *App) PlaceOf(file string) Place {
	n := a.Pair.After
	if a.isApplicationFile(file) {
		return a.placeOfField(render.ToolKustomize, inlineValues)
	}
	place := a.placeWith(file, valueFile, a.readersOfFile(file))
	place.Apps = slices.Sorted(slices.Values(place.Apps))
	place.Obstacle = obstacleOf(n, a.Input, file, true)
	if slices.ContainsFunc(a.Input.Overrides, func(f render.File) bool { return f.Name == file }) {
		place.Obstacle = isOverrideFile
	}
	return place
}

// LinesToEdit is like Lines, but also says which files a command may write.
func (a *App) LinesToEdit(ctx context.Context, edited linesearch.Texts, scope Scope) (linesearch.App, error) {
	lines, err := a.Lines(ctx, edited)
	if err != nil {
		return linesearch.App{}, err
	}
	exists := lines.Exists
	lines.Exists = func(file string) bool { return exists(file) && !a.isLeftOverPatch(file) }
	lines.Generator = a.linesGenerator(edited, scope)
	lines.Access = func(file string) linesearch.Access { return scope.access(a.PlaceOf(file)) }
	lines.HasRemoteBase = lines.HasRemoteBase || slices.ContainsFunc(a.Kustomized, (*App).IsChartOfBase)
	if lines.Kustomization != "" && a.wouldNotDeploy(a.PlaceOf(lines.Kustomization), scope) {
		lines.Application = linesearch.Application{}
	}
	return lines, nil
}

// isLeftOverPatch reports whether a file can be a new patch that a killed run has left. As of HEAD, the app does not read it.
func (a *App) isLeftOverPatch(file string) bool {
	return a.index.isLeftOver(file) && a.Input.Tool == render.ToolKustomize && !slices.Contains(a.Input.Reads.Paths, file)
}

// OverridesOf returns what the result of a search in LinesToEdit overrides.
func (a *App) OverridesOf(found linesearch.Result, scope Scope) Overrides {
	return scope.overridesOf(found.Sources, a.PlaceOf)
}

// WhyNoFiles says why no file of the app is ever edited, or returns "".
func (a *App) WhyNoFiles() string {
	switch doubt := a.Pair.After.DoubtOfRepo(); {
	case a.Input.Tool == render.ToolPlugin:
		return fmt.Sprintf("its source is %s, whose result is not known here; edit the files there", a.Source())
	case doubt != nil:
		return doubt.Error()
	case a.Files() == nil && a.Pair.After.OtherURL() != nil:
		return a.Pair.After.OtherURL().Error()
	case a.Files() == nil:
		return fmt.Sprintf("its source is %s, at %s; edit the files there", a.Source(), cmp.Or(a.Input.TargetRevision, "HEAD"))
	}
	return ""
}

// WhyNoLine names what else can set a field for which no line of the app's Files was found.
func (a *App) WhyNoLine() string {
	var causes []string
	add := func(isPossible bool, cause string) {
		if isPossible {
			causes = append(causes, cause)
		}
	}
	in := a.Input
	add(in.HasJsonnet, "Jsonnet")
	add(in.HasRemoteBase || !a.isInThisRepo(), "a remote base")
	add(in.Encrypted != nil, "an encrypted file")
	add(in.Charts != nil, "a chart")
	written, _ := a.Pair.After.Written()
	add(written == nil && rendered.HasKustomizeOptions(a.Pair.After, in), "the template of the Application in "+a.Pair.After.File)
	for _, file := range a.Files() {
		text, _ := a.Text(file) // The app has been rendered from it.
		add(changeset.IsData(file) && !utf8.Valid(text), file+", which is not UTF-8")
	}
	add(causes == nil, "a patch, a generator or a transformer")
	return "it may come from " + strings.Join(causes, ", or ")
}

// editFolder returns the folder whose files take the edits of an app without a chart. It returns "" if the folder is shared.
func (a *App) editFolder() string {
	if a.Input == nil || a.IsChart() || !a.isInThisRepo() {
		return ""
	}
	hasOnlyJsonnet := a.Input.HasJsonnet && len(a.Input.Manifests) == 0
	if hasOnlyJsonnet || a.WhyNoFiles() != "" {
		return ""
	}
	takesEdits := func(file string) bool {
		return !a.isApplicationFile(file) && Scope{}.access(a.PlaceOf(file)) == linesearch.Own
	}
	if !slices.ContainsFunc(a.Files(), takesEdits) {
		return ""
	}
	return path.Clean(a.Input.Path)
}

// IsInSecret reports whether a value of the app's files has the contents of a Secret of any app. What the app's generators read
// counts too, also if an overlay replaces it.
func (a *App) IsInSecret(ctx context.Context, value any) bool {
	pairs := group.Once(append([]*graph.Pair{a.Pair}, a.index.found.Pairs...))
	search := secrets.Search{Detector: a.index.Request.Detector, OnlyGenerated: true, Further: []any{value}}
	_, ofApps := search.Run(ctx, nil, nil, pairs)
	var generated []string
	for _, entry := range a.Input.SecretData {
		generated = append(generated, entry.Value)
	}
	return !values.Equal(value, mask.NewContents(generated).Conceal(ofApps.Conceal(value)))
}
