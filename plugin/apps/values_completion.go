package apps

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// intoLists returns path unchanged. It is the cut function of completePaths for flags whose path may lead into a list.
func intoLists(path treediff.Path) treediff.Path { return path }

// keysOnly returns the part of path before its first list item. For example, a.env[0].name becomes a.env.
func keysOnly(path treediff.Path) treediff.Path { return path[:len(itempath.Key(path))] }

// listsOnly returns the path of the innermost list that path leads into. For example, a[0].env[1].name becomes
// a[0].env. It returns nil if path has no list item.
func listsOnly(path treediff.Path) treediff.Path {
	for i, step := range slices.Backward(path) {
		if step.Item != nil || step.IsIndex {
			return path[:i]
		}
	}
	return nil
}

// helmName formats path for --set. It uses Helm's syntax, unless path selects a list item by a field, as in
// env[name=A], which Helm's syntax cannot express.
func helmName(path treediff.Path) string {
	plain, err := itempath.Resolve(nil, path) // Without values to search, this fails for a selector such as [name=A].
	if err != nil {
		return itempath.String(path)
	}
	return plain.Name()
}

// completePaths returns the shell completion for a flag that takes a values path. It completes one segment at a time.
//   - format writes a path in the flag's syntax.
//   - suffix follows a complete path, like the "=" of --set.
//   - cut shortens a path to the part that the flag accepts.
func (o *repoOptions) completePaths(format func(treediff.Path) string, suffix string, cut func(treediff.Path) treediff.Path) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		const directive = cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
		isInBrackets := strings.LastIndex(word, "[") > strings.LastIndex(word, "]")
		_, _, hasEquals := itempath.Cut(word)
		isPastPath := hasEquals && !isInBrackets // the user is typing the VALUE of PATH=VALUE
		if len(args) == 0 || isPastPath {
			return nil, directive
		}
		paths, err := o.valuePaths(cmd.Context(), args[0])
		if err != nil {
			return nil, directive
		}
		takesValue := suffix != ""
		var offered []treediff.Path
		for _, path := range paths {
			cutPath := cut(path)
			offered = append(offered, cutPath)
			beforeFirstItem := keysOnly(path) // a.env for a.env[0].name
			leadsIntoList := len(cutPath) > len(beforeFirstItem)
			if leadsIntoList && takesValue { // A list can be set whole too.
				offered = append(offered, beforeFirstItem)
			}
		}
		return pathSteps(offered, word, format, suffix), directive
	}
}

// valuePaths returns the paths of an app's values.
func (o *repoOptions) valuePaths(ctx context.Context, name string) ([]treediff.Path, error) {
	repo, err := o.openForCompletion(ctx)
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	return appedit.ValuePaths(ctx, repo, name)
}

// pathSteps completes the typed word up to the end of the next path segment. For example, the path image.tag completes
// "im" to "image.". A complete path gets the given suffix. The result is sorted and has no duplicates.
func pathSteps(paths []treediff.Path, word string, format func(treediff.Path) string, suffix string) (out []string) {
	for _, path := range paths {
		for i := range path {
			text := format(path[:i+1])
			if i == len(path)-1 {
				text += suffix
			} else if next := format(path[:i+2]); strings.HasPrefix(next, text+".") {
				text += "." // A key follows. A list item, as in env[0], would get no dot.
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
