//go:build apiserver

package livefields_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

const deployment = `{apiVersion: apps/v1, kind: Deployment,
  metadata: {name: web, namespace: NAMESPACE, annotations: {argocd.argoproj.io/tracking-id: 'web:apps/Deployment:NAMESPACE/web'}},
  spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {hostNetwork: true, containers: [
    {name: main, image: web, args: [a, b], ports: [{containerPort: 80}], resources: {limits: {cpu: 1, memory: 1Gi}}}]}}}}`

const (
	container = "spec.template.spec.containers[name=main]"
	// withLimits is what a tuner applies.
	withLimits = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: NAMESPACE},
  spec: {template: {spec: {containers: [{name: main, resources: {limits: {%s}}}]}}}}`
)

// TestCheck applies a Deployment as Argo CD does, edits it in git, and lets the cluster have the edit or not.
func TestCheck(t *testing.T) {
	server := testcluster.Start(t)
	admin, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	type test struct {
		old, now string
		// isStale is true if Argo CD does not apply the edit. tuned holds the limits that another manager sets afterwards.
		isStale        bool
		tuned, ignored string
		want           []string
	}
	number := 0
	for name, tc := range map[string]test{
		"an applied value":             {old: "1Gi", now: "2048Mi"},
		"an applied item":              {old: "{containerPort: 80}", now: "{containerPort: 80}, {containerPort: 81}"},
		"an applied removal":           {old: "cpu: 1, "},
		"a removal that is a default":  {old: "replicas: 1, "},
		"drift in another field":       {old: "1Gi", now: "2Gi", tuned: "cpu: 3"},
		"a value that is not applied":  {old: "1Gi", now: "2Gi", isStale: true, want: []string{container + ".resources.limits.memory [argocd-controller]"}},
		"an applied false":             {old: "true", now: "false"},
		"a false that is not applied":  {old: "true", now: "false", isStale: true, want: []string{"spec.template.spec.hostNetwork [argocd-controller]"}},
		"an item that is not removed":  {old: "[a, b]", now: "[a]", isStale: true, want: []string{container + ".args[1] [argocd-controller]"}},
		"a key that is not removed":    {old: "cpu: 1, ", isStale: true, want: []string{container + ".resources.limits.cpu [argocd-controller]"}},
		"a value that is put back":     {old: "1Gi", now: "2Gi", tuned: "memory: 1Gi", want: []string{container + ".resources.limits.memory [tuner]"}},
		"a removal that is put back":   {old: "cpu: 1, ", tuned: "cpu: 1", want: []string{container + ".resources.limits.cpu [tuner]"}},
		"a field that Argo CD ignores": {old: "1Gi", now: "2Gi", tuned: "memory: 1Gi", ignored: "jsonPointers: [/spec/template/spec/containers/0/resources]"},
		"a manager that it ignores":    {old: "cpu: 1, memory: 1Gi", now: "memory: 2Gi", tuned: "cpu: 1, memory: 1Gi", ignored: "managedFieldsManagers: [tuner]"},
		"a new name that is not there": {old: "name: web,", now: "name: next,", isStale: true, want: []string{" []", " [] is left over"}},
	} {
		number++
		namespace := fmt.Sprint("case", number)
		t.Run(name, func(t *testing.T) {
			server.Namespace(t, namespace)
			apply := func(manager, text string) {
				_, err := admin.ServerSideApply(t.Context(), objectOf(t, namespace, text).Tree, cluster.WriteOptions{Manager: manager}, true)
				if err != nil {
					t.Fatal(err)
				}
			}
			edited := strings.Replace(deployment, tc.old, tc.now, 1)
			apply("argocd-controller", deployment)
			if !tc.isStale {
				apply("argocd-controller", edited)
			}
			if tc.tuned != "" {
				apply("tuner", fmt.Sprintf(withLimits, tc.tuned))
			}
			result := check(t, admin, namespace, tc.ignored, deployment, edited)
			var got []string
			for _, m := range result.Missing {
				text := fmt.Sprint(itempath.String(m.Field), " ", m.Managers)
				if m.IsLeftOver {
					text += " is left over"
				}
				got = append(got, text)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" || result.Unread != nil {
				t.Errorf("unread: %v; missing (-want +got):\n%s", result.Unread, diff)
			}
		})
	}

	t.Run("what is not read", func(t *testing.T) {
		config := *server.Config
		config.Impersonate.UserName = "visitor"
		visitor, err := cluster.New(&config)
		if err != nil {
			t.Fatal(err)
		}
		const secret = "{apiVersion: v1, kind: Secret, metadata: {name: web}, stringData: {a: b}}"
		for want, result := range map[string]livefields.Result{
			"you lack permission to get it": check(t, visitor, "default", "", deployment, deployment),
			"a Secret is never read":        check(t, admin, "default", "", secret, secret),
		} {
			if len(result.Unread) != 1 || result.Unread[0].Reason != want || result.Missing != nil {
				t.Errorf("got %+v, want only %q", result, want)
			}
		}
	})
}

func objectOf(t *testing.T, namespace, text string) manifest.Object {
	t.Helper()
	objects, err := manifest.Objects([]manifest.Text{{Content: strings.ReplaceAll(text, "NAMESPACE", namespace)}})
	if err != nil {
		t.Fatal(err)
	}
	return objects[0]
}

func check(t *testing.T, client *cluster.Client, namespace, ignored, before, after string) livefields.Result {
	t.Helper()
	const application = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web},
  spec: {destination: {name: in-cluster, namespace: NAMESPACE}, syncPolicy: {automated: {prune: true}}, ignoreDifferences: [{group: apps, kind: Deployment, %s}]}}`
	a, err := argocd.New(objectOf(t, namespace, fmt.Sprintf(application, ignored)).Tree)
	if err != nil {
		t.Fatal(err)
	}
	checker, err := livefields.NewChecker(t.Context(), client, "argocd")
	if err != nil {
		t.Fatal(err)
	}
	indexed := func(text string) map[manifest.ID]manifest.Object {
		o := objectOf(t, namespace, text)
		return map[manifest.ID]manifest.Object{o.ID: o}
	}
	result, err := checker.Check(t.Context(), a, livefields.Change{Before: indexed(before), After: indexed(after)})
	if err != nil {
		t.Fatal(err)
	}
	return result
}
