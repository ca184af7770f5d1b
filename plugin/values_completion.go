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

// intoLists returns path unchanged. It is the cut function of completePaths for flags whose path may lead into a list.
func intoLists(path merge.Path) merge.Path { return path }

// keysOnly returns the part of path before its first list item. For example, a.env[0].name becomes a.env.
func keysOnly(path merge.Path) merge.Path { return path[:len(itempath.Key(path))] }

// listsOnly returns the path of the innermost list that path leads into. For example, a[0].env[1].name becomes
// a[0].env. It returns nil if path has no list item.
func listsOnly(path merge.Path) merge.Path {
	for i, step := range slices.Backward(path) {
		if step.Item != nil || step.IsIndex {
			return path[:i]
		}
	}
	return nil
}

// helmName formats path for --set. It uses Helm's syntax, unless path selects a list item by a field, as in
// env[name=A], which Helm's syntax cannot express.
func helmName(path merge.Path) string {
	plain, err := itempath.Resolve(nil, path)
	if err != nil {
		return itempath.String(path)
	}
	return plain.Name()
}

// completePaths returns the shell completion for a flag that takes a path in the values of the app. It completes one
// segment at a time, and offers nothing after an error. format writes a path in the syntax of the flag. end, such as
// "=", is appended to a complete path. cut shortens a path to the part that the flag accepts.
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

// pathSteps returns the completions of word, sorted and without duplicates. For each path, that is the shortest run of
// whole segments that extends word: the path image.tag gives "image." for the word "im". format writes a path as text,
// and end is appended to a complete path.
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
