//go:build apiserver

package move_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// collector runs Collect against a real API server, and records the requests and warnings of the last run.
type collector struct {
	*platform
	server   *testcluster.Cluster
	client   *cluster.Client
	next     http.RoundTripper
	methods  map[string]int
	warnings []string
	isBehind bool
}

func (c *collector) RoundTrip(request *http.Request) (*http.Response, error) {
	c.methods[request.Method]++
	return c.next.RoundTrip(request)
}

func (c *collector) collect(t *testing.T) move.CollectResult {
	t.Helper()
	c.methods, c.warnings = map[string]int{}, nil
	deps := c.deps()
	deps.Namespace, deps.Cluster = "argocd", func() (*cluster.Client, error) { return c.client, nil }
	deps.Warn = func(format string, args ...any) { c.warnings = append(c.warnings, fmt.Sprintf(format, args...)) }
	isBehind := func(context.Context) bool { return c.isBehind }
	result, err := move.Collect(t.Context(), deps, move.CollectRequest{SkipCI: true, CatalogNamespace: "default", IsBehind: isBehind})
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestCollect(t *testing.T) {
	c := &collector{server: testcluster.Start(t)}
	c.platform = newPlatform(t)
	config := *c.server.Config
	config.QPS = -1
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { c.next = next; return c })
	var err error
	if c.client, err = cluster.New(&config); err != nil {
		t.Fatal(err)
	}
	if c.collect(t); len(c.warnings) != 1 || !strings.Contains(c.warnings[0], "namespace not found") {
		t.Errorf("without the namespace: warnings %q", c.warnings)
	}
	c.server.Namespace(t, submission.Namespace)
	t.Run("Behind", c.testBehind)
	t.Run("Disabled", c.testDisabled)
	t.Run("Copies", c.testCopies)
	t.Run("Submissions", c.testSubmissions)
	t.Run("ManyApps", c.testManyApps)
	t.Run("Quota", c.testQuota)
}

// testDisabled leaves a repo without Application files, in which every custom file is published.
func (c *collector) testDisabled(t *testing.T) {
	web := app.ID{Namespace: "shop", Release: "web"}
	c.collect(t)
	if _, err := move.ReadCopy(t.Context(), c.client, web); err != nil {
		t.Fatal(err)
	}
	c.git("clone", "mv", layout.ApplicationFile(web), layout.ApplicationsDir+"/shop-other.yaml")
	c.commit("clone", "Disable the app")
	c.collect(t)
	if _, err := move.ReadCopy(t.Context(), c.client, web); !strings.Contains(fmt.Sprint(err), "no copy") {
		t.Errorf("the copy outlives the app: %v", err)
	}
	c.git("clone", "rm", "-r", layout.ApplicationsDir)
}

func (c *collector) testCopies(t *testing.T) {
	cases := map[string]struct{ text, withheld string }{
		"empty":     {"", ""},
		"as-saved":  {"\ufeff# é <&> \u2028\r\na:   1 \t\r\nb: 2", ""},
		"next-line": {"a: 1 # \u0085\n", "U+0085"},
		"full":      {strings.Repeat("# fifteen bytes\n", 1<<16), ""},
		"large":     {strings.Repeat("# fifteen bytes\n", 1<<16) + "\n", "larger than"},
		"secret":    {"password: warm-kettle-19\n", "holds a secret"},
		"stand-in":  {"password: placeholder-overridden-by-env\n", ""},
		"comment":   {"# password: warm-kettle-19\n", "holds a secret"},
		"second":    {"a: 1\n---\npassword: warm-kettle-19\n", "holds a secret"},
		"shadowed":  {"password: warm-kettle-19\npassword: ''\n", "holds a secret"},
		"broken":    {"a: [\npassword: warm-kettle-19\n", "not valid YAML"},
		"latin":     {"a: \xe9\n", "not valid YAML"},
		"vault":     {"$ANSIBLE_VAULT;1.1;AES256\n6162\n", "encrypted"},
		"filtered":  {"a: 1\n", "encrypted"},
	}
	for name, tc := range cases {
		c.write("clone/"+layout.CustomFile(app.ID{Namespace: "files", Release: name}), tc.text)
	}
	c.write("clone/.gitattributes", "env/values/files/filtered/* filter=rot13\n")
	c.git("clone", "config", "filter.rot13.clean", "tr a-z n-za-m")
	c.git("clone", "config", "filter.rot13.smudge", "tr a-z n-za-m")
	c.commit("clone", "Add custom files")
	if c.collect(t); c.warnings != nil {
		t.Errorf("warnings: %q", c.warnings)
	}
	for name, tc := range cases {
		text, err := move.ReadCopy(t.Context(), c.client, app.ID{Namespace: "files", Release: name})
		if tc.withheld == "" && (err != nil || text != tc.text) || !strings.Contains(fmt.Sprint(err), tc.withheld) {
			t.Errorf("%s: got %.80q, %v", name, text, err)
		}
	}
	c.expectNoWrite(t, 3) // It lists the submissions, the copies, and the other ConfigMaps.
	c.git("clone", "rm", "-r", "env/values/files")
	c.commit("clone", "Remove them")
	if c.collect(t); c.methods[http.MethodDelete] != len(cases) {
		t.Errorf("requests: %v", c.methods)
	}
}

