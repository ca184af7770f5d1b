//go:build e2e && long

package e2e

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-rod/rod"
	"github.com/go-rod/rod/lib/launcher"
	"github.com/go-rod/rod/lib/proto"
)

// markup is an override of the first app. It would load a file and run a script if it were not escaped.
const markup = `</td><img src=loaded.png><script>window.injected=1</script>`

// TestApprovalPage opens the page in Chromium. SCREENSHOTS=DIR keeps pictures of it.
func TestApprovalPage(t *testing.T) {
	bin, found := launcher.LookPath()
	if !found {
		t.Fatal("Chromium not found; install it")
	}
	chromium := launcher.New().Bin(bin).Leakless(false).NoSandbox(os.Geteuid() == 0).
		Set("disable-component-update").Set("disable-quic").Set("host-resolver-rules", "MAP * ~NOTFOUND")
	browser := rod.New().ControlURL(chromium.MustLaunch()).NoDefaultDevice().MustConnect()
	t.Cleanup(func() { browser.MustClose(); chromium.Cleanup() })

	for _, apps := range []int{84, 1000} {
		t.Run(fmt.Sprint(apps), func(t *testing.T) {
			url := "file://" + approvalPage(t, apps)
			page := browser.MustPage().Context(t.Context()).Timeout(3 * time.Minute).WithPanic(func(err any) { t.Fatal(err) })
			var mu sync.Mutex
			var requests []string
			go page.EachEvent(func(e *proto.NetworkRequestWillBeSent) {
				mu.Lock()
				defer mu.Unlock()
				requests = append(requests, e.Request.URL)
			})()
			page.MustSetViewport(1200, 1500, 1, false).MustNavigate(url).MustWaitLoad()
			checkOrder(t, page)
			checkSearch(t, page, apps)
			checkMedia(t, page, apps)

			mu.Lock()
			defer mu.Unlock()
			if !slices.Equal(requests, []string{url}) {
				t.Errorf("requests: %q, want only the page", requests)
			}
		})
	}
}

// checkOrder reads the page from the top, as the owner of an app does.
func checkOrder(t *testing.T, page *rod.Page) {
	rest := strings.Join(strings.Fields(page.MustElement("body").MustText()), " ")
	for _, want := range []string{
		"cluster shop at shop.example.test", "Made on", "whether you agree", "BLOCKED shop-0001/web",
		"shop-0001/web 3 overrides blocked", "shop-0042/web 2 overrides moves", "shop-0010/web moves", "For the platform team", "STEPS",
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing, or comes too early", want)
		}
	}
}

func search(page *rod.Page, text string) (visible int) {
	page.MustElement("#search").MustSelectAllText().MustInput(text)
	return page.MustEval(`() => [...document.querySelectorAll("details")].filter((d) => d.offsetHeight > 0).length`).Int()
}

func checkSearch(t *testing.T, page *rod.Page, apps int) {
	for text, want := range map[string]int{" ": apps, "SHOP-0042": 1, "storage.size 42gi shop-004": 1, "secret-named-key": 1, "nowhere": 0} {
		if got := search(page, text); got != want {
			t.Errorf("search for %q shows %d apps, want %d", text, got, want)
		}
	}
	search(page, "shop-0000")
	if text := page.MustElement("details[open]:not([hidden])").MustText(); !strings.Contains(text, markup) {
		t.Errorf("the card does not show the markup as text: %s", text)
	}
	if page.MustEval(`() => "injected" in window || document.images.length > 0`).Bool() {
		t.Error("a value became markup")
	}
	if strings.Contains(page.MustHTML(), "velvet-anchor-57") {
		t.Error("the page has the password")
	}
}

