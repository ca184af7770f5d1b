package synced_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// history is a branch with the commits older, pushed and later. Each has another chart revision for the app web.
type history struct{}

func (history) Contains(_ context.Context, tip, _ string) (bool, error) {
	if tip == "unreachable" {
		return false, errors.New("fetch origin/main: connection refused")
	}
	return tip == "later", nil
}

func (history) FileAt(_ context.Context, commit, path string) ([]byte, bool, error) {
	return []byte("spec: {sources: " + sourcesAt(commit) + "}"), strings.HasSuffix(path, "/web.yaml"), nil
}

func sourcesAt(chart string) string {
	return "[{repoURL: charts, path: web, targetRevision: chart-" + chart + "}, {repoURL: values, ref: values}]"
}

func root(revision, more string) string {
	return `{metadata: {name: root}, spec: {sources: [{repoURL: "https://me:otter-umbrella-83@git.test/v", path: env, targetRevision: main}],
		syncPolicy: {automated: {}}}, status: {sync: {status: Synced, revision: pushed, revisions: [` + revision + `]}}, ` + more + `}`
}

func web(chart, compared, revision, status string) string {
	return fmt.Sprintf(`{metadata: {name: web}, spec: {sources: %s}, status: {sync: {status: %s, revisions: [c, %s],
		comparedTo: {sources: %s}}}}`, sourcesAt(chart), status, revision, sourcesAt(compared))
}

// script is a cluster that shows the next of its states each second, and then keeps the last.
type script struct {
	states    [][]string
	start     time.Time
	refreshed []string // second:name
}

func (s *script) second() int { return int(time.Since(s.start) / time.Second) }

func (s *script) Applications(context.Context, cluster.ListOptions) (list []*argocd.Application, _ error) {
	for _, text := range s.states[min(s.second(), len(s.states)-1)] {
		object, err := values.DecodeObject("state", []byte(strings.ReplaceAll(text, "\t", " ")))
		if err != nil {
			return nil, err
		}
		object["apiVersion"], object["kind"] = argocd.APIVersion, "Application"
		a, err := argocd.New(object)
		if err != nil {
			return nil, err
		}
		list = append(list, a)
	}
	return list, nil
}

func (s *script) Application(ctx context.Context, _, name string) (*argocd.Application, error) {
	list, err := s.Applications(ctx, cluster.ListOptions{})
	if i := slices.IndexFunc(list, func(a *argocd.Application) bool { return a.Name() == name }); i >= 0 {
		return list[i], nil
	}
	if err != nil {
		return nil, err
	}
	return nil, cluster.ErrNotFound
}

func (s *script) Patch(_ context.Context, _, name string, patch []cluster.Operation, _ cluster.WriteOptions) (*argocd.Application, error) {
	if strings.Contains(fmt.Sprint(patch), "normal") {
		s.refreshed = append(s.refreshed, fmt.Sprintf("%d:%s", s.second(), name))
	}
	return nil, nil
}

