package kustomize

import (
	"errors"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const seeDetails = "run kustomize build for details"

// harmless matches the parts of the library's errors that name only files, objects and fields. The rest can quote
// patches, the literals of a Secret, or whole objects.
var harmless = regexp.MustCompile(strings.NewReplacer("NAME", `[\w.:/\[\]-]+`).Replace(strings.Join([]string{
	`may not add resource with an already registered id: NAME`,
	`no matches for Id NAME`,
	`no resource matches strategic merge patch "NAME"`,
	`multiple matches for Id NAME`,
	`failed to find unique target for patch NAME`,
	`namespace transformation produces ID conflict`,
	`does not exist; cannot merge or replace`,
	`exists; behavior must be merge or replace`,
	`resource with name NAME does not match a config with the following GVK`,
	`(?:add|remove|replace|move|copy) operation does not apply: doc is missing (?:path|key|from path): "?NAME"?`,
	`testing value NAME failed`,
	`[uU]nable to remove nonexistent key: NAME`,
	`unable to parse SM or JSON patch`,
	`must specify a target for JSON patch`,
	`must specify one of patch and path`,
	`patch and path can't be set at the same time`,
	`Multiple Strategic-Merge Patches in one .patches. entry is not allowed`,
	`illegally repeats the key`,
	`invalid literal source`,
	`nothing selected by NAME`,
	`multiple matches for selector NAME`,
	"fieldPath `[^`\n]*` is missing for replacement source NAME",
	`unable to find (?:or create )?field "[^"\n]*" in replacement target`,
	`var '[^\n]*' cannot be mapped to a field`,
	`missing (?:metadata\.name|kind|Resource metadata)`,
	`MalformedYAMLError: yaml: line \d+`,
	`mapping key "NAME" already defined`,
	`expected kind (?:!= )?'Component'`,
	`cycle detected`,
	`unable to load builtin NAME`,
	`wrong node kind`,
}, "|")))

// fileInError matches the file that the library was reading. It also tries each folder as a file first.
var fileInError = regexp.MustCompile(`(?:accumulating|merging) resources from '\./([^'\n]+\.(?:ya?ml|json))'`)

// WithoutValues reduces an error of the library to what cannot quote a value.
func WithoutValues(err error) error {
	text := strings.ReplaceAll(err.Error(), `\"`, `"`) // The error of a component is quoted.
	file := ""
	if m := fileInError.FindStringSubmatch(text); m != nil {
		file = m[1]
	}
	cause := strings.TrimRight(harmless.FindString(text), ":")
	return errors.New(phrase.Join(": ", "kustomize build fails", phrase.Printable(file), cause) + "; " + seeDetails)
}
