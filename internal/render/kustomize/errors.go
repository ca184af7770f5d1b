package kustomize

import (
	"bytes"
	"errors"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

const buildFails = "kustomize build fails"

// harmless matches the parts of the library's errors that name only files, objects and fields. The rest can quote
// patches, the literals of a Secret, or whole objects.
var harmless = regexp.MustCompile(strings.NewReplacer("NAME", `[\w.:/\[\]-]+`).Replace(strings.Join([]string{
	`may not add resource with an already registered id: NAME`,
	`no matches for Id NAME`,
	`no resource matches strategic merge patch "NAME"`,
	`multiple matches for Id NAME`,
	`failed to find unique target for patch NAME`,
	`namespace transformation produces ID conflict`,
	`(?:id resid\.ResId\{[\w.:/", {}-]*\}|the (?:Secret|ConfigMap) NAME) (?:does not exist; cannot merge or replace|exists; can not use behavior: '\w*', behavior must be merge or replace)`,
	`resource with name NAME does not match a config with the following GVK`,
	`(?:add|remove|replace|move|copy) operation does not apply: doc is missing (?:path|key|from path): "?NAME"?`,
	`testing value NAME failed`,
	`[uU]nable to remove nonexistent key: NAME`,
	`unable to parse SM or JSON patch`,
	`must specify a target for JSON patch`,
	`must specify one of patch and path`,
	`patch and path can't be set at the same time`,
	`Multiple Strategic-Merge Patches in one .patches. entry is not allowed`,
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
}, "|")))

// printedID matches the Go value with which the library names the object of a generator.
var printedID = regexp.MustCompile(`id resid\.ResId\{.* Kind:"(?P<kind>[^"]*)".* Name:"(?P<name>[^"]*)", Namespace:"[^"]*"\}`)

// fileInError matches the file that the library was reading. It also tries each folder as a file first.
var fileInError = regexp.MustCompile(`(?:accumulating|merging) resources from '\./([^'\n]+\.(?:ya?ml|json))'`)

// WithoutValues returns an error of the library without the values that it quotes from the inputs of the build.
// A common error is reduced to its harmless part. Any other error is masked.
func WithoutValues(err error, inputs ...[]byte) error {
	text := strings.ReplaceAll(err.Error(), `\"`, `"`) // The error of a component is quoted.
	file := ""
	if m := fileInError.FindStringSubmatch(text); m != nil {
		file = m[1]
	}
	cause := strings.TrimRight(harmless.FindString(text), ":")
	if cause == "" {
		cause = masked(err, inputs)
	}
	cause = printedID.ReplaceAllString(cause, "the $kind $name")
	return errors.New(phrase.Join(": ", buildFails, phrase.Printable(file), cause))
}

// IsUncommon reports whether the message of a failed build has an error other than the common ones.
func IsUncommon(message string) bool {
	return strings.HasPrefix(message, buildFails) && !harmless.MatchString(message)
}

var (
	// loading matches what the library adds to an error for each file and folder on the way to the cause.
	loading = regexp.MustCompile(`accumulating (?:resources|components): |accumulation err='|accumulateDirectory: "|` +
		`(?:accumulating|merging) resources from '[^'\n]*': (?:file does not exist': )?|recursed \w+ \w+ path '[^'\n]*': |` +
		`': must build at directory.*`)
	// quotedInput matches the rest of an error from where the library prints an object, a patch, a list of literals or a value.
	// The group holds the text before that.
	quotedInput = regexp.MustCompile(`(?s)(?:(literal source |for value |utf8 bytes : |not a string: |unexpected key |content summary: |Op=|Patch=)|` +
		` \[|map\[|[{\x60\n]|\\n).*`)
)

// masked returns the text of an error without secrets. A detector alone would not do, because a password can be an ordinary
// word. So the text ends where the library starts to print an input, and each remaining value of the inputs is masked.
func masked(err error, inputs [][]byte) string {
	cause := err
	for errors.Unwrap(cause) != nil {
		cause = errors.Unwrap(cause)
	}
	// The context and the cause are cut separately, so that a patch in the context does not take the cause with it.
	context, endsInCause := strings.CutSuffix(err.Error(), ": "+cause.Error())
	parts := []string{err.Error()}
	if endsInCause && !errors.Is(cause, fs.ErrNotExist) { // The library fails in that way when it tries a file as a folder.
		parts = []string{context + ": ", cause.Error()}
	}
	for i, part := range parts {
		part = strings.TrimSuffix(loading.ReplaceAllString(part, ""), ": ")
		parts[i] = quotedInput.ReplaceAllString(part, "${1} "+urlmask.Mask)
	}
	text := phrase.Join(": ", parts...)
	var quoted []string
	for word := range mask.Words(text) {
		if slices.ContainsFunc(inputs, func(input []byte) bool { return bytes.Contains(input, []byte(word)) }) {
			quoted = append(quoted, word)
		}
	}
	return phrase.Printable(mask.WholeMessage(secret.New(), mask.NewContents(quoted).HideInLibraryError(text)))
}
