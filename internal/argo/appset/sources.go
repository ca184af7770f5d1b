package appset

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// part is one source of an Application that renders objects.
type part struct {
	argocd.Source
	alone *argocd.Application // a copy of the Application with only this source and its ref sources
	key   string              // equal for parts that render from the same input
}

// split returns the parts of an Application, in the order in which Argo CD renders them.
func split(a *argocd.Application) (parts []part, err error) {
	sources, _, err := a.Sources()
	spec := kube.NestedMap(argo.NormalizeSpec(a.Object()), "spec")
	if err != nil || spec["sourceHydrator"] != nil {
		return nil, cmp.Or(err, errors.New("spec.sourceHydrator is not supported"))
	}
	for i, s := range sources {
		if !s.Renders() {
			continue
		}
		own := object{"source": spec["source"]}
		if a.HasSources() {
			list := []any{values.Merge(kube.Nested[[]any](spec, "sources")[i].(object), object{"ref": ""})}
			for _, other := range sources {
				if other.Ref != "" && strings.Contains(phrase.JSON(s.Helm()), "$"+other.Ref) {
					list = append(list, object{"ref": other.Ref, "repoURL": other.RepoURL, "targetRevision": cmp.Or(other.TargetRevision, "HEAD")})
				}
			}
			own = object{"sources": list}
		}
		alone, err := argocd.New(object{"apiVersion": apiVersion, "kind": argocd.Kind, "metadata": object{"name": a.Name(), "namespace": a.Namespace()},
			"spec": values.Merge(own, object{"project": a.Project(), "destination": spec["destination"]})})
		if err != nil {
			return nil, err
		}
		parts = append(parts, part{s, alone, phrase.JSON(own)})
	}
	return parts, nil
}

func (p *Plan) load(ctx context.Context, s part) (side proof.Side, err error) {
	if tool := s.OtherTool(); tool != "" {
		return side, fmt.Errorf("the source is of type %s, not Helm", tool)
	}
	located, err := p.in.Repos.Locate(ctx, live.ChartSource(s.Source))
	if err != nil {
		return side, err
	}
	for _, name := range s.alone.OverrideFiles() {
		if _, err := located.ReadFile(name); !errors.Is(err, fs.ErrNotExist) {
			return side, fmt.Errorf("the source overrides in %s are not supported", name)
		}
	}
	user := &values.Document{}
	if from := s.alone.LiveValues(); from.Blocked() || !from.NoInline() {
		var blocked error
		reader := live.Reader{Application: s.alone, Helm: p.in.Helm, File: live.Places{Application: s.alone, Charts: p.in.Repos}.File}
		reader.Add = func(f finding.Finding) {
			if f.Severity == finding.Error {
				blocked = errors.New(f.Message)
			}
		}
		if user, err = reader.Values(ctx); user == nil {
			return side, cmp.Or(err, blocked)
		}
	}
	id := app.ID{Namespace: s.alone.DestinationNamespace(), Release: s.alone.Release()}
	side.Rendering = live.Rendering(s.alone, id, user.Values, p.in.KubeVersion, p.in.APIVersions)
	side.Chart, err = p.in.Charts.Chart(ctx, live.ChartSource(s.Source))
	return side, err
}

type valueFile struct {
	argocd.ValueFile
	of   part
	name string // for messages
}

// same reports whether both files have the same repo and path. It ignores the revision and the ref name.
func (f valueFile) same(other valueFile) bool {
	return f.name == other.name || f.Path != "" && f.Path == other.Path && f.Source.SameRepo(other.Source)
}

func valueFiles(parts []part) (files []valueFile) {
	for _, s := range parts {
		own, _, _ := s.alone.Sources() // the split function has already checked this error
		for _, entry := range kube.Nested[[]any](s.Helm(), "valueFiles") {
			file, refused := s.alone.ResolveValueFile(own[0], fmt.Sprint(entry))
			file.Optional = refused == "" && s.Helm()["ignoreMissingValueFiles"] == true
			name := file.Path + " of " + argocd.RedactURL(file.Source.RepoURL)
			if refused != "" {
				name = argocd.RedactURL(fmt.Sprint(entry))
			}
			files = append(files, valueFile{file, s, name})
		}
	}
	return files
}
