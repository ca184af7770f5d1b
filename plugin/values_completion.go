package plugin

import (
	"context"
	"io"
	"log"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// completePaths completes the paths of the app's values, one segment at a time, and offers nothing after an error. Its
// arguments are a function that formats a path in the flag's syntax, and a suffix for complete paths.
func (o *valuesOptions) completePaths(format func(values.Path) string, end string) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		const directive = cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
		if len(args) != 1 || strings.Contains(word, "=") {
			return nil, directive
		}
		ctx, cancel := context.WithTimeout(cmd.Context(), completionTime)
		defer cancel()
		log.SetOutput(io.Discard) // silence Helm's warnings
		if o.applyInputs() != nil {
			return nil, directive
		}
		quiet := *o
		quiet.streams.ErrOut = io.Discard
		quiet.charts.offline = true
		repo, err := openTree(o.repo.dir)
		if err != nil {
			return nil, directive
		}
		defer repo.Close()
		subject, err := quiet.read(ctx, repo, args[0])
		if err != nil {
			return nil, directive
		}
		leaves, err := subject.Leaves()
		if err != nil {
			return nil, directive
		}
		return pathSteps(leaves, word, format, end), directive
	}
}

// pathSteps returns, for each leaf, the shortest prefix of its path that extends the typed word. The last argument is
// appended to a complete path.
func pathSteps(leaves []values.Leaf, word string, format func(values.Path) string, end string) (out []string) {
	for _, leaf := range leaves {
		for i := range leaf.Path {
			text := format(leaf.Path[:i+1])
			if i == len(leaf.Path)-1 {
				text += end
			} else if next := format(leaf.Path[:i+2]); strings.HasPrefix(next, text+".") {
				text += "."
			}
			if len(text) > len(word) && strings.HasPrefix(text, word) {
				out = append(out, text)
				break
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
