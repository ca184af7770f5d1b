package render

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ChartFile is the file that makes a folder a chart.
const ChartFile = "Chart.yaml"

// DefaultsFile has the default values of a chart.
const DefaultsFile = "values.yaml"

// loading is the state of one source while its files are read.
type loading struct {
	*Source
	loader    *Loader
	repos     Repos
	app       *argocd.Application
	namespace string // of the Application

	checkout       Checkout // Files is nil if the repo is not available
	options        options
	parameterFiles []parameterFile
	skippedFiles   []skippedFile
	// referred holds the sources from whose refs files were read.
	referred []argocd.Source
	// buildFlags holds those build options of Kustomize that change the objects.
	buildFlags string
	// instance is Argo CD's name for the Application, which includes the namespace unless that is its own.
	instance string
}

// fail records the first error, but one that Argo CD has too wins over an unavailable chart or repo. Loading goes on where it
// can, so that the source still reads all its files.
func (s *loading) fail(err error) {
	isWorse := errors.Is(s.Err, ErrUnavailable) && failsInArgoCD(err)
	if s.Err == nil || isWorse {
		s.Err = err
	}
}

func (s *loading) load(ctx context.Context) {
	s.options, s.Err = readOptions(s.app, s.Source.Source)
	if s.Err != nil {
		return
	}
	s.fail(s.open(ctx))
	s.fail(s.nameInstance())
	s.fail(s.applyOverrides())
	tool, err := s.tool()
	s.Tool = tool
	switch {
	case err != nil:
		s.fail(err)
	case tool == ToolHelm:
		s.loadHelm(ctx)
	case s.checkout.Files == nil:
	case tool == ToolDirectory:
		s.loadDirectory()
	case tool == ToolKustomize:
		s.loadKustomize(ctx)
	case tool == ToolPlugin:
		s.loadPlugin(ctx)
	}
	s.Options = phrase.JSON(s.options) + s.buildFlags
}

// open finds the folder of the source.
func (s *loading) open(ctx context.Context) error {
	checkout, err := s.repos.Source(ctx, chart.Source{RepoURL: s.RepoURL, Path: s.Path, Chart: s.Chart, Revision: s.TargetRevision})
	if err != nil {
		return err
	}
	info, err := fs.Stat(checkout.Files, checkout.Dir)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !info.IsDir() {
		return fmt.Errorf("the repo has no folder %q", s.Path)
	}
	if err != nil {
		return err
	}
	s.checkout = checkout
	return nil
}

// file returns the path of a file in the folder of the source.
func (s *loading) file(name string) string { return path.Join(s.checkout.Dir, name) }

// has reports whether a path is a file.
func (s *loading) has(name string) bool {
	if s.checkout.Files == nil {
		return false
	}
	info, err := fs.Stat(s.checkout.Files, name)
	return err == nil && !info.IsDir()
}

// The tools that render a source, by their fields in it.
const (
	ToolHelm      = "helm"
	ToolDirectory = "directory"
	ToolKustomize = "kustomize"
	ToolPlugin    = "plugin"
)

// tool returns the tool that Argo CD picks: the one that has options, or else the one whose file is in the folder.
func (s *loading) tool() (string, error) {
	var named []string
	for tool, isSet := range map[string]bool{
		ToolHelm: s.options.Helm != nil, ToolDirectory: s.options.Directory != nil,
		ToolKustomize: s.options.Kustomize != nil, ToolPlugin: s.options.Plugin != nil,
	} {
		if isSet {
			named = append(named, tool)
		}
	}
	slices.Sort(named)
	switch {
	case len(named) > 1:
		return "", finding.WithNext(fmt.Errorf("%s has options for %s, but Argo CD allows only one tool per source", s.At, strings.Join(named, " and ")), "keep the options of one tool")
	case len(named) == 1:
		return named[0], nil
	case s.Chart != "", s.checkout.Files == nil:
		return ToolHelm, nil
	}
	if err := s.refuseLink(); err != nil {
		return "", err
	}
	entries, err := fs.ReadDir(s.checkout.Files, s.checkout.Dir)
	tool := ToolDirectory
	for _, entry := range entries { // The last file decides, and Argo CD takes any name that ends in Chart.yaml.
		switch {
		case entry.IsDir():
		case strings.HasSuffix(entry.Name(), ChartFile):
			tool = ToolHelm
		case IsKustomization(entry.Name()):
			tool = ToolKustomize
		}
	}
	return tool, err
}

// refuseLink returns an error if the folder is a symbolic link. Argo CD does not follow that when it lists files.
func (s *loading) refuseLink() error {
	info, err := fs.Lstat(s.checkout.Files, s.checkout.Dir)
	if err != nil || info.Mode().Type() != fs.ModeSymlink {
		return err
	}
	s.checkout.Chart()
	return finding.WithNext(Unsupported("%s.path is a symbolic link, in which Argo CD may find no files", s.At), "name the folder itself")
}

// substitute replaces the variables of Argo CD's build environment. An unknown one becomes empty.
func (s *loading) substitute(text string) string {
	environment := argocd.BuildEnvironment{
		App: s.instance, Namespace: s.app.DestinationNamespace(), Project: s.app.Project(),
		RepoURL: s.RepoURL, Path: s.Path, TargetRevision: s.TargetRevision, Revision: s.checkout.Revision,
	}
	return environment.Substitute(text).Text
}
