package synced_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func applicationWith(t *testing.T, metadata, status string) *argocd.Application {
	t.Helper()
	return fixture.Application(t, fmt.Sprintf("{metadata: {namespace: argocd, %s}, spec: {}, status: {%s}}", metadata, status))
}

func TestRootFailureOf(t *testing.T) {
	refusal := func(causes string) string {
		return `'Failed to compare desired state to live state: Application.argoproj.io "web" is invalid: ` + causes + "'"
	}
	condition := func(causes string) string {
		return "conditions: [{type: ComparisonError, message: " + refusal(causes) + "}]"
	}
	// child returns an app whose status.sync has the given fields of Argo CD's apply and of its updates.
	child := func(name, applied, updated string) *argocd.Application {
		const entry = `{manager: %s, operation: %s, fieldsV1: {"f:status": {%s}}}`
		return applicationWith(t, fmt.Sprintf("name: %s, annotations: {%s: 'root:x'}, managedFields: ["+entry+", "+entry+"]",
			name, argocd.TrackingID, "argocd-controller", "Apply", applied, "argocd-application-controller", "Update", updated), "")
	}
	const syncStatus, revision = `"f:sync": {"f:status": {}}`, `"f:sync": {"f:revision": {}}`
	const reset = ` -n argocd --type merge -p '{"status":{"operationState":null,"sync":null}}'`
	for name, test := range map[string]struct {
		status string
		apps   []*argocd.Application
		// cause is "" if there is no failure.
		cause, step string
	}{
		"a healthy root app": {status: "operationState: {phase: Succeeded}"},
		"a first attempt":    {status: "operationState: {phase: Running}"},
		"a refused phase":    {status: condition("status.operationState.phase: Required value"), cause: "stalled", step: "io web root" + reset},
		"a refused sync status (case RE1)": {
			status: condition("status.sync.status: Required value"), cause: "status.sync.status: Required value", step: "io web root" + reset,
		},
		"any other field of the status": {
			status: condition("[spec.project: Required value, status.sourceHydrator.currentOperation.phase: Required value]"),
			cause:  "stalled", step: `"sourceHydrator":null`,
		},
		"a field of the spec is no stall": {status: condition("spec.status.x: Required value")},
		"a stall in a retry (case RE2)": {
			status: "operationState: {phase: Running, retryCount: 4, message: " + refusal("status.sync.status: Required value") + "}",
			cause:  "stalled", step: "io web root" + reset,
		},
		"another cause in a retry": {
			status: "operationState: {phase: Running, retryCount: 1, message: 'no https://me:otter-umbrella-83@git.test'}",
			cause:  "has failed to sync 1 time", step: "kubectl describe",
		},
		"the last retry has failed": {
			status: "operationState: {phase: Failed, message: denied, syncResult: {revision: new}}", cause: "its current commit: denied", step: "io root" + reset,
		},
		"a sync that has failed before it had a result": {
			status: "operationState: {phase: Error, message: denied, operation: {sync: {revisions: [new]}}}", cause: "its current commit", step: "io root" + reset,
		},
		"the failure of an older commit": {
			status: "operationState: {phase: Error, syncResult: {revision: old}, message: " + refusal("status.sync.status: Required value") + "}",
		},
		"Argo CD names only the first app": {
			status: condition("status.sync.status: Required value"), apps: []*argocd.Application{child("db", syncStatus, revision)},
			cause: "of db, web", step: "io db web root" + reset,
		},
		"the cache hides the stall": {apps: []*argocd.Application{child("db", syncStatus, revision)}, cause: "of db", step: "io db root" + reset},
		"a field with two owners stays, and a whole map can go": {
			apps: []*argocd.Application{child("db", syncStatus, syncStatus), child("web", syncStatus, "")},
		},
	} {
		t.Run(name, func(t *testing.T) {
			const metadata = "name: root, annotations: {argocd.argoproj.io/compare-options: ServerSideDiff=true}"
			failure := synced.RootFailureOf(applicationWith(t, metadata, "sync: {status: Synced, revision: new}, "+test.status), test.apps)
			if (failure == nil) != (test.cause == "") {
				t.Fatalf("got %+v, want the cause %q", failure, test.cause)
			}
			if failure == nil {
				return
			}
			if !strings.Contains(failure.Cause, test.cause) || strings.Contains(failure.Cause, "otter") {
				t.Errorf("got the cause %q, want %q and no password", failure.Cause, test.cause)
			}
			if !strings.Contains(failure.Step().String(), test.step) {
				t.Errorf("got the step %q, want %q", failure.Step(), test.step)
			}
		})
	}
}
