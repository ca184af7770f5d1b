package live

import (
	"context"
	"errors"
	"io/fs"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// files reads the value files of the Application, the lowest first. It tells why, and returns false, where one of them is not what Argo CD
// renders with beyond doubt.
func (r Reader) files(ctx context.Context, files []argocd.ValueFile) (layers []*values.Document, ok bool) {
	for _, f := range files {
		doc, from, err := r.file(ctx, f)
		switch {
		case errors.Is(err, fs.ErrNotExist) && f.Optional:
			r.atFile(f, finding.Warning, "value file "+f.Path+" is missing "+from+" and is ignored by the Application", "")
			continue
		case errors.Is(err, fs.ErrNotExist):
			r.atFile(f, finding.Error, "value file "+f.Path+" is missing "+from+", so Argo CD cannot render the app",
				"fix the entry and check that the Application syncs")
			return nil, false
		case err != nil:
			r.atFile(f, finding.Error, "value file "+f.Path+" cannot be read: "+err.Error(), "make it readable, or move its content into helm.values")
			return nil, false
		}
		r.warn(doc)
		if len(layers) == 0 && r.isDefaults(f) {
			r.atFile(f, finding.Info, "value file "+f.Path+" holds the chart's defaults; only its nulls are copied", "")
			layers = append(layers, &values.Document{Name: doc.Name, Values: nulls(doc.Values)})
			continue
		}
		r.atFile(f, finding.Warning, "value file "+f.Path+" "+from+" is copied once; later edits are ignored and comments may be lost", "")
		layers = append(layers, doc)
	}
	return layers, true
}

// isDefaults tells whether a file is the chart's own values.yaml.
func (r Reader) isDefaults(f argocd.ValueFile) bool {
	source, err := r.Application.ChartSource()
	folder := source.Path
	if source.Chart != "" && !source.OCI() {
		folder = "" // an archive holds the chart at its root
	}
	return err == nil && f.Source.At == source.At && f.Path == path.Join(folder, "values.yaml")
}

// nulls returns what of a tree is null, with the maps around it: over defaults that say the same, all else changes nothing.
func nulls(tree map[string]any) map[string]any {
	out := map[string]any{}
	for key, value := range tree {
		inner, isMap := value.(map[string]any)
		if isMap {
			inner = nulls(inner)
		}
		switch {
		case value == nil:
			out[key] = nil
		case len(inner) > 0:
			out[key] = inner
		}
	}
	return out
}

func (r Reader) atFile(f argocd.ValueFile, severity finding.Severity, message, next string) {
	r.Add(finding.Finding{Rule: argocd.RuleValueFiles, Severity: severity, File: r.Application.File, Line: r.Application.Line, Path: f.At, Message: message, Next: next})
}

func (r Reader) file(ctx context.Context, f argocd.ValueFile) (doc *values.Document, from string, err error) {
	data, from, err := r.File(ctx, f)
	if err != nil {
		return nil, from, err
	}
	doc, err = valuesinput.For(r.Helm).Parse(f.Path, data)
	return doc, from, err
}

// Charts finds the charts of Applications' sources; chart.Store does.
type Charts interface {
	// Local tells whether a source's chart is to be in a folder at hand and nowhere else.
	Local(source chart.Source) bool
	// Locate finds the chart, wherever it is. The error wraps one of package chart's outcomes.
	Locate(ctx context.Context, source chart.Source) (*chart.Located, error)
	// Repo finds a git repo that need not hold a chart, by the source's URL and revision.
	Repo(ctx context.Context, source chart.Source) (*chart.Located, error)
}

// ChartSource is where an Application's chart is.
func ChartSource(s argocd.Source) chart.Source {
	return chart.Source{RepoURL: s.RepoURL, Path: s.Path, Chart: s.Chart, Revision: s.TargetRevision}
}

// Places finds value files that are not in the values repo.
type Places struct {
	Application *argocd.Application
	// Charts is nil when none are at hand.
	Charts Charts
	// Beside is told of the repo or archive that the app's chart is in, Other of another repo, before a file is read of it; nil is fine.
	Beside, Other func(*chart.Located)
}

// File is Reader.File.
func (p Places) File(ctx context.Context, f argocd.ValueFile) (data []byte, from string, err error) {
	own, err := p.Application.ChartSource()
	if err != nil {
		return nil, "", err
	}
	place := ChartSource(f.Source)
	switch {
	case p.Charts == nil:
		return nil, "", errors.New("repo not found locally; use --charts")
	case f.Source.At == own.At:
		return p.beside(ctx, place, f.Path)
	}
	repo, err := p.Charts.Repo(ctx, place)
	if err != nil {
		return nil, "", err
	}
	if p.Other != nil {
		p.Other(repo)
	}
	data, err = repo.ReadFile("/" + f.Path)
	return data, "in " + repo.Origin(), err
}

// beside reads a file of the repo or archive that the chart is in.
func (p Places) beside(ctx context.Context, source chart.Source, file string) (data []byte, from string, err error) {
	located, err := p.Charts.Locate(ctx, source)
	if err != nil {
		return nil, "", err
	}
	if p.Beside != nil {
		p.Beside(located)
	}
	from = "beside " + located.Origin()
	folder := path.Clean(source.Path)
	if source.Chart != "" {
		folder = "."
	}
	name, inside := strings.CutPrefix(file, folder+"/")
	partial := located.StandsIn(source)
	switch {
	case folder == ".", inside:
		data, err = located.ReadFile(name)
	case partial:
		err = fs.ErrNotExist
	default:
		data, err = located.ReadFile("/" + file)
		partial = p.Charts.Local(source) // the folder of --charts need not be the whole repo
	}
	if partial && errors.Is(err, fs.ErrNotExist) {
		err = errors.New("not found under --charts; point it at a full checkout of the repo")
	}
	return data, from, err
}
