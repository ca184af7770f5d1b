package move

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleLiveDiffers = "artifact-live-differs"

// checkLiveArtifacts compares each source with the objects of its live Application, and adds a finding per difference.
// The files are rendered from managed values only, so they lack the user's overrides. Argo CD would then remove the
// overridden fields, because it applies old and new objects as one field manager. The renderer is nil if the sources
// were supplied already rendered.
func checkLiveArtifacts(ctx context.Context, in *publish.Input, applications []*argocd.Application, renderer *publish.Renderer) {
	deployed := map[app.ID]*argocd.Application{}
	for _, a := range applications {
		class, _ := a.Class()
		id, err := a.ID()
		if err == nil && class == argocd.Platform {
			deployed[id] = a
		}
	}
	detector := secret.New()
	for i := range in.Sources {
		s := &in.Sources[i]
		if deployed[s.Release] == nil || s.Stream == nil || len(s.Findings)+len(s.Stream.Problems) > 0 {
			continue
		}
		entry, _ := in.Registry.Get(s.Release)
		differences, err := compare(ctx, *s, deployed[s.Release], entry, renderer, in.Config.Helm)
		if err != nil {
			s.Findings = append(s.Findings, finding.Finding{Rule: ruleLiveDiffers, Severity: finding.Error, App: s.Release.String(),
				Message: "cannot compare with the live objects: " + err.Error(),
				Next:    "correct that, or exclude the release in .apl.yaml"})
		}
		for _, d := range differences {
			if d.Object.Kind != "Secret" && !app.IsTeam(d.Object.Namespace) { // Secrets and team objects stay out of git
				s.Findings = append(s.Findings, describe(s.Release, d, detector))
			}
		}
	}
}

func describe(id app.ID, d manifest.Difference, detector *secret.Detector) finding.Finding {
	f := finding.Finding{Rule: ruleLiveDiffers, Severity: finding.Error, App: id.String(), Path: d.Object.String(),
		Next: "render the release from the settings that the cluster runs, with their _rawValues; or exclude it in .apl.yaml"}
	field := detector.MaskPath(d.Path).String()
	switch {
	case d.Change == manifest.Removed:
		f.Severity = finding.Warning
		f.Message = "it is live but gets no file; it stays and is no longer managed"
	case d.Change == manifest.Added:
		f.Message = "it is not live, and would be created"
	case d.After == nil && !d.Secret:
		f.Message = field + " would be removed from the live object"
	default:
		f.Message = field + " of the live object would change"
	}
	return f
}

func compare(
	ctx context.Context, s publish.Source, a *argocd.Application, entry release.Release, renderer *publish.Renderer,
	major helmversion.Major,
) ([]manifest.Difference, error) {
	doc, err := liveValues(ctx, a, s.Release, major)
	if err != nil {
		return nil, err
	}
	if renderer == nil {
		return compareResources(doc.Values, s)
	}
	managed, _ := valuesinput.For(major).Managed(renderer.Managed.Read(s.Release))
	if managed != nil && values.Equal(managed.Values, doc.Values) {
		return nil, nil
	}
	withLive := *renderer
	withLive.Managed = fixedValues{doc}
	deployed, err := pinned(ctx, withLive, entry)
	if err != nil {
		return nil, err
	}
	planned, err := pinned(ctx, *renderer, entry)
	if err != nil {
		return nil, err
	}
	differences, _, err := random.Compare(ctx, deployed, planned)
	return differences, err
}

// pinned renders a release with its random functions pinned.
func pinned(ctx context.Context, renderer publish.Renderer, entry release.Release) (random.Side, error) {
	renderer.Progress = nil
	return random.Pinned(ctx, func(ctx context.Context, functions template.FuncMap) ([]manifest.Text, error) {
		renderer.Engine.Functions = functions
		sources, err := renderer.Sources(ctx, []release.Release{entry})
		if err != nil {
			return nil, err
		}
		if failed := sources[0].Findings; len(failed) > 0 {
			return nil, errors.New(failed[0].Message)
		}
		return texts(sources[0]), nil
	})
}

// compareResources compares without rendering, since the "raw" chart only adds labels to each entry of "resources".
func compareResources(user map[string]any, s publish.Source) ([]manifest.Difference, error) {
	if templates, _ := user["templates"].([]any); len(templates) > 0 {
		return nil, errors.New("the release has templates, which need --charts in place of --rendered")
	}
	list, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": user["resources"]})
	if err != nil {
		return nil, fmt.Errorf("encode the live resources: %w", err)
	}
	deployed := manifest.Text{Source: "resources", Content: string(list), Namespace: s.Release.Namespace}
	differences, err := manifest.Compare([]manifest.Text{deployed}, texts(s))
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(differences, func(d manifest.Difference) bool {
		return d.Before == nil && d.Path.HasPrefix(values.Path{}.Key("metadata").Key("labels"))
	}), nil
}

func liveValues(ctx context.Context, a *argocd.Application, id app.ID, major helmversion.Major) (*values.Document, error) {
	var why string
	doc, err := live.Reader{
		Application: a, ID: id, Helm: major, File: live.Places{Application: a}.File,
		Add: func(f finding.Finding) {
			if f.Severity == finding.Error {
				why = f.Message
			}
		},
	}.Values(ctx)
	if doc == nil && err == nil {
		err = errors.New(why)
	}
	return doc, err
}

// fixedValues makes a publish.Renderer render the given values instead of the managed values.
type fixedValues struct{ doc *values.Document }

func (f fixedValues) Read(app.ID) ([]byte, string, error) {
	data, err := json.Marshal(f.doc.Values)
	return data, f.doc.Name, err
}

func texts(s publish.Source) (out []manifest.Text) {
	for _, o := range s.Stream.Objects {
		out = append(out, manifest.Text{Source: s.Release.String(), Content: string(o.Text), Namespace: s.Release.Namespace})
	}
	return out
}