// checkMedia looks at the page in light and dark, on a phone, and in print.
func checkMedia(t *testing.T, page *rod.Page, apps int) {
	keep := func(name string, data []byte) {
		if dir := os.Getenv("SCREENSHOTS"); dir != "" {
			writeFile(t, filepath.Join(dir, fmt.Sprintf("%d-%s", apps, name)), string(data))
		}
	}
	search(page, "shop-0042")
	backgrounds := map[string]bool{}
	for _, scheme := range []string{"light", "dark"} {
		media := proto.EmulationSetEmulatedMedia{Features: []*proto.EmulationMediaFeature{{Name: "prefers-color-scheme", Value: scheme}}}
		if err := media.Call(page); err != nil {
			t.Fatal(err)
		}
		backgrounds[page.MustEval(`() => getComputedStyle(document.body).backgroundColor`).Str()] = true
		keep(scheme+".png", page.MustScreenshotFullPage())
	}
	if len(backgrounds) != 2 {
		t.Errorf("light and dark have the same background: %v", backgrounds)
	}

	page.MustSetViewport(375, 812, 1, true)
	if width := page.MustEval(`() => document.documentElement.scrollWidth`).Int(); width > 375 {
		t.Errorf("the page is %d pixels wide on a phone of 375", width)
	}
	keep("phone.png", page.MustScreenshotFullPage())

	search(page, "shop-001")
	page.MustEval(`() => addEventListener("beforeprint", () => (window.folded = document.querySelectorAll("details:not([open])").length))`)
	stream, err := page.PDF(&proto.PagePrintToPDF{})
	if err != nil {
		t.Fatal(err)
	}
	pdf, err := io.ReadAll(stream)
	if err != nil || !page.MustEval(`() => window.folded === 0`).Bool() {
		t.Errorf("cards stay folded in print (%v)", err)
	}
	keep("print.pdf", pdf)
}

// approvalPage plans a platform in which the second app is blocked and shop-0010 has no overrides, and
// returns the file of its page.
func approvalPage(t *testing.T, apps int) string {
	dir := t.TempDir()
	var live, releases []string
	for i := range apps {
		namespace := fmt.Sprintf("shop-%04d", i)
		values := fmt.Sprintf("replicas: 3\nstorage: {size: %dGi}\n", i) +
			map[int]string{0: "banner: " + markup, 1: "password: velvet-anchor-57"}[i]
		if i == 10 {
			values = "replicas: 1\nstorage: {size: 10Gi}\n"
		}
		quoted, _ := json.Marshal(values) // a string always encodes
		live = append(live, fmt.Sprintf(`apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %[1]s-web, namespace: argocd, labels: {otomi.io/app: managed}}
spec:
  project: default
  destination: {name: in-cluster, namespace: %[1]s}
  source: {repoURL: "https://git.example.test/charts.git", path: charts/web, targetRevision: v1, helm: {releaseName: web, values: %s}}
`, namespace, quoted))
		releases = append(releases, fmt.Sprintf(`{"name":"web","namespace":%q,"enabled":true,"installed":true,"chart":"../charts/web"}`, namespace))
		writeFile(t, filepath.Join(dir, "managed", namespace+"-web.yaml"), "replicas: 1\nstorage: {size: 10Gi}\n")
	}
	writeFile(t, filepath.Join(dir, "live.yaml"), strings.Join(live, "---\n"))
	writeFile(t, filepath.Join(dir, "releases.json"), "["+strings.Join(releases, ",")+"]")
	writeFile(t, filepath.Join(dir, "values/env/settings/cluster.yaml"), "spec: {name: shop, domainSuffix: shop.example.test}\n")
	cmd := exec.CommandContext(t.Context(), "sh", "-c", `git init -qb main values &&
		kubectl-apl migrate -f live.yaml --releases releases.json --managed managed --repo values --offline \
		--values-repo-url https://git.example.test/values.git --values-revision main --dry-run -o html > plan.html`)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != 1 {
		t.Fatalf("want exit code 1, got %v: %s", err, out)
	}
	return filepath.Join(dir, "plan.html")
}

func writeFile(t *testing.T, file, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