func TestAwait(t *testing.T) {
	read := root("pushed", "")
	// It has no history, so after OutOfSync it takes another refresh to confirm it.
	isSynced := web("pushed", "pushed", "pushed", "Synced")
	refreshing := strings.Replace(isSynced, "name: web", "name: web, annotations: {argocd.argoproj.io/refresh: normal}", 1)
	broken := strings.Replace(web("pushed", "pushed", "main", "Unknown"), "status: {",
		"status: {conditions: [{type: ComparisonError, message: 'cannot fetch https://me:otter-umbrella-83@git.test/v'}], ", 1)
	failing := func(message string) string {
		return strings.Replace(web("pushed", "pushed", "pushed", "Unknown"), "status: {",
			"status: {conditions: [{type: ComparisonError, message: 'Failed to compare desired state to live state: "+message+"'}], ", 1)
	}
	updated := func(times int) string {
		return strings.Replace(isSynced, "name: web", fmt.Sprint("name: web, generation: ", times), 1)
	}
	suspended := strings.Replace(isSynced, "name: web", `name: web, annotations: {argocd.argoproj.io/skip-reconcile: "true", apl.io/suspended: "{}"}`, 1)
	withSync := func(state string) string {
		return strings.Replace(read, "status: {sync", "status: {operationState: {message: no route, "+state+"}, sync", 1)
	}
	retrying := withSync("phase: Running, retryCount: 2, syncResult: {revisions: [pushed]}")
	rolledBack := func(app string) string {
		return strings.Replace(app, "status: {sync: {status: Synced",
			"status: {autoSyncResumeCode: k7, conditions: [{type: AutoSyncPausedWarning}], sync: {status: OutOfSync", 1)
	}
	for name, test := range map[string]struct {
		reason    string
		states    [][]string
		apps      []string // nil waits for the root app alone
		optional  bool
		refreshed string
		says      string // after the timeout; "" if the last state ends the wait
		stuck     bool   // the wait says that at once
	}{
		"Read": {reason: "status.sync.revision does not count with spec.sources",
			states: [][]string{{root("older", "")}, {read}}, refreshed: "0:root"},
		"Later": {reason: "a later commit was pushed on top", states: [][]string{{root("later", "")}}},
		"OlderSync": {reason: "it could still apply the old files", states: [][]string{
			{root("pushed", "operation: {sync: {revisions: [older]}}")}, {root("pushed", "operation: {sync: {revisions: [pushed]}}")}}},
		"Created":  {reason: "the operator creates it in its next round", states: [][]string{{}, {}, {read}}},
		"Missing":  {reason: "nobody creates it", states: [][]string{{}}, says: "the root app root does not exist"},
		"Optional": {reason: "without a root app nothing applies old files", states: [][]string{{}}, optional: true},
		"Elsewhere": {reason: "it reads another branch, and is not refreshed every second", states: [][]string{{root("older", "")}},
			refreshed: "0:root 10:root", says: "git.test/v at main; check that the push went there"},
		"GitDown": {reason: "a failed fetch is tried again", states: [][]string{{root("unreachable", "")}}, says: "connection refused"},
		"Order": {reason: "an app is refreshed only when it has its new chart", apps: []string{"web", "no-file"}, states: [][]string{
			{root("older", ""), web("older", "older", "older", "Synced")},
			{read, web("older", "older", "older", "Synced")},
			{read, web("pushed", "older", "older", "Synced")},
			{read, web("pushed", "older", "pushed", "Synced")},
			{read, web("pushed", "pushed", "pushed", "OutOfSync")},
			{read, isSynced}, {read, isSynced}, {read, isSynced}}, refreshed: "0:root 2:web 6:web"},
		"ManyApps": {reason: "so many are read in one list", apps: []string{"a", "b", "c", "d", "e", "web"},
			states: [][]string{{read, isSynced}, {read, isSynced}}, refreshed: "0:web"},
		"LaterFile": {reason: "the root app applies the file of the commit that it has read", apps: []string{"web"},
			states: slices.Repeat([][]string{{root("later", ""), web("later", "later", "later", "Synced")}}, 2), refreshed: "0:web"},
		"Reported": {reason: "an app can report a commit whose values it has not rendered", apps: []string{"web"}, states: [][]string{
			{read, isSynced}, {read, refreshing}, {read, web("pushed", "pushed", "pushed", "OutOfSync")}, {read, isSynced}, {read, isSynced}, {read, isSynced}},
			refreshed: "0:web 4:web"},
		"EarlierRefresh": {reason: "it may have begun before the push", apps: []string{"web"},
			states: [][]string{{read, refreshing}, {read, isSynced}, {read, isSynced}}, refreshed: "1:web"},
		"Refused": {reason: "more waiting would only bring Synced from the cache (case RA1)", apps: []string{"web"},
			states: [][]string{{read, isSynced}, {read, failing("the claim is forbidden")}}, refreshed: "0:web", says: "the claim is forbidden", stuck: true},
		"Passing": {reason: "a webhook can come back, and only a refresh shows that", apps: []string{"web"},
			states: [][]string{{read, isSynced}, {read, failing("connection refused")}, {read, updated(2)}, {read, updated(3)}}, refreshed: "0:web 2:web"},
		"Hidden": {reason: "an error can have come and gone between two looks", apps: []string{"web"},
			states: [][]string{{read, isSynced}, {read, updated(2)}, {read, updated(2)}, {read, updated(3)}}, refreshed: "0:web 2:web"},
		"Lasting": {reason: "it is asked ever less often", apps: []string{"web"}, states: [][]string{{read, failing("connection refused")}},
			refreshed: "0:web 2:web 5:web 10:web", says: "Argo CD's diff fails: connection refused"},
		"RootRetries": {reason: "the root app shows Synced, and the app is refreshed all the same (case RE2)", apps: []string{"web"},
			states: [][]string{{retrying, isSynced}}, refreshed: "0:web", says: "has failed to sync 2 times, and Argo CD keeps retrying: no route"},
		"RootRecovers": {reason: "a retry can succeed", apps: []string{"web"},
			states: [][]string{{retrying, isSynced}, {retrying, isSynced}, {retrying, isSynced}, {read, isSynced}}, refreshed: "0:web"},
		"RootGaveUp": {reason: "Argo CD does not try that commit again", apps: []string{"web"},
			states: [][]string{{withSync("phase: Error, syncResult: {revisions: [pushed]}"), isSynced}}, refreshed: "0:web", says: "root-app-failing", stuck: true},
		"RollbackGoesOn": {reason: "a failing root app must not block the way back", states: [][]string{{retrying}}},
		"Suspended":      {reason: "only a person ends that", apps: []string{"web"}, states: [][]string{{read, suspended}}, says: "kubectl apl resume", stuck: true},
		"NotApplied": {reason: "the root app is the cause", apps: []string{"web"}, states: [][]string{{read}},
			says: "web: its file is not applied yet by the root app root"},
		"Manual": {reason: "nobody will sync it", apps: []string{"web"}, states: [][]string{{read, web("pushed", "pushed", "pushed", "OutOfSync")}},
			refreshed: "0:web", says: "web: is OutOfSync (auto-sync is off"},
		"RolledBack": {reason: "Argo CD 3.7 syncs no commit after a rollback", apps: []string{"web"}, states: [][]string{{read, rolledBack(isSynced)}},
			refreshed: "0:web", says: "sync it, or push a commit with the trailer Argocd-Resume: k7", stuck: true},
		"RootRolledBack": {reason: "the root app then applies no file", apps: []string{"web"}, states: [][]string{{rolledBack(read)}},
			says: "by the root app root, which is OutOfSync (Argo CD holds its auto-sync after a rollback", stuck: true},
		"Broken": {reason: "Argo CD's message is passed on without secrets", apps: []string{"web"}, states: [][]string{{read, broken}},
			refreshed: "0:web 10:web", says: "web: has not read commit pushed (ComparisonError: cannot fetch"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const timeout = 14500 * time.Millisecond
				s := &script{states: test.states, start: time.Now()}
				push := synced.Push{Cluster: s, Repo: history{}, RootApp: "root", Commit: "pushed", RootOptional: test.optional}
				var err error
				if test.apps == nil {
					err = synced.AwaitRoot(t.Context(), push, timeout, nil)
				} else {
					err = synced.AwaitApps(t.Context(), push, test.apps, timeout, nil)
				}
				want := synced.ErrTimeout
				if test.stuck {
					want = synced.ErrStuck
				}
				switch text := fmt.Sprint(err); {
				case test.says == "" && (err != nil || s.second() != len(test.states)-1):
					t.Errorf("%s: ended in state %d of %d: %v", test.reason, s.second()+1, len(test.states), err)
				case test.says != "" && (!errors.Is(err, want) || !strings.Contains(text, test.says) || strings.Contains(text, "otter")):
					t.Errorf("%s: got %v, want %q with %q and no password", test.reason, err, want, test.says)
				}
				if diff := cmp.Diff(test.refreshed, strings.Join(s.refreshed, " ")); diff != "" {
					t.Errorf("%s: refreshes (-want +got):\n%s", test.reason, diff)
				}
			})
		})
	}
}

