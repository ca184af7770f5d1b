package argocd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ErrSource reports that an Application does not have exactly one Helm source.
var ErrSource = errors.New("no single Helm source")

// Source is one source of an Application: spec.source, or an entry of spec.sources.
type Source struct {
	// At is the path of the source, such as spec.source or spec.sources[1].
	At string
	// RepoURL may contain credentials. Use RedactURL to display it.
	RepoURL string
	// Path is the chart's folder in a git repo. Chart is its name in a Helm repository. A source uses one or the other.
	Path, Chart    string
	TargetRevision string
	// Ref is the name by which other sources read value files from this one.
	Ref string

	tree, helm map[string]any
}

// ChartSource returns the source of the Application's chart. Exactly one source must render objects, and it must use
// Helm. Otherwise, or if the Application uses a sourceHydrator, the error wraps ErrSource.
func (a *Application) ChartSource() (Source, error) {
	source, reason := a.chartSource()
	if reason != nil {
		return Source{}, fmt.Errorf("%w: %s", ErrSource, reason.Message)
	}
	return source, nil
}

// chartSource is like ChartSource, but returns the error as a finding.
func (a *Application) chartSource() (Source, *finding.Finding) {
	refuse := func(path, message string, next finding.Advice) (Source, *finding.Finding) {
		f := a.finding(finding.Error, RuleSource, path, message, next)
		return Source{}, &f
	}
	if a.spec()["sourceHydrator"] != nil {
		return refuse("spec.sourceHydrator", "spec.sourceHydrator is not supported",
			"turn the source hydrator off for this Application")
	}
	sources, _, err := a.sources()
	if err != nil {
		return refuse("spec", err.Error(), "fix the Application")
	}
	rendering := slices.DeleteFunc(slices.Clone(sources), func(s Source) bool { return !s.renders() })
	switch len(rendering) {
	case 0:
		return refuse("spec.source", "the Application has no chart source", "add a chart source, or exclude the app")
	case 1:
	default:
		return refuse("spec.sources", fmt.Sprintf("%d sources render resources; only one chart source can be migrated", len(rendering)),
			"keep one chart source in this Application")
	}
	s := rendering[0]
	if other := s.otherTool(); other != "" {
		return refuse(s.At+"."+other, fmt.Sprintf("the source is of type %s, not Helm", other), "exclude the app in "+layout.ConfigFile)
	}
	if s.Chart == "" && s.Path == "" && !s.oci() {
		return refuse(s.At, "the source has no chart or path", "fix the Application")
	}
	if found := a.detectedType(s); found != "" && found != "Helm" {
		return refuse(s.At, fmt.Sprintf("Argo CD detects the source as type %s; migrating would switch it to Helm", found),
			"exclude the app in "+layout.ConfigFile)
	}
	return s, nil
}

// detectedType returns the type that Argo CD detected from the files of a source without Helm options. A kustomization
// or a matching plugin takes precedence over a chart in the same folder. It returns "" if the source has Helm options
// or the status has no type.
func (a *Application) detectedType(s Source) string {
	if !zero(any(s.helm)) {
		return ""
	}
	status := child(a.object, "status")
	types, _ := status["sourceTypes"].([]any)
	if s.At == "spec.source" {
		return text(status, "sourceType")
	}
	for i := range types {
		if s.At == fmt.Sprintf("spec.sources[%d]", i) {
			found, _ := types[i].(string)
			return found
		}
	}
	return ""
}

// sources implements the exported Sources method, following Argo CD's GetSources.
func (a *Application) sources() (list []Source, dead bool, err error) {
	many, _, err := field[[]any](a.spec(), "sources")
	if err != nil {
		return nil, false, fmt.Errorf("spec.%w", err)
	}
	one, single, err := field[map[string]any](a.spec(), "source")
	if err != nil {
		return nil, false, fmt.Errorf("spec.%w", err)
	}
	if len(many) == 0 {
		if !single {
			return nil, false, nil
		}
		s, err := newSource("spec.source", one)
		s.Ref = "" // Argo CD ignores the ref of a single source
		return []Source{s}, false, err
	}
	for i, entry := range many {
		at := fmt.Sprintf("spec.sources[%d]", i)
		tree, ok := entry.(map[string]any)
		if !ok {
			return nil, false, fmt.Errorf("%s is %s, expected a map", at, typeName(entry))
		}
		s, err := newSource(at, tree)
		if err != nil {
			return nil, false, err
		}
		list = append(list, s)
	}
	return list, single, nil
}

