package render

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxReleaseName is Helm's limit, in characters.
const maxReleaseName = 53

// Release is the input of helm template for one source.
type Release struct {
	// Input has the Values as Helm gets them, so an integer of a parameter is an int64 there.
	helmtemplate.Input
	// Values holds the user-supplied values, and Layers their parts, lowest precedence first.
	Values map[string]any
	Layers []Layer
	// Defaults is the chart's values.yaml. It has no text if the chart has no such file.
	Defaults File
	// Inexact is true if the chart was found without regard to its revision.
	Inexact bool
	// AssumesAPIs is true if APIVersions is a guess, so that the cluster may have more.
	AssumesAPIs bool
	Warnings    []string

	// refusal is the error of Loader.Prepare, or that of the Helm in this version of Argo CD.
	refusal error
}

// Render renders the chart with the given user-supplied values. It first converts the numbers that Helm parameters set to
// int64, as Helm does.
func (r *Release) Render(ctx context.Context, user map[string]any) ([]manifest.Text, error) {
	return r.Input.Render(ctx, WithIntegers(user, r.Layers))
}

// documents renders the chart with its own values, unless the release is refused.
func (r *Release) documents(ctx context.Context, options Options) ([]chart.Document, error) {
	if r.refusal != nil {
		return nil, r.refusal
	}
	rendering := r.Rendering
	rendering.Known = options.Known
	rendering.Engine = options.Engine
	return r.Chart.Render(ctx, rendering)
}

// Release parses the values and loads the chart, once. It returns nil for a source of another tool.
func (s *Source) Release() (*Release, error) { return prepared(s.loadRelease()) }

// prepared returns the results of loading a release, or the error with which Loader.Prepare has refused it.
func prepared(release *Release, err error) (*Release, error) {
	if release != nil && release.refusal != nil {
		return nil, release.refusal
	}
	return release, err
}

func (s *Source) loadRelease() (*Release, error) {
	h, isHelm := s.renderer.(*helmSource)
	if s.Err != nil || !isHelm {
		return nil, s.Err
	}
	return h.choice.release()
}

// helmSource renders a chart.
type helmSource struct {
	files   Chart
	choice  *helmChoice
	loading *loading
}

func (h *helmSource) render(ctx context.Context, options Options) ([]chart.Document, error) {
	documents, err := h.choice.render(ctx, options)
	if err != nil {
		// The chart may have failed only because placeholders stand in for its encrypted value files.
		return nil, h.loading.doubtStandIns(ctx, h.files, err)
	}
	return documents, nil
}

// loadHelm reads the files of a chart and its value files. It reads the value files in other repos even if the chart is
// missing. It also records in s.Declares how likely the source is to declare Applications.
func (s *loading) loadHelm(ctx context.Context) {
	s.IsToolUnknown = s.checkout.Files == nil && s.Chart == "" && s.options.Helm == nil
	if s.options.Helm == nil {
		s.options.Helm = &helmOptions{}
	}
	options := s.options.Helm
	for i, p := range options.Parameters {
		options.Parameters[i].Value = s.substitute(p.Value)
	}
	s.ValueFileEntries = options.ValueFiles
	s.IgnoresMissingValueFiles = options.IgnoreMissingValueFiles
	s.ValueFiles = s.readValueFiles(ctx)
	s.replaceEncrypted()
	s.parameterFiles = s.readParameterFiles(ctx)
	if !s.IsToolUnknown {
		s.fail(s.checkHelmOptions())
	}
	if s.asksForHelm4() && s.loader.IsHelmAssumed {
		s.warnOfHelm4("helm.version asks for Helm 4")
	}
	s.Charts = append(s.Charts, s.chartInput())
	s.valueParsers = append(s.valueParsers, func() error {
		_, _, err := s.layers(s.loader.Helm)
		return err
	})

	found := s.searchHelmWords(options)
	if s.checkout.Files != nil {
		files := s.checkout.Chart()
		if files.PassOver != nil {
			files.PassOver(s.unusedFiles(files))
		}
		if s.loader.MayDeclare == nil || s.loader.MayDeclare(s.app) {
			found = found.with(s.loader.summaryOf(files).Words)
		}
		s.renderer = &helmSource{files, s.chooseHelmFor(files), s}
	}
	s.Declares = found.likelihood()
}

