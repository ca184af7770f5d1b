// Package render turns the sources of an Application into objects, as the repo server of Argo CD does. It has one
// renderer for each tool.
//
// Load reads all files that a source needs, and parses few of them. So a caller learns what an app reads by watching
// its Repos, and pays for Helm only when it calls Render. The files are untrusted, and no error quotes a value.
package render

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Repos gives access to the repos and charts that Applications name.
type Repos interface {
	// Source returns the files around a source: its git repo, or its chart's archive.
	Source(ctx context.Context, source chart.Source) (Checkout, error)
	// Repo returns the git repo of a source whose files are only referred to.
	Repo(ctx context.Context, url, revision string) (Checkout, error)
	// BuildOptions returns the options with which Argo CD runs Kustomize.
	BuildOptions() kustomize.Flags
	// Download returns a file that a kustomization names by its URL.
	Download(ctx context.Context, url string) ([]byte, error)
}

// Checkout is a repo or an archive at one revision.
type Checkout struct {
	Files fs.FS
	// Dir is the folder of the source in Files.
	Dir string
	// Revision is the commit or the chart's version, or a placeholder if that is not known.
	Revision string
	// IsSameCommit reports whether another revision of the git repo names this commit, and whether that is known. It may be nil.
	IsSameCommit func(revision string) (isSame, isKnown bool)
	// Chart returns the chart in Dir, without loading it. Calling it counts as reading all the chart's files, until Chart.PassOver.
	Chart func() Chart
}

// Chart is a chart that has not been loaded yet.
type Chart struct {
	// Key is equal for charts with the same files.
	Key string
	// Digest identifies a package in all runs, and is a valid file name. It is "" for any other chart.
	Digest string
	// Files holds the Folders of the chart and of its file:// dependencies.
	Files   fs.FS
	Folders []string
	// Inexact is true if the chart was found without regard to its revision.
	Inexact bool
	// Load also returns a warning about a substitute or a cached result, or "".
	Load func() (loaded *chart.Chart, warning string, err error)
	// PassOver says that the source uses some files of the chart only if it opens them itself. It is nil unless what is read is recorded.
	PassOver func(files map[string]bool)
	// Dependency returns a dependency from a repository, which can only be searched. It may be nil.
	Dependency func(chart.Source) (Chart, error)
}

// Loader loads the sources of Applications. It is safe for concurrent use, and must not be copied.
type Loader struct {
	ArgoCD      argoversion.Version
	Helm        helmversion.Major
	KubeVersion string
	APIVersions []string
	// IsHelmAssumed is true if Helm is 4 only by default. A chart that it cannot render is then rendered with Helm 3.
	IsHelmAssumed bool
	// Namespace is the namespace that Argo CD runs in. If it is empty, the loader decides by the files that it finds.
	Namespace string
	// Kustomize and Jsonnet may be nil, and a source that needs one is then not supported.
	Kustomize KustomizeBuilder
	Jsonnet   JsonnetEvaluator
	// Kustomizations may be shared with other loaders. If it is nil, a kustomization is parsed for each source.
	Kustomizations *kustomize.Parsed
	// Values parses the value files. It may be shared too, or nil.
	Values *values.Parser
	// Assume lets a plugin's source be rendered by the tool of its folder, and an encrypted file with placeholders.
	Assume bool
	// MayDeclare reports whether the chart of an app is to be searched for Applications, which reads all its files. If it is
	// nil, all are.
	MayDeclare func(*argocd.Application) bool
	// CacheDir is the chart cache, in which the summaries of packages are kept. It may be "".
	CacheDir string
	// Prepare may be nil. It can refuse the input of a chart, or change it and return a warning.
	Prepare func(*chart.Chart, chart.Rendering) (chart.Rendering, string, error)

	summaries    concurrent.Cache[string, summary]      // by the key of a chart
	packages     concurrent.Cache[string, summary]      // by a digest
	chartTexts   concurrent.Cache[string, [][]byte]     // what Mentions searches of each chart
	chartFiles   concurrent.Cache[string, chartFiles]   // by the key of a chart
	mentioned    concurrent.Cache[chartQuery, bool]     // by the key of a chart and a word
	newFunctions concurrent.Cache[string, bool]         // by the key of a chart, whether it mentions a function of Helm 4
	definitions  concurrent.Cache[string, dryrun.Kinds] // by the key of a chart that has to be loaded for them
}

