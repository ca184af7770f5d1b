package appsets

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// source is a source of an Application that renders objects.
type source struct {
	argocd.Source
	app *argocd.Application
	// spec is equal for sources that have the same fields, and whose Helm options name the same ref sources.
	spec string
	// refs is equal if the source can refer to the same ref sources, as an override file may.
	refs string

	loaded *render.Source // nil until load has run
}

// sourcesOf returns the sources of an Application, in the order in which Argo CD renders them. It fetches nothing.
func sourcesOf(a *argocd.Application) ([]*source, error) {
	rendering, err := render.Sources(a)
	if err != nil {
		return nil, err
	}
	all, _, err := a.Sources()
	if err != nil {
		return nil, err
	}
	var sources []*source
	for _, s := range rendering {
		at, err := values.ParsePath(s.At)
		if err != nil {
			return nil, err
		}
		tree, _ := values.Lookup(a.Object(), at)
		fields := argocd.NormalizeSpec(values.Merge(kubefields.NestedMap(tree), object{"ref": ""}))
		named := object{}
		possible := object{}
		for _, other := range all {
			if other.Ref == "" || s.OtherTool() != "" {
				continue
			}
			possible[other.Ref] = []string{other.RepoURL, cmp.Or(other.TargetRevision, "HEAD")}
			if strings.Contains(phrase.JSON(s.Helm()), "$"+other.Ref) {
				named[other.Ref] = possible[other.Ref]
			}
		}
		sources = append(sources, &source{Source: s, app: a, spec: phrase.JSON([]any{fields, named}), refs: phrase.JSON(possible)})
	}
	return sources, nil
}

func (s *source) sameSpec(other *source) bool { return s.spec == other.spec }

// sameInput reports whether Argo CD renders both sources from the same input, whatever their repos hold.
func (s *source) sameInput(other *source) bool { return s.sameSpec(other) && s.refs == other.refs }

// load fetches and reads the files of the sources. An error stays with its source.
func (p *Plan) load(ctx context.Context, sources []*source) {
	for _, s := range sources {
		s.loaded = p.loader.Load(ctx, p.repos, s.app, p.in.Namespace, s.Source)
	}
}

// side returns the chart and the values of a loaded source, or else its manifests.
func (s *source) side(ctx context.Context) (proof.Side, error) {
	release, err := s.loaded.Release()
	if err != nil {
		return proof.Side{}, err
	}
	if release != nil {
		return proof.Side{Chart: release.Chart, Rendering: release.Rendering}, nil
	}
	documents, err := s.loaded.Render(ctx, render.Options{})
	return proof.Side{Static: documents}, err
}

type valueFile struct {
	argocd.ValueFile
	name string // for messages
}

// same reports whether both files have the same repo and path. It ignores the revision and the ref name.
func (f valueFile) same(other valueFile) bool {
	return f.name == other.name || f.Path != "" && f.Path == other.Path && f.Source.SameRepo(other.Source)
}

// valueFiles returns the value files that loaded sources name, also those that are missing or cannot be fetched.
func valueFiles(sources []*source) (files []valueFile) {
	for _, s := range sources {
		for _, entry := range s.loaded.ValueFileEntries {
			file, refused := s.app.ResolveValueFile(s.Source, entry)
			file.Optional = refused == "" && s.loaded.IgnoresMissingValueFiles
			name := file.Path + " of " + argocd.RedactURL(file.Source.RepoURL)
			if refused != "" {
				name = argocd.RedactURL(entry)
			}
			files = append(files, valueFile{file, name})
		}
	}
	return files
}

// isMissing reports whether the repo of a value file can be read, and lacks the file.
func (p *Plan) isMissing(ctx context.Context, file valueFile) bool {
	checkout, err := p.repos.Source(ctx, live.ChartSource(file.Source))
	if err != nil {
		return false
	}
	_, err = fs.Stat(checkout.Files, file.Path)
	return errors.Is(err, fs.ErrNotExist)
}
