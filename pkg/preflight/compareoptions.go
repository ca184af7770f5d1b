package preflight

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// stallRemedy returns a command that sets ignoreResourceStatusField in argocd-cm and keeps the other compare options.
// If the platform's argocd app manages the options, the command sets a Helm value, because a sync would undo a patch.
func (c *checker) stallRemedy() string {
	const key = "resource.compareoptions"
	current, ownedByApp := "", false
	if own, found := argocd.Find(c.Applications, "argocd-argocd"); found {
		managed, _ := values.DecodeObject("", []byte(kube.NestedString(own.Object(), "spec", "source", "helm", "values")))
		current = kube.NestedString(managed, "configs", "cm", key)
		ownedByApp = current != "" || own.HasSources()
	}
	unread := c.Cluster == nil || c.Cluster.ArgoCD.CompareOptions == "" && len(c.Cluster.ArgoCD.Unknown) > 0
	if !unread {
		current = c.Cluster.ArgoCD.CompareOptions
	}
	options, _ := values.DecodeObject(key, []byte(current)) // Argo CD also ignores options that do not parse
	options = values.Merge(options, map[string]any{"ignoreResourceStatusField": "none"})
	if ownedByApp {
		return "after the move: kubectl apl values argocd/argocd --fetch --write --set-string " + setOptions(options)
	}
	text, _ := values.Marshal(options) // decoded values always encode
	patch := "data: {" + key + ": " + strconv.Quote(strings.TrimSpace(string(text))) + "}"
	command := "kubectl patch configmap argocd-cm -n " + argocd.Namespace + " --type merge -p " + phrase.ShellQuote(patch)
	if unread {
		return "if argocd-cm has no " + key + " yet: " + command
	}
	return command
}

// plainOption matches a well-formed compare option. Other text must not be put into a shell command.
var plainOption = regexp.MustCompile(`^\w+: \w+$`)

// setOptions returns the quoted argument of --set-string. Its value is a YAML flow mapping, which keeps its meaning if
// a report wraps the line.
func setOptions(options map[string]any) string {
	var list []string
	for _, name := range slices.Sorted(maps.Keys(options)) {
		if option := fmt.Sprint(name, ": ", options[name]); plainOption.MatchString(option) {
			list = append(list, option)
		}
	}
	return `"configs.cm.resource\.compareoptions=\{ ` + strings.Join(list, `\, `) + ` }"`
}