// Source is a source of an Application, with the files that it reads.
type Source struct {
	argocd.Source
	// Err is set if the files already show that the source cannot be rendered.
	Err error
	// Tool is the tool that renders the source, such as ToolHelm. A source whose files are not available counts as a chart.
	Tool string
	// IsToolUnknown is true if it may be any folder for that reason.
	IsToolUnknown bool
	// Options identifies the settings of the source, after override files and variables are applied.
	Options string
	// Overrides and ValueFiles hold the override files and the value files, in the order in which they apply.
	Overrides, ValueFiles []File
	// ValueFileEntries is helm.valueFiles after the override files, and IgnoresMissingValueFiles is
	// helm.ignoreMissingValueFiles.
	ValueFileEntries         []string
	IgnoresMissingValueFiles bool
	// MissingValueFiles holds the entries that are skipped for that reason.
	MissingValueFiles []string
	// Charts holds the charts that the source renders.
	Charts []*ChartInput
	// Folders holds the folders whose manifests the source applies, and Manifests the files that it takes from them.
	Folders   []string
	Manifests []File
	// Skipped holds the YAML, JSON and Jsonnet files of those folders that directory.include or directory.exclude leaves out.
	Skipped []string
	// HasJsonnet is true if those folders also have Jsonnet files, whose objects are not among the Manifests.
	HasJsonnet bool
	// TakesArguments is true if one of those files is a function.
	TakesArguments bool
	// ExternalVariables holds the names that those files pass to std.extVar as literals, sorted.
	ExternalVariables []string
	// Parts holds the resources and patches that a kustomization takes from the repo of the source.
	Parts []File
	// HasRemoteBase is true if it takes others from elsewhere.
	HasRemoteBase bool
	// SecretData holds what the generators of its Secrets read.
	SecretData []SecretEntry
	// BuildOptions holds the flags of kustomize build that the source needs, such as --enable-helm. It is empty if the
	// flags of Argo CD are known.
	BuildOptions []string
	// ReadsAnything is true if the source can read more files than Load did, as a plugin can.
	ReadsAnything bool
	// PluginRuns is the tool that the plugin of the source is assumed to run, or "".
	PluginRuns string
	// Encrypted holds the files whose values are not the real ones.
	Encrypted []EncryptedFile
	// Declares is how likely it is that Applications or ApplicationSets are among the objects.
	Declares Likelihood

	renderer renderer
	warnings *versionWarnings
	// choices has an item for each chart of the source that is available.
	choices []*helmChoice
	// valueParsers holds a function for each chart of the source, which parses the values that need no file of that chart.
	valueParsers []func() error
}

// File is a file of a repo, in UTF-8.
type File struct {
	Name string
	Text []byte
}

// renderer renders a source of one tool, from files that it has read before.
type renderer interface {
	render(ctx context.Context, options Options) ([]chart.Document, error)
}

// Options holds what differs between the renders of one source.
type Options struct {
	// Known holds documents of an earlier render, whose syntax is not checked again.
	Known []chart.Document
	// Engine applies to each chart of the source.
	Engine helmengine.Options
	// Rewrite changes each file that is generated for Kustomize, such as the output of a chart. It may be nil.
	Rewrite func([]byte) []byte
	// OmitsCRDs builds a kustomization without the CRDs of its manifests and charts. The build fails if a patch needs one of them.
	OmitsCRDs bool
}

// Render returns the documents of the source. An error that wraps neither ErrUnsupported nor ErrUnavailable means that
// Argo CD fails too.
func (s *Source) Render(ctx context.Context, options Options) ([]chart.Document, error) {
	if s.Err != nil {
		return nil, s.orInvalidValues(s.Err)
	}
	documents, err := s.renderer.render(ctx, options)
	return documents, s.orInvalidValues(s.inPlugin(err))
}

// orInvalidValues replaces the error for an unavailable chart by that of values with which no chart renders.
func (s *Source) orInvalidValues(err error) error {
	if !errors.Is(err, ErrUnavailable) {
		return err
	}
	for _, parse := range s.valueParsers {
		if invalid := parse(); failsInArgoCD(invalid) {
			return s.inPlugin(invalid)
		}
	}
	return err
}

// Sources returns the sources of an Application that render objects, in Argo CD's order. It returns an error if Argo CD
// refuses the whole spec.
func Sources(a *argocd.Application) ([]argocd.Source, error) {
	sources, err := AllSources(a)
	if err != nil {
		return nil, err
	}
	if err := checkSpec(a, sources); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(sources, func(s argocd.Source) bool { return !s.Renders() }), nil
}

// AllSources also returns the sources that only lend their files. With a source hydrator, Argo CD renders the dry source
// alone, and syncs the result.
func AllSources(a *argocd.Application) ([]argocd.Source, error) {
	hydrator := kubefields.NestedMap(a.Object(), "spec", "sourceHydrator")
	if hydrator == nil {
		sources, _, err := a.Sources()
		return sources, err
	}
	dry := maps.Clone(a.Object())
	dry["spec"] = map[string]any{"source": hydrator["drySource"]}
	plain, err := argocd.New(dry)
	if err != nil {
		return nil, err
	}
	sources, _, err := plain.Sources()
	for i := range sources {
		sources[i].At = "spec.sourceHydrator.drySource"
	}
	return sources, err
}

// Load reads the files of one of the Sources of an Application. The namespace is that of the Application itself, which
// its manifest may leave out.
func (l *Loader) Load(ctx context.Context, repos Repos, a *argocd.Application, namespace string, source argocd.Source) *Source {
	s := &loading{Source: &Source{Source: source, warnings: &versionWarnings{}}, loader: l, repos: repos, app: a, namespace: namespace}
	s.load(ctx)
	return s.Source
}

// The errors for a source that Argo CD may well render, although this package cannot.
var (
	ErrUnsupported = errors.New("not supported")
	ErrPlugin      = fmt.Errorf("%w: it needs a plugin", ErrUnsupported)
	// ErrUnavailable is the error of Repos for what is not on this machine.
	ErrUnavailable = errors.New("not available")
)

// failsInArgoCD reports whether an error of a source is one that Argo CD has too. The error may be nil.
func failsInArgoCD(err error) bool {
	return err != nil && !errors.Is(err, ErrUnsupported) && !errors.Is(err, ErrUnavailable)
}

// refusalError is one of those errors, in words that name the feature.
type refusalError struct {
	kind    error
	message string
}

func (e refusalError) Error() string { return e.message }
func (e refusalError) Unwrap() error { return e.kind }

// Unsupported returns an error that wraps ErrUnsupported, and has only the given text.
func Unsupported(format string, args ...any) error {
	return refusalError{ErrUnsupported, fmt.Sprintf(format, args...)}
}
