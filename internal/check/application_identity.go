package check

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Binds reports whether this package's rules apply to an Application. They apply to a platform app's Application, even
// if its label or namespace is wrong and only other clues, such as its value files, identify it. They do not apply to
// team, gitops or unrelated Applications.
func Binds(a *argocd.Application) bool {
	files := valueFileApps(a)
	ours := func(id app.ID) bool { return id.Name() == a.Name() && !app.IsTeam(id.Namespace) }
	class, _ := a.Class()
	switch {
	case class == argocd.Platform, slices.ContainsFunc(files, ours):
		return true
	case class != argocd.Other, app.IsTeam(a.DestinationNamespace()):
		return false
	}
	// The namespace or the label is wrong. A correct label, or the value files, can still identify a platform app.
	return a.Label(argocd.OwnerLabel) == argocd.LabelManaged || len(files) > 0 || readsCustom(a)
}

// valueFileApps returns the distinct apps whose value files the Application lists. It ignores the $ref prefix, which
// may be wrong.
func valueFileApps(a *argocd.Application) []app.ID {
	var out []app.ID
	for _, entry := range valueFileEntries(a) {
		_, file, _ := strings.Cut(entry, "/")
		place, _ := layout.Parse(path.Clean(file))
		if v, ok := place.(layout.Values); ok && !slices.Contains(out, v.ID) && len(out) < maxFaults {
			out = append(out, v.ID)
		}
	}
	return out
}

// readsCustom reports whether the Application lists a values.custom.yaml in any folder.
func readsCustom(a *argocd.Application) bool {
	name := path.Base(layout.CustomFile(app.ID{}))
	return slices.ContainsFunc(valueFileEntries(a), func(entry string) bool { return path.Base(entry) == name })
}

func valueFileEntries(a *argocd.Application) []string {
	var out []string
	for _, helm := range helmOptions(a) {
		out = append(out, kubefields.NestedStrings(helm, "valueFiles")...)
	}
	return out
}

// helmOptions returns the Helm options of all sources, including sources that Argo CD ignores or cannot read.
func helmOptions(a *argocd.Application) []map[string]any {
	spec, _ := a.Object()["spec"].(map[string]any)
	list, _ := spec["sources"].([]any)
	var out []map[string]any
	for _, v := range append(slices.Clone(list), spec["source"]) {
		source, _ := v.(map[string]any)
		if helm, ok := source["helm"].(map[string]any); ok {
			out = append(out, helm)
		}
	}
	return out
}

// intendedApp returns the app that an Application is meant for. It compares three clues: the name, the destination
// namespace with the release name, and the value files. A clue that contradicts the others is assumed to be the
// mistake. In contrast, Application.ID returns the app that Argo CD actually deploys.
func intendedApp(a *argocd.Application) (id app.ID, known bool) {
	own, err := a.ID()
	if err == nil && own.Name() == a.Name() {
		return own, true
	}
	files := valueFileApps(a)
	if i := slices.IndexFunc(files, func(id app.ID) bool { return id.Name() == a.Name() }); i >= 0 {
		return files[i], true
	}
	if named := releaseName(a) != ""; (err != nil || !named) && len(files) == 1 {
		return files[0], true
	} else if !named { // Argo CD would use the Application's name as the release name
		release, ok := strings.CutPrefix(a.Name(), a.DestinationNamespace()+"-")
		if id := (app.ID{Namespace: a.DestinationNamespace(), Release: release}); ok && id.Validate() == nil {
			return id, true
		}
	}
	return own, err == nil
}

// releaseName returns the first helm.releaseName of any source, or "".
func releaseName(a *argocd.Application) string {
	for _, helm := range helmOptions(a) {
		if name, _ := helm["releaseName"].(string); name != "" {
			return name
		}
	}
	return ""
}

func (s *subject) namespace() []placed {
	if s.Namespace() == argocd.Namespace {
		return nil
	}
	return shape(values.PathOf("metadata", "namespace"), fmt.Sprintf("the Application is not in namespace %s", argocd.Namespace),
		"set namespace: "+argocd.Namespace)
}

// identity checks that the name, the destination namespace and the release name all match the intended app.
func (s *subject) identity() []placed {
	atNamespace := values.PathOf("spec", "destination", "namespace")
	own, err := s.ID()
	switch {
	case !s.known && app.ID{Namespace: s.DestinationNamespace(), Release: "x"}.Validate() != nil:
		return shape(atNamespace, "missing or invalid destination namespace", "set the app's namespace")
	case !s.known:
		return shape(s.releaseAt(), "invalid Helm release name", "set the app's release name")
	case s.DestinationNamespace() != s.id.Namespace:
		return shape(atNamespace, fmt.Sprintf("destination namespace %q does not match app %s", s.DestinationNamespace(), s.id),
			finding.Prose("set namespace: "+s.id.Namespace))
	case s.chart < 0 || s.sources[s.chart].Helm() == nil: // other rules report a missing chart or helm field
	case releaseName(s.Application) == "":
		return shape(s.releaseAt(), fmt.Sprintf("releaseName is missing, so Argo CD deploys release %s instead of %s", s.Name(), s.id.Release),
			finding.Prose("set releaseName: "+s.id.Release))
	case err != nil || own.Release != s.id.Release:
		return shape(s.releaseAt(), fmt.Sprintf("release name %q does not match app %s", s.Release(), s.id),
			finding.Prose("set releaseName: "+s.id.Release))
	case s.Name() != s.id.Name():
		return shape(values.PathOf("metadata", "name"), fmt.Sprintf("the Application of %s must be named %s", s.id, s.id.Name()),
			finding.Prose("set name: "+s.id.Name()+"; if the old name is live, retire it first: Argo CD creates a new Application"))
	}
	return nil
}

func (s *subject) releaseAt() values.Path { return s.at(s.chart).Key("helm").Key("releaseName") }

// at returns the path of source i, or of spec.sources if i is -1.
func (s *subject) at(i int) values.Path {
	switch {
	case s.inline:
		return inlineSource()
	case i < 0:
		return values.PathOf("spec", "sources")
	}
	return values.PathOf("spec", "sources").Index(i)
}

func inlineSource() values.Path { return values.PathOf("spec", "source") }
