//go:build apiserver

package plugin_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

var (
	instanceScripts = []string{"../testdata/compat/3f7f62c/released_instances.txtar", filepath.Join("..", "testdata", "cluster", "instances.txtar")}
	operations      = schema.GroupVersionResource{Group: "ops.vworkspace.io", Version: "v1alpha1", Resource: "operations"}
)

// testInstances runs commands on a cluster with the kinds and roles of instances. Its scripts have guide.yaml, KUBECONFIG for an
// administrator, EXPORTER for a user without rights on instances, and RUNNER for an apl-operation-user in ops, whose jobs succeed.
func testInstances(t *testing.T, c *testcluster.Cluster) {
	_, all, _ := runMain(t, "webhook", "manifests", "--instances")
	for document := range strings.SplitSeq(all, "\n---\n") {
		if strings.Contains(document, "\nkind: CustomResourceDefinition\n") || strings.Contains(document, "name: apl-operation-user\n") {
			c.Install(t, []byte(document))
		}
	}
	role, err := c.Client.RbacV1().ClusterRoles().Get(t.Context(), "apl-operation-user", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	c.Namespace(t, "ops")
	user := c.MemberKubeconfig(t, "ops", "runner", role.Rules...)
	users := []string{
		"KUBECONFIG=" + c.Kubeconfig(t), "RUNNER=" + fakeJob{states: running, phase: "Succeeded"}.serve(t, c, user, nil),
		"EXPORTER=" + c.UserKubeconfig(t, "argo-exporter",
			rbacv1.PolicyRule{APIGroups: []string{"", "argoproj.io"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}}),
	}
	if err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		// For its first seconds, a new definition holds each create for two.
		code, _, _ := runMain(t, "run", "a", "-n=ops", "--image=a", "--dry-run=server", "--request-timeout=1500ms", "--kubeconfig", user)
		return code == 0, nil
	}); err != nil {
		t.Fatalf("the user cannot create Operations: %v", err)
	}
	t.Run("Run", func(t *testing.T) { testRun(t, c, user) })
	guide := strings.Join(guideManifests(t), "---\n")
	testscript.RunT(serial{t}, testscript.Params{
		Files: instanceScripts, Cmds: commands, UpdateScripts: *update, ContinueOnError: *keepGoing, RequireExplicitExec: true,
		Setup: func(env *testscript.Env) error {
			env.Vars = append(env.Vars, users...)
			if err := os.WriteFile(filepath.Join(env.WorkDir, "guide.yaml"), []byte(guide), 0o644); err != nil {
				return err
			}
			recorded, err := filepath.Abs(filepath.Join("..", "testdata", "platform"))
			return errors.Join(err, setup(env, recorded), shareProcess(env, instanceScripts))
		},
	})
}

func testRun(t *testing.T, c *testcluster.Cluster, user string) {
	const image, both, brief = "--image=a", "first\nlast\n", " --request-timeout=3s"
	stuck := []string{`{"waiting":{"reason":"ErrImagePull"}}`, `{"waiting":{"reason":"ContainerCreating"}}`}
	for name, tc := range map[string]struct {
		job         fakeJob
		flags       string
		code        int
		out, errOut string // errOut is a pattern
		left        int    // Operations
	}{
		"Succeeds":      {fakeJob{states: running, phase: "Succeeded"}, image, 0, both, `^created operation target-\w+ in namespace ops\n$`, 1},
		"Fails":         {fakeJob{states: running, phase: "Failed", code: 42}, image, 42, both, `Failed with exit code 42`, 1},
		"RunbookFails":  {fakeJob{states: append(running, running...), phase: "Failed", code: 3}, "--runbook=a", 3, both + both, `exit code 3`, 1},
		"NoPod":         {fakeJob{status: `"phase":"Failed",` + trueCondition("Failed")}, image, 1, "", `(?s)exit code 1.*the reason`, 1},
		"Interrupted":   {fakeJob{states: running, interrupts: "/log"}, image, 130, "", `interrupted; deleted operation target-`, 0},
		"WhileCreating": {fakeJob{interrupts: "POST"}, image, 130, "", `interrupted; deleted operation target-`, 0},
		"Blocked":       {fakeJob{status: trueCondition("Blocked")}, image + " --start-timeout=1ms", 2, "", `nothing started within 1ms \(the reason\); deleted`, 0},
		"Stuck":         {fakeJob{states: stuck}, image + " --start-timeout=1s", 2, "", `ops\n(waiting: \w+\n){2}error: nothing started`, 0},
		"Refused":       {fakeJob{}, image + " -n=default", 2, "", `^error: .*"runner" cannot create`, 0},
		"LongLog":       {fakeJob{states: running, phase: "Succeeded", lasts: 4 * time.Second}, image + brief + " --start-timeout=1ms", 0, both, `ops\n$`, 1},
		"CreateHangs":   {fakeJob{hangs: "POST"}, image + brief, 2, "", `deadline.*; it may have been created`, 0},
		"GetHangs":      {fakeJob{hangs: "GET /apis/"}, image + brief, 2, "", `deadline exceeded; it may still be running`, 1},
		"ListHangs":     {fakeJob{hangs: "/pods"}, image + brief, 2, "", `deadline exceeded; it may still be running`, 1},
		"DeleteHangs":   {fakeJob{interrupts: "POST", hangs: "DELETE"}, image + brief, 130, "", `could not be stopped: .*deadline exceeded`, 1},
	} {
		t.Run(name, func(t *testing.T) {
			defer c.DeleteAll(t, operations)
			ctx, interrupt := context.WithTimeout(t.Context(), 25*time.Second) // less than the default of --request-timeout
			defer interrupt()
			var out, errOut bytes.Buffer
			args := append(strings.Fields("run target "+tc.flags), "--kubeconfig", tc.job.serve(t, c, user, interrupt))
			code := runInProcess(ctx, args, cli.Streams{Out: &out, ErrOut: &errOut},
				cli.Env{Now: time.Now, Lookup: func(string) (string, bool) { return "", false }})
			if code != tc.code || out.String() != tc.out || !regexp.MustCompile(tc.errOut).Match(errOut.Bytes()) {
				t.Errorf("got %d, %q, %q; want %d, %q, %q", code, &out, &errOut, tc.code, tc.out, tc.errOut)
			}
			if left, err := c.Dynamic.Resource(operations).List(t.Context(), metav1.ListOptions{}); err != nil || len(left.Items) != tc.left {
				t.Errorf("want %d Operations: %v, %v", tc.left, left, err)
			}
		})
	}
}

