package preflight

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// stallRemedy returns a command that sets ignoreResourceStatusField in argocd-cm and keeps the other compare options.
// If the platform's argocd app manages the options, the command sets a Helm value, because a sync would undo a patch.
func (c *checker) stallRemedy() finding.Advice {
	const key = argocd.CompareOptionsKey
	current := ""
	owner := argocd.CompareOptionsOwner(c.Applications)
	if owner != nil {
		current = argocd.InlineCompareOptions(owner)
	}
	unread := c.Cluster == nil || c.Cluster.ArgoCD.CompareOptions == "" && len(c.Cluster.ArgoCD.Unknown) > 0
	if !unread {
		current = c.Cluster.ArgoCD.CompareOptions
	}
	options := argocd.WithStatus(current)
	if owner != nil {
		return "after the move: " + finding.Command("kubectl apl values argocd/argocd --fetch --push --set-string "+setOptions(options))
	}
	patch := "data: {" + key + ": " + strconv.Quote(argocd.CompareOptionsText(options)) + "}"
	command := finding.Command("kubectl patch configmap argocd-cm -n", argocd.Namespace, "--type", "merge", "-p", patch)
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
