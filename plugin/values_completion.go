package plugin

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
)

// intoLists offers every path.
func intoLists(path merge.Path) merge.Path { return path }

// keysOnly cuts a path before its first item.
func keysOnly(path merge.Path) merge.Path { return path[:len(itempath.Key(path))] }

// listsOnly cuts a path before its last item, and returns nil if it has none.
func listsOnly(path merge.Path) merge.Path {
	for i, step := range slices.Backward(path) {
		if step.Item != nil || step.IsIndex {
			return path[:i]
		}
	}
	return nil
}

// helmName formats a path for --set, which takes Helm's syntax unless the path names an item by its identity.
func helmName(path merge.Path) string {
	plain, err := itempath.Resolve(nil, path)
	if err != nil {
		return itempath.String(path)
	}
	return plain.Name()
}

// completePaths completes the paths of the app's values, one segment at a time, and offers nothing after an error. Its
// arguments format a path in the flag's syntax, end a complete path, and cut a path to what the flag takes.
func (o *valuesOptions) completePaths(format func(merge.Path) string, end string, cut func(merge.Path) merge.Path) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		const directive = cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
		isInBrackets := strings.LastIndex(word, "[") > strings.LastIndex(word, "]")
		_, _, hasEquals := itempath.Cut(word)
		typesValue := hasEquals && !isInBrackets
		if len(args) == 0 || typesValue {
			return nil, directive
		}
		paths, err := o.valuePaths(cmd.Context(), args[0])
		if err != nil {
			return nil, directive
		}
		var offered []merge.Path
		for _, path := range paths {
			offered = append(offered, cut(path))
			key := keysOnly(path)
			leadsIntoList := len(cut(path)) > len(key)
			if leadsIntoList && end != "" { // A list can be set whole too.
				offered = append(offered, key)
			}
		}
		return pathSteps(offered, word, format, end), directive
	}
}

// valuePaths returns the paths of an app's values, within the time that a completion has.
func (o *valuesOptions) valuePaths(ctx context.Context, name string) ([]merge.Path, error) {
	ctx, cancel := context.WithTimeout(ctx, completionTime)
	defer cancel()
	repo, err := o.openForCompletion()
	if err != nil {
		return nil, err
	}
	defer repo.Tree.Close()
	return overrides.ValuePaths(ctx, repo, name)
}

// pathSteps returns, for each path, its shortest prefix that extends the typed word. The last argument is appended to a
// complete path.
func pathSteps(paths []merge.Path, word string, format func(merge.Path) string, end string) (out []string) {
	for _, path := range paths {
		for i := range path {
			text := format(path[:i+1])
			if i == len(path)-1 {
				text += end
			} else if next := format(path[:i+2]); strings.HasPrefix(next, text+".") {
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
