package collect_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func TestSecretsOfARefusedSubmission(t *testing.T) {
	const (
		password  = "password: warm-kettle-19\n"
		exception = "secrets: [{app: docs/wiki, path: password, rule: secret-named-key, reason: a default}]\n"
		exclusion = "exclude: [{app: docs/wiki, reason: by hand}]\n"
	)
	misspelled := submitted("", "", "")
	misspelled.Data = map[string]string{"values.yaml": password}
	binary := submitted("", "", "")
	binary.BinaryData = map[string][]byte{"more": []byte(password)}
	withoutApp := submitted("", password, "")
	delete(withoutApp.Annotations, submission.AppAnnotation)
	for name, tc := range map[string]struct {
		reason         string
		object         *corev1.ConfigMap
		config, custom string
		want           int
	}{
		"Password":   {reason: "it is reported once", object: submitted("", password, ""), want: 1},
		"Reference":  {reason: "the name of a Secret is no secret", object: submitted("", "existingSecret: login\n", ""), config: exclusion},
		"Excluded":   {reason: "another refusal comes before the validation", object: submitted("", password, ""), config: exclusion, want: 1},
		"NoYAML":     {reason: "a syntax error hides nothing from readers", object: submitted("", password+"pages: [\n", ""), want: 1},
		"Misspelled": {reason: "nor does the wrong key", object: misspelled, want: 1},
		"Binary":     {reason: "nor does base64", object: binary, want: 1},
		"NoApp":      {reason: "nor does a missing annotation", object: withoutApp, want: 1},
		"Accepted":   {reason: "git has the excepted value", object: submitted("", password+"pages: 2\n", ""), config: exception, custom: password},
		"Changed":    {reason: "the exception is for another value", object: submitted("", password, ""), config: exception, custom: "password: changeme\n", want: 1},
	} {
		t.Run(name, func(t *testing.T) {
			repo := &memory{files: map[string]string{layout.CustomFile(wiki()): tc.custom, layout.ConfigFile: tc.config}}
			in := &inbox{}
			in.put(tc.object)
			s := plan(t, repo, in).Submissions[0]
			if len(s.Secrets()) != tc.want || strings.Contains(fmt.Sprint(s.Findings), "kettle") {
				t.Errorf("%s: want %d secrets in %+v", tc.reason, tc.want, s.Findings)
			}
		})
	}
}
