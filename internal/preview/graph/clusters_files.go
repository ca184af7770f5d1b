package graph

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// SetOfUnknownReaders returns the name of a set above the pair whose apps for unknown clusters would read a file too, or "".
// Only a file whose path has something of a cluster, such as its name, belongs to that cluster alone.
func (p *Pair) SetOfUnknownReaders(file string) string {
	for owner := p.Owner; owner != nil; owner = owner.Owner {
		if owner.After.AssumesClusters() && !owner.After.takesPathFromCluster(file) {
			return owner.Name()
		}
	}
	return ""
}

// takesPathFromCluster reports whether a path has the name of one of a set's clusters, or a label or an annotation that the
// set uses. It does not if the set spells out that part of the path.
func (n *Node) takesPathFromCluster(file string) bool {
	actions := strings.Join(placeholder.FindAllString(n.spec(), -1), " ")
	words := []string{argocd.InClusterName}
	for _, cluster := range n.Clusters[n.Side] {
		words = append(words, cluster.Name)
		for _, metadata := range []map[string]string{cluster.Labels, cluster.Annotations} {
			for key, value := range metadata {
				if strings.Contains(actions, key) {
					words = append(words, value)
				}
			}
		}
	}
	fixed := asWords(placeholder.ReplaceAllString(phrase.JSON(templatePaths(n.Tree)), " "))
	return slices.ContainsFunc(words, func(text string) bool {
		return strings.Contains(asWords(file), asWords(text)) && !strings.Contains(fixed, asWords(text))
	})
}

// templatePaths returns the folders and the value files of a set's template.
func templatePaths(set object) (paths []any) {
	for _, s := range templateSources(set) {
		paths = append(paths, kube.NestedString(s, "path"), kube.Nested[[]any](s, "helm", "valueFiles"))
	}
	return paths
}

var separators = regexp.MustCompile(`[^a-z0-9]+`)

// asWords returns a text in lower case, with a space around each word. So a name also matches its normalized form.
func asWords(text string) string {
	return " " + strings.TrimSpace(separators.ReplaceAllString(strings.ToLower(text), " ")) + " "
}