var running = []string{`{"running":{}}`}

func trueCondition(kind string) string {
	return `"conditions":[{"type":"` + kind + `","status":"True","reason":"Test","message":"the reason","lastTransitionTime":"2026-10-05T09:00:00Z"}]`
}

// fakeJob stands in for the controller and the kubelet. It starts when an Operation is created, and ends when a log is read.
type fakeJob struct {
	states            []string // of the container of each pod at the start
	status            string   // fields of the Operation's status at the start; "" is Running
	lasts             time.Duration
	phase             string // at the end
	code              int
	interrupts, hangs string // at the request whose "METHOD path" has this text
}

// serve returns the kubeconfig of a proxy that passes each request, those for logs too, to the API server as user.
func (j fakeJob) serve(t *testing.T, c *testcluster.Cluster, user string, interrupt func()) string {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", user)
	if err != nil {
		t.Fatal(err)
	}
	host, _ := url.Parse(config.Host)
	proxy := httputil.NewSingleHostReverseProxy(host)
	proxy.ErrorLog = log.New(io.Discard, "", 0)
	if proxy.Transport, err = rest.TransportFor(config); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		at := func(text string) bool { return text != "" && strings.Contains(r.Method+" "+r.URL.Path, text) }
		if at(j.interrupts) {
			interrupt()
		}
		if at(j.hangs) || at(j.interrupts) && at("/log") {
			_, _ = io.Copy(io.Discard, r.Body) // or the server does not see the client leave
			<-r.Context().Done()
			return
		}
		answer := httptest.NewRecorder()
		r.Header.Del("Accept-Encoding")
		proxy.ServeHTTP(answer, r)
		if at("/log") && answer.Code < http.StatusMultipleChoices { // a pod on no node has an empty log
			fmt.Fprintln(w, "first")
			w.(http.Flusher).Flush()
			time.Sleep(j.lasts)
			pod := path.Base(path.Dir(r.URL.Path))
			setContainer(t, c, pod, fmt.Sprintf(`{"terminated":{"exitCode":%d}}`, j.code))
			setStatus(t, c, operations, strings.TrimSuffix(pod, path.Ext(pod)), `"phase":"`+j.phase+`"`)
			fmt.Fprintln(w, "last")
			return
		}
		if answer.Code == http.StatusCreated && !r.URL.Query().Has("dryRun") {
			j.start(t, c, answer.Body.Bytes())
		}
		w.Header().Set("Content-Type", answer.Header().Get("Content-Type"))
		w.WriteHeader(answer.Code)
		_, _ = answer.Body.WriteTo(w)
	}))
	t.Cleanup(server.Close)
	file := filepath.Join(t.TempDir(), "kubeconfig")
	text := "current-context: a\ncontexts: [{name: a, context: {cluster: a, namespace: ops}}]\nclusters: [{name: a, cluster: {server: %q}}]"
	if err := os.WriteFile(file, fmt.Appendf(nil, text, server.URL), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func (j fakeJob) start(t *testing.T, c *testcluster.Cluster, created []byte) {
	var o metav1.PartialObjectMetadata
	if err := json.Unmarshal(created, &o); err != nil {
		t.Error(err)
	}
	kind, label := "Job", "batch.kubernetes.io/job-name"
	if bytes.Contains(created, []byte(`"Runbook"`)) {
		kind, label = "Workflow", "workflows.argoproj.io/workflow"
	}
	for i, state := range j.states {
		pod := &corev1.Pod{
			Name: fmt.Sprint(o.Name, ".", i), Labels: map[string]string{label: o.Name},
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "wait", Image: "a"}, {Name: "main", Image: "a"}}},
		}
		if _, err := c.Client.CoreV1().Pods("ops").Create(t.Context(), pod, metav1.CreateOptions{}); err != nil {
			t.Error(err)
		}
		setContainer(t, c, pod.Name, state)
	}
	if j.status == "" {
		j.status = fmt.Sprintf(`"phase":"Running","logsRef":{"kind":%q,"name":%q,"namespace":"ops"}`, kind, o.Name)
	}
	setStatus(t, c, operations, o.Name, j.status)
}

func setContainer(t *testing.T, c *testcluster.Cluster, pod, state string) {
	setStatus(t, c, corev1.SchemeGroupVersion.WithResource("pods"), pod, `"containerStatuses":[{"name":"main","state":`+state+`}]`)
}

func setStatus(t *testing.T, c *testcluster.Cluster, resource schema.GroupVersionResource, name, fields string) {
	patch := []byte(`{"status":{` + fields + `}}`)
	if _, err := c.Dynamic.Resource(resource).Namespace("ops").Patch(t.Context(), name, types.MergePatchType, patch, metav1.PatchOptions{}, "status"); err != nil {
		t.Error(err)
	}
}
