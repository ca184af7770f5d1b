// Package resourcefilter tells which kinds Argo CD leaves out of every app, by resource.exclusions and resource.inclusions
// of argocd-cm. It follows util/settings/resources_filter.go.
package resourcefilter

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"github.com/gobwas/glob"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const (
	exclusionsKey = "resource.exclusions"
	inclusionsKey = "resource.inclusions"
)

// Filter is the setting of one Argo CD.
type Filter struct {
	Exclusions, Inclusions []Rule `json:",omitempty"`
}

// Rule names kinds. An empty list matches everything.
type Rule struct {
	APIGroups, Kinds, Clusters []string `json:",omitempty"`
}

// Default returns the setting in the manifests and the chart of Argo CD 3.
func Default() Filter {
	rule := func(groups, kinds string) Rule {
		return Rule{APIGroups: strings.Split(groups, ","), Kinds: strings.Split(kinds, ",")}
	}
	return Filter{Exclusions: []Rule{
		rule(",discovery.k8s.io", "Endpoints,EndpointSlice"),
		rule("authentication.k8s.io,authorization.k8s.io",
			"SelfSubjectReview,TokenReview,LocalSubjectAccessReview,SelfSubjectAccessReview,SelfSubjectRulesReview,SubjectAccessReview"),
		rule("certificates.k8s.io", "CertificateSigningRequest"),
		rule("cert-manager.io", "CertificateRequest"),
		rule("cilium.io", "CiliumIdentity,CiliumEndpoint,CiliumEndpointSlice"),
		rule("kyverno.io,reports.kyverno.io,wgpolicyk8s.io", "PolicyReport,ClusterPolicyReport,EphemeralReport,ClusterEphemeralReport,"+
			"AdmissionReport,ClusterAdmissionReport,BackgroundScanReport,ClusterBackgroundScanReport,UpdateRequest"),
	}}
}

// Parse reads the two settings with a function that returns an entry of argocd-cm. It reports false if one is no list,
// as in a template.
func Parse(entry func(key string) string) (_ Filter, ok bool) {
	exclusions, hasExclusions := parseRules(entry(exclusionsKey))
	inclusions, hasInclusions := parseRules(entry(inclusionsKey))
	return Filter{Exclusions: exclusions, Inclusions: inclusions}, hasExclusions && hasInclusions
}

func parseRules(text string) (rules []Rule, ok bool) {
	tree, err := values.DecodeObject("", []byte("rules:\n "+strings.ReplaceAll(text, "\n", "\n ")))
	items, isList := tree["rules"].([]any)
	for _, item := range items {
		rules = append(rules, Rule{
			APIGroups: kubefields.NestedStrings(item, "apiGroups"), Kinds: kubefields.NestedStrings(item, "kinds"), Clusters: kubefields.NestedStrings(item, "clusters"),
		})
	}
	return rules, err == nil && (isList || tree["rules"] == nil)
}

// FindAll returns the settings in the YAML files among some files. It passes over those that cannot be read.
func FindAll(files []string, read func(name string) ([]byte, error)) (found []Filter) {
	for _, name := range files {
		if ext := path.Ext(name); ext == ".yaml" || ext == ".yml" {
			text, _ := read(name)
			found = append(found, find(text)...)
		}
	}
	return found
}

// find returns the settings in a YAML file, such as argocd-cm, a patch for it, or the values of Argo CD's chart.
func find(text []byte) (found []Filter) {
	if !bytes.Contains(text, []byte(exclusionsKey)) && !bytes.Contains(text, []byte(inclusionsKey)) {
		return nil
	}
	var search func(tree map[string]any)
	search = func(tree map[string]any) {
		_, hasExclusions := tree[exclusionsKey]
		_, hasInclusions := tree[inclusionsKey]
		if f, ok := Parse(func(key string) string { return kubefields.NestedString(tree, key) }); ok && (hasExclusions || hasInclusions) {
			found = append(found, f)
		}
		for _, value := range tree {
			if inner, isMap := value.(map[string]any); isMap {
				search(inner)
			}
		}
	}
	for _, document := range yamltext.Split(string(text)) {
		tree, _ := values.DecodeObject("", []byte(document)) // A template has no settings that can be read.
		search(tree)
	}
	return found
}

// IsBuiltIn reports whether every Argo CD excludes a kind, whatever its settings.
func IsBuiltIn(group, kind string) bool {
	return slices.Contains([]string{"events.k8s.io", "metrics.k8s.io"}, group) || slices.Contains([]string{"/Event", "coordination.k8s.io/Lease"}, group+"/"+kind)
}

// Excludes reports whether the setting excludes a kind on the cluster with a URL. If the URL is not known, pass "". A rule
// for some clusters then excludes nothing.
func (f Filter) Excludes(group, kind, server string) bool {
	coversKind := func(r Rule) bool {
		hasKind := len(r.Kinds) == 0 || slices.Contains(r.Kinds, "*") || slices.Contains(r.Kinds, kind)
		return hasKind && matches(r.APIGroups, group)
	}
	coversCluster := func(r Rule) bool { return matches(r.Clusters, server) }
	if slices.ContainsFunc(f.Exclusions, func(r Rule) bool { return coversKind(r) && coversCluster(r) }) {
		return true
	}
	isIncluded := slices.ContainsFunc(f.Inclusions, func(r Rule) bool { return coversKind(r) && (server == "" || coversCluster(r)) })
	return !isIncluded && slices.ContainsFunc(f.Inclusions, coversCluster)
}

func matches(patterns []string, text string) bool {
	return len(patterns) == 0 || slices.ContainsFunc(patterns, func(pattern string) bool {
		compiled, err := glob.Compile(pattern)
		return err == nil && compiled.Match(text)
	})
}
