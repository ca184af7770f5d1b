//go:build apiserver

package main

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/internal/controller"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// asController makes the test binary the controller. Its value is the clock.
const asController = "TEST_AS_APL_CONTROLLER"

func TestMain(m *testing.M) {
	if file := os.Getenv(asController); file != "" {
		timing := controller.Timing{Now: clock(file).now, PauseSettle: 200 * time.Millisecond, DeployingQuiet: 2 * time.Second}
		os.Exit(run(os.Args[1:], os.Stdout, os.Stderr, timing))
	}
	os.Exit(m.Run())
}

// A hook runs before and after each write of a process, other than to its Lease.
type hook func(p *process, write string, done bool)

// process is a running apl-controller. It finds no git or helm, and reaches the API server through a proxy.
type process struct {
	t       *testing.T
	cmd     *exec.Cmd
	exited  chan struct{}
	logFile string
	metrics string
	hook    hook
	proxied *httptest.Server
	looks   atomic.Int64 // counts the reads of the operator's status, with which each look at the pauses begins

	mu     sync.Mutex
	writes []string
	bodies bytes.Buffer
}

func startProcess(t *testing.T, config *rest.Config, c clock, h hook, args ...string) *process {
	t.Helper()
	dir := t.TempDir()
	p := &process{t: t, exited: make(chan struct{}), logFile: filepath.Join(dir, "log"), hook: h}
	p.metrics = fmt.Sprint("127.0.0.1:", testcluster.FreePort(t))
	proxy := httptest.NewServer(p.proxy(config))
	p.proxied = proxy
	kubeconfig := filepath.Join(dir, "kubeconfig")
	const format = "{clusters: [{name: c, cluster: {server: %q}}], contexts: [{name: c, context: {cluster: c}}], current-context: c}"
	check(t, os.WriteFile(kubeconfig, fmt.Appendf(nil, format, proxy.URL), 0o600))
	self, err := os.Executable()
	check(t, err)
	output, err := os.Create(p.logFile)
	check(t, err)
	p.cmd = exec.CommandContext(t.Context(), self, append([]string{"--kubeconfig", kubeconfig, "--poll=200ms", "--quiet-period=100ms",
		"--health-address=0", "--metrics-address", p.metrics}, args...)...)
	p.cmd.Env = []string{asController + "=" + string(c), "PATH=", "HOME=" + dir, "TMPDIR=" + dir, "GORACE=atexit_sleep_ms=0", "GOGC=400"}
	p.cmd.Stdout, p.cmd.Stderr = output, output
	check(t, p.cmd.Start())
	go func() { _ = p.cmd.Wait(); close(p.exited) }()
	t.Cleanup(func() {
		p.kill()
		proxy.Close()
		check(t, output.Close())
		if strings.Contains(p.log(), "DATA RACE") { // The process is this test binary, so it has the race detector if the test has.
			t.Error("the race detector has reported the controller")
		}
		wantNoSecret(t, "the log", p.log())
		wantNoSecret(t, "a write to the cluster", p.bodies.String())
		if t.Failed() {
			t.Logf("apl-controller wrote %q, and logged:\n%s", p.writes, p.log())
		}
	})
	return p
}

var eventReason = regexp.MustCompile(`Held|NotMoved|Committed`)

func (p *process) proxy(config *rest.Config) http.HandlerFunc {
	target, err := url.Parse(config.Host)
	check(p.t, err)
	forward := httputil.NewSingleHostReverseProxy(target)
	forward.FlushInterval, forward.ErrorLog = -1, log.New(io.Discard, "", 0)
	forward.Transport, err = rest.TransportFor(config)
	check(p.t, err)
	return func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			if strings.HasSuffix(r.URL.Path, "/otomi-status") {
				p.looks.Add(1)
			}
			forward.ServeHTTP(w, r)
			return
		}
		body, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
		_, write, _ := strings.Cut(r.URL.Path, "/namespaces/")
		if strings.HasSuffix(write, "/events") {
			write += "/" + string(eventReason.Find(body))
		}
		write += upgradeStep(string(body))
		answer := httptest.NewRecorder()
		if p.before(write, body) {
			forward.ServeHTTP(answer, r)
			p.after(write)
		}
		w.Header().Set("Content-Type", answer.Header().Get("Content-Type"))
		w.WriteHeader(answer.Code)
		_, _ = answer.Body.WriteTo(w)
	}
}

// upgradeStep tells apart the writes that an upgrade makes to the same object.
func upgradeStep(body string) string {
	switch pauses := strings.Contains(body, argocd.Paused); {
	case pauses && !strings.Contains(body, "Unknown"):
		return "/release"
	case pauses && strings.Contains(body, `\"path\"`):
		return "/pause for the commit"
	case pauses:
		return "/pause"
	case strings.Contains(body, `\"written\"`):
		return "/upgrade written"
	}
	return ""
}

func isLease(write string) bool { return strings.Contains(write, "/leases") }

// before records a write, and reports whether the process has survived the hook.
func (p *process) before(write string, body []byte) bool {
	p.mu.Lock()
	p.writes = append(p.writes, write)
	p.bodies.Write(body)
	p.mu.Unlock()
	if p.hook != nil && !isLease(write) && !p.dead() {
		p.hook(p, write, false)
	}
	return !p.dead()
}

func (p *process) after(write string) {
	if p.hook != nil && !isLease(write) && !p.dead() {
		p.hook(p, write, true)
	}
}

// written returns the writes so far, in order.
func (p *process) written() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.writes)
}

func (p *process) log() string {
	data, _ := os.ReadFile(p.logFile)
	return string(data)
}

func (p *process) dead() bool { return isClosed(p.exited) }

func isClosed(c chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

func (p *process) kill() {
	_ = p.cmd.Process.Kill() // it may have exited
	<-p.exited
}

// awaitWrites waits until the API server has answered the last requests of a process that has died.
func (p *process) awaitWrites() { p.proxied.Close() }

// stop ends the process as the kubelet does.
func (p *process) stop() {
	p.t.Helper()
	check(p.t, p.cmd.Process.Signal(syscall.SIGTERM))
	await.Until(p.t, "the exit after SIGTERM", p.dead)
	if code := p.cmd.ProcessState.ExitCode(); code != 0 {
		p.t.Errorf("exit code %d after SIGTERM", code)
	}
}

// metric returns a metric of the controller, or 0 if the process does not answer.
func (p *process) metric(name string) float64 {
	request, err := http.NewRequestWithContext(p.t.Context(), http.MethodGet, "http://"+p.metrics+"/metrics", nil)
	check(p.t, err)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body)
	wantNoSecret(p.t, "the metrics", string(text))
	_, rest, _ := strings.Cut(string(text), "\napl_controller_"+name+" ")
	line, _, _ := strings.Cut(rest, "\n")
	value, _ := strconv.ParseFloat(line, 64)
	return value
}

func (p *process) lastSuccess() float64 { return p.metric("last_success_timestamp_seconds") }

// awaitIdle waits until the process has ended a round, and has then looked at the pauses several times.
func (p *process) awaitIdle() {
	p.t.Helper()
	await.Until(p.t, "a round", func() bool { return p.lastSuccess() > 0 })
	enough := p.looks.Load() + 4
	await.Until(p.t, "more looks at the pauses", func() bool { return p.looks.Load() >= enough })
}
