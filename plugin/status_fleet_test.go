package plugin_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// fleetSecret is in every credential of these tests. No output may show it.
const fleetSecret = "walnut-ferry-29"

// testFleet builds a kubeconfig without a current-context. Each context has its own server, user and token.
type testFleet struct {
	*api.Config
	t *testing.T
}

func newFleet(t *testing.T) testFleet { return testFleet{api.NewConfig(), t} }

func (f testFleet) add(name string, handler http.HandlerFunc) *httptest.Server {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if token := r.Header.Get("Authorization"); strings.Contains(token, fleetSecret) && token != "Bearer "+fleetSecret+name {
			f.t.Errorf("%s got the token of another cluster: %s", name, token)
		}
		w.Header().Set("Content-Type", "application/json")
		handler(w, r)
	}))
	f.t.Cleanup(server.Close)
	f.Clusters[name] = &api.Cluster{Server: server.URL, InsecureSkipTLSVerify: true}
	f.AuthInfos[name] = &api.AuthInfo{Token: fleetSecret + name}
	f.Contexts[name] = &api.Context{Cluster: name, AuthInfo: name}
	return server
}

// addPlugin adds a healthy cluster whose credential plugin is a shell script.
func (f testFleet) addPlugin(name string, mode api.ExecInteractiveMode, script string) {
	f.add(name, oneApp(name, "Healthy"))
	f.AuthInfos[name] = &api.AuthInfo{Exec: &api.ExecConfig{
		APIVersion: "client.authentication.k8s.io/v1", Command: "sh", Args: []string{"-c", script}, InteractiveMode: mode,
	}}
}

func (f testFleet) write() string {
	path := filepath.Join(f.t.TempDir(), "kubeconfig")
	if err := clientcmd.WriteToFile(*f.Config, path); err != nil {
		f.t.Fatal(err)
	}
	return path
}

// oneApp serves a platform with the app shop/RELEASE, and no other object.
func oneApp(release, health string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/applications") {
			w.WriteHeader(http.StatusNotFound)
			return
		}
		fmt.Fprintf(w, `{"apiVersion": "argoproj.io/v1alpha1", "kind": "ApplicationList", "items": [{
			"apiVersion": "argoproj.io/v1alpha1", "kind": "Application",
			"metadata": {"name": "shop-%[1]s", "namespace": "argocd", "labels": {"otomi.io/app": "managed"}},
			"spec": {"destination": {"namespace": "shop"}, "source": {"helm": {"releaseName": %[1]q}}},
			"status": {"health": {"status": %[2]q}}}]}`, release, health)
	}
}

func answers(code int) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.WriteHeader(code)
		fmt.Fprintf(w, `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": %d, "message": "bad %s"}`,
			code, r.Header.Get("Authorization"))
	}
}

