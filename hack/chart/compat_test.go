package chart

import (
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// releases are the released commits that have the chart.
var releases = []string{"6490506a", "d6bc1794", "ab18f23a"}

// eachRelease runs a test on the folder that testdata/compat has for each released chart.
func eachRelease(t *testing.T, test func(t *testing.T, releasedDir string)) {
	for _, commit := range releases {
		t.Run(commit, func(t *testing.T) { test(t, "../../testdata/compat/"+commit+"/chart/") })
	}
}

func readValues(t *testing.T, file string) object {
	t.Helper()
	values, err := chartutil.ReadValuesFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return values
}

func renderValues(t *testing.T, values object) objects {
	t.Helper()
	file, err := yaml.Marshal(values)
	if err != nil {
		t.Fatal(err)
	}
	all, err := tryRender(t, "argocd", string(file), "")
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// eachLeaf calls visit with the path and the value of each key that holds no keys.
func eachLeaf(values object, path []string, visit func(parents []string, key string, value any)) {
	for key, value := range values {
		if child, ok := value.(object); ok && len(child) > 0 {
			eachLeaf(child, append(path, key), visit)
		} else {
			visit(path, key, value)
		}
	}
}

// Each value of the released chart has its default, and still changes what is installed.
func TestReleasedValues(t *testing.T) {
	part.LeaveToGate(t)
	eachRelease(t, testReleasedValues)
}

func testReleasedValues(t *testing.T, releasedDir string) {
	defaults := readValues(t, chartDir+"/values.yaml")
	changed := readValues(t, releasedDir+"changed.yaml")
	installed := renderValues(t, changed)
	eachLeaf(readValues(t, releasedDir+"values.yaml"), nil, func(parents []string, key string, released any) {
		name := strings.Join(append(parents, key), ".")
		want := released
		if name == "mode" { // The released default, audit, blocked no Application.
			want = "enforce"
		}
		if diff := cmp.Diff(want, kubefields.NestedMap(defaults, parents...)[key]); diff != "" {
			t.Errorf("the default of %s has changed (-released +now):\n%s", name, diff)
		}
		values := readValues(t, releasedDir+"changed.yaml")
		before := installed
		other := released
		switch name {
		case "image.repository", "image.tag": // the chart refuses their defaults
			other = "other"
		case "webhook.enabled":
			other = false
		case "controller.caCertificates.data": // The chart refuses it beside a volume.
			other = certificate
			delete(kubefields.NestedMap(values, parents...), "volume")
			before = renderValues(t, values)
		}
		kubefields.NestedMap(values, parents...)[key] = other
		if name == "webhook.enabled" { // these two need the webhook
			delete(values, "instances")
			delete(values, "certManager")
			if renderValues(t, values)["Deployment apl-webhook/apl-webhook"] != nil {
				t.Errorf("%s has no effect", name)
			}
		} else if reflect.DeepEqual(before, renderValues(t, values)) {
			t.Errorf("%s has no effect", name)
		}
	})
}

// helm upgrade --reuse-values renders today's templates with the defaults of the installed chart, so a key that was added
// since then is missing.
func TestReusedValues(t *testing.T) { eachRelease(t, testReusedValues) }

func testReusedValues(t *testing.T, releasedDir string) {
	chart, err := loader.Load(chartDir)
	if err != nil {
		t.Fatal(err)
	}
	chart.Values = readValues(t, releasedDir+"values.yaml")
	options := chartutil.ReleaseOptions{Name: "apl", Namespace: "argocd", IsUpgrade: true}
	values, err := chartutil.ToRenderValues(chart, readValues(t, releasedDir+"changed.yaml"), options, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := engine.Render(chart, values); err != nil {
		t.Error(err)
	}
}

// Users route these alerts and query these metrics. Other tests hold the chart's metrics to those of the programs.
func TestReleasedMonitoring(t *testing.T) { eachRelease(t, testReleasedMonitoring) }

func testReleasedMonitoring(t *testing.T, releasedDir string) {
	names, err := os.ReadFile(releasedDir + "monitoring.txt")
	if err != nil {
		t.Fatal(err)
	}
	installed, err := yaml.Marshal(renderValues(t, readValues(t, releasedDir+"changed.yaml")))
	if err != nil {
		t.Fatal(err)
	}
	for name := range strings.FieldsSeq(string(names)) {
		if !regexp.MustCompile(`\b` + name + `\b`).Match(installed) {
			t.Errorf("the alert or metric %s is gone", name)
		}
	}
}
