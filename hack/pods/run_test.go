//go:build e2e && long

package pods

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/client-go/util/cert"
)

const (
	runNamespaces = "run-restricted run-plain run-mesh"
	injector      = `apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: run-mesh}
webhooks:
  - name: sidecar.example.test
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {url: %q, caBundle: %s}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: run-mesh}}
    rules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}]
`
	sidecar = `[{"op": "add", "path": "/spec/containers/0", "value": {"name": "proxy", "image": %q,
  "command": ["sh", "-c", "trap exit TERM; sleep 1000 & wait"]}}]`
)

// placeholder returns the first instance of the manual.
func (p *platform) placeholder() string {
	page, err := os.ReadFile("../../docs/guide/instances.md")
	if err != nil {
		p.t.Fatal(err)
	}
	return regexp.MustCompile("(?s)```yaml\n(.*?)```").FindStringSubmatch(string(page))[1]
}

// testRun runs commands as a user who has only the role apl-operation-user.
func testRun(p *platform) {
	p.install("apl-webhook", `cd "$REPO"; `+p.manual("instances.md", "helm upgrade"))
	p.t.Cleanup(func() {
		if p.t.Failed() {
			out, _ := p.try("", `kubectl get operations,pods -A; logs='kubectl logs -n apl-webhook -l app.kubernetes.io/name=apl-webhook --tail 30'
				$logs; $logs --previous --ignore-errors`)
			p.t.Log(out)
		}
		p.run("", `kubectl delete --ignore-not-found mutatingwebhookconfiguration run-mesh
			kubectl delete operations,applicationinstances --all -A
			kubectl delete --ignore-not-found --wait=false namespace `+runNamespaces)
	})
	for namespace := range strings.FieldsSeq(runNamespaces) {
		p.run(strings.Replace(p.placeholder(), "namespace: ops", "namespace: "+namespace, 1), "n="+namespace+`; cat >$n.yaml
			kubectl create namespace $n; kubectl create serviceaccount vworkspace-operation-runner -n $n
			kubectl create rolebinding ada --clusterrole apl-operation-user --user ada -n $n`)
		p.await("kubectl apply -f " + namespace + ".yaml")
	}
	p.run("", "kubectl label namespace run-restricted pod-security.kubernetes.io/enforce=restricted")
	p.injectSidecars()
	p.expect("run-restricted -- echo ready", 0, "ready\n", "") // waits for the election of a leader

	// These run alone, because they must not wait for the node.
	const promptly = 10 * time.Second
	missing := func(arguments string, code int, reason string) {
		began := time.Now()
		if p.expect(arguments, code, "", reason); time.Since(began) > promptly {
			p.t.Errorf("%s took %s", arguments, time.Since(began))
		}
	}
	missing("run-restricted --as '' --service-account absent -- true", 2, `error: pods .*serviceaccount "absent" not found`)
	missing("run-restricted -- absent", 128, `"absent": executable file not found`)
	for name, test := range map[string]func(*platform){
		"output and exit code": func(p *platform) {
			p.expect("run-restricted -- sh -c 'id -u; echo a b; exit 7'", 7, "65532\na b\n", "Failed with exit code 7")
			p.expect("run-restricted --run-as-user 1000 -- id -u", 0, "1000\n", "")
		},
		"root without Pod Security": func(p *platform) {
			p.expect("run-plain --run-as-user 0 -- sh -c 'id -u; echo >/file'", 0, "0\n", "")
		},
		"a bad image": func(p *platform) {
			p.expect("run-plain --start-timeout 20s --image NoImage -- true", 2, "", `nothing started within 20s \(InvalidImageName: .*NoImage`)
		},
		"Ctrl-C":   testInterrupt,
		"rotation": testRotation,
		"sidecar": func(p *platform) {
			p.expect("run-mesh -- sh -c 'echo bad; exit 3'", 3, "bad\n", "")
			p.expect("run-mesh -- echo good", 0, "good\n", "")
			p.run("", `kubectl get pods -n run-mesh -o jsonpath='{.items[*].status.containerStatuses[?(@.state.running)].name}' | grep proxy`)
			p.await(`test "$(kubectl get jobs -n run-mesh | grep -c Failed)" = 2`)
			p.run("", `kubectl logs -n run-mesh -l batch.kubernetes.io/job-name -c main | grep good; kubectl get operations -n run-mesh | grep Succeeded`)
		},
	} {
		p.t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(p.in(t))
		})
	}
}