func hangs(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

func untouched(t *testing.T) http.HandlerFunc {
	return func(_ http.ResponseWriter, r *http.Request) { t.Errorf("unexpected request for %s", r.URL) }
}

func TestFleetShowsEachFailureAsARow(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	f.add("healthy", oneApp("healthy", "Healthy"))
	f.add("degraded", oneApp("degraded", "Degraded"))
	f.add("hangs", hangs)
	f.add("unauthorized", answers(http.StatusUnauthorized))
	f.add("forbidden", answers(http.StatusForbidden))
	f.add("no-argo", answers(http.StatusNotFound))
	f.add("quotes-token", answers(http.StatusInternalServerError))
	refused := f.add("refused", untouched(t))
	f.Clusters["refused"].Server = strings.Replace(refused.URL, "://", "://ada:"+fleetSecret+"@", 1)
	f.add("bad-proxy", untouched(t))
	f.Clusters["bad-proxy"].ProxyURL = strings.Replace(refused.URL, "https://", "ftp://ada:"+fleetSecret+"@", 1)
	f.add("no-user", untouched(t))
	delete(f.AuthInfos, "no-user")
	fallback := f.add("no-cluster", untouched(t))
	delete(f.Clusters, "no-cluster")
	f.addPlugin("plugin-works", api.IfAvailableExecInteractiveMode,
		`echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "a"}}'`)
	f.addPlugin("plugin-fails", api.NeverExecInteractiveMode, "exit 3")
	f.addPlugin("plugin-garbles", api.NeverExecInteractiveMode, "echo "+fleetSecret)
	f.addPlugin("plugin-prompts", api.AlwaysExecInteractiveMode, "read -r answer")
	f.addPlugin("plugin-hangs", api.NeverExecInteractiveMode, "while echo; do sleep 1; done") // ends with its reader
	kubeconfig := f.write()
	refused.Close()

	cmd := exec.CommandContext(t.Context(), program(t), "status", "--all-contexts", "--request-timeout=5s")
	cmd.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig, "KUBERNETES_MASTER="+fallback.URL) // clientcmd's default server
	out, _ := cmd.CombinedOutput()
	want := `^16 clusters: 13 not read, 2 ok, 1 action needed.

CONTEXT +STATE +MOVED +WAITING +CONTROLLER +WHY
bad-proxy +not read .*invalid proxy-url
degraded +action needed +0/1 +1 +absent +shop/degraded
forbidden +not read .*list applications.argoproj.io in namespace argocd: forbidden.*
hangs +not read .*timed out after 5s.*
healthy +ok +0/1 +0 +absent +-
no-argo +not read .*Application CRD .* is not installed.*
no-cluster +not read .*no server for cluster "no-cluster".*
no-user +not read .*no user "no-user".*
plugin-fails +not read .*credential plugin failed .*exit code 3.*
plugin-garbles +not read .*credential plugin failed .*decoding stdout.*
plugin-hangs +not read .*timed out after 5s.*credential plugin is not waiting for input.*
plugin-prompts +not read .*cannot support interactive mode.*
plugin-works +ok +0/1 +0 +absent +-
quotes-token +not read .*bad Bearer \*\*\*
refused +not read .*connection refused.*
unauthorized +not read .*401 Unauthorized.*

No values repo was read.*

Next +kubectl apl status --context=degraded
error: not every cluster could be read.*
`
	if code := cmd.ProcessState.ExitCode(); code != plugin.ExitFailed || !regexp.MustCompile(want).Match(out) {
		t.Errorf("exit code %d, output:\n%s\nwant:\n%s", code, out, want)
	}
	if bytes.Contains(out, []byte(fleetSecret)) {
		t.Errorf("a credential is shown:\n%s", out)
	}
}

// No cluster answers until all have been asked, so reading one after the other would fail.
//
//test:race
func TestFleetAsksClustersAtOnce(t *testing.T) {
	t.Parallel()
	names := []string{"west", "east", "south", "north"}
	f, all := newFleet(t), make(chan struct{})
	var asked atomic.Int32
	for _, name := range names {
		var once atomic.Bool
		f.add(name, func(w http.ResponseWriter, r *http.Request) {
			if !once.Swap(true) && int(asked.Add(1)) == len(names) {
				close(all)
			}
			select {
			case <-all:
				oneApp(name, "Healthy")(w, r)
			case <-r.Context().Done():
			}
		})
	}
	code, out, errOut := runMain(t, "status", "--kubeconfig", f.write(), "--contexts", strings.Join(names, ","), "-o", "json")
	var fleet move.Fleet
	if err := json.Unmarshal([]byte(out), &fleet); err != nil || code != plugin.ExitDone || len(fleet.Clusters) != len(names) {
		t.Fatalf("exit code %d, %v:\n%s%s", code, err, out, errOut)
	}
	for i, c := range fleet.Clusters {
		if c.Context != names[i] || c.Status.Apps[0].App != "shop/"+names[i] {
			t.Errorf("row %d is context %s with app %s, want %s", i, c.Context, c.Status.Apps[0].App, names[i])
		}
	}
}

// An auth-provider saves new tokens in the kubeconfig. The issuer accepts each refresh token once, as Dex does.
//
//test:race
func TestFleetRefreshesOIDCTokensTogether(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	var refreshes atomic.Int32
	issuer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch claims := fmt.Appendf(nil, `{"exp":%d}`, time.Now().Add(time.Hour).Unix()); {
		case r.URL.Path != "/token":
			fmt.Fprintf(w, `{"token_endpoint": "http://%s/token"}`, r.Host)
		case refreshes.Add(1) > 1:
			w.WriteHeader(http.StatusBadRequest)
		default:
			fmt.Fprintf(w, `{"access_token": "a", "refresh_token": "second", "id_token": "e30.%s.e30"}`,
				base64.RawURLEncoding.EncodeToString(claims))
		}
	}))
	defer issuer.Close()
	f.AuthInfos["ada"] = &api.AuthInfo{AuthProvider: &api.AuthProviderConfig{Name: "oidc",
		Config: map[string]string{"client-id": "a", "idp-issuer-url": issuer.URL, "refresh-token": "first"}}}
	for _, name := range []string{"a", "b", "c", "d"} {
		f.add(name, oneApp(name, "Healthy"))
		f.Contexts[name].AuthInfo = "ada"
	}
	if code, out, _ := runMain(t, "status", "--kubeconfig", f.write(), "--all-contexts"); code != plugin.ExitDone {
		t.Errorf("exit code %d after %d refreshes:\n%s", code, refreshes.Load(), out)
	}
}

