package cli

import (
	"fmt"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/move/bootstrap"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// PrintBootstrap prints a bootstrap plan. Table and Wide print a report, Names prints object names, and the other formats
// print manifests for kubectl apply. If the plan is refused, only Table and Wide print anything.
func PrintBootstrap(out io.Writer, format Format, style Style, plan *bootstrap.Plan) error {
	switch {
	case format == Table || format == Wide:
		return show(out, format, style, plan, view.View.Bootstrap)
	case plan.Refused():
		return nil
	case format == JSON:
		return printList(out, JSON, plan.Declared())
	}
	var b strings.Builder
	for _, o := range plan.Declared() {
		if u := (unstructured.Unstructured{Object: o}); format == Names {
			fmt.Fprintf(&b, "%s.%s/%s\n", strings.ToLower(u.GetKind()), u.GroupVersionKind().Group, u.GetName())
			continue
		}
		body, err := values.Marshal(o)
		if err != nil {
			return fmt.Errorf("print objects as YAML: %w", err)
		}
		fmt.Fprintf(&b, "---\n%s", body)
	}
	return write(out, b.String())
}

// PrintObjects prints an export for kubectl apply: as YAML documents, or as one List in JSON.
func PrintObjects(out io.Writer, format Format, plan *export.Plan) error {
	if format == JSON {
		return printList(out, JSON, plan.Trees())
	}
	var b strings.Builder
	for _, body := range plan.Bodies() {
		fmt.Fprintf(&b, "---\n%s", body)
	}
	return write(out, b.String())
}

// PrintSchemaObjects prints the ConfigMaps as one List, for kubectl apply --server-side.
func PrintSchemaObjects(out io.Writer, format Format, objects []*corev1.ConfigMap) error {
	return printList(out, format, objects)
}

func printList[T any](out io.Writer, format Format, items []T) error {
	return PrintData(out, format, map[string]any{"apiVersion": "v1", "kind": "List", "items": append([]T{}, items...)})
}
