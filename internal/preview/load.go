package preview

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/trial"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// loaded is a part that is ready to render. Chart is nil for a folder of manifests.
type loaded struct {
	proof.Side
	part     part
	layers   []layer // of the user's values, lowest precedence first
	defaults []layer // the chart's values.yaml, if the chart is in this repo
	inexact  bool    // the chart was found without regard to its revision
	warnings []string
}

const errOverride = unsupportedError("an .argocd-source file sets more than Helm options")

func (r *run) load(ctx context.Context, p part) (*loaded, error) {
	l, tool := &loaded{part: p}, p.OtherTool()
	if err := refusal(tool); err != nil {
		return nil, err
	}
	if tool == toolDirectory || p.Chart == "" && !p.OCI() && len(p.Helm()) == 0 {
		files, err := p.side.Files(ctx, p.RepoURL, p.TargetRevision)
		if err != nil {
			return nil, err
		}
		switch tool = p.tool(files); tool {
		case toolDirectory:
			return l, l.readDirectory(files)
		case toolKustomize:
			return nil, refusal(tool)
		}
	}
	found, err := p.side.Chart(ctx, live.ChartSource(p.Source))
	if err != nil {
		return nil, err
	}
	source := p.tree()
	for _, name := range p.of.app.OverrideFiles() {
		if text, err := found.Files.ReadFile(path.Join(found.Dir, name)); err == nil {
			patch, err := values.DecodeObject(path.Join(found.Dir, name), text)
			if err != nil {
				return nil, err
			}
			if len(patch) > 1 || len(patch) == 1 && patch[toolHelm] == nil {
				return nil, errOverride
			}
			source = values.Merge(source, object{toolHelm: values.Merge(nil, asObject(patch[toolHelm]))})
		}
	}
	l.Chart, l.inexact = found.Chart, !found.Exact
	alone, err := l.alone(source)
	if err == nil {
		err = r.readValues(ctx, l, found, asObject(source[toolHelm]), alone.LiveValues())
	}
	if err != nil {
		return nil, err
	}
	id := app.ID{Namespace: alone.DestinationNamespace(), Release: alone.Release()}
	l.Rendering = live.Rendering(alone, id, l.Values, r.KubeVersion, r.APIVersions)
	rendering, warning, err := r.trial(l).Prepare()
	if err != nil {
		return nil, err
	}
	l.Rendering, l.warnings = rendering, []string{found.Note, warning}
	return l, nil
}

func (r *run) trial(l *loaded) trial.App {
	return trial.App{Chart: l.Chart, Rendering: l.Rendering, Schemas: r.Schemas}
}

func asObject(value any) object {
	tree, _ := value.(object)
	return tree
}

// alone returns a copy of the Application with only the given source, and without value files.
func (l *loaded) alone(source object) (*argocd.Application, error) {
	a, options := l.part.of.app, maps.Clone(asObject(source[toolHelm]))
	delete(options, "valueFiles")
	if list, _ := options["fileParameters"].([]any); len(list) > 0 {
		return nil, unsupportedError("helm.fileParameters are not supported")
	}
	source = maps.Clone(source)
	source[toolHelm] = options
	spec := object{"project": a.Project(), "destination": asObject(a.Object()["spec"])["destination"], "source": source}
	return argocd.New(object{"apiVersion": argocd.APIVersion, "kind": argocd.Kind, "metadata": object{"name": a.Name()}, "spec": spec})
}

// asUTF8 decodes a file by its byte order mark, as Argo CD does.
func asUTF8(text []byte) []byte {
	text, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), text) // it replaces what it cannot decode
	return text
}

// readDirectory reads the manifests of a folder as Argo CD's repo server does.
func (l *loaded) readDirectory(files fs.FS) error {
	alone, err := l.alone(values.Merge(l.part.tree(), object{"path": l.part.dir()}))
	if err != nil {
		return err
	}
	folders := alone.Directories()
	if len(folders) == 0 {
		return unsupportedError("this kind of source is not supported")
	}
	l.Namespace = alone.DestinationNamespace()
	err = fs.WalkDir(files, l.part.dir(), func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != l.part.dir() && !folders[0].Recurse:
			return fs.SkipDir
		case entry.IsDir() || !folders[0].Takes(name):
			return nil
		case strings.HasPrefix(entry.Name(), ".argocd-source"):
			return errOverride
		case strings.HasSuffix(name, ".jsonnet"):
			return unsupportedError("Jsonnet is not supported")
		}
		text, err := fs.ReadFile(files, name)
		if errors.Is(err, fs.ErrNotExist) {
			return nil // a dangling symlink
		}
		text = asUTF8(text)
		isManifest := path.Ext(name) == ".json" || bytes.Contains(text, []byte("kind")) &&
			(bytes.Contains(text, []byte("apiVersion")) || bytes.Contains(text, []byte("metadata:")))
		if isManifest && !bytes.Contains(text, []byte("+argocd:skip-file-rendering")) {
			l.Static = append(l.Static, chart.Document{Source: name, Text: string(text)})
		}
		return err
	})
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrInvalid) {
		return fmt.Errorf("the repo has no folder %s", phrase.Printable(l.part.Path))
	}
	return err
}
