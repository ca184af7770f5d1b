package handoff_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handoff"
)

// one is a cluster of one object.
type one struct {
	handoff.Cluster
	object map[string]any
}

func (o one) Live(context.Context, map[string]any) (map[string]any, error) { return o.object, nil }

func (o one) Operator(context.Context) (cluster.Operator, error) { return cluster.Operator{}, nil }

func (o one) Application(context.Context, string, string) (*argocd.Application, error) {
	return nil, cluster.ErrNotFound
}

// TestSecretsAreHidden holds that an old source with a secret anywhere is shown nowhere, and that others are, as long as they fit on a line.
func TestSecretsAreHidden(t *testing.T) {
	for _, test := range []struct {
		source         string
		hidden, secret bool
	}{
		{`{"repoURL":"https://git.example.test/charts.git","helm":{"values":"a: 1"}}`, false, false},
		{`{"repoURL":"https://git.example.test/charts.git","helm":{"values":"a: ` + strings.Repeat("long ", 1000) + `"}}`, true, false},
		{`{"repoURL":"https://robot:Wq7xk2pTz9@git.example.test/charts.git"}`, true, true},
		{`{"repoURL":"https://x","helm":{"values":"auth:\n  password: Wq7xk2pTz9\n"}}`, true, true},
		{`{"repoURL":"https://x","helm":{"valuesObject":{"auth":{"password":"Wq7xk2pTz9"}}}}`, true, true},
		{`{"repoURL":"https://x","helm":{"parameters":[{"name":"auth.password","value":"Wq7xk2pTz9"}]}}`, true, true},
	} {
		object := tree(t, moved)
		object["spec"].(map[string]any)["source"] = tree(t, test.source)
		plan, err := handoff.New(t.Context(), one{object: object}, handoff.Options{Component: "app/docs/wiki", Namespace: "argocd"})
		if err != nil {
			t.Fatal(err)
		}
		if hidden := plan.Hidden() != nil; hidden != test.hidden || plan.Inverse.Secret != test.secret || hidden == (plan.Inverse.Command != "") {
			t.Errorf("%.120s: hidden %t, secret %t, command %q", test.source, hidden, plan.Inverse.Secret, plan.Inverse.Command)
		}
	}
}

// TestKubectlReadsInverse holds that kubectl patch reads the inverse patch as it was meant, from a command and from a file. It takes a list for YAML.
func TestKubectlReadsInverse(t *testing.T) {
	for _, long := range []string{"", strings.Repeat("long ", 1000)} {
		object := tree(t, moved)
		value := map[string]any{"repoURL": "https://x", "helm": map[string]any{"valuesObject": map[string]any{
			"text": "it's # \x7f \u0085 \u2028 é 🐙 \t\r\n\\ `id` $HOME" + long, "<<": map[string]any{"y": "yes"}, "a/b~1": nil, "none": []any{map[string]any{}}}}}
		object["spec"].(map[string]any)["source"] = value
		plan, err := handoff.New(t.Context(), one{object: object}, handoff.Options{Component: "app/docs/wiki", Namespace: "argocd"})
		if err != nil {
			t.Fatal(err)
		}
		patch := plan.Hidden()
		if patch == nil {
			_, text, _ := strings.Cut(plan.Inverse.Command.String(), " -p '")
			patch = []byte(strings.TrimSuffix(text, "'"))
		}
		var got []map[string]any
		read, err := yaml.ToJSON(patch)
		if err == nil {
			err = json.Unmarshal(read, &got)
		}
		want := []map[string]any{{"op": "add", "path": "/spec/source", "value": value}}
		if diff := cmp.Diff(want, got); err != nil || diff != "" {
			t.Errorf("%v (-want +got)\n%s", err, diff)
		}
	}
}
