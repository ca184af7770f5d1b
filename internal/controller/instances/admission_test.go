//go:build apiserver

package instances_test

import (
	"fmt"
	"strings"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

//test:race
func TestWithoutEngines(t *testing.T) {
	t.Parallel()
	w := newWorld(t, testcluster.StartWithoutCRDs(t))
	stop := w.serve("", false)

	w.run("guide", testGuide)
	w.run("instance rules", testInstanceRules)
	w.run("instance updates", testInstanceUpdates)
	w.run("vendor schema", testVendorSchema)
	w.run("operation rules", testOperationRules)
	w.run("service accounts", testServiceAccounts)
	w.run("approvals", testApprovals)
	w.run("an engine comes later", func(w world) {
		i := w.becomes(w.create(w.managed()), "Blocked/MissingDependencies")
		w.installCRDs("../../../testdata/crds")
		w.application(w.poke(i))
	})
	w.run("fails closed", func(w world) {
		i := w.create(w.placeholder())
		stop()
		w.answers(w.tryPatch(i, toManaged), "failed calling webhook")
		w.answers(w.try(w.operation("RunCommand", "image: x")), "failed calling webhook")
		w.answers(w.tryPatch(i, hold), "")
	})
	if strings.Contains(logged.String(), password) {
		t.Error("the log quotes a value")
	}
}

func testGuide(w world) {
	w.ns = "ops"
	i := w.becomes(w.create(w.guide(0)), "Ready/Placeholder")
	w.has(i, "metadata.annotations", `{ops.vworkspace.io/runcommand: job, ops.vworkspace.io/runbook: workflow}`)
	w.has(i, "status.observedGeneration", "1")

	job := w.job(w.create(w.guide(2)))
	w.check(contains(at(job, "spec.template.spec.containers"), "command:[df -h] image:busybox"))
	w.has(job, "spec.template.spec.serviceAccountName", "vworkspace-operation-runner")
	w.has(job, "spec.ttlSecondsAfterFinished", "86400")
	w.has(job, "spec.backoffLimit", "0")

	runbook := w.becomes(w.create(w.operation("Runbook", "template: x", `spec: {targetRef: {name: cluster-ops}}`)), "Blocked/DependencyMissing")
	managed := w.becomes(w.create(w.guide(1)), "Blocked/MissingDependencies")
	w.has(managed, "spec.mode", "managed")
	w.gone(w.delete(runbook), w.delete(managed), w.delete(i))
}

func testInstanceRules(w world) {
	var warnings lines
	w = w.as("", &warnings)
	for o, refusal := range map[*object]string{
		w.placeholder(): "",
		w.placeholder(`spec: {release: {name: a, namespace: $NS}}`): "",
		w.placeholder(`spec: {release: {name: a, namespace: b}}`):   "spec.release.namespace: must be",
		w.placeholder(`spec: {appRef: {catalogId: ""}}`):            "spec.appRef.catalogId: required",
		w.placeholder(`spec: {integrations: {}}`):                   "spec.integrations: forbidden",
		w.managed(`spec: {mode: placeholder, values: null}`):        "spec.chart: forbidden",
		w.managed(`spec: {mode: placeholder, chart: null}`):         "spec.values: forbidden",

		w.managed():                    "",
		w.managed(fromOCI, fromSecret): "",
		w.managed(fromConfigMap):       "",
		w.managed(`spec: {mode: "", integrations: {sso: true}}`): "",
		w.managed(`spec: {mode: other}`):                         "spec.mode",
		w.managed(`spec: {chart: null}`):                         "spec.chart: required",
		w.managed(`spec: {release: null}`):                       "spec.release: required",
		w.managed(`spec: {values: null}`):                        "spec.values: required",
		w.managed(`spec: {release: {namespace: other}}`):         "spec.release.namespace: must be",
		w.managed(`spec: {release: {name: Web_}}`):               "spec.release.name:",
		w.managed(`spec: {chart: {version: v1.2.3-rc.1+b}}`):     "",
		w.managed(`spec: {chart: {version: ^1.2.3}}`):            "not a range",
		w.managed(`spec: {chart: {version: "1.2"}}`):             "not a range",
		w.managed(`spec: {chart: {name: ../x}}`):                 "spec.chart.name:",
		w.managed(`spec: {chart: {sourceType: oci}}`):            "write oci://",
		w.managed(`spec: {chart: {url: "https://a.test/*"}}`):    "spec.chart.url:",
		w.managed(`spec: {chart: {url: "https://a:b@a.test"}}`):  "holds credentials",
		w.managed(`spec: {values: {inline: null}}`):              "spec.values.inline: required",

		w.managed(fromSecret, `spec: {values: {inline: {}}}`):               "spec.values.inline: forbidden",
		w.managed(fromSecret, `spec: {values: {secretRef: {key: ""}}}`):     "invalid name or key",
		w.managed(`spec: {values: {inline: {existingSecret: db}}}`):         "",
		w.managed(`spec: {values: {inline: {password: ` + password + `}}}`): "spec.values.inline.password:",
	} {
		err := w.try(o)
		if w.answers(err, refusal); contains(err, password) == nil {
			w.Errorf("the refusal quotes a value: %v", err)
		}
	}
	w.check(contains(&warnings, "spec.integrations: stored, but not acted on"))
}

// hold and letGo are the finalizer of another controller.
const hold, letGo = `metadata: {finalizers: [example.test/hold]}`, `metadata: {finalizers: null}`

func testInstanceUpdates(w world) {
	i := w.patch(w.create(w.placeholder(hold)), toManaged)
	w.answers(w.tryPatch(i, fromOCI), "")
	w.answers(w.tryPatch(i, `spec: {release: {name: other}}`), "spec.release: cannot be changed")
	w.answers(w.tryPatch(i, toPlaceholder), "delete the instance, which uninstalls the release, and create it again")
	w.answers(w.tryPatch(w.delete(i), fromOCI), "is being deleted")
	w.gone(w.patch(i, letGo))
}

func testVendorSchema(w world) {
	published := catalog.Input{}
	for _, url := range []string{"https://charts.example.test", "registry.example.test/charts"} {
		published.Charts = append(published.Charts, catalog.Chart{
			Source: chart.Source{RepoURL: url, Chart: "shop", Revision: "1.0.0"},
			Interface: chart.Interface{Name: "shop", Version: "1.0.0", Values: map[string]any{"image": "shop"},
				Schema: w.json(`{required: [image], properties: {replicas: {type: integer}}}`)},
		})
	}
	objects, err := catalog.Encode(published)
	w.check(err)
	for _, o := range objects {
		w.check(w.api.Create(w.Context(), o))
	}
	const wrong = `spec: {values: {inline: {replicas: many}}}`
	for _, source := range []string{"{}", fromOCI} {
		w.await(func() error { return contains(w.try(w.managed(source, wrong)), "spec.values.inline.replicas:") })
	}
	w.answers(w.try(w.managed(wrong, `spec: {chart: {version: 2.0.0}}`)), "")
	i := w.create(w.managed())
	w.becomes(w.create(w.operation("Upgrade", "valuesPatch: {replicas: many}")), "Failed/WriteRefused")
	w.has(i, "spec.values.inline", "replicas: 1")
}

func testOperationRules(w world) {
	var warnings lines
	w = w.as("", &warnings)
	w.create(w.managed())
	w.create(w.managed(fromSecret, `metadata: {name: hidden}`))
	w.create(w.placeholder(`metadata: {name: bare, annotations: {ops.vworkspace.io/runcommand: null, ops.vworkspace.io/backup: volsync}}`))
	for _, test := range []struct{ kind, parameters, spec, refusal string }{
		{"RunCommand", "image: x, imagee: x", "", ""},
		{"RunCommand", "", "", "image: required"},
		{"RunCommand", "image: x, command: ls", "", "command: wrong type; write a list"},
		{"RunCommand", "image: x, env: {A: 1}", "", "wrong type; write a string"},
		{"RunCommand", "image: x, backoffLimit: -1", "", "must not be negative"},
		{"RunCommand", "image: x, activeDeadlineSeconds: 0", "", "must be greater"},
		{"RunCommand", "image: x", "engine: helm", "write job"},
		{"RunCommand", "image: x", "targetRef: {kind: Pod}", "must be an ApplicationInstance"},
		{"RunCommand", "image: x", "targetRef: {name: none}", "none not found"},
		{"RunCommand", "image: x", "targetRef: {name: bare}", "lacks the annotation ops.vworkspace.io/runcommand: job"},
		{"Migration", "image: x, hookName: db", "targetRef: {name: bare}", ""},
		{"Migration", "image: x", "", "hookName: missing"},
		{"Runbook", "workflowTemplate: x", "", ""},
		{"Runbook", "", "", "workflowTemplate: missing"},
		{"Backup", "", "parameters: null", ""},
		{"Backup", "retention: long", "", "not a duration"},
		{"Backup", "", "targetRef: {name: bare}", "lacks the annotation ops.vworkspace.io/backup: velero"},
		{"Backup", "", "targetRef: {name: bare}, engine: volsync", "volsync is not supported"},
		{"Restore", "backupName: b, namespaceMapping: {$NS: $NS}", "", ""},
		{"Restore", "backupName: b, namespaceMapping: {$NS: other}", "", "stays in its own namespace"},
		{"Restore", "backupName: b, namespaceMapping: {other: $NS}", "", "stays in its own namespace"},
		{"Restore", "backupName: b, existingResourcePolicy: x", "", "unknown policy"},
		{"Restore", "", "", "backupName: missing"},
		{"Upgrade", "targetVersion: 2.0.0", "targetRef: {name: hidden}", ""},
		{"Upgrade", "targetVersion: 2.0.0", "targetRef: {name: bare}", "no release to upgrade"},
		{"Upgrade", "targetVersion: 2.x", "", "not a range"},
		{"Upgrade", "valuesPatch: {a: b}", "targetRef: {name: hidden}", "no inline values"},
		{"Upgrade", "valuesPatch: {password: " + password + "}", "", "valuesPatch.password:"},
		{"Upgrade", "", "", "nothing to upgrade"},
	} {
		w.answers(w.try(w.operation(test.kind, test.parameters, "spec: {"+test.spec+"}")), test.refusal)
	}
	w.check(contains(&warnings, "imagee: unknown parameter"))

	o := w.create(w.operation("RunCommand", "image: x"))
	w.job(o)
	for field, value := range map[string]string{"targetRef": "{name: hidden}", "type": "Migration", "engine": "helm", "parameters": "{image: z}"} {
		w.answers(w.tryPatch(o, "spec: {"+field+": "+value+"}"), "spec."+field+": cannot be changed")
	}
}

// user binds ClusterRoles in the test's namespace, and lets the user edit Operations there.
func (w world) user(name string, roles ...string) world {
	const rbac = "apiVersion: rbac.authorization.k8s.io/v1"
	w.create(w.object(rbac, `{kind: ClusterRole, metadata: {name: $NS-`+name+`}, rules: [
  {apiGroups: [ops.vworkspace.io], resources: [operations], verbs: [patch, last]}]}`))
	for _, role := range append(roles, "$NS-"+name) {
		w.create(w.object(rbac, fmt.Sprintf(`{kind: RoleBinding, metadata: {name: "%s-%s"},
  subjects: [{kind: User, name: %[1]s}], roleRef: {kind: ClusterRole, name: %[2]q}}`, name, role)))
	}
	w.await(func() error { // the API server learns of bindings in their order
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{User: name,
			ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: w.ns, Verb: "last", Group: "ops.vworkspace.io", Resource: "operations"}}}
		w.check(w.api.Create(w.Context(), review))
		return contains(review.Status.Allowed, "true")
	})
	return w.as(name, rest.NoWarnings{})
}