func (c *collector) expectNoWrite(t *testing.T, gets int) {
	t.Helper()
	c.collect(t)
	if diff := cmp.Diff(map[string]int{http.MethodGet: gets}, c.methods); diff != "" {
		t.Errorf("requests of a run without a change (-want +got):\n%s", diff)
	}
}

func (c *collector) testSubmissions(t *testing.T) {
	c.write("app.yaml", fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop-web, namespace: argocd},
  spec: {project: default, destination: {namespace: shop}, source: {repoURL: %q, path: web, helm: {releaseName: web}}}}`,
		"file://"+filepath.ToSlash(c.dir)+"/charts"))
	c.server.Load(t, "test", c.dir+"/app.yaml")
	good := (&submission.Submission{App: app.ID{Namespace: "shop", Release: "web"}, Text: "replicas: 2\n"}).ConfigMap()
	malformed := &corev1.ConfigMap{Name: "by-hand", Labels: good.Labels, Data: map[string]string{"a": "b"}}
	configMaps := c.server.Client.CoreV1().ConfigMaps(submission.Namespace)
	for _, object := range []*corev1.ConfigMap{good, malformed} {
		if _, err := configMaps.Create(t.Context(), object, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	c.expectInterrupt(t)
	if got := c.collect(t).Message; !strings.HasPrefix(got, "Take submitted custom values of shop/web [ci skip]\n") {
		t.Errorf("apl-operator reads only the subject: %q", got)
	}
	live, err := configMaps.Get(t.Context(), malformed.Name, metav1.GetOptions{})
	if err != nil || len(live.Annotations) != 1 || !strings.Contains(live.Annotations["apl.io/outcome"], "missing key") || !cmp.Equal(live.Data, malformed.Data) {
		t.Errorf("a malformed submission gains only its outcome: %v, %v", live, err)
	}
	c.expectNoWrite(t, 4)
}

// expectInterrupt has newer work arrive while the chart of a submission is being fetched.
func (c *collector) expectInterrupt(t *testing.T) {
	t.Helper()
	interrupt, newerWork := context.WithCancel(t.Context())
	defer newerWork()
	deps := c.deps()
	deps.Namespace = "argocd"
	deps.Cluster = func() (*cluster.Client, error) { return c.client, nil }
	deps.Charts = func() (*chart.Store, error) {
		return chart.NewStore(chart.WithCache(t.TempDir()), chart.WithGit(stalledGit{stalls: newerWork})), nil
	}
	c.methods = map[string]int{}
	result, err := move.Collect(t.Context(), deps, move.CollectRequest{CatalogNamespace: "default", Interrupt: interrupt})
	if !errors.Is(err, move.ErrInterrupted) || result.Commit != "" || len(c.methods) != 1 {
		t.Errorf("an interrupted run returned %v, with commit %q and requests %v", err, result.Commit, c.methods)
	}
}

// stalledGit is a host of charts that never answers.
type stalledGit struct {
	chart.Git
	stalls func()
}

func (g stalledGit) Resolve(ctx context.Context, _, _ string) (string, error) {
	g.stalls()
	<-ctx.Done()
	return "", ctx.Err()
}

func (c *collector) testManyApps(t *testing.T) {
	for i := range 500 {
		c.write("clone/"+layout.CustomFile(app.ID{Namespace: "many", Release: fmt.Sprint("a", i)}), fmt.Sprintf("replicas: %d\n", i))
	}
	c.commit("clone", "Add apps")
	c.collect(t)
	c.expectNoWrite(t, 5) // the copies come in two pages
}

func (c *collector) testQuota(t *testing.T) {
	full := corev1.ResourceList{"count/configmaps": resource.MustParse("1")}
	quotas := c.server.Client.CoreV1().ResourceQuotas(submission.Namespace)
	quota, err := quotas.Create(t.Context(), &corev1.ResourceQuota{Name: "full", Spec: corev1.ResourceQuotaSpec{Hard: full}}, metav1.CreateOptions{})
	if err == nil {
		quota.Status = corev1.ResourceQuotaStatus{Hard: full, Used: full} // no controller runs here
		_, err = quotas.UpdateStatus(t.Context(), quota, metav1.UpdateOptions{})
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"many/a0", "new/a", "new/b", "new/c"} {
		c.write("clone/env/values/"+name+"/values.custom.yaml", "replicas: 7\n")
	}
	c.commit("clone", "Change one app, and add three")
	if c.collect(t); len(c.warnings) != 1 || !strings.Contains(c.warnings[0], "quota") || c.methods[http.MethodPatch] != 2 {
		t.Errorf("warnings %q, requests %v", c.warnings, c.methods)
	}
	if text, err := move.ReadCopy(t.Context(), c.client, app.ID{Namespace: "many", Release: "a0"}); text != "replicas: 7\n" {
		t.Errorf("an existing copy needs no quota: %q, %v", text, err)
	}
}

// testBehind holds that a clone which lacks a commit publishes no copy, although the cluster has none yet.
func (c *collector) testBehind(t *testing.T) {
	c.isBehind = true
	c.collect(t)
	c.isBehind = false
	if c.methods[http.MethodPatch] > 0 {
		t.Errorf("the requests were %v", c.methods)
	}
}
