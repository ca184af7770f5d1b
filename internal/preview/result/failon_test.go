package result

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
)

func TestFailOnFound(t *testing.T) {
	withObject := func(risks ...syncrisk.Risk) App { return App{Result: Changed, Objects: []Object{{}, {Risks: risks}}} }
	for name, c := range map[string]struct {
		reason string
		app    App
		want   string
	}{
		"NoRisk":  {"A change without a risk passes every gate.", withObject(), ""},
		"Object":  {"Each risk of an object counts.", withObject(syncrisk.Risk{Kind: syncrisk.Restart}, syncrisk.Risk{Kind: syncrisk.Image}), "restart,image"},
		"Refused": {"So do those that fail a sync.", withObject(syncrisk.Risk{Kind: syncrisk.Immutable}, syncrisk.Risk{Kind: syncrisk.BreakingCRD}), "refused,immutable,breaking-crd"},
		"Invalid": {"An invalid object stops the sync, as a failed render does.", withObject(syncrisk.Risk{Kind: syncrisk.Refused}), "refused,failed"},
		"InvalidUpdate": {"What an invalid workload would do is unknown, so it passes no gate that its correction could fail.",
			App{Objects: []Object{{Change: "changed", Risks: []syncrisk.Risk{{Kind: syncrisk.Refused}}, MayRestart: true}}}, "refused,immutable,restart,failed"},
		"Prune":     {"Pruning alone loses no data.", withObject(syncrisk.Risk{Kind: syncrisk.Prune}), "prune"},
		"Condition": {"A loss that needs a sync by hand is a loss.", withObject(syncrisk.Risk{Kind: syncrisk.DataLoss, Condition: "if it is synced"}), "data-loss,prune"},
		"App": {"An app that is deleted with unknown objects has the risk itself.",
			App{Result: Removed, Reason: "a plugin", Risks: []syncrisk.Risk{{Kind: syncrisk.DataLoss}}}, "data-loss,prune,not-compared"},
		"Failed":       {"A failed render has no known risks.", App{Result: Failed}, "failed,newly-failed"},
		"OldFailure":   {"The change is not to blame for an old failure.", App{Result: Failed, Rendering: FailsAlike}, "failed"},
		"Unavailable":  {"A chart that cannot be had may not exist.", App{Result: NotCompared, Reason: "no chart", IsUnavailable: true}, "unavailable,not-compared"},
		"AcceptedLoss": {"A loss that is meant only prunes.", App{Risks: []syncrisk.Risk{{Kind: syncrisk.DataLoss}}, AcceptedLoss: "It has moved.", AcceptedObjects: []string{"application"}}, "prune"},
		"NotCompared":  {"Neither has an app that was not compared.", App{Result: NotCompared, Reason: "a plugin"}, "not-compared"},
		"Untouched":    {"An app that the change cannot affect blocks nothing.", App{Result: NotCompared, Reason: "a plugin", Reach: NotReached}, ""},
	} {
		// The first value stands for several others.
		found := FailOn(FailOnValues()[1:]).Found(&Report{Apps: []App{{Result: Same}, c.app}})
		if diff := cmp.Diff(c.want, strings.Join(found, ",")); diff != "" {
			t.Errorf("%s: %s (-want +got)\n%s", name, c.reason, diff)
		}
	}
}
