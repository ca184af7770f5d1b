//go:build long

package plugin_test

import (
	"encoding/json"
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/distribution/reference"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// realPlatform returns the recorded platform with its real charts, and a function that runs a command there.
func realPlatform(t *testing.T) (*platformRepo, func(want int, args ...string) string) {
	t.Helper()
	r := migratedCorpus(t)
	r.charts = aplCore(t)
	return r, func(want int, args ...string) string {
		t.Helper()
		code, out, errOut := runMain(t, append(args, "--repo", r.dir, "--charts", r.charts)...)
		if code != want {
			t.Errorf("%v exits %d, want %d:\n%.3000s%s", args, code, want, out, errOut)
		}
		return out
	}
}

func renderedField(t *testing.T, r *platformRepo, app, object, field string) string {
	t.Helper()
	path, errPath := itempath.Parse(field)
	objects, err := manifest.Objects(renderApp(t, r, app, helmversion.V3))
	i := slices.IndexFunc(objects, func(o manifest.Object) bool { return workload.NameOf(o.ID) == object })
	if errPath != nil || err != nil || i < 0 {
		t.Fatalf("%s has no %s: %v, %v", app, object, errPath, err)
	}
	return phrase.JSON(treediff.At(objects[i].Tree, path))
}

// TestWhyOnARealPlatform changes the first key that why names for a field, and expects the field to change.
func TestWhyOnARealPlatform(t *testing.T) {
	r, run := realPlatform(t)
	for object, fields := range map[string][]string{
		"deployment/argocd-server": {
			podSpec + "nodeSelector", mainContainer + "image", mainContainer + "imagePullPolicy", mainContainer + "resources.limits.memory",
			mainContainer + "livenessProbe.timeoutSeconds", "spec.revisionHistoryLimit", podSpec + "priorityClassName",
		},
		"configmap/argocd-cm":   {`data["timeout.reconciliation"]`, `data["admin.enabled"]`, "data.url"},
		"service/argocd-server": {"spec.type", "spec.ports[name=http].port"},
		"deployment/harbor-core": {
			"spec.replicas", mainContainer + "image", podSpec + "priorityClassName", mainContainer + "startupProbe.initialDelaySeconds",
			mainContainer + "securityContext.runAsNonRoot",
		},
		"configmap/harbor-core":                                  {"data.LOG_LEVEL", "data.EXT_ENDPOINT"},
		"statefulset/harbor-trivy":                               {"spec.volumeClaimTemplates[0].spec.resources.requests.storage", mainContainer + "env[name=SCANNER_TRIVY_TIMEOUT].value"},
		"deployment/cert-manager-webhook":                        {mainContainer + "args[0]", mainContainer + "resources.requests.cpu", podSpec + "enableServiceLinks"},
		"statefulset/keycloak-keycloakx":                         {mainContainer + "env[name=KC_LOG_LEVEL].value", "spec.podManagementPolicy"},
		"prometheus/po-prometheus":                               {"spec.retention", "spec.scrapeInterval"},
		"cluster/harbor-otomi-db":                                {"spec.instances"},
		"daemonset/prometheus-operator-prometheus-node-exporter": {podSpec + "hostNetwork"},
	} {
		for _, field := range fields {
			var found objects.FieldOrigin
			if err := json.Unmarshal([]byte(run(plugin.ExitDone, "why", object, field, "-o", "json")), &found); err != nil || len(found.Keys) == 0 {
				t.Errorf("%s %s has no key: %v", object, field, err)
				continue
			}
			key := found.Keys[0]
			before := renderedField(t, r, found.App, object, field)
			custom := r.path("env/values/" + found.App + "/values.custom.yaml")
			r.write(t, custom, withOtherValue(t, r.read(t, "env/values/"+found.App+"/values.custom.yaml"), key))
			after := renderedField(t, r, found.App, object, field)
			t.Logf("%s %s: %s turns %s into %s", object, field, key.Key, before, after)
			if after == before {
				t.Errorf("%s does not change %s of %s", key.Key, field, object)
			}
			gittest.Repo{Dir: r.dir}.Git(t, "checkout", "-q", ".")
		}
	}
}

var digit = regexp.MustCompile(`\d+`)

// withOtherValue returns a custom file in which a key has another value. It does not use the values command, which would
// refuse some of these values.
func withOtherValue(t *testing.T, custom string, key objects.FieldKey) string {
	t.Helper()
	var other any
	switch value := key.Value.(type) {
	case bool:
		other = !value
	case float64:
		other = value + 1
	case string:
		other = value + "1"
		if digit.MatchString(value) {
			other = digit.ReplaceAllString(value, "${0}1")
		}
	default:
		other = "other"
	}
	path, errPath := itempath.Parse(key.Key)
	tree, err := values.DecodeObject("", []byte(custom))
	tree, errEdit := valuesedit.ItemEdit{Operation: valuesedit.Set, Path: path, Value: other}.Apply(values.Merge(map[string]any{}, tree))
	if err := errors.Join(errPath, err, errEdit); err != nil {
		t.Fatal(err)
	}
	return phrase.JSON(tree)
}

func TestEditOnARealPlatform(t *testing.T) {
	r, run := realPlatform(t)
	for _, tc := range []struct{ app, object, sed, field, want string }{
		{"argocd/argocd", "deployment/argocd-server", `s/^      serviceAccountName/      priorityClassName: high\n&/; /priorityClassName: [^h]/d`, podSpec + "priorityClassName", `"high"`},
		{"argocd/argocd", "deployment/argocd-server", `/livenessProbe/,/timeoutSeconds/s/timeoutSeconds: .*/timeoutSeconds: 9/`, mainContainer + "livenessProbe.timeoutSeconds", "9"},
		{"keycloak/keycloak", "statefulset/keycloak-keycloakx", `/livenessProbe/,/timeoutSeconds/s/timeoutSeconds: .*/timeoutSeconds: 9/`, mainContainer + "livenessProbe.timeoutSeconds", "9"},
		{"argocd/argocd", "configmap/argocd-cm", `s/^  timeout.reconciliation: .*/  timeout.reconciliation: 77s/`, `data["timeout.reconciliation"]`, `"77s"`},
		{"argocd/argocd", "configmap/argocd-rbac-cm", `s/^  policy.csv: |.*/&\n    g, audit, role:readonly/`, `data["policy.csv"]`, `g, audit, role:readonly\n`},
		{"monitoring/loki", "configmap/loki", `s/reject_old_samples_max_age: .*/reject_old_samples_max_age: 77h/`, `data["config.yaml"]`, `reject_old_samples_max_age: 77h\n`},
	} {
		editor := r.path("../editor.sh")
		r.write(t, editor, "sed -i -e "+finding.ShellQuote(tc.sed)+` "$1"`)
		t.Setenv("KUBE_EDITOR", "sh "+editor)
		run(plugin.ExitDone, "edit", tc.object, "--no-commit")
		if got := renderedField(t, r, tc.app, tc.object, tc.field); !strings.Contains(got, tc.want) {
			t.Errorf("%s of %s is %.300s, want %s", tc.field, tc.object, got, tc.want)
		}
	}
}

func TestSetOnARealPlatform(t *testing.T) {
	_, run := realPlatform(t)
	var edits struct{ Objects appedit.ObjectChange }
	out := run(plugin.ExitFinding, "set", "node-selector", "--all", "example.test/pool=infra", "--keep-going", "-o", "json")
	if err := json.Unmarshal([]byte(out), &edits); err != nil {
		t.Fatal(err)
	}
	if changed := len(edits.Objects.Changed); changed < 55 || len(edits.Objects.Missed) == 0 {
		t.Errorf("%d workloads get the selector, and %d are named as missed", changed, len(edits.Objects.Missed))
	}
	for _, o := range slices.Concat(edits.Objects.Changed, edits.Objects.Others) {
		if strings.HasPrefix(o.Object, "daemonset/") {
			t.Errorf("%s of %s leaves its nodes", o.Object, o.App)
		}
	}
}

// Each image of four public registries is at its mirror after one commit, or is named.
func TestSetRegistryOnARealPlatform(t *testing.T) {
	r, run := realPlatform(t)
	hosts := []string{"docker.io", "quay.io", "ghcr.io", "registry.k8s.io"}
	args := []string{"set", "registry", "--all", "--keep-going", "--write", "-o", "json"}
	for _, host := range hosts {
		args = append(args, host+"=mirror.example.test/"+host)
	}
	git := gittest.Repo{Dir: r.dir}
	start := git.Git(t, "rev-parse", "HEAD")
	var edits struct{ Objects appedit.ObjectChange }
	fixture.Check(t, json.Unmarshal([]byte(run(plugin.ExitFinding, args...)), &edits))
	if parent := git.Git(t, "rev-parse", "HEAD~"); parent != start {
		t.Error("the move is not one commit")
	}
	isNamed := map[string]bool{}
	for _, missed := range edits.Objects.Missed {
		for _, image := range missed.Images {
			isNamed[image] = true
		}
	}
	var list output.ImageList
	fixture.Check(t, json.Unmarshal([]byte(run(plugin.ExitDone, "get", "--images", "-o", "json")), &list))
	for _, item := range list.Items {
		named, err := reference.ParseNormalizedNamed(item.Image)
		staysBehind := err == nil && slices.Contains(hosts, reference.Domain(named)) && item.Image != "auto"
		if staysBehind && !isNamed[item.Image] {
			t.Errorf("%s of %s has not moved, and is not named", item.Image, item.App)
		}
	}
	if moved := len(edits.Objects.Moved); moved < 75 || len(isNamed) > 5 {
		t.Errorf("%d images move, and %d are named", moved, len(isNamed))
	}
}

// A new tag for any container is written to one key, and leaves the rest of the image alone. After a miss, the tag is a constant.
func TestSetImageOnARealPlatform(t *testing.T) {
	r, run := realPlatform(t)
	var list objects.ContainerList
	fixture.Check(t, json.Unmarshal([]byte(run(plugin.ExitDone, "get", "--workloads", "-o", "json")), &list))
	git := gittest.Repo{Dir: r.dir}
	for _, c := range list.Items {
		before, isImage := workload.ParseImage(renderedImage(t, r, c))
		if !isImage || before.Tag == "" { // An operator or a webhook chooses it.
			continue
		}
		tag := before.Tag + "1"
		if at := regexp.MustCompile(`\d+\.\d+(\.\d+)?`).FindStringIndex(before.Tag); at != nil {
			tag = before.Tag[:at[1]-1] + "77" + before.Tag[at[1]:]
		}
		image := before.Name + ":" + tag
		code, out, _ := runMain(t, "set", "image", c.Workload, c.Container+"="+image, "--app", c.App, "--write", "--no-commit", "--repo", r.dir, "--charts", r.charts)
		added := git.Git(t, "diff", "-U0")
		switch {
		case code != plugin.ExitDone && !hasConstant(t, r, out, ":"+before.Tag) && !hasConstant(t, r, out, ":{{ .Chart.AppVersion }}"):
			t.Errorf("%s %s %s:\n%s", c.App, c.Workload, c.Container, out)
		case code != plugin.ExitDone:
			t.Logf("missed: %s %s %s: %.300s", c.App, c.Workload, c.Container, strings.Join(strings.Fields(out), " "))
		case renderedImage(t, r, c) != image, strings.Contains(added, before.Name) && !strings.Contains(added, image):
			t.Errorf("%s %s %s has %s after\n%s", c.App, c.Workload, c.Container, renderedImage(t, r, c), added)
		default:
			t.Logf("changed: %s %s %s", c.App, c.Workload, c.Container)
		}
		git.Git(t, "checkout", "-q", ".")
		git.Git(t, "clean", "-qf")
	}
}

func renderedImage(t *testing.T, r *platformRepo, c objects.ListedContainer) string {
	t.Helper()
	isCRD := func(text manifest.Text) bool { return syncrisk.OnlyCRDs(text.Content) }
	for _, o := range fixture.Must(manifest.Objects(slices.DeleteFunc(renderApp(t, r, c.App, helmversion.V3), isCRD))) {
		if layout, hasPods := workload.LayoutOf(o, ""); hasPods && workload.NameOf(o.ID) == c.Workload {
			image, _ := values.At(o.Tree, layout.ContainerField(c.Container, values.PathOf("image"))).(string)
			return image
		}
	}
	return ""
}

// hasConstant reports whether the line of a template that a report names has a text.
func hasConstant(t *testing.T, r *platformRepo, report, text string) bool {
	t.Helper()
	place := regexp.MustCompile(`(\S+/templates/\S+):(\d+)`).FindStringSubmatch(report)
	if place == nil {
		return false
	}
	lines := strings.Split((&platformRepo{dir: r.charts}).read(t, "charts/"+place[1]), "\n")
	return strings.Contains(lines[fixture.Must(strconv.Atoi(place[2]))-1], text)
}

// The unchanged render of every recorded app is nothing to do, and apply computes the same digests as render.
func TestApplyOnARealPlatform(t *testing.T) {
	r, run := realPlatform(t)
	folders := fixture.Must(filepath.Glob(r.path("env/values/*/*")))
	fixture.Same(t, "whether there are apps", len(folders) > 0, true)
	file := filepath.Join(t.TempDir(), "objects.yaml")
	for _, folder := range folders {
		app := filepath.Base(filepath.Dir(folder)) + "/" + filepath.Base(folder)
		code, rendered, _ := runMain(t, "render", app, "--repo", r.dir, "--charts", r.charts)
		if code != plugin.ExitDone || rendered == "" { // Its chart needs the network, or has no objects.
			t.Logf("%s is left out", app)
			continue
		}
		r.write(t, file, rendered)
		if out := run(plugin.ExitDone, "apply", "-f", file); !strings.Contains(out, "Nothing to do.") {
			t.Errorf("%s would change:\n%.2000s", app, out)
		}
		r.write(t, file, strings.ReplaceAll(rendered, "\nmetadata:\n", "\nmetadata:\n  uid: a\n")) // This is refused without a search.
		if _, _, warnings := runMain(t, "apply", "-f", file, "--repo", r.dir, "--charts", r.charts); strings.Contains(warnings, "redo your change") {
			t.Errorf("the fresh render of %s counts as outdated:\n%.2000s", app, warnings)
		}
	}
}
