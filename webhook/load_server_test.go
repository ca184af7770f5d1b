package webhook

import (
	"bufio"
	"context"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	k8sruntime "k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// loadEnv names the server that a process of this test binary is to be.
const loadEnv = "APL_TEST_LOAD_SERVER"

// loadServer is a process of its own, so that its memory is its own.
type loadServer struct {
	name  string
	url   string
	roots *x509.CertPool
	pid   int
	sent  atomic.Int64
	in    io.Writer
	out   *bufio.Reader
}

// live is how many MB the server holds once what it needs no more is gone.
func (s *loadServer) live(t testing.TB) float64 {
	t.Helper()
	if _, err := fmt.Fprintln(s.in); err != nil {
		t.Fatal(err)
	}
	var size float64
	if _, err := fmt.Fscanln(s.out, &size); err != nil {
		t.Fatalf("%s does not say how much memory it has: %v", s.name, err)
	}
	return size / (1 << 20)
}

func startLoadServer(t testing.TB, name string) *loadServer {
	t.Helper()
	cmd := exec.CommandContext(context.Background(), os.Args[0], "-test.run=^TestLoadServer$", "-test.timeout=0") //nolint:gosec // it is this test
	cmd.Env = append(os.Environ(), loadEnv+"="+name)
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		in.Close() //nolint:errcheck // which ends it
		if err := cmd.Wait(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	})
	s := &loadServer{name: name, roots: x509.NewCertPool(), pid: cmd.Process.Pid, in: in, out: bufio.NewReader(out)}
	line, err := s.out.ReadString('\n')
	var hello struct{ URL, Certificate string }
	if err != nil || json.Unmarshal([]byte(line), &hello) != nil || !s.roots.AppendCertsFromPEM([]byte(hello.Certificate)) {
		t.Fatalf("%s does not start: %q, %v", name, line, err)
	}
	s.url = hello.URL
	return s
}

// TestLoadServer is no test: it is the process that startLoadServer starts.
func TestLoadServer(t *testing.T) {
	name := os.Getenv(loadEnv)
	if name == "" {
		return
	}
	server := httptest.NewUnstartedServer(nil) // for its certificate, and an address
	quiet := slog.New(slog.DiscardHandler)
	server.Config = newServer(loadHandler(t, name, quiet), quiet)
	server.StartTLS()
	hello, err := json.Marshal(map[string]string{"URL": server.URL + pathSubmissions + "?timeout=3s",
		"Certificate": string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))})
	if err != nil {
		t.Fatal(err)
	}
	fmt.Println(string(hello))
	for asked := bufio.NewScanner(os.Stdin); asked.Scan(); { // until whoever started it ends
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		fmt.Println(m.HeapAlloc + m.StackInuse)
	}
	server.CloseClientConnections()
	server.Close()
}

// loadHandler is what a server does with requests, as (*server).serveWebhooks has it. The API server that would be asked who may submit answers at once.
func loadHandler(t *testing.T, name string, log *slog.Logger) http.Handler {
	m := newMetrics()
	var r reviewer
	switch name {
	case serveAllow:
		r = reviewFunc(allowAll)
	case serveParse:
		r = reviewFunc(parseAndAllow)
	case serveOurs:
		r = loadReviewer(t, edgeRouter(t))
	case serveHostile:
		r = loadReviewer(t, hostileCharts()...)
	}
	return reviewHandler(r, ModeEnforce, Options{Log: log, Now: time.Now}, "configmaps", m)
}