func testServiceAccounts(w world) {
	const refusal, makesJobs = "only someone who may create Jobs", "system:aggregate-to-edit"
	w.run("rights elsewhere do not count", func(w world) { w.user("uma", makesJobs) })
	user, editor := w.user("uma", "apl-operation-user"), w.user("ed", "apl-operation-user", makesJobs)
	w.create(w.placeholder())
	for kind, parameters := range map[string]string{"RunCommand": "image: x", "Migration": "image: x, hookName: db", "Runbook": "template: x"} {
		w.answers(user.try(w.operation(kind, parameters)), "")
		w.answers(user.try(w.operation(kind, parameters+", serviceAccountName: vworkspace-operation-runner")), "")
		w.answers(user.try(w.operation(kind, parameters+", serviceAccountName: db")), refusal)
		w.answers(editor.try(w.operation(kind, parameters+", serviceAccountName: db")), "")
	}
	// A template can name any account, so leaving the choice to it takes the same right.
	writesInstances := w.ns + "-instances"
	w.create(w.object(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: ` + writesInstances + `},
  rules: [{apiGroups: [apps.vworkspace.io], resources: [applicationinstances], verbs: [create, patch]}]}`))
	const byTemplate = `metadata: {annotations: {kubectl-apl/template-account: "true"}}`
	owner, admin := w.user("oli", writesInstances), w.user("ada", writesInstances, makesJobs)
	w.answers(owner.tryPatch(w.placeholder(), `metadata: {annotations: {a: b}}`), "")
	w.answers(owner.tryPatch(w.placeholder(), byTemplate), refusal)
	w.answers(owner.try(w.placeholder(`metadata: {name: other}`, byTemplate)), refusal)
	w.answers(admin.tryPatch(w.placeholder(), byTemplate), "")

	o := user.create(w.operation("RunCommand", "image: x", needsApproval))
	const other = `spec: {parameters: {serviceAccountName: db}}`
	w.answers(user.tryPatch(o, other), refusal)
	w.answers(user.tryPatch(editor.patch(o, other), `spec: {parameters: {image: z}}`), refusal)
	w.user("ann", "apl-operation-approver").patch(o, approvedBy("ann"))
	w.has(w.job(o), "spec.template.spec.serviceAccountName", "db")
}

func approvedBy(name string) string { return "spec: {approvals: {approvedBy: " + name + "}}" }

func testApprovals(w world) {
	w.run("rights elsewhere do not count", func(w world) { w.user("uma", "apl-operation-approver") })
	user, approver := w.user("uma", "apl-operation-user"), w.user("ann", "apl-operation-approver")
	i := w.create(w.placeholder())
	w.answers(user.try(w.operation("RunCommand", "image: x", approvedBy("uma"))), "you may not approve")
	o := w.becomes(user.create(w.operation("RunCommand", "image: x", needsApproval)), "Blocked/AwaitingApproval")
	w.has(o, "status.phase", "Pending")
	w.answers(user.tryPatch(o, approvedBy("uma")), "you may not approve")
	w.answers(user.tryPatch(o, approvedBy("ann")), "your own user name")
	w.answers(approver.tryPatch(o, approvedBy("uma")), "your own user name")
	w.answers(user.tryPatch(o, `spec: {approvals: null}`), "cannot be turned off")
	w.answers(user.tryPatch(o, `spec: {parameters: {image: z}}`), "")

	// The reconciler looks at the target again.
	w.patch(i, `metadata: {annotations: null}`)
	w.becomes(approver.patch(o, approvedBy("ann")), "Blocked/CapabilityMissing")
	w.has(o, "spec.approvals", `{required: true, claim: ticket-7, approvedBy: ann}`)
	w.answers(user.tryPatch(o, `spec: {parameters: {image: z}}`), "after an approval")
	w.answers(user.tryPatch(o, approvedBy("null")), "after an approval")
	w.gone(w.delete(i))
	w.becomes(o, "Blocked/TargetNotFound")
	if len(w.list("Job")) > 0 {
		w.Error("a blocked Operation has a Job")
	}
	w.create(w.placeholder())
	w.job(o)
}
