package cause_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func findings(t *testing.T, template, custom string) []finding.Finding {
	t.Helper()
	a := newApp(t, load(t, map[string]string{"templates/a.yaml": template}), "", custom)
	result, err := cause.Checker{Server: &apicheck.Server{}}.Check(t.Context(), a)
	if err != nil {
		t.Fatal(err)
	}
	return result.Findings(result.Problems, secret.New())
}

func TestOneCauseIsOneFinding(t *testing.T) {
	twice := deployment + "---\n" + strings.Replace(deployment, `.Values.name | default "web"`, `"worker"`, 1)
	got := findings(t, twice, "env:\n- name: A\n  value: a\n- name: B\n  value: true\n")
	if len(got) != 1 || got[0].Place() != "custom.yaml:5:3" || got[0].Rule != cause.RuleRefused ||
		!strings.Contains(got[0].Message, `the field spec.template.spec.containers[0].env[1].value of Deployment "web" and 1 more: `) {
		t.Errorf("got %+v", got)
	}
}

func TestFindingsShowNoSecret(t *testing.T) {
	const password = "Warm_Kettle+19"
	token := "ghp_" + strings.Repeat("aB3dE6gH9", 4)
	const labelled = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web, labels: { %s }}\n"
	for name, c := range map[string]struct{ template, custom string }{
		"as a value":            {fmt.Sprintf(labelled, "a: {{ .Values.password }}"), "password: " + password},
		"as a key of an object": {fmt.Sprintf(labelled, "{{ .Values.password | quote }}: a"), "password: " + password},
		"as a name":             {deployment, "name: " + password + "\npassword: " + password + "\nreplicas: -1"},
		"as a custom key":       {deployment, "labels: {" + token + ": a b}"},
	} {
		got := findings(t, c.template, c.custom)
		if text := fmt.Sprint(got); len(got) == 0 || strings.Contains(text, password) || strings.Contains(text, token) {
			t.Errorf("%s: %s", name, text)
		}
	}
}