// command returns kubectl apl run. Its arguments begin with the namespace.
func (p *platform) command(arguments string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(p.t.Context(), 2*time.Minute)
	p.t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, "sh", "-c", `exec kubectl apl run cluster-ops --as ada --image "$BUSYBOX" -n `+arguments)
	cmd.Dir, cmd.Env = p.dir, p.env
	return cmd
}

// expect runs a command, and compares its exit code and output. Its standard error must match a pattern.
func (p *platform) expect(arguments string, code int, want, pattern string) (stderr string) {
	p.t.Helper()
	var errOut bytes.Buffer
	cmd := p.command(arguments)
	cmd.Stderr = &errOut
	out, err := cmd.Output()
	if cmd.ProcessState.ExitCode() != code || string(out) != want || !regexp.MustCompile(pattern).Match(errOut.Bytes()) {
		p.t.Errorf("%s: %v, %d bytes ending in %q; want exit code %d, %d bytes, and %s",
			arguments, err, len(out), out[max(0, len(out)-100):], code, len(want), pattern)
	}
	p.t.Log(&errOut)
	return errOut.String()
}

// podsOf returns the selector of the pods of the Operation that run has created.
func (p *platform) podsOf(stderr, namespace string) string {
	name := regexp.MustCompile(`cluster-ops-\w+`).FindString(stderr)
	return fmt.Sprintf(" -n %s -l batch.kubernetes.io/job-name=%s", namespace,
		p.run("", "kubectl get operation -o jsonpath={.status.outputs.jobName} -n "+namespace+" "+name))
}

func testInterrupt(p *platform) {
	cmd := p.command(`run-restricted -- sh -c 'trap exit TERM; echo started; sleep 1000 & wait' 2>&1`)
	out, err := cmd.StdoutPipe()
	if err != nil || cmd.Start() != nil {
		p.t.Fatal("cannot start run: ", err)
	}
	var seen string
	for lines := bufio.NewScanner(out); lines.Scan() && lines.Text() != "started"; {
		seen += lines.Text() + "\n"
	}
	pods := "kubectl get pods -o name" + p.podsOf(seen, "run-restricted")
	p.run("", pods+" | grep pod/")
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		p.t.Fatal(err)
	}
	if err := cmd.Wait(); cmd.ProcessState.ExitCode() != 130 {
		p.t.Errorf("got %v, want exit code 130", err)
	}
	p.await(`left=$(` + pods + `); test -z "$left"`)
}

// testRotation prints more than the kubelet's 10 MiB, and waits for its next check of the size. The reader is late, as a
// pager is, which makes kubectl logs -f stop at the rotation.
func testRotation(p *platform) {
	var want strings.Builder
	padding := strings.Repeat("x", 1000)
	for i := 1; i <= 11000; i++ {
		fmt.Fprintln(&want, i, padding)
	}
	stderr := p.expect(`run-plain --env X=`+padding+` -- sh -c 'sleep 10; for i in $(seq 11000); do echo $i $X; done; sleep 15; echo last' | (sleep 35; cat)`,
		0, want.String()+"last\n", "")
	if left := p.run("", "kubectl logs --tail 20000"+p.podsOf(stderr, "run-plain")); strings.HasPrefix(left, "1 x") {
		p.t.Error("the log was not rotated")
	}
}

// injectSidecars adds a container that never ends to each pod of run-mesh, as a service mesh does.
func (p *platform) injectSidecars() {
	certificate, key, err := cert.GenerateSelfSignedCertKey(p.host, nil, nil)
	if err != nil {
		p.t.Fatal(err)
	}
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		p.t.Fatal(err)
	}
	listener, err := new(net.ListenConfig).Listen(p.t.Context(), "tcp", net.JoinHostPort(p.host, "0"))
	if err != nil {
		p.t.Fatal(err)
	}
	inject := func(w http.ResponseWriter, r *http.Request) {
		var review admissionv1.AdmissionReview
		if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		review.Response = &admissionv1.AdmissionResponse{
			UID: review.Request.UID, Allowed: true,
			PatchType: new(admissionv1.PatchTypeJSONPatch), Patch: fmt.Appendf(nil, sidecar, os.Getenv("BUSYBOX")),
		}
		_ = json.NewEncoder(w).Encode(review)
	}
	server := &httptest.Server{
		Listener: listener, TLS: &tls.Config{Certificates: []tls.Certificate{pair}},
		Config: &http.Server{Handler: http.HandlerFunc(inject), ReadHeaderTimeout: time.Minute},
	}
	server.StartTLS()
	p.t.Cleanup(server.Close)
	p.run(fmt.Sprintf(injector, server.URL, base64.StdEncoding.EncodeToString(certificate)), "kubectl apply -f -")
}
