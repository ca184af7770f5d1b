package synced_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// commits holds the custom file of each commit. The managed file is the same in all.
type commits map[string]string

func (c commits) FileAt(_ context.Context, commit, path string) ([]byte, bool, error) {
	custom, found := c[commit]
	switch {
	case !found:
		return nil, false, errors.New("no such commit")
	case strings.HasSuffix(path, "managed.yaml"):
		return []byte("size: 5Gi"), true, nil
	}
	return []byte(custom), true, nil
}

func sources(chart string) string {
	return `[{repoURL: charts, path: web, targetRevision: ` + chart + `, helm: {releaseName: web, valueFiles:
  [$values/env/values/shop/web/values.managed.yaml, $values/env/values/shop/web/values.custom.yaml]}}, {repoURL: values, targetRevision: main, ref: values}]`
}

// refused is the error of Argo CD 3.2.11 for a claim that cannot grow.
const refused = `Failed to compare desired state to live state: failed to calculate diff: error calculating server side diff: serverSideDiff error: ` +
	`error running server side apply in dryrun mode for resource PersistentVolumeClaim/data: persistentvolumeclaims "data" is forbidden: ` +
	`only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize`

// state is an Application at one moment. The default chart is v1, and the default sync status Synced.
type state struct {
	chart, commit, sync, history, failure, record string
	generation                                    int
}

func (s state) application(t *testing.T) *argocd.Application {
	t.Helper()
	conditions := ""
	if s.failure != "" {
		s.sync = "Unknown"
		conditions = fmt.Sprintf("{type: ComparisonError, message: %q}", s.failure)
	}
	return fixture.Application(t, fmt.Sprintf(`{
  metadata: {name: shop-web, namespace: argocd, generation: %d, annotations: {%s: %q}}, spec: {destination: {namespace: shop}, sources: %s},
  status: {sync: {status: %s, revisions: [c, %s], comparedTo: {sources: %[4]s}}, history: [%[7]s], conditions: [%s]}}`,
		s.generation, argocd.Refreshed, s.record, sources(cmp.Or(s.chart, "v1")), cmp.Or(s.sync, "Synced"), s.commit, s.history, conditions))
}

func TestJudge(t *testing.T) {
	repo := commits{"old": "{}", "comment": "# a note\nsize: 5Gi", "grown": "size: 10Gi", "later": "size: 10Gi", "other": "size: 20Gi"}
	syncOf := func(id int, commit string) string {
		return fmt.Sprintf("{id: %d, revisions: [c, %s], sources: %s}", id, commit, sources("v1"))
	}
	first := syncOf(0, "old")
	inline := `{id: 0, revision: c, source: {repoURL: charts, path: web, targetRevision: v1, helm: {releaseName: web, values: "size: 5Gi"}}}`
	confirmed := synced.Record(state{commit: "grown", history: first}.application(t))
	refusal := synced.Record(state{commit: "grown", history: first, failure: refused}.application(t))
	for name, test := range map[string]struct {
		state             state
		want, withoutRepo synced.State
	}{
		"it is out of sync":                 {state{commit: "grown", history: first, sync: "OutOfSync"}, synced.Pending, synced.Pending},
		"git is down":                       {state{commit: "grown", history: first, failure: "Failed to load target state"}, synced.Pending, synced.Pending},
		"that commit was synced":            {state{commit: "old", history: first}, synced.Arrived, synced.Arrived},
		"the same values were synced":       {state{commit: "comment", history: first}, synced.Arrived, synced.Unreadable},
		"they were synced inline":           {state{commit: "old", history: inline}, synced.Arrived, synced.Unreadable},
		"others were synced inline":         {state{commit: "grown", history: inline}, synced.Unconfirmed, synced.Unreadable},
		"the error is there":                {state{commit: "grown", history: first, failure: refused}, synced.Refused, synced.Refused},
		"the error has gone unseen":         {state{commit: "grown", history: first}, synced.Unconfirmed, synced.Unreadable},
		"another chart was synced":          {state{commit: "old", history: first, chart: "v2"}, synced.Unconfirmed, synced.Unconfirmed},
		"the clone lacks the synced commit": {state{commit: "grown", history: syncOf(0, "lost")}, synced.Unreadable, synced.Unreadable},
		"nothing was synced":                {state{commit: "grown"}, synced.NoHistory, synced.NoHistory},
		"a refresh was refused":             {state{commit: "later", history: first, record: refusal}, synced.Refused, synced.Refused},
		"the values have changed since":     {state{commit: "other", history: first, record: refusal}, synced.Unconfirmed, synced.Refused},
		"the refused change was reverted":   {state{commit: "comment", history: first, record: refusal}, synced.Arrived, synced.Refused},
		"it was synced after all":           {state{commit: "grown", history: syncOf(1, "grown"), record: refusal}, synced.Arrived, synced.Arrived},
		"a refresh has confirmed it":        {state{commit: "later", history: first, record: confirmed}, synced.Arrived, synced.Unreadable},
		"it has confirmed other values":     {state{commit: "other", history: first, record: confirmed}, synced.Unconfirmed, synced.Unreadable},
		"it has confirmed another chart":    {state{commit: "grown", history: first, record: confirmed, chart: "v2"}, synced.Unconfirmed, synced.Unconfirmed},
		"other values were synced after it": {state{commit: "grown", history: syncOf(1, "other"), record: confirmed}, synced.Unconfirmed, synced.Unreadable},
		"the record is damaged":             {state{commit: "grown", history: first, record: "{"}, synced.Unconfirmed, synced.Unreadable},
	} {
		t.Run(name, func(t *testing.T) {
			a := test.state.application(t)
			got := (&synced.Judge{Repo: repo}).Of(t.Context(), a)
			if withoutRepo := new(synced.Judge).Of(t.Context(), a).State; got.State != test.want || withoutRepo != test.withoutRepo {
				t.Errorf("got the states %d and, without a repo, %d; want %d and %d", got.State, withoutRepo, test.want, test.withoutRepo)
			}
			const cause = `the API server refuses PersistentVolumeClaim data: persistentvolumeclaims "data" is forbidden: only dynamically`
			if refusal := got.Refusal; got.State == synced.Refused && (!strings.HasPrefix(refusal.String(), cause) || !refusal.Final) {
				t.Errorf("the refusal is %+v", refusal)
			}
		})
	}
}

func TestShowsRefresh(t *testing.T) {
	for name, test := range map[string]struct {
		before     state
		generation int
		want       bool
	}{
		"the refresh has updated the status":           {state{generation: 7}, 8, true},
		"an error can have come and gone":              {state{generation: 7}, 9, false},
		"the cache can have replaced an earlier error": {state{generation: 7, failure: refused}, 8, false},
	} {
		test.before.commit = "old"
		after := state{commit: "old", generation: test.generation}
		if got := synced.ShowsRefresh(test.before.application(t), after.application(t)); got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestARefusalHasNoSecret(t *testing.T) {
	message := strings.Replace(refused, "only dynamically", "https://me:otter-umbrella-83@db.example.test is no", 1)
	if record := synced.Record(state{commit: "old", failure: message}.application(t)); strings.Contains(record, "otter") {
		t.Errorf("the record is %s", record)
	}
}
