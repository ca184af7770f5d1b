package decision_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func warning(rule string) finding.Finding {
	return finding.Finding{Rule: rule, Severity: finding.Warning}
}

func loss(object string) finding.Finding {
	return finding.Finding{Rule: "data-loss", Severity: finding.Warning, Lost: object}
}

func failure(rule string) finding.Finding {
	return finding.Finding{Rule: rule, Severity: finding.Error}
}

func TestDecide(t *testing.T) {
	const goOn, ask, refuse = decision.GoOn, decision.Ask, decision.Refuse
	writers := [...]decision.Writer{
		{},
		{HasAgreed: true},
		{Follows: true},
		{Follows: true, HasOverrides: true},
		{Follows: true, HasOverrides: true, HasAgreed: true},
		{AcceptedLosses: []string{"shop/persistentvolumeclaim/data"}},
	}
	type answers = [len(writers)]decision.Answer
	for name, c := range map[string]struct {
		finding finding.Finding
		want    answers
	}{
		"harm":                  {warning("breaking-crd"), answers{ask, goOn, ask, ask, goOn, ask}},
		"a loss that is named":  {loss("shop/persistentvolumeclaim/data"), answers{ask, ask, ask, ask, ask, goOn}},
		"another loss":          {loss("blog/persistentvolumeclaim/data"), answers{ask, ask, ask, ask, ask, ask}},
		"futile":                {warning("image-digest-stale"), answers{ask, goOn, goOn, ask, goOn, ask}},
		"leak":                  {failure("values-secret"), answers{refuse, refuse, refuse, refuse, refuse, refuse}},
		"unchecked":             {warning("objects-unchecked"), answers{refuse, refuse, goOn, ask, goOn, refuse}},
		"notice":                {warning("branch-not-followed"), answers{}},
		"a well-known default":  {warning("values-secret"), answers{}},
		"a note of a rule":      {finding.Finding{Rule: "object-refused", Severity: finding.Info}, answers{}},
		"what cannot be meant":  {failure("values-schema"), answers{refuse, refuse, refuse, refuse, refuse, refuse}},
		"an error, but lowered": {warning("values-schema"), answers{ask, goOn, goOn, ask, goOn, ask}},
	} {
		var got answers
		for i, w := range writers {
			got[i] = decision.Decide(w, c.finding).Answer
		}
		if got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestTheWorstCauseComesFirst(t *testing.T) {
	got := decision.Decide(decision.Writer{}, warning("unknown-key"), warning("restart"), warning("data-loss"), failure("values-schema"))
	want := decision.Decision{Answer: decision.Refuse, Causes: []finding.Finding{failure("values-schema"), warning("data-loss"), warning("unknown-key")}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestEachRiskHasAClass(t *testing.T) {
	for _, kind := range syncrisk.RiskKinds() {
		if rule, _ := rules.Lookup(string(kind)); rule.Class == "" {
			t.Errorf("the table of rules lacks the risk %s", kind)
		}
	}
}

func TestConsent(t *testing.T) {
	for want, found := range map[string][]finding.Finding{
		"--yes":                          {warning("breaking-crd")},
		"--accept-data-loss=a/b/c,a/b/d": {loss("a/b/c"), loss("a/b/d"), loss("a/b/c"), warning("restart")},
		"--yes --accept-data-loss=a/b/c": {loss("a/b/c"), warning("unknown-key")},
	} {
		if got := decision.Decide(decision.Writer{}, found...).Consent("--yes"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