func TestProgressAdvisesOnlyAfterAMinute(t *testing.T) {
	read, isSynced := root("pushed", ""), web("pushed", "pushed", "pushed", "Synced")
	refreshing := strings.Replace(isSynced, "name: web", "name: web, annotations: {argocd.argoproj.io/refresh: normal}", 1)
	failing := strings.Replace(isSynced, "status: {",
		"status: {conditions: [{type: ComparisonError, message: 'Failed to compare desired state to live state: no route'}], ", 1)
	for name, test := range map[string]struct {
		states [][]string
		want   []string // second: stage
	}{
		"the root app reads another branch": {[][]string{{root("older", "")}}, []string{
			"0: the root app root has not read commit pushed",
			"60: the root app root has not read commit pushed (it reads https://***@git.test/v at main; check that the push went there)",
		}},
		"the operator needs some minutes": {[][]string{{}}, []string{
			"0: the root app root does not exist; apl-operator creates it within about five minutes",
		}},
		"a failure alternates with refreshes": {
			slices.Concat([][]string{{read, isSynced}}, slices.Repeat([][]string{{read, failing}, {read, refreshing}}, 50)), []string{
				"0: web: its refresh is pending (0 of 1 apps are ready)",
				"1: web: its diff has failed, and is tried again (0 of 1 apps are ready)",
				"61: web: Argo CD's diff fails: no route (0 of 1 apps are ready)",
			},
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := &script{states: test.states, start: time.Now()}
			var got []string
			last := ""
			progress := func(stage string, _, _ int) {
				if stage != last {
					got = append(got, fmt.Sprintf("%d: %s", s.second(), strings.TrimPrefix(stage, synced.Waiting)))
				}
				last = stage
			}
			push := synced.Push{Cluster: s, Repo: history{}, RootApp: "root", Commit: "pushed"}
			if err := synced.AwaitApps(t.Context(), push, []string{"web"}, 90*time.Second, progress); !errors.Is(err, synced.ErrTimeout) {
				t.Errorf("%s: got %v, want a timeout", name, err)
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("%s (-want +got):\n%s", name, diff)
			}
		})
	}
}

