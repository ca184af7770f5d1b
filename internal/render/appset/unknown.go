package appset

import (
	"context"
	"maps"
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// These words take the place of the parameters that git does not show. Each is valid in a name.
const (
	// UnknownCluster is the name of a cluster, which no other cluster has.
	UnknownCluster = "unknown-cluster"
	// UnknownValue is any other parameter, such as a label or the number of a pull request.
	UnknownValue = "unknown-value"
)

// unknownServer is the address of the unknown cluster. It is a URL, because a chart's schema can demand one.
const unknownServer = "https://" + UnknownCluster

// UnknownPart matches those words.
var UnknownPart = regexp.MustCompile(UnknownCluster + "|" + UnknownValue)

// These names mark parameters. No real parameter can have them.
const (
	// ranNoGenerator is for those of a generator that could not run.
	ranNoGenerator = "(unknown)"
	// mayBeMerged is for those of an unknown cluster with a result of a merge that may be meant for it.
	mayBeMerged = "(merged)"
)

// GenerateUnknown returns the Applications that a set generates if each cluster generator finds one cluster that git does not
// show, and each generator that cannot run here has one result. They are the trees of manifests, and need not be valid. Where
// the template cannot be expanded, each of its actions becomes UnknownValue.
//
// Another cluster can take the other branch of a condition, or get the values of a merge. Its Application is added if it has other paths.
func GenerateUnknown(ctx context.Context, version argoversion.Version, set map[string]any, files Files) []map[string]any {
	var apps []object
	hasPaths := map[string]bool{}
	for i, variant := range append([]object{set}, withEachBranch(set)...) {
		first, merged := generateUnknown(ctx, version, variant, files)
		for j, app := range slices.Concat(first, merged) {
			paths := phrase.JSON(pathsOf(kubefields.NestedMap(app, "spec")))
			if isOfFirstCluster := i == 0 && j < len(first); isOfFirstCluster || !hasPaths[paths] {
				apps = append(apps, app)
			}
			hasPaths[paths] = true
		}
	}
	return apps
}

// generateUnknown returns the Applications of one unknown cluster, and those that it has if the later generators of a merge name it.
func generateUnknown(ctx context.Context, version argoversion.Version, set object, files Files) (apps, merged []object) {
	g := newGeneration(ctx, version, set, files, nil)
	defer g.timer.Stop()
	g.assumesUnknown = true
	for _, item := range kubefields.Nested[[]any](g.spec, "generators") {
		template := g.templateFor(item)
		list, _ := g.parameters(item, nil, 0) // A generator that fails has one unknown result.
		for _, params := range list {
			a, err := g.application(template, g.withUnknown(params), kubefields.NestedString(set, "metadata", "namespace"))
			switch isMerged := params[mayBeMerged] != nil; {
			case err == nil && isMerged:
				merged = append(merged, withClusterName(a.Object()))
			case err == nil:
				apps = append(apps, withClusterName(a.Object()))
			case !isMerged:
				apps = append(apps, withoutActions(template))
			}
		}
	}
	return apps, merged
}

// withClusterName gives the unknown cluster one name in each destination, whether the set has used its name or its address.
func withClusterName(app object) object {
	if kubefields.NestedString(app, "spec", "destination", "server") != unknownServer {
		return app
	}
	return values.Merge(app, object{"spec": object{"destination": object{"server": UnknownCluster}}})
}

var (
	// clusterMetadata matches the use of a label or an annotation in a set as JSON, with or without the function index.
	clusterMetadata = regexp.MustCompile(`metadata\.(labels|annotations)(?:\.|\)? +\\")([\w./-]+)`)
	// variableKey matches the key that a set takes from a variable, which can hold the labels or the annotations. The first group
	// is the default value that the set gives it, if any.
	variableKey = regexp.MustCompile(`(default +\S+ +\()?index +\$\w+ +\\"([\w./-]+)`)
	// parameterName matches the name of a parameter without goTemplate, and fieldName one with it.
	parameterName = regexp.MustCompile(`\{\{\s*(\w[\w./-]*)\s*\}\}`)
	fieldName     = regexp.MustCompile(`\{\{-?\s*\.(\w+)`)
)

// unknownCluster returns the parameters of a cluster that a selector matches, and that has all labels which the set uses.
func (g *generation) unknownCluster(selector metav1.LabelSelector) object {
	metadata := map[string]map[string]string{"labels": {}, "annotations": {}}
	for _, use := range clusterMetadata.FindAllStringSubmatch(phrase.JSON(g.spec), -1) {
		metadata[use[1]][use[2]] = UnknownValue
	}
	for _, use := range variableKey.FindAllStringSubmatch(phrase.JSON(g.spec), -1) {
		if hasDefault := use[1] != ""; !hasDefault {
			metadata["labels"][use[2]] = UnknownValue
			metadata["annotations"][use[2]] = UnknownValue
		}
	}
	maps.Copy(metadata["labels"], selector.MatchLabels)
	return g.clusterParameters(argocd.Cluster{
		Name: UnknownCluster, Server: unknownServer, Project: UnknownValue, Labels: metadata["labels"], Annotations: metadata["annotations"],
	})
}

// withUnknown gives the result of a generator that could not run each parameter that the set uses.
func (g *generation) withUnknown(params object) object {
	if params[ranNoGenerator] == nil {
		return params
	}
	name := parameterName
	if g.goTemplate {
		name = fieldName
	}
	all := object{}
	for _, use := range name.FindAllStringSubmatch(phrase.JSON(g.spec), -1) {
		all[use[1]] = UnknownValue
	}
	maps.Copy(all, params)
	return all
}

// withoutActions returns the Application of a template, with UnknownValue in place of each action.
func withoutActions(template object) object {
	replaced := values.Rewrite(template, func(_ values.Path, value any) (any, bool) {
		if text, isText := value.(string); isText {
			return placeholder.ReplaceAllString(text, UnknownValue), true
		}
		return value, true
	})
	return values.Merge(kubefields.NestedMap(replaced), object{"apiVersion": argocd.APIVersion, "kind": argocd.Kind})
}
