package secrets

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

const token = "Zq9plain2025x7KdW4"

// HideInReport names the fields by hand. A new text of the report must be added there, or here with its reason.
func TestHideInReportMissesNoText(t *testing.T) {
	exempt := map[string][]string{
		"the program sets it":     {"APIVersion", "Kind", "Base", "Behind", "ArgoCD", "Helm", "KubeVersion", "Result", "Cause", "Change", "Rule", "Stops", "Severity", "SharedReason", "Remark"},
		"the app's Masker has it": {"Settings", "Values", "Fields", "Manifest", "ID", "Hooks"},
	}
	report := &result.Report{}
	eachText(reflect.ValueOf(report).Elem(), nil, func(_ []string, text reflect.Value) { text.SetString("has " + token) })
	HideInReport(report, mask.NewContents([]string{token}))
	var missed []string
	eachText(reflect.ValueOf(report).Elem(), nil, func(path []string, text reflect.Value) {
		for _, names := range exempt {
			if slices.ContainsFunc(path, func(name string) bool { return slices.Contains(names, name) }) {
				return
			}
		}
		if strings.Contains(text.String(), token) {
			missed = append(missed, strings.Join(path, "."))
		}
	})
	// An annotation in CI needs the real name of its file, which git shows anyway. The reason for an acceptance is added later.
	want := []string{"Apps.File", "Apps.AcceptedLoss", "Apps.AcceptedObjects", "Apps.Accepted.Reason", "Apps.Findings.File", "Apps.Findings.OtherFile"}
	if diff := cmp.Diff(want, missed); diff != "" {
		t.Errorf("the texts that keep a secret (-want +got):\n%s", diff)
	}
}

// eachText visits each string below a value. It gives an item to an empty list first.
func eachText(v reflect.Value, path []string, visit func(path []string, text reflect.Value)) {
	switch v.Kind() {
	case reflect.String:
		visit(path, v)
	case reflect.Slice:
		if v.Len() == 0 {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		}
		eachText(v.Index(0), path, visit)
	case reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		eachText(v.Elem(), path, visit)
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() {
				eachText(value, append(slices.Clip(path), field.Name), visit)
			}
		}
	}
}