// searchHelmWords searches the values of a Helm source for signs of an Application, such as "kind: Application".
func (s *loading) searchHelmWords(options *helmOptions) words {
	found := wordsOf(fmt.Appendf(nil, "%s %s %v", options.Values, options.ValuesObject, options.Parameters))
	found.Declaration = found.Declaration || path.Base(s.Chart) == appsChart // That chart exists to declare Applications.
	for _, file := range s.ValueFiles {
		found = found.with(wordsOf(file.Text))
	}
	for _, file := range s.parameterFiles {
		found = found.with(wordsOf(file.Text))
	}
	return found
}

func (s *loading) releaseName() string { return cmp.Or(s.options.Helm.ReleaseName, s.app.Name()) }

func (s *loading) checkHelmOptions() error {
	switch name, version := s.releaseName(), s.options.Helm.Version; {
	case version == "v4" && !s.loader.ArgoCD.Has(argoversion.HelmVersion4):
		return finding.WithNext(fmt.Errorf("%s.helm.version must be v3 in Argo CD %s", s.At, s.loader.ArgoCD),
			"remove it, or name a newer Argo CD with --argocd-version")
	case !slices.Contains([]string{"", "v3", "v4"}, version):
		return finding.WithNext(fmt.Errorf("%s.helm.version must be v3, or v4 since Argo CD 3.5", s.At), "remove it")
	case strings.Contains(name, "{{"):
		return Unsupported("a template in helm.releaseName is not supported")
	case len(name) > maxReleaseName || len(validation.IsDNS1123Subdomain(name)) > 0:
		return finding.WithNext(fmt.Errorf("the release name %q is not a DNS name of at most %d characters, so Helm refuses it", name, maxReleaseName),
			"set helm.releaseName")
	}
	return nil
}

func (s *loading) chooseHelmFor(files Chart) *helmChoice {
	return s.newHelmChoice(files, func(major helmversion.Major) (*Release, error) { return s.newRelease(files, major) })
}

// newRelease loads the chart and merges the values of the source, as a version of Helm does.
func (s *loading) newRelease(files Chart, major helmversion.Major) (*Release, error) {
	loaded, warning, err := loadFor(files, major)
	if err != nil {
		return nil, err
	}
	release := &Release{Chart: loaded, Inexact: files.Inexact, Warnings: []string{warning}}
	release.Layers, release.Values, err = s.layers(major)
	if err != nil {
		return nil, err
	}
	release.Defaults.Name = s.file(DefaultsFile)
	release.Defaults.Text, _ = fs.ReadFile(files.Files, release.Defaults.Name) // A chart need not have it.
	release.Rendering = s.rendering(WithIntegers(release.Values, release.Layers))
	release.Warnings = append(release.Warnings, s.prepare(files, release))
	return release, nil
}

// loadFor loads a chart for a version of Helm.
func loadFor(files Chart, major helmversion.Major) (loaded *chart.Chart, warning string, err error) {
	loaded, warning, err = files.Load()
	if err != nil {
		return loaded, warning, err
	}
	loaded, err = loaded.For(major)
	return loaded, warning, err
}

// rendering returns the flags of helm template.
func (s *loading) rendering(user map[string]any) chart.Rendering {
	options := s.options.Helm
	defaults := chart.Rendering{
		Release: s.releaseName(), Namespace: s.app.DestinationNamespace(), Values: user,
		KubeVersion: s.loader.KubeVersion, APIVersions: s.loader.APIVersions,
	}
	return WithOptions(defaults, argocd.HelmOptions{
		Namespace: options.Namespace, KubeVersion: options.KubeVersion, APIVersions: options.APIVersions,
		SkipCRDs: options.SkipCRDs, SkipSchemaValidation: options.SkipSchemaValidation,
	})
}

// WithOptions applies the Helm options of a source to a render. They win over the destination's namespace and the
// cluster's capabilities.
func WithOptions(rendering chart.Rendering, options argocd.HelmOptions) chart.Rendering {
	rendering.Namespace = cmp.Or(options.Namespace, rendering.Namespace)
	if options.KubeVersion != "" {
		rendering.KubeVersion = argocd.KubeVersion("", options.KubeVersion)
	}
	if len(options.APIVersions) > 0 {
		rendering.APIVersions = options.APIVersions
	}
	rendering.SkipCRDs = options.SkipCRDs
	rendering.SkipSchema = options.SkipSchemaValidation
	return rendering
}
