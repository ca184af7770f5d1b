// Package artifactapps describes the -artifacts releases that move to git as ordinary apps. Such a release installs the
// raw chart, whose values are a list of whole objects.
package artifactapps

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const suffix = "-artifacts"

// The values of the raw chart: a list of objects, and a list of templates that each render one object.
const (
	resourcesKey = "resources"
	templatesKey = "templates"
)

// TakeBack is the command after which the objects of these apps can move to one file each.
func TakeBack() finding.Advice {
	return finding.Command("kubectl apl rollback --artifacts --push")
}

// Named reports whether an app has the name of an -artifacts release. Where the chart is known, release.Release tells
// more exactly.
func Named(id app.ID) bool { return strings.HasSuffix(id.Release, suffix) }

// Owner returns the app that an -artifacts release is named after. That app need not exist.
func Owner(id app.ID) app.ID {
	return app.ID{Namespace: id.Namespace, Release: strings.TrimSuffix(id.Release, suffix)}
}

// InGit returns the apps with such a name that have a managed file among the files.
//
// These files are the record that the platform's artifacts move as apps. They outlast a disabled app, and a rollback
// removes them. So the record cannot disagree with the repo, and earlier releases can still read all of it.
func InGit(files []string) []app.ID {
	var ids []app.ID
	for _, file := range files {
		place, _ := layout.Parse(file)
		valueFile, isValues := place.(layout.Values)
		if isValues && valueFile.Layer == layout.Managed && Named(valueFile.ID) {
			ids = append(ids, valueFile.ID)
		}
	}
	return ids
}

// Empty reports whether an app is an -artifacts release whose values list no object. The platform installs some of them
// whatever its settings are. Any other app that renders nothing may have lost its templates.
func Empty(id app.ID, tree map[string]any) bool {
	return Named(id) && len(kubefields.Nested[[]any](tree, resourcesKey)) == 0 && len(kubefields.Nested[[]any](tree, templatesKey)) == 0
}

// StaysInline returns why a release with this text of values must not move, or "" if it may. Text that is not valid
// YAML gives "", and so does a template that is not: the secret scan covers both.
func StaysInline(text []byte) string {
	tree, _ := values.DecodeObject("", text)
	objects := slices.Clone(kubefields.Nested[[]any](tree, resourcesKey))
	for _, template := range kubefields.Nested[[]any](tree, templatesKey) {
		source, _ := template.(string)
		object, _ := values.DecodeObject("", []byte(source))
		objects = append(objects, object)
	}
	if slices.ContainsFunc(objects, hasSecretData) {
		return "artifacts with a Secret: its data must stay out of git"
	}
	return ""
}

// hasSecretData reports whether an object is a Secret with data, or a List that holds one.
func hasSecretData(object any) bool {
	switch kubefields.NestedString(object, "kind") {
	case "List":
		return slices.ContainsFunc(kubefields.Nested[[]any](object, "items"), hasSecretData)
	case "Secret":
		return len(kubefields.NestedMap(object, "data")) > 0 || len(kubefields.NestedMap(object, "stringData")) > 0
	}
	return false
}
