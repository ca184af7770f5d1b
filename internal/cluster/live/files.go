package live

import (
	"context"
	"errors"
	"io/fs"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// files reads the Application's value files, lowest precedence first. If a file is unreadable, or missing and not
// optional, it adds an error finding and returns false.
func (r Reader) files(ctx context.Context, files []argocd.ValueFile) (layers []*values.Document, ok bool) {
	for _, f := range files {
		doc, from, err := r.file(ctx, f)
		switch {
		case errors.Is(err, fs.ErrNotExist) && f.Optional:
			r.addFileFinding(f, finding.Warning, "value file "+f.Path+" is missing "+from+" and is ignored by the Application", "")
			continue
		case errors.Is(err, fs.ErrNotExist):
			r.addFileFinding(f, finding.Error, "value file "+f.Path+" is missing "+from+", so Argo CD cannot render the app",
				"fix the entry and check that the Application syncs")
			return nil, false
		case err != nil:
			r.addFileFinding(f, finding.Error, "value file "+f.Path+" cannot be read: "+err.Error(), "make it readable, or move its content into helm.values")
			return nil, false
		}
		r.warn(doc)
		if len(layers) == 0 && r.isDefaults(f) {
			r.addFileFinding(f, finding.Info, "value file "+f.Path+" holds the chart's defaults; only its nulls are copied", "")
			layers = append(layers, &values.Document{Name: doc.Name, Values: nulls(doc.Values)})
			continue
		}
		r.addFileFinding(f, finding.Warning, "value file "+f.Path+" "+from+" is copied once; later edits are ignored and comments may be lost", "")
		layers = append(layers, doc)
	}
	return layers, true
}

// isDefaults reports whether f is the chart's own values.yaml.
func (r Reader) isDefaults(f argocd.ValueFile) bool {
	source, err := r.Application.ChartSource()
	folder := source.Path
	if source.Chart != "" && !source.OCI() {
		folder = "" // an archive holds the chart at its root
	}
	return err == nil && f.Source.At == source.At && f.Path == path.Join(folder, "values.yaml")
}

// nulls returns only the null values of tree, with their parent maps. When a chart's defaults are passed as a value
// file, only the nulls have an effect.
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

func (r Reader) addFileFinding(f argocd.ValueFile, severity finding.Severity, message string, next finding.Advice) {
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

// Charts locates the charts and repos of Application sources. chart.Store implements it.
type Charts interface {
	// Local reports whether the source's chart is looked up only in a local folder.
	Local(source chart.Source) bool
	// Locate finds a source's chart. The error wraps one of the errors of package chart.
	Locate(ctx context.Context, source chart.Source) (*chart.Located, error)
	// Repo finds a git repo by the source's URL and revision. The repo does not have to contain a chart.
	Repo(ctx context.Context, source chart.Source) (*chart.Located, error)
}

// ChartSource converts an Application's source to a chart location.
func ChartSource(s argocd.Source) chart.Source {
	return chart.Source{RepoURL: s.RepoURL, Path: s.Path, Chart: s.Chart, Revision: s.TargetRevision}
}

// Places reads value files that are outside the values repo.
type Places struct {
	Application *argocd.Application
	// Charts is nil if no charts are available.
	Charts Charts
	// These optional callbacks run before a file is read, and receive the repo or archive that holds the file. The first
	// is called if that is where the app's chart is, and Other is called for any other repo.
	Beside, Other func(*chart.Located)
}

// File reads a value file. It can be used as Reader.File.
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
		return p.readFromChartRepo(ctx, place, f.Path)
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

func (p Places) readFromChartRepo(ctx context.Context, source chart.Source, file string) (data []byte, from string, err error) {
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
		partial = p.Charts.Local(source) // the --charts folder may be only part of the repo
	}
	if partial && errors.Is(err, fs.ErrNotExist) {
		err = errors.New("not found under --charts; point it at a full checkout of the repo")
	}
	return data, from, err
}
