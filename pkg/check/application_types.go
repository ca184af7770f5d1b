package check

import (
	"cmp"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Type names, as phrase.Type returns them.
const (
	aMap     = "a map"
	aList    = "a list"
	aText    = "a string"
	aBoolean = "a boolean"
)

// fields maps each key to its expected type: a type name, a nested fields map, or a listOf. The key "*" matches any
// key.
type fields map[string]any

type listOf struct{ item any }

// applicationFields returns the expected types, taken from the CRD, of fields that are checked or often edited.
func applicationFields() fields {
	source := fields{
		"repoURL": aText, "path": aText, "chart": aText, "targetRevision": aText, "ref": aText,
		"helm": fields{
			"releaseName": aText, "valueFiles": listOf{aText}, "ignoreMissingValueFiles": aBoolean,
			"values": aText, "valuesObject": aMap, "parameters": aList, "fileParameters": aList,
		},
	}
	texts := fields{"*": aText}
	return fields{
		"metadata": fields{"namespace": aText, "labels": texts, "annotations": texts, "finalizers": listOf{aText}},
		"spec": fields{
			"project": aText, "destination": texts, "revisionHistoryLimit": "a number", "ignoreDifferences": aList,
			"syncPolicy": fields{"automated": fields{"*": aBoolean}, "syncOptions": listOf{aText}},
			"source":     source, "sources": listOf{source},
		},
	}
}

// wrongTypes appends a finding for each value of the wrong type. The API server would reject the whole Application.
func wrongTypes(out []placed, v, want any, at values.Path) []placed {
	switch inner := want.(type) {
	case fields:
		m, _ := v.(map[string]any)
		for _, key := range values.Keys(m, nil) {
			if field := cmp.Or(inner[key], inner["*"]); field != nil && m[key] != nil { // a null counts as absent
				out = wrongTypes(out, m[key], field, at.Key(key))
			}
		}
		want = aMap
	case listOf:
		list, _ := v.([]any)
		for i, item := range list {
			out = wrongTypes(out, item, inner.item, at.Index(i))
		}
		want = aList
	}
	got, next := phrase.Type(v), "fix the type"
	if got == want || len(out) == maxFaults {
		return out
	}
	if want == aText && got != aMap && got != aList {
		next = "put it in quotes"
	}
	return append(out, errorAt(at, RuleShape, fmt.Sprintf("expected %s, but got %s", want, got), next))
}
