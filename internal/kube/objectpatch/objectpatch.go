// Package objectpatch reads the patches of kubectl patch, and applies them with the libraries that kubectl patch --local uses.
// A patch and its object can have secrets, so no error quotes a value.
package objectpatch

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kubejson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// MaxSize limits a patch, and what its operations copy, in bytes.
const MaxSize = 1 << 20

// The types of a patch, as --type names them.
const (
	Strategic = "strategic"
	Merge     = "merge"
	JSON      = "json"
)

// Types returns the values of --type, the default first.
func Types() []string { return []string{Strategic, Merge, JSON} }

// Patch is a parsed patch.
type Patch struct {
	patchType string
	// text is the patch as JSON.
	text []byte
	// fields is nil for a JSON patch, and operations for any other.
	fields     map[string]any
	operations jsonpatch.Patch
}

// Parse reads a patch in JSON or YAML. The name is that of its file or flag.
func Parse(name, patchType string, text []byte) (Patch, error) {
	if !slices.Contains(Types(), patchType) {
		return Patch{}, fmt.Errorf("--type must be one of %s", strings.Join(Types(), ", "))
	}
	asJSON, err := toJSON(name, text)
	if err != nil {
		return Patch{}, err
	}
	p := Patch{patchType: patchType, text: asJSON}
	isList := bytes.HasPrefix(asJSON, []byte("["))
	switch {
	case patchType == JSON:
		p.operations, err = jsonpatch.DecodePatch(asJSON)
		if err != nil || !isList || slices.ContainsFunc(p.operations, isInvalid) {
			return Patch{}, fmt.Errorf(`%s: --type json takes a list of operations, as in [{"op":"replace","path":"/spec/replicas","value":3}]`, name)
		}
	case isList:
		return Patch{}, fmt.Errorf("%s: the patch is a list; add --type json for a list of operations", name)
	case kubejson.Unmarshal(asJSON, &p.fields) != nil || p.fields == nil:
		return Patch{}, fmt.Errorf(`%s: expected the fields to change, as in {"spec":{"minReadySeconds":10}}`, name)
	}
	return p, nil
}

// toJSON converts the one YAML document of a text.
func toJSON(name string, text []byte) ([]byte, error) {
	if len(text) > MaxSize {
		return nil, fmt.Errorf("%s: the patch is larger than %d MiB; change fewer fields at once", name, MaxSize>>20)
	}
	text = yamltext.AsUTF8(text)
	if json.Valid(text) {
		return bytes.TrimSpace(text), nil
	}
	var documents [][]byte
	linesAbove := 0
	for _, part := range yamltext.Split(string(text)) {
		asJSON, err := yaml.YAMLToJSONStrict([]byte(strings.Repeat("\n", linesAbove) + part))
		if err != nil {
			return nil, syntaxError(name, err)
		}
		if string(asJSON) != "null" {
			documents = append(documents, asJSON)
		}
		linesAbove += strings.Count(part, "\n") + 1
	}
	if len(documents) != 1 {
		return nil, fmt.Errorf("%s: found %d YAML documents; pass one patch", name, len(documents))
	}
	return documents[0], nil
}

// lineInError matches the line in an error of the YAML library, whose other words can quote a value.
var lineInError = regexp.MustCompile(`line (\d+):`)

func syntaxError(name string, err error) error {
	if line := lineInError.FindStringSubmatch(err.Error()); line != nil {
		name += ":" + line[1]
	}
	return fmt.Errorf("%s: the patch is not valid JSON or YAML, or has a key twice; check its quotes, brackets and indentation", name)
}

// Contains reports whether a text stands in the patch.
func (p Patch) Contains(text string) bool { return bytes.Contains(p.text, []byte(text)) }

// Digest is the same for two patches with the same text.
func (p Patch) Digest() [sha256.Size]byte { return sha256.Sum256(p.text) }

// HasOperations reports whether the patch is a list of operations. Only those can move or copy a value, or rename a list item.
func (p Patch) HasOperations() bool { return p.patchType == JSON }

// LeavesOrderOpen reports whether the library, and not the patch, decides where the items of a merged list stand.
func (p Patch) LeavesOrderOpen() bool {
	return p.patchType == Strategic && !p.Contains("$setElementOrder/")
}

// Apply returns a patched copy of an object.
func (p Patch) Apply(object map[string]any) (map[string]any, error) {
	original, err := json.Marshal(object)
	if err != nil {
		return nil, errors.New("the object has a value that JSON cannot represent")
	}
	var patched []byte
	switch p.patchType {
	case JSON:
		patched, err = applyOperations(p.operations, original)
	case Merge:
		patched, err = jsonpatch.MergePatch(original, p.text)
	default:
		return p.applyStrategic(object, original)
	}
	return decodeResult(patched, err)
}

// applyStrategic applies a strategic merge patch to an object, which original has as JSON. Only built-in kinds say how their
// lists merge. Any other kind takes the patch only if a merge patch means the same.
func (p Patch) applyStrategic(object map[string]any, original []byte) (map[string]any, error) {
	kind := kubefields.NestedString(object, "kind")
	typed, _ := apitypes.New(schema.FromAPIVersionAndKind(kubefields.NestedString(object, "apiVersion"), kind), 0)
	if typed != nil {
		return decodeResult(mergeStrategically(original, p.text, typed))
	}
	if at := needsStrategy(nil, p.fields, object); at != nil {
		const format = "a %s has no strategic merge for %s; add --type merge to replace all of it, or use --type json to change one item"
		return nil, fmt.Errorf(format, kind, at)
	}
	return decodeResult(jsonpatch.MergePatch(original, p.text))
}

// mergeStrategically calls the library, which panics if the merge key of an item is a map or a list.
func mergeStrategically(original, patch []byte, typed any) (patched []byte, err error) {
	defer func() {
		if recover() != nil {
			err = errors.New("a list item has a map or a list in place of its name")
		}
	}()
	return strategicpatch.StrategicMergePatch(original, patch, typed)
}

// needsStrategy returns the path of a directive in a patch, or of a list that would replace items of the object. It returns nil
// if there is none.
func needsStrategy(at values.Path, patch, object map[string]any) values.Path {
	for _, key := range values.Keys(patch, nil) {
		_, isList := patch[key].([]any)
		items, _ := object[key].([]any)
		if directive.MatchString(key) || (isList && len(items) > 0) {
			return at.Key(key)
		}
		if below := needsStrategy(at.Key(key), kubefields.NestedMap(patch, key), kubefields.NestedMap(object, key)); below != nil {
			return below
		}
	}
	return nil
}

var (
	directive = regexp.MustCompile(`^\$(patch$|retainKeys$|setElementOrder/|deleteFromPrimitiveList/)`)
	// quotedValues matches the maps and lists in an error of a library, and the value of an unknown $patch.
	quotedValues = regexp.MustCompile(`(?s)(unknown patch type: ).*|(?:map)?\[.*\]`)
)

// decodeResult takes the results of a library that has applied a patch.
func decodeResult(patched []byte, err error) (object map[string]any, _ error) {
	if err != nil {
		return nil, fmt.Errorf("the patch does not apply: %s; compare it with the object", quotedValues.ReplaceAllString(err.Error(), "${1}…"))
	}
	if kubejson.Unmarshal(patched, &object) != nil {
		return nil, errors.New("the patch replaces the whole object; name a field")
	}
	return object, nil
}