func newSource(at string, tree map[string]any) (Source, error) {
	s := Source{At: at, tree: tree}
	for _, f := range []struct {
		key  string
		into *string
	}{
		{"repoURL", &s.RepoURL},
		{"path", &s.Path},
		{"chart", &s.Chart},
		{"targetRevision", &s.TargetRevision},
		{"ref", &s.Ref},
	} {
		value, _, err := field[string](tree, f.key)
		if err != nil {
			return Source{}, fmt.Errorf("%s.%w", at, err)
		}
		*f.into = value
	}
	helm, _, err := field[map[string]any](tree, "helm")
	if err != nil {
		return Source{}, fmt.Errorf("%s.%w", at, err)
	}
	s.helm = helm
	return s, nil
}

// renders implements the exported Renders method, following Argo CD's repo server.
func (s Source) renders() bool {
	return s.Ref == "" || s.Chart != "" || s.Path != "" || s.oci()
}

func (s Source) oci() bool { return strings.HasPrefix(s.RepoURL, "oci://") }

// otherTool implements OtherTool. Argo CD removes an empty kustomize or directory field, but an empty plugin field
// requests plugin discovery.
func (s Source) otherTool() string {
	switch {
	case !zero(s.tree["kustomize"]):
		return "kustomize"
	case !zero(s.tree["directory"]):
		return "directory"
	case s.tree["plugin"] != nil:
		return "plugin"
	}
	return ""
}

// readsOurFiles reports whether the source reads exactly the app's managed and custom files, in that order.
func (a *Application) readsOurFiles(s Source) bool {
	id, err := a.ID()
	if err != nil {
		return false
	}
	files, _, err := field[[]any](s.helm, "valueFiles")
	if err != nil || s.At == "spec.source" {
		return false // $values requires spec.sources
	}
	return slices.Equal(files, toList(layout.ValueFiles(id)))
}

// valuesRef returns the source that $values refers to. It returns false if that source is not unique, or if it renders
// objects.
func (a *Application) valuesRef() (Source, bool) {
	sources, _, err := a.sources()
	if err != nil {
		return Source{}, false
	}
	var found []Source
	for _, s := range sources {
		if s.Ref == layout.ValuesRef {
			found = append(found, s)
		}
	}
	if len(found) != 1 || found[0].renders() {
		return Source{}, false
	}
	return found[0], true
}

func toList(items []string) []any {
	out := make([]any, len(items))
	for i := range items {
		out[i] = items[i]
	}
	return out
}

// HelmOptions holds the options of a Helm source, other than values, that affect rendering.
type HelmOptions struct {
	// Namespace, KubeVersion and APIVersions, if not empty, override the destination namespace and the cluster's
	// capabilities.
	Namespace, KubeVersion                    string
	APIVersions                               []string
	SkipCRDs, SkipTests, SkipSchemaValidation bool
}

// HelmOptions returns the source's Helm options. It skips fields of the wrong type, which the API server rejects.
func (s Source) HelmOptions() HelmOptions {
	out := HelmOptions{Namespace: text(s.helm, "namespace"), KubeVersion: text(s.helm, "kubeVersion")}
	out.SkipCRDs, _, _ = field[bool](s.helm, "skipCrds")
	out.SkipTests, _, _ = field[bool](s.helm, "skipTests")
	out.SkipSchemaValidation, _, _ = field[bool](s.helm, "skipSchemaValidation")
	versions, _, _ := field[[]any](s.helm, "apiVersions")
	for _, v := range versions {
		if version, ok := v.(string); ok {
			out.APIVersions = append(out.APIVersions, version)
		}
	}
	return out
}
