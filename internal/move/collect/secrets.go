package collect

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// secretNext is the next step for a secret that no exception in .apl.yaml would let through.
const secretNext = "use a reference (existingSecret, secretKeyRef), or ask a maintainer of the values repo to commit the value"

// Secrets returns the findings that refuse the submission for a secret. If there are any, the submitted values must
// not stay in the cluster, where every submitter can read them.
func (s *Submission) Secrets() []finding.Finding { return secretErrors(s.Findings) }

func secretErrors(findings []finding.Finding) (secrets []finding.Finding) {
	for _, f := range findings {
		aboutSecret := f.Rule == check.RuleSecret || f.Rule == scan.RuleExceptedChanged
		if aboutSecret && f.Severity == finding.Error {
			secrets = append(secrets, f)
		}
	}
	return secrets
}

// scanRefused adds the secrets of a submission that was refused before its values were scanned, for example because its
// app is not migrated, its key is misspelled, or its text is not YAML.
func (s *Submission) scanRefused(in Input) {
	if s.Action != Refused || len(s.Secrets()) > 0 {
		return
	}
	texts := map[string]string{}
	maps.Copy(texts, s.live.Data)
	for key, data := range s.live.BinaryData {
		texts[key] = string(data)
	}
	for _, key := range slices.Sorted(maps.Keys(texts)) {
		s.refuse(findSecrets(in.Config, in.Judge.Detector, s.id, key, texts[key])...)
	}
}

// findSecrets returns an error for each secret in a text that the settings do not accept. The name is that of the text's
// file in the findings.
func findSecrets(settings *config.Config, detector *secret.Detector, id app.ID, name, text string) []finding.Finding {
	doc, found := check.NewCustom(settings, detector, nil).Text(id, name, []byte(text))
	if doc != nil {
		return secretErrors(found)
	}
	for _, hit := range detector.ScanText(text) {
		found = append(found, finding.Finding{
			Rule: check.RuleSecret, Severity: hit.Severity, App: id.String(), File: name, Line: hit.Line,
			Message: secret.NameRule("plaintext secret", hit.Rule), Next: secretNext, Secret: finding.Secret{Rule: hit.Rule},
		})
	}
	return secretErrors(found)
}

// refuseSecrets refuses values that hold a secret. It stands in for the webhook, where that has not validated them. It
// accepts no secret at all, because only the webhook and the values repo know the exceptions of .apl.yaml.
func (r *Receipt) refuseSecrets() {
	s, _ := submission.Read(r.Object) // requestedSubmission has reported its faults.
	for _, f := range findSecrets(&config.Config{}, secret.New(), s.App, submission.Key, s.Text) {
		f.Next = secretNext
		r.Findings = append(r.Findings, f)
		r.Refused = true
	}
}
