//go:build apiserver

package instances_test

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"path"
	"sync/atomic"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

func TestWithoutAdmission(t *testing.T) {
	t.Parallel()
	w := start(t)
	w.installCRDs(fluxCRDs)
	w.delete(w.object(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: apl-webhook}}`))
	w.await(func() error { return w.try(w.placeholder()) })
	w.run("stopped at each write", testRestarts)
	w.run("older than the webhook", testUnchecked)
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// untilWrite runs a new manager that stops at its first write: before it, or once it has arrived, without seeing the
// answer. It counts what is created, by resource.
func (w world) untilWrite(engine string, arrives bool, created map[string]int) {
	w.Helper()
	ctx, stop := context.WithTimeout(w.Context(), patience)
	defer stop()
	var wrote atomic.Bool
	config := w.config(account)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if r.Method == http.MethodGet || r.URL.Query().Has("dryRun") {
				return next.RoundTrip(r)
			} else if wrote.Swap(true) {
				return nil, context.Canceled
			}
			defer stop()
			if !arrives {
				return nil, context.Canceled
			}
			response, err := next.RoundTrip(r)
			if err != nil {
				return nil, err
			} else if response.StatusCode == http.StatusCreated {
				created[path.Base(r.URL.Path)]++
			}
			return nil, errors.Join(context.Canceled, response.Body.Close())
		})
	})
	m, err := manager.New(config, manager.Options{Metrics: metricsserver.Options{BindAddress: "0"}})
	w.check(err)
	_, err = instances.Setup(m, instances.Options{Engine: engine, Detector: secret.New(), Now: time.Now})
	w.check(err)
	if err := m.Start(ctx); !wrote.Load() {
		w.Fatalf("the manager has nothing more to write: %v", err)
	}
}

// testRestarts gets one write further with every two managers.
func testRestarts(w world) {
	engine, created := "flux", map[string]int{}
	until := func(done func() bool) {
		w.Helper()
		for writes := 0; !done(); writes++ {
			if writes == 20 {
				w.Fatal("the writes lead nowhere")
			}
			w.untilWrite(engine, false, created)
			w.untilWrite(engine, true, created)
		}
	}
	reaches := func(o *object, state string) { w.Helper(); until(func() bool { return w.is(o, state) == nil }) }
	goes := func(o *object) { w.Helper(); until(func() bool { return w.read(o) != nil }) }

	i := w.create(w.managed())
	reaches(i, installing)
	o := w.create(w.operation("Upgrade", "targetVersion: 2.0.0"))
	reaches(o, "Running/Running")
	reaches(i, installing)
	w.fluxSays(w.release(i), "True", "InstallSucceeded", "")
	reaches(o, "Succeeded/HelmReleaseReady")
	w.has(i, "metadata.generation", "2")

	// The Job ends and is cleaned up before its start is recorded.
	o = w.create(w.operation("RunCommand", "image: x"))
	until(func() bool { return created["jobs"] == 1 })
	job := &w.list("Job")[0]
	w.report(job, jobComplete)
	goes(w.delete(job))
	w.check(w.is(o, succeeded))
	w.has(o, "status.outputs.jobName", job.GetName())

	o = w.create(w.operation("Migration", "image: x, hookName: db"))
	reaches(o, "Running/Running")
	job = w.job(o)
	goes(w.delete(o))
	goes(w.delete(i))
	w.gone(job, w.ref("HelmRelease", w.ns, "web"), w.ref("HelmRepository", w.ns, "web"))

	engine, i = "argocd", w.create(w.managed())
	reaches(i, installing)
	application, project := w.application(i)
	reaches(w.delete(i), "Deleting/Deleting")
	w.patch(application, letGo)
	goes(i)
	w.gone(application, project)

	if want := (map[string]int{"jobs": 2, "helmreleases": 1, "helmrepositories": 1, "applications": 1, "appprojects": 1}); !maps.Equal(created, want) {
		w.Errorf("created %v, want %v", created, want)
	}
}

// testUnchecked has objects that admission would refuse.
func testUnchecked(w world) {
	const leftover = `helmReleaseRef: {name: web, namespace: $NS}, lastAppliedChart: {sourceType: helm, url: u, name: web, version: v}`
	empty, owner := w.create(w.object(instance)), w.create(w.object(instance, `metadata: {name: owner}`))
	former := w.create(w.placeholder(`metadata: {name: former, finalizers: [apps.vworkspace.io/finalizer]}`))
	w.report(owner, leftover)
	w.report(former, leftover)
	invalid := []*object{
		w.create(w.managed(`{metadata: {name: far}, spec: {release: {namespace: default}}}`)),
		w.create(w.managed(`{metadata: {name: open}, spec: {values: {inline: {password: ` + password + `}}}}`)),
		w.create(w.managed(`{metadata: {name: unnamed}, spec: {release: {name: "", namespace: ""}}}`)),
		w.create(w.operation("RunCommand", "")),
	}
	const withSecret = `spec: {values: {inline: {password: ` + password + `}}}`
	running := w.create(w.managed(withSecret, `metadata: {name: running}`))
	w.report(running, leftover)
	waiting := w.create(w.operation("Upgrade", "valuesPatch: {token: "+password+"}", needsApproval, `spec: {targetRef: {name: running}}`))
	w.serve("", false)
	for _, o := range invalid {
		w.gone(w.delete(w.becomes(o, "Blocked/InvalidSpec")))
	}
	// What an object already has is no reason to stop it, or to refuse an update.
	w.becomes(running, upgrading)
	w.answers(w.tryPatch(running, `spec: {chart: {version: 2.0.0}}`), "")
	w.answers(w.tryPatch(running, `spec: {values: {inline: {password: x`+password+`}}}`), "spec.values.inline.password:")
	w.answers(w.tryPatch(waiting, `spec: {approvals: {claim: ticket-8}}`), "")

	w.answers(w.tryPatch(owner, toPlaceholder), "may own a release")
	w.patch(w.becomes(empty, "Blocked/MissingChartSource"), toPlaceholder)
	for _, i := range []*object{empty, former} {
		for _, path := range []string{"status.helmReleaseRef", "status.lastAppliedChart", "metadata.finalizers"} {
			w.has(w.becomes(i, "Ready/Placeholder"), path, "null")
		}
	}
}
