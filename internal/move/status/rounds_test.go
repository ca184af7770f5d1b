package status_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestRoundsOfTheOperator(t *testing.T) {
	for name, test := range map[string]struct {
		round    liveapps.OperatorRound
		replicas int32
		says     string // "" for no finding
		waiting  int
	}{
		"it has failed":                {liveapps.OperatorRound{Error: "no storage class"}, 1, "failed: no storage class", 1},
		"it was paused after that":     {liveapps.OperatorRound{Error: "no storage class"}, 0, "is paused", 0},
		"the right to read is missing": {liveapps.OperatorRound{Unknown: "forbidden"}, 1, "cannot tell whether the reconciliations", 0},
	} {
		in := status.Input{Operator: cluster.Operator{Found: true, Replicas: test.replicas}, OperatorRound: test.round, Detector: secret.New()}
		report, err := status.New(t.Context(), in)
		if err != nil {
			t.Fatal(err)
		}
		said := slices.ContainsFunc(report.Findings, func(f finding.Finding) bool {
			return strings.Contains(f.Message, "apl-operator") && strings.Contains(f.Message, test.says)
		})
		if said != (test.says != "") || report.Waiting != test.waiting {
			t.Errorf("%s: got %+v", name, report)
		}
	}
}
