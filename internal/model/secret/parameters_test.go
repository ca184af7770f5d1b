package secret

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestHelmParameters(t *testing.T) {
	for name, tc := range map[string]struct {
		reason     string
		helm       map[string]any
		parameters []string
		want       []string
	}{
		"Argument": {reason: "the flag is in another parameter, in any order",
			parameters: []string{"args[1]=Xk29vmQ81", "args[0]=--password"}, want: []string{"[0].value secret-argument"}},
		"LargeIndex": {reason: "a value file can hold the items before it",
			parameters: []string{"args[999999998]=--password", "args[999999999]=Xk29vmQ81"}, want: []string{"[1].value secret-argument"}},
		"List": {reason: "a list in one parameter",
			parameters: []string{"args={--password,Xk29vmQ81}"}, want: []string{"[0].value secret-argument"}},
		"Twice": {reason: "the one that loses is no less secret",
			parameters: []string{"args[0]=--password", "args[1]=Xk29vmQ81", "args[1]=Zp47wnR92"},
			want:       []string{"[1].value secret-argument", "[2].value secret-argument"}},
		"Object": {reason: "the data of a Secret, under a key with a dot",
			parameters: []string{"extra[0].kind=Secret", `extra[0].data.app\.conf=abc`, "extra[0].metadata.name=x"}, want: []string{"[1].value secret-object"}},
		"OverText": {reason: "the name stands in the inline values", helm: map[string]any{"values": "env:\n- name: DB_PASSWORD\n"},
			parameters: []string{"env[0].value=Xk29vmQ81"}, want: []string{"[0].value secret-named-env"}},
		"OverObject": {reason: "or in valuesObject", helm: map[string]any{"valuesObject": map[string]any{"args": []any{"--token", ""}}},
			parameters: []string{"args[1]=Xk29vmQ81"}, want: []string{"[0].value secret-argument"}},
		"Named": {reason: "a parameter that its name gives away keeps its one rule, which exceptions name",
			parameters: []string{"db.password=Xk29vmQ81"}, want: []string{"[0].value secret-named-env"}},
		"Harmless": {reason: "references, switches and numbers", parameters: []string{
			"args[0]=--port", "args[1]=8080", "args[2]=--password", "args[3]=$(PASSWORD)", "auth.existingSecret=db", "secrets.create=true",
			"secrets.port=5432", "imagePullSecrets[0].name=registry", "ingress.tls[0].secretName=web-tls", "hosts={a,b}",
			"db.password={{ .password }}", "=x", "a[=1",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			helm, list := map[string]any{}, []any{}
			maps.Copy(helm, tc.helm)
			for _, p := range tc.parameters {
				name, value, _ := strings.Cut(p, "=")
				list = append(list, map[string]any{"name": name, "value": value})
			}
			helm["parameters"] = list
			source := map[string]any{"helm": helm}
			text, _ := json.Marshal(source)
			// An app of apps has its Applications as text, too.
			for prefix, tree := range map[string]any{"helm.parameters": source, "app#helm.parameters": map[string]any{"app": string(text)}} {
				var got []string
				for _, h := range New().Scan(tree) {
					if h.verdict() > placeholder {
						got = append(got, strings.TrimPrefix(h.Place(), prefix)+" "+h.Rule)
					}
				}
				if diff := cmp.Diff(tc.want, got); diff != "" {
					t.Errorf("%s, at %s: -want, +got:\n%s", tc.reason, prefix, diff)
				}
			}
			if after, _ := json.Marshal(source); string(after) != string(text) {
				t.Errorf("the scan changed its input to %s", after)
			}
		})
	}
}
