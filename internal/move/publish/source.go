package publish

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleRender  = "artifact-render"
	ruleMissing = "artifact-missing"
)

// Rendered reads the rendered manifests of releases from files named <namespace>-<releaseName>.yaml. A missing file
// becomes a finding of its release. The dir argument is only the folder name to show in findings.
func Rendered(dir string, files fs.FS, releases []release.Release) ([]Source, error) {
	var out []Source
	for _, r := range releases {
		s := newSource(r)
		if s.Note == "" {
			s.Name = path.Join(dir, release.ManagedFile(r.ID))
			if err := s.read(files, release.ManagedFile(r.ID)); err != nil {
				return nil, err
			}
		}
		out = append(out, s)
	}
	return out, nil
}

// newSource returns an empty Source for a release, with a Note if the release is not installed.
func newSource(r release.Release) Source {
	s := Source{Release: r.ID, Name: r.ID.String()}
	if !r.Present() {
		s.Note = "not installed"
	}
	return s
}

func (s *Source) read(files fs.FS, name string) error {
	file, err := files.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		s.fail(ruleMissing, "rendered file not found", "check that --rendered matches this platform")
		return nil
	}
	if err != nil {
		return fmt.Errorf("read the manifests of release %s: %w", s.Release, err)
	}
	defer file.Close() // read-only, so the error does not matter
	if s.Stream, err = artifact.Read(file); err != nil {
		return fmt.Errorf("%s: %w", s.Name, err)
	}
	if Nothing(s.Stream) {
		s.fail(ruleMissing, "the rendered file is empty", "render it again; helm template writes at least an empty line")
	}
	return nil
}

// Nothing reports whether a stream has no documents, not even an empty one. That means the renderer failed: for a
// release without objects, helm template still writes an empty document.
func Nothing(s *artifact.Stream) bool { return len(s.Objects)+len(s.Problems)+s.Empty == 0 }

func (s *Source) fail(rule, message string, next finding.Advice) {
	s.Findings = append(s.Findings, finding.Finding{Rule: rule, Severity: finding.Error, App: s.Release.String(), File: s.Name, Message: message, Next: next})
}

// Managed reads the values that the platform computes. release.Managed implements it.
type Managed interface {
	Read(id app.ID) (data []byte, name string, err error)
}

// Renderer renders releases in process.
type Renderer struct {
	// Charts is the checkout that contains the chart folders.
	Charts  chart.Folder
	Managed Managed
	// KubeVersion is the Kubernetes version to render for. APIVersions are added to Helm's built-in list.
	KubeVersion string
	APIVersions []string
	// Helm is the major version of Helm used for rendering. The default is 3.
	Helm helmversion.Major
	// Engine is as in chart.Rendering.
	Engine helmengine.Options
	// Progress, if not nil, is called before each release is rendered.
	Progress func(what string, done, all int)
}

// Sources renders the releases. A render failure becomes a finding of its release. The only error is ctx.Err().
func (r Renderer) Sources(ctx context.Context, releases []release.Release) ([]Source, error) {
	charts := map[string]*chart.Chart{}
	var out []Source
	for done, of := range releases {
		if r.Progress != nil {
			r.Progress("rendering", done, len(releases))
		}
		s := newSource(of)
		if s.Note == "" {
			r.render(ctx, &s, of, charts)
		}
		if again := newSource(of); s.inputs != "" {
			r.render(ctx, &again, of, charts)
			sameID := func(a, b artifact.Object) bool { return a.ID == b.ID }
			if again.Stream != nil && !slices.EqualFunc(s.Stream.Objects, again.Stream.Objects, sameID) {
				s.fail(ruleRender, "a resource name changes on every render", "give it a fixed name")
			}
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	return out, nil
}

// render renders one release. It omits chart tests, because Argo CD does not apply them.
func (r Renderer) render(ctx context.Context, s *Source, of release.Release, charts map[string]*chart.Chart) {
	folder := chartFolder(of.Chart)
	if folder == "" {
		s.fail(ruleRender, fmt.Sprintf("chart %s is not a local folder", of.Chart),
			"run helm template and pass the result with --rendered")
		return
	}
	loaded := charts[folder]
	if loaded == nil {
		var err error
		if loaded, err = r.Charts.Load(folder); err == nil {
			loaded, err = loaded.For(r.Helm)
		}
		if err != nil {
			s.fail(ruleRender, err.Error(), "point --charts at the platform's chart checkout")
			return
		}
		charts[folder] = loaded
	}
	data, name, err := r.Managed.Read(of.ID)
	if errors.Is(err, fs.ErrNotExist) {
		s.fail(ruleMissing, fmt.Sprintf("managed values file %s not found", name),
			"point --managed at this platform's helmfile write-values output")
		return
	}
	doc, problem := valuesinput.For(r.Helm).Managed(data, name, err)
	if doc == nil {
		s.fail(ruleMissing, strings.TrimPrefix(problem.Place()+": ", ": ")+problem.Message, problem.Next)
		return
	}
	documents, err := loaded.Render(ctx, chart.Rendering{Release: of.ID.Release, Namespace: of.ID.Namespace, Values: doc.Values,
		KubeVersion: r.KubeVersion, APIVersions: r.APIVersions, Engine: r.Engine})
	if err != nil {
		s.fail(ruleRender, err.Error(), "fix the values or the chart")
		return
	}
	if s.inputs, err = r.volatileInputs(folder, doc.Values); err != nil {
		s.fail(ruleRender, err.Error(), "fix the chart")
		return
	}
	var stream bytes.Buffer
	for _, d := range documents {
		if !d.Test {
			fmt.Fprintf(&stream, "---\n# Source: %s\n%s\n", d.Source, r.trimmed(d.Text))
		}
	}
	if s.Stream, err = artifact.Read(&stream); err != nil {
		s.fail(ruleRender, err.Error(), "fix the values or the chart") // not reached: reading a buffer cannot fail
	}
}

// chartFolder converts a helmfile chart reference to a folder of the checkout: ../charts/raw becomes charts/raw. It
// returns "" for a chart from a repository.
func chartFolder(name string) string {
	if !strings.HasPrefix(name, "./") && !strings.HasPrefix(name, "../") {
		return ""
	}
	for strings.HasPrefix(name, "../") || strings.HasPrefix(name, "./") {
		name = strings.TrimPrefix(strings.TrimPrefix(name, "../"), "./")
	}
	return path.Clean(name)
}

// trimmed removes the blank lines that Helm 4 leaves after an object, so that files do not change with the Helm
// version. Blank lines that belong to a block scalar are kept.
func (r Renderer) trimmed(text string) string {
	if !r.Helm.Is4() {
		return text
	}
	short := strings.TrimSpace(text)
	before, err := values.DecodeObject("", []byte(text+"\n"))
	if after, _ := values.DecodeObject("", []byte(short+"\n")); err == nil && values.Equal(before, after) {
		return short
	}
	return text
}
