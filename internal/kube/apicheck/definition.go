package apicheck

import (
	"encoding/json"
	"errors"
	"maps"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	kjson "sigs.k8s.io/json"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// customSchema is one version of a CRD, compiled.
type customSchema struct {
	served     []string           // all versions that the CRD serves
	structural *schema.Structural // nil if this version is not among them
	openAPI    validation.SchemaValidator
	// rules compiles the CEL rules on first use. It returns nil if there are none.
	rules      func() *cel.Validator
	namespaced bool
	hasStatus  bool // true if status is a subresource, which an apply cannot set
}

type schemaKey struct {
	definition *dryrun.Definition
	version    string
}

// schema compiles a version of a CRD once.
func (s *Server) schema(definition *dryrun.Definition, version string) (*customSchema, error) {
	return s.schemas.Try(schemaKey{definition, version}, func() (*customSchema, error) { return compile(definition, version) })
}

func compile(definition *dryrun.Definition, version string) (*customSchema, error) {
	spec := definition.Object["spec"]
	compiled := &customSchema{namespaced: kubefields.NestedString(spec, "scope") != string(apiextensions.ClusterScoped)}
	var wanted any
	for _, v := range kubefields.Nested[[]any](spec, "versions") {
		if !kubefields.Nested[bool](v, "served") {
			continue
		}
		name := kubefields.NestedString(v, "name")
		compiled.served = append(compiled.served, name)
		if name == version {
			wanted = v
		}
	}
	if wanted == nil {
		return compiled, nil
	}
	compiled.hasStatus = kubefields.NestedMap(wanted, "subresources", "status") != nil
	properties, err := decodeSchema(kubefields.NestedMap(wanted, "schema", "openAPIV3Schema"))
	if err != nil {
		return nil, err
	}
	compiled.structural, err = structuralSchema(properties)
	if err != nil {
		return nil, err
	}
	compiled.openAPI, _, err = validation.NewSchemaValidator(properties)
	if err != nil {
		return nil, err
	}
	compiled.rules = sync.OnceValue(func() *cel.Validator { return cel.NewValidator(compiled.structural, true, celconfig.PerCallLimit) })
	return compiled, nil
}

func decodeSchema(tree map[string]any) (*apiextensions.JSONSchemaProps, error) {
	if tree == nil {
		return nil, errors.New("the version has no schema")
	}
	data, err := json.Marshal(withoutDescriptions(tree))
	if err != nil {
		return nil, err
	}
	var versioned apiextensionsv1.JSONSchemaProps
	if err := kjson.UnmarshalCaseSensitivePreserveInts(data, &versioned); err != nil {
		return nil, err
	}
	var internal apiextensions.JSONSchemaProps
	err = apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&versioned, &internal, nil)
	return &internal, err
}

// withoutDescriptions returns a copy of a schema without the texts that describe its fields, which are most of its size.
// It leaves those that can make a CRD invalid, such as one of the field metadata or inside anyOf.
func withoutDescriptions(tree map[string]any) map[string]any {
	out := maps.Clone(tree)
	if _, isText := out["description"].(string); isText {
		delete(out, "description")
	}
	if items, isSchema := tree["items"].(map[string]any); isSchema {
		out["items"] = withoutDescriptions(items)
	}
	if fields, hasFields := tree["properties"].(map[string]any); hasFields {
		fields = maps.Clone(fields)
		for name, field := range fields {
			if inner, isSchema := field.(map[string]any); isSchema && name != "metadata" {
				fields[name] = withoutDescriptions(inner)
			}
		}
		out["properties"] = fields
	}
	return out
}

func structuralSchema(properties *apiextensions.JSONSchemaProps) (*schema.Structural, error) {
	structural, err := schema.NewStructural(properties)
	if err != nil {
		return nil, err
	}
	if errs := schema.ValidateStructural(nil, structural); len(errs) > 0 {
		return nil, errs.ToAggregate()
	}
	structural = structural.DeepCopy()
	// A message expression can quote any value. Without it, a rule reports its fixed message or its own text.
	visitor := schema.Visitor{Structural: func(s *schema.Structural) bool {
		for i := range s.XValidations {
			s.XValidations[i].MessageExpression = ""
		}
		return len(s.XValidations) > 0
	}}
	visitor.Visit(structural)
	return structural, defaulting.PruneDefaults(structural)
}
