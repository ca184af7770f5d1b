// Package instances validates ApplicationInstances and Operations. The admission webhook, the reconcilers and the
// validate command all use it, so they agree. It reads no cluster, and its messages quote no values.
package instances

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kjson "sigs.k8s.io/json"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleInvalid = "instance-invalid"

// Problems is a list of findings about one object. The Path of each finding names a field of that object.
type Problems []finding.Finding

func (p *Problems) add(severity finding.Severity, path, message string, next finding.Advice) {
	*p = append(*p, finding.Finding{Rule: ruleInvalid, Severity: severity, Path: path, Message: message, Next: next})
}

// Refuse adds an error if the condition holds.
func (p *Problems) Refuse(condition bool, path, message string, next finding.Advice) {
	if condition {
		p.add(finding.Error, path, message, next)
	}
}

// Lines returns a line for each problem of a severity.
func (p Problems) Lines(severity finding.Severity) (lines []string) {
	for _, f := range p {
		if f.Severity == severity {
			lines = append(lines, phrase.Cut(finding.OneLine(f.Path+": "+phrase.Join("; ", f.Message, f.Next.String())), 400))
		}
	}
	return lines
}

// Errors returns the first 20 errors as one message, or "".
func (p Problems) Errors() string {
	lines := p.Lines(finding.Error)
	return strings.Join(lines[:min(len(lines), 20)], "\n")
}

var (
	wrongType    = regexp.MustCompile(`field \w*\.(\S+) of type (\S+)`)
	unknownField = regexp.MustCompile(`unknown field "(.*)"`)
)

// decode reads JSON as the API server does, and returns the paths of unknown fields. It prepends prefix to each path.
func (p *Problems) decode(data []byte, prefix string, into any) (unknown []string) {
	strict, err := kjson.UnmarshalStrict(data, into, kjson.DisallowUnknownFields)
	if m := wrongType.FindStringSubmatch(fmt.Sprint(err)); m != nil {
		names := map[string]string{"string": "a string", "[]string": "a list of strings", "bool": "true or false", "int32": "an integer", "int64": "an integer"}
		p.add(finding.Error, prefix+m[1], "wrong type", finding.Prose("write "+cmp.Or(names[m[2]], "a map")))
	} else if err != nil {
		p.add(finding.Error, strings.TrimSuffix(prefix, "."), "wrong type", "write a map")
	}
	for _, e := range strict {
		unknown = append(unknown, prefix+unknownField.ReplaceAllString(e.Error(), "$1"))
	}
	return unknown
}

// Secrets reports the literal secrets in tree. path is the prefix for the findings' paths. A secret that stored already
// has is only a warning, because an earlier version may have admitted it.
func Secrets(detector *secret.Detector, path string, tree, stored map[string]any) (p Problems) {
	for _, hit := range detector.Scan(tree) {
		if hit.Severity == finding.Info {
			continue
		}
		value, _ := values.Lookup(tree, hit.Path)
		if was, found := values.Lookup(stored, hit.Path); found && values.Equal(was, value) {
			hit.Severity = finding.Warning
		}
		p.add(hit.Severity, path+"."+hit.Path.String(), hit.Finding().Message, "keep it in a Secret, and refer to that")
	}
	return p
}

// Manifest is an ApplicationInstance or an Operation in a repo. For any other kind, both fields are nil.
type Manifest struct {
	Instance  *apps.ApplicationInstance
	Operation *ops.Operation
}

// CheckManifest checks a single object as if it were applied to namespace. It does not search for secrets.
func CheckManifest(object map[string]any, namespace string) (m Manifest, p Problems) {
	var into metav1.Object
	switch version, kind := object["apiVersion"], object["kind"]; {
	case version == apps.APIVersion && kind == apps.Kind:
		m.Instance = &apps.ApplicationInstance{}
		into = m.Instance
	case version == ops.APIVersion && kind == ops.Kind:
		m.Operation = &ops.Operation{}
		into = m.Operation
	default:
		return m, nil
	}
	unknown := p.decode([]byte(phrase.JSON(object)), "", into)
	if len(p) > 0 {
		return Manifest{}, p
	}
	for _, path := range unknown {
		p.Refuse(!strings.HasPrefix(path, "status."), path, "unknown field", "correct its name, or remove it")
	}
	if into.SetNamespace(namespace); m.Instance != nil {
		return m, append(p, CheckInstance(m.Instance)...)
	}
	_, more := CheckOperation(m.Operation)
	return m, append(p, more...)
}
