//go:build apiserver

package instances_test

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// pod returns the pod that the Job controller would create.
func (w world) pod(job *object, patches ...string) *object {
	head := fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: %s}}`, job.GetName())
	return w.object(append([]string{phrase.JSON(at(job, "spec.template")), head}, patches...)...)
}

func (w world) enforce(level string) {
	w.patch(w.object(`{apiVersion: v1, kind: Namespace, metadata: {name: $NS, namespace: null}}`),
		`metadata: {labels: {pod-security.kubernetes.io/enforce: `+level+`}}`)
}

func testPodSecurity(w world) {
	w.create(w.placeholder())
	w.enforce("baseline")
	early := w.create(w.operation("RunCommand", "image: x"))
	plain := w.job(early)
	w.has(plain, "spec.template.spec.securityContext", "{}") // the image chooses the user, which may be root
	w.answers(contains(at(plain, "spec.template.spec.containers"), "securityContext"), "want")

	w.enforce("restricted")
	w.await(func() error { return contains(w.try(w.pod(plain)), "violates PodSecurity") })
	w.check(contains(at(w.becomes(w.poke(early), "Blocked/PodRefused"), "status"), "violates PodSecurity"))
	for parameters, user := range map[string]string{"image: x": "65532", "image: x, runAsUser: 1000": "1000"} {
		job := w.job(w.create(w.operation("Migration", "hookName: db, "+parameters)))
		w.has(job, "spec.template.spec.securityContext.runAsUser", user)
		w.check(w.try(w.pod(job)))
		w.report(job, jobComplete)
	}
	w.check(contains(at(w.becomes(w.create(w.operation("RunCommand", "image: x, runAsUser: 0")), "Blocked/PodRefused"), "status"), "runAsUser=0"))
	w.answers(w.try(w.operation("RunCommand", "image: x, runAsUser: -1")), "not a user ID")
}

func commandIs(state string) string {
	return "startTime: " + sometime + ", containerStatuses: [{name: main, state: {" + state + "}}]"
}

func testPodStates(w world) {
	w.create(w.placeholder())
	for status, want := range map[string]string{
		`conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: no nodes}]`:      "Unschedulable: no nodes",
		commandIs(`waiting: {reason: ErrImagePull, message: not found}`):                                     "ErrImagePull: not found",
		`initContainerStatuses: [{name: init, state: {waiting: {reason: ErrImagePull, message: no proxy}}}]`: "no proxy",
	} {
		o := w.create(w.operation("RunCommand", "image: x"))
		pod := w.create(w.pod(w.job(o)))
		w.report(pod, status)
		w.check(contains(at(w.becomes(o, "Blocked/PodCannotStart"), "status"), want))
		w.report(pod, commandIs("running: {}"))
		w.becomes(o, "Running/Running")
	}
	for ended, want := range map[string]string{
		`exitCode: 128, reason: StartError, message: no program`: "why; exit code 128 (StartError): no program",
		`exitCode: 137, reason: OOMKilled, message: ` + password: "why; exit code 137 (OOMKilled) observedGeneration",
	} {
		o := w.create(w.operation("RunCommand", "image: x"))
		job := w.job(o)
		w.report(w.create(w.pod(job)), "phase: Failed, "+commandIs("terminated: {"+ended+"}"))
		w.report(job, jobFailed)
		w.check(contains(at(w.becomes(o, "Failed/Failed"), "status"), want))
	}
}

func testSidecars(w world) {
	w.create(w.placeholder())
	for _, test := range []struct{ code, retries, want, left string }{
		{"0", "2", succeeded, "0"}, // or the Job would repeat the command
		{"3", "0", "Failed/Failed", "0"},
		{"3", "2", "Running/Running", "2"},
	} {
		o := w.create(w.operation("RunCommand", "image: x, backoffLimit: "+test.retries))
		job := w.job(o)
		pod := w.create(w.pod(job, `spec: {containers: [{name: proxy, image: x}, {name: main, image: x}]}`))
		w.report(pod, "phase: Running, "+commandIs("terminated: {exitCode: "+test.code+"}"))
		w.await(func() error { w.check(w.read(pod)); return contains(at(pod, "spec"), "activeDeadlineSeconds") })
		w.becomes(o, test.want)
		w.has(job, "spec.backoffLimit", test.left)
	}
}