func TestAwaitApplied(t *testing.T) {
	rootWith := func(status, child string) string {
		return fmt.Sprintf(
			"{metadata: {name: root}, spec: {}, status: {sync: {status: %s}, resources: [{kind: Application, name: web, status: %s}]}}", status, child)
	}
	applied := rootWith("Synced", "Synced")
	// busy returns a root app at the commit "pushed" whose status changes twice a second. Each argument is its last sync in one second.
	busy := func(child string, synced ...string) (states [][]string) {
		for second, commit := range synced {
			state := strings.NewReplacer("name: root", fmt.Sprint("name: root, generation: ", 2*second),
				"{sync: {", "{history: [{revisions: ["+commit+"]}], sync: {revisions: [pushed], ").Replace(rootWith("OutOfSync", child))
			states = append(states, []string{state})
		}
		return states
	}
	for name, test := range map[string]struct {
		states [][]string
		ends   bool // in the last state
	}{
		"only the refresh finds a new chart":    {[][]string{{applied}, {rootWith("OutOfSync", "OutOfSync")}, {applied}}, true},
		"another app is out of sync":            {[][]string{{applied}, {rootWith("OutOfSync", "Synced")}}, true},
		"a busy root app has synced the commit": {busy("Synced", "pushed", "pushed"), true},
		"its cache may hide a new chart":        {busy("Synced", "older", "older", "older", "pushed"), true},
		"it has not applied the file":           {busy("OutOfSync", "pushed", "pushed"), false},
		"there is no root app":                  {[][]string{{}}, true},
		"the root app cannot read git":          {[][]string{{rootWith("Unknown", "Synced")}}, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := &script{states: test.states, start: time.Now()}
			err := synced.AwaitApplied(t.Context(), synced.Push{Cluster: s, RootApp: "root"}, "web", time.Minute, nil)
			if ended := err == nil && s.second() == len(test.states)-1; ended != test.ends {
				t.Errorf("%s: got %v after %d s", name, err, s.second())
			}
		})
	}
}