// loadReviewer knows charts, and for each an Application of the app that is called as the chart.
func loadReviewer(t *testing.T, charts ...chart.Interface) reviewer {
	const repo, revision = "https://git.example.test/platform/apl-core.git", "v1.0.0"
	in := catalog.Input{Managed: []catalog.Managed{{App: loadApp(), Text: []byte("replicaCount: 2\nmetrics:\n  enabled: true\n")}}}
	for _, c := range charts {
		in.Charts = append(in.Charts, catalog.Chart{Source: chart.Source{RepoURL: repo, Path: "charts/" + c.Name, Revision: revision}, Interface: c})
	}
	objects, err := catalog.Encode(in)
	if err != nil {
		t.Fatal(err)
	}
	var store catalog.Store
	for _, object := range objects {
		store.Put(object)
	}
	judge := &admission.Judge{Detector: secret.New(), Schemas: schema.NewCache(nil)}
	go judge.Prepare(context.Background(), store.Catalog()) // as the server does, beside requests
	live := func(_ context.Context, name string) (*argocd.Application, error) {
		release := name[len(name)/2+1:] // apps here have one name for both
		return argocd.Made(app.ID{Namespace: release, Release: release}, repo, "charts/"+release, revision), nil
	}
	allow := func(_ context.Context, review *authorizationv1.SubjectAccessReview) error {
		review.Status.Allowed = true
		return nil
	}
	return &submissions{judge: judge, catalog: store.Catalog, live: live, access: newAccess(time.Now, allow)}
}

// edgeRouter is a chart of testdata with a schema.
func edgeRouter(t *testing.T) chart.Interface {
	loaded, err := chart.NewFolder("../testdata/platform").Load("charts/edge-router")
	if err != nil {
		t.Fatal(err)
	}
	return loaded.Interface()
}

// parseAndAllow reads the values as Helm does (chartutil.ReadValues), and nothing more.
func parseAndAllow(_ context.Context, r *admissionv1.AdmissionRequest) (admission.Verdict, error) {
	var object corev1.ConfigMap
	if err := json.Unmarshal(r.Object.Raw, &object); err != nil {
		return admission.Verdict{}, err
	}
	var values map[string]any
	return admission.Verdict{}, yaml.Unmarshal([]byte(object.Data[submission.Key]), &values)
}

func allowAll(context.Context, *admissionv1.AdmissionRequest) (admission.Verdict, error) {
	return admission.Verdict{}, nil
}

// loadReview is a review of a ConfigMap with values of about size bytes, which hold mark.
func loadReview(size int, mark string) []byte { return reviewOf(loadApp(), loadValues(size, mark)) }

// reviewOf is what an API server sends of a ConfigMap with values.
func reviewOf(id app.ID, text string) []byte {
	object := (&submission.Submission{App: id, Text: text}).ConfigMap()
	raw, err := json.Marshal(object)
	if err != nil {
		panic(err)
	}
	body, err := json.Marshal(admissionv1.AdmissionReview{
		APIVersion: "admission.k8s.io/v1", Kind: "AdmissionReview",
		Request: &admissionv1.AdmissionRequest{UID: "load", Operation: admissionv1.Create, Namespace: object.Namespace, Name: object.Name,
			Kind: metav1.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}, Resource: metav1.GroupVersionResource{Version: "v1", Resource: "configmaps"},
			Object: k8sruntime.RawExtension{Raw: raw}},
	})
	if err != nil {
		panic(err)
	}
	return body
}

func loadApp() app.ID { return app.ID{Namespace: "edge-router", Release: "edge-router"} }

// loadValues are values that the schema of testdata's edge-router takes, written as people write them.
func loadValues(size int, mark string) string {
	var b strings.Builder
	b.WriteString("# Request " + mark + "\nreplicaCount: 3\nautoscaling: {enabled: true, maxReplicas: 9}\nservice:\n  annotations:\n    example.test/load: \"" + "on\"\n")
	half := size / 2
	b.WriteString("tolerations:\n")
	for i := 0; b.Len() < half; i++ {
		fmt.Fprintf(&b, "  # nodes of pool %[1]d\n  - key: dedicated\n    operator: Equal\n    value: \"pool-%[1]d\"\n    effect: NoSchedule\n", i)
	}
	b.WriteString("config:\n")
	for i := 0; b.Len() < size; i++ {
		fmt.Fprintf(&b, "  proxy-setting-%d: \"%d\" # seconds\n", i, 30+i%90)
	}
	return b.String()
}

// residentMB is how much memory of a process stands in RAM; 0 where the system does not say.
func residentMB(pid int) float64 {
	text, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/status")
	if err != nil {
		return 0
	}
	_, rest, _ := strings.Cut(string(text), "VmRSS:")
	fields := strings.Fields(rest)
	if len(fields) == 0 {
		return 0
	}
	kb, _ := strconv.ParseFloat(fields[0], 64)
	return kb / 1024
}
