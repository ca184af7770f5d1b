//go:build long

package plugin_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// TestRemoveEachCPULimit removes the managed CPU limits of the recorded platform, those of one app at once. With either Helm,
// only CPU limits may go from the objects. If an app refuses, each of its limits is tried alone.
func TestRemoveEachCPULimit(t *testing.T) {
	r := migratedCorpus(t)
	r.charts = aplCore(t)
	files, _ := filepath.Glob(r.path("env/values/*/*/values.managed.yaml"))
	removed, refused, fields := 0, 0, 0
	for _, file := range files {
		name := strings.TrimPrefix(filepath.ToSlash(filepath.Dir(file)), filepath.ToSlash(r.path("env/values"))+"/")
		keys := cpuLimitsOf(t, file)
		if len(keys) == 0 {
			continue
		}
		before := map[helmversion.Major][]manifest.Text{helmversion.V3: renderApp(t, r, name, helmversion.V3), helmversion.V4: renderApp(t, r, name, helmversion.V4)}
		remove := func(keys ...string) bool {
			args := []string{"values", name, "--repo", r.dir, "--charts", r.charts, "--write", "--no-commit", "-o", "json"}
			for _, key := range keys {
				args = append(args, "--remove", key)
			}
			code, out, errOut := runMain(t, args...)
			if code != plugin.ExitDone && len(keys) == 1 {
				t.Logf("%s refuses %s: %s%s", name, keys[0], refusalIn(out), errOut)
				refused++
			}
			if code == plugin.ExitDone {
				removed += len(keys)
			}
			return code == plugin.ExitDone
		}
		if !remove(keys...) && len(keys) > 1 {
			for _, key := range keys {
				remove(key)
			}
		}
		for major, texts := range before {
			fields += onlyLimitsGo(t, name+" with Helm "+string(major), texts, renderApp(t, r, name, major))
		}
	}
	t.Logf("%d limits were removed and %d refused; %d fields went from the objects of both Helms", removed, refused, fields)
	if removed == 0 || fields == 0 || refused > removed/10 {
		t.Error("too few limits were removed")
	}
}

func cpuLimitsOf(t *testing.T, file string) (keys []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	tree, _ := values.DecodeObject(file, text) // migrate has written it.
	for _, leaf := range values.Leaves(tree, nil) {
		if key := leaf.Path.String(); strings.HasSuffix(key, "limits.cpu") {
			keys = append(keys, key)
		}
	}
	return keys
}

// renderApp renders with pinned random functions.
func renderApp(t *testing.T, r *platformRepo, name string, major helmversion.Major) []manifest.Text {
	t.Helper()
	must := func(err error) {
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
	id, err := app.Parse(name)
	must(err)
	a, err := inventory.Repo{Helm: major, Read: func(file string) ([]byte, error) { return os.ReadFile(r.path(file)) }}.App(id)
	must(err)
	source, err := a.Application.ChartSource()
	must(err)
	loaded, err := chart.NewFolder(r.charts).Load(source.Path)
	must(err)
	loaded, err = loaded.For(major)
	must(err)
	_, output, err := cause.NewApp(a, loaded, facts.Cluster{KubeVersion: benchKubernetes}).TryPinned(t.Context())
	must(err)
	return output.Texts
}

// refusalIn returns the messages of an edit's findings.
func refusalIn(out string) (messages string) {
	var report struct {
		Change struct{ Findings []struct{ Message string } }
	}
	_ = json.Unmarshal([]byte(out), &report) // An error is on the other stream.
	for _, f := range report.Change.Findings {
		messages += f.Message + "; "
	}
	return messages
}

// onlyLimitsGo returns the number of fields that have gone. A checksum may change with them, and so may the lines of a text or
// the items of a list that name a CPU limit, such as a flag or the variable GOMAXPROCS.
func onlyLimitsGo(t *testing.T, name string, before, after []manifest.Text) (gone int) {
	t.Helper()
	nulls := func(texts []manifest.Text) int { return strings.Count(fmt.Sprint(texts), "null") }
	if had, has := nulls(before), nulls(after); has > had {
		t.Errorf("%s: %d new nulls", name, has-had)
	}
	differences, err := manifest.Compare(before, after)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range differences {
		path := d.Path.String()
		if strings.Contains(path, "limits.cpu") && d.After == nil {
			gone++
			continue
		}
		old, now := partsOf(d.Before), partsOf(d.After)
		for _, part := range slices.Concat(old, now) {
			isInBoth := slices.Contains(old, part) && slices.Contains(now, part)
			isAboutLimit := cpuLimit.MatchString(part) && !strings.Contains(part, `""`)
			if !isInBoth && !isAboutLimit && !strings.Contains(path, "checksum") {
				t.Errorf("%s: %s changes at %s, in %.200s", name, d.Object, path, part)
			}
		}
	}
	return gone
}

var cpuLimit = regexp.MustCompile(`(?i)cpu|limits`)

// partsOf returns the items of a list, or the lines of any other value.
func partsOf(value any) (parts []string) {
	items, isList := value.([]any)
	for _, item := range items {
		parts = append(parts, fmt.Sprint(item))
	}
	if isList {
		return parts
	}
	return strings.Split(strings.ReplaceAll(fmt.Sprint(value), ",\n", "\n"), "\n")
}
