//go:build apiserver

package instances_test

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// BenchmarkPlaceholders holds bin/apl-webhook to its bounds. It runs once, whatever b.N is.
//
//bench:bound
func BenchmarkPlaceholders(b *testing.B) {
	const count, maxRatio, maxMB = 2000, 3, 200
	w := start(b)
	w.installCRDs(fluxCRDs)
	pid := w.serveProcess()
	i := w.create(w.managed())
	w.release(i)
	w.becomes(w.create(w.managed(fromOCI, fromConfigMap, `{metadata: {name: polled}, spec: {release: {name: polled}}}`)), installing)
	w.becomes(w.create(w.managed(`metadata: {name: second}`)), "Blocked/NameConflict")
	w.create(w.pod(w.job(w.create(w.operation("Migration", "image: x, hookName: db"))))) // until then it polls with dry runs
	w.becomes(w.create(w.operation("Upgrade", "targetVersion: 2.0.0")), "Blocked/ConflictingOperation")
	w.becomes(w.create(w.operation("RunCommand", "image: x", needsApproval)), "Blocked/AwaitingApproval")

	events, err := w.cluster.Dynamic.Resource(i.GroupVersionKind().GroupVersion().WithResource("applicationinstances")).
		Watch(b.Context(), metav1.ListOptions{TimeoutSeconds: new(int64(600))})
	w.check(err)
	defer events.Stop()
	allReady := make(chan time.Time, 1)
	go func() {
		defer close(allReady)
		seen := map[string]bool{}
		for event := range events.ResultChan() {
			if o, ok := event.Object.(*object); ok && strings.Contains(text(o, "status"), "reason:Placeholder status:True type:Ready") {
				if seen[o.GetName()] = true; len(seen) == count {
					allReady <- time.Now()
					return
				}
			}
		}
	}()
	var clients errgroup.Group
	clients.SetLimit(8)
	template, began := w.placeholder(), time.Now()
	for n := range count {
		o := template.DeepCopy()
		o.SetName(fmt.Sprint("p", n))
		clients.Go(func() error { return w.api.Create(b.Context(), o) })
	}
	w.check(clients.Wait())
	creating := time.Since(began).Seconds()
	end, ok := <-allReady
	if !ok {
		b.Fatal("the watch ended before all were Ready")
	}

	time.Sleep(3 * time.Second) // for writes in flight
	before := w.writes()
	time.Sleep(25 * time.Second) // longer than the controller polls
	if diff := cmp.Diff(before, w.writes()); diff != "" || len(before) == 0 {
		b.Errorf("the idle controller writes:\n%s", diff)
	}
	ratio, peak := end.Sub(began).Seconds()/creating, w.peakMB(pid)
	for unit, value := range map[string]float64{"ns/op": 0, "s-creating": creating, "x-until-ready": ratio, "peak-MB": peak} {
		b.ReportMetric(value, unit)
	}
	if ratio > maxRatio || peak > maxMB {
		b.Errorf("Ready after %.1f times the creation, in %.0f MB; want at most %d times and %d MB", ratio, peak, maxRatio, maxMB)
	}
}

// serveProcess is serve in a process of its own, whose memory can be measured.
func (w world) serveProcess() (pid int) {
	file, port, health := w.cluster.Kubeconfig(w), testcluster.FreePort(w), w.freeAddress()
	config, err := clientcmd.LoadFromFile(file)
	w.check(err)
	config.AuthInfos[config.Contexts[config.CurrentContext].AuthInfo].Impersonate = account
	w.check(clientcmd.WriteToFile(*config, file))
	cmd := exec.CommandContext(w.Context(), "../../../bin/apl-webhook", "--instances", "--namespace=apl-webhook", "--host=localhost",
		"--trust-delay=1s", fmt.Sprint("--webhook-port=", port), "--health-address="+health, "--metrics-address=localhost:0")
	cmd.Env, cmd.Stderr = append(os.Environ(), "KUBECONFIG="+file), &logged
	w.check(cmd.Start())
	w.Cleanup(func() { _ = cmd.Wait() }) // it has been killed
	w.connect(port, health)
	return cmd.Process.Pid
}

// writes are the API server's counters, which include writes that change nothing. It writes endpoints itself.
func (w world) writes() (counters []string) {
	metrics, err := w.cluster.Client.Discovery().RESTClient().Get().AbsPath("/metrics").DoRaw(w.Context())
	w.check(err)
	for _, line := range regexp.MustCompile(`(?m)^apiserver_request_total.*verb="(POST|PUT|PATCH|APPLY|DELETE)".*`).FindAllString(string(metrics), -1) {
		if !strings.Contains(line, `resource="leases"`) && !strings.Contains(line, `resource="endpoint`) {
			counters = append(counters, line)
		}
	}
	return counters
}

func (w world) peakMB(pid int) float64 {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		w.Log("this system does not tell the memory of a process")
		return 0
	}
	var kB float64
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	_, err = fmt.Sscan(rest, &kB)
	w.check(err)
	return kB / 1024
}