func TestFleetGivesUpOnAnOIDCIssuer(t *testing.T) {
	f, end := newFleet(t), make(chan struct{})
	issuer := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { <-end }))
	defer issuer.Close()
	defer close(end)
	f.AuthInfos["ada"] = &api.AuthInfo{AuthProvider: &api.AuthProviderConfig{Name: "oidc",
		Config: map[string]string{"client-id": "a", "idp-issuer-url": issuer.URL, "refresh-token": "first"}}}
	f.add("a", oneApp("a", "Healthy"))
	f.Contexts["a"].AuthInfo = "ada"
	code, out, _ := runMain(t, "status", "--kubeconfig", f.write(), "--all-contexts", "--request-timeout=100ms")
	if code != plugin.ExitFailed || !strings.Contains(out, "not read") {
		t.Errorf("exit code %d:\n%s", code, out)
	}
}

func TestFleetInterruptedPrintsNoVerdict(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	f := newFleet(t)
	f.add("healthy", oneApp("healthy", "Healthy"))
	f.add("hangs", func(w http.ResponseWriter, r *http.Request) { interrupt(); hangs(w, r) })
	var out, errOut bytes.Buffer
	code := runInProcess(ctx, []string{"status", "--all-contexts", "--request-timeout=24h", "--kubeconfig", f.write()},
		cli.Streams{In: io.MultiReader(), Out: &out, ErrOut: &errOut},
		cli.Env{Now: time.Now, Lookup: func(string) (string, bool) { return "", false }})
	if code != plugin.ExitFailed || out.Len() > 0 || errOut.String() != "error: interrupted\n" {
		t.Errorf("exit code %d:\n%s%s", code, &out, &errOut)
	}
}

func TestFleetRefusesBeforeAnyRequest(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	server := f.add("staging", untouched(t))
	f.add("production", untouched(t))
	kubeconfig := f.write()
	cases := map[string]string{
		"--contexts=":                                        "--contexts is empty",
		"--contexts=,":                                       "--contexts is empty",
		"--contexts=staging,prodution":                       `no context "prodution"; did you mean production?`,
		"--contexts=staging,x":                               `no context "x"; see kubectl config get-contexts`,
		"--contexts=staging --all-contexts":                  "--contexts cannot be used with --all-contexts",
		"--all-contexts --request-timeout=soon":              "Invalid timeout value",
		"--all-contexts -n other":                            "-n other: this command supports only",
		"--all-contexts -o name":                             "use one of table, wide, json, yaml",
		"--all-contexts --kubeconfig=missing":                "read the kubeconfig: ",
		"--all-contexts --kubeconfig=" + newFleet(t).write(): "no cluster is configured",
	}
	for _, flag := range []string{
		"--context=staging", "--cluster=staging", "--user=staging", "--server=" + server.URL, "--token=" + fleetSecret,
		"--username=ada", "--password=" + fleetSecret, "--client-certificate=a", "--client-key=a", "--certificate-authority=a",
		"--tls-server-name=a", "--insecure-skip-tls-verify", "--as=ada", "--as-group=a", "--watch", "--filename=a", "--repo=.",
	} {
		name, _, _ := strings.Cut(flag, "=")
		cases["--all-contexts "+flag], cases["--contexts=staging "+flag] = name+" is for one cluster", name+" is for one cluster"
	}
	for args, want := range cases {
		code, out, errOut := runMain(t, append([]string{"status", "--kubeconfig", kubeconfig}, strings.Fields(args)...)...)
		if code != plugin.ExitFailed || out != "" || !strings.Contains(errOut, want) || strings.Contains(errOut, fleetSecret) {
			t.Errorf("%s: exit code %d, %s%swant %s", args, code, out, errOut, want)
		}
	}
}
