package apicheck

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxErrors bounds the errors that are described for one object, since each one searches it.
const maxErrors = 100

// describeAll turns the errors of an invalid object into problems at the fields of its manifest.
func describeAll(errs field.ErrorList, manifest map[string]any) []dryrun.Problem {
	var exact, inexact []dryrun.Problem
	for _, err := range errs[:min(len(errs), maxErrors)] {
		message := reason(err, manifest)
		paths, found := fieldsOf(err, manifest)
		if err.Type == field.ErrorTypeRequired && !found {
			_, rest := resolve(err.Field, manifest)
			message = strings.TrimPrefix(rest, ".") + ": " + message
		}
		for _, at := range paths {
			problem := dryrun.Problem{At: at, Message: message}
			if found {
				exact = append(exact, problem)
			} else {
				inexact = append(inexact, problem)
			}
		}
	}
	// A default that is copied from an invalid field, such as targetPort from port, is the same mistake.
	inexact = slices.DeleteFunc(inexact, func(p dryrun.Problem) bool {
		return slices.ContainsFunc(exact, func(e dryrun.Problem) bool {
			return e.Message == p.Message && len(e.At) > len(p.At) && slices.Equal(e.At[:len(p.At)], p.At)
		})
	})
	return unique(append(exact, inexact...))
}

// aboveLimit matches the error for a request that exceeds its limit. Only its detail names the resource.
var aboveLimit = regexp.MustCompile(`^must be (?:less than or )?equal to (\S+) limit`)

// fieldsOf returns the fields of the manifest that an error is about. It reports false if it has found only a parent.
func fieldsOf(err *field.Error, manifest map[string]any) ([]values.Path, bool) {
	path := err.Field
	if match := aboveLimit.FindStringSubmatch(err.Detail); match != nil {
		path += "[" + match[1] + "]"
	}
	// The path of a claim's size lacks "requests".
	path = strings.Replace(path, ".resources[storage]", ".resources.requests[storage]", 1)
	at, rest := resolve(path, manifest)
	if err.Type == field.ErrorTypeRequired {
		missing := slices.Concat(at, missingSteps(rest))
		if rest == "" || typeHas(manifest, missing) {
			return []values.Path{missing}, true
		}
		return []values.Path{at}, false
	}
	// The error for a label, for example, names all labels, and has the key or the value at fault.
	bad, isString := badValue(err).(string)
	if isString && bad != "" && err.Type != field.ErrorTypeTypeInvalid {
		parent, _ := values.Lookup(manifest, at)
		found := findString(parent, at, bad)
		if len(found) > 0 {
			return found[:min(len(found), maxErrors)], true
		}
	}
	return []values.Path{at}, rest == ""
}

// resolve follows a path of the API server as far as the manifest has it, and returns the rest. Such a path cannot be
// parsed alone, since its keys may contain dots.
func resolve(path string, manifest map[string]any) (values.Path, string) {
	var at values.Path
	var node any = manifest
	rest := strings.TrimPrefix(path, "<nil>")
	for rest != "" {
		steps, child, after := descend(node, rest)
		if steps == nil {
			break
		}
		at = slices.Concat(at, steps)
		node = child
		rest = after
	}
	return at, rest
}

var (
	indexStep = regexp.MustCompile(`^\[(\d+)\]`)
	keyStep   = regexp.MustCompile(`\[[^\]]*\]|[^.\[]+`)
)

// descend takes the next step of a path. It returns no steps if the node lacks the field.
func descend(node any, path string) (values.Path, any, string) {
	if list, ok := node.([]any); ok {
		match := indexStep.FindStringSubmatch(path)
		if match == nil {
			return nil, nil, path
		}
		i, err := strconv.Atoi(match[1])
		if err != nil || i >= len(list) {
			return nil, nil, path
		}
		return values.Path{}.Index(i), list[i], path[len(match[0]):]
	}
	m, _ := node.(map[string]any)
	key, rest, found := longestKey(m, path)
	if found {
		return values.Path{}.Key(key), m[key], rest
	}
	// The paths of a pod template's labels and annotations lack "metadata".
	metadata, _ := m["metadata"].(map[string]any)
	key, rest, found = longestKey(metadata, path)
	if found && (key == "labels" || key == "annotations") {
		return values.Path{}.Key("metadata").Key(key), metadata[key], rest
	}
	return nil, nil, path
}

// longestKey returns the longest key of a map that a path starts with, as .key or [key].
func longestKey(m map[string]any, path string) (key, rest string, found bool) {
	name := strings.TrimPrefix(path, ".")
	for end := len(name); end >= 0; end-- {
		if end < len(name) && name[end] != '.' && name[end] != '[' {
			continue
		}
		key = name[:end]
		if strings.HasPrefix(key, "[") && strings.HasSuffix(key, "]") {
			key = key[1 : len(key)-1]
		}
		if _, has := m[key]; has {
			return key, name[end:], true
		}
	}
	return "", path, false
}

// missingSteps parses the part of a path that the manifest lacks.
func missingSteps(rest string) values.Path {
	var at values.Path
	for _, step := range keyStep.FindAllString(rest, -1) {
		at = at.Key(strings.Trim(step, "[]"))
	}
	return at
}

// typeHas reports whether the kind of a manifest can have a field. Some paths of the API server skip a list, or name a
// field that only its internal types have.
func typeHas(manifest map[string]any, at values.Path) bool {
	typed, err := scheme.Scheme.New((&unstructured.Unstructured{Object: manifest}).GroupVersionKind())
	if err != nil {
		return true
	}
	var tree any
	for _, step := range slices.Backward(at) {
		if step.IsIndex {
			tree = []any{tree}
		} else {
			tree = map[string]any{step.Key: tree}
		}
	}
	return len(apitypes.Decode(kubefields.NestedMap(tree), typed)) == 0
}

// findString returns the fields at or below a node that have the text as their value or their key.
func findString(node any, at values.Path, text string) []values.Path {
	var found []values.Path
	switch n := node.(type) {
	case string:
		if n == text {
			return []values.Path{at}
		}
	case []any:
		for i, item := range n {
			found = append(found, findString(item, at.Index(i), text)...)
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(n)) {
			if key == text {
				found = append(found, at.Key(key))
			} else {
				found = append(found, findString(n[key], at.Key(key), text)...)
			}
		}
	}
	return found
}
