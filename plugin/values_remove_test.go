//go:build long

package plugin_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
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
		app := strings.TrimPrefix(filepath.ToSlash(filepath.Dir(file)), filepath.ToSlash(r.path("env/values"))+"/")
		keys := cpuLimitsOf(t, file)
		if len(keys) == 0 {
			continue
		}
		before := map[string][]manifest.Text{"3": renderApp(t, r, app, "3"), "4": renderApp(t, r, app, "4")}
		remove := func(keys ...string) bool {
			args := []string{"values", app, "--repo", r.dir, "--charts", r.charts, "--write", "--no-commit", "-o", "json"}
			for _, key := range keys {
				args = append(args, "--remove", key)
			}
			code, out, errOut := runMain(t, args...)
			if code != plugin.ExitDone && len(keys) == 1 {
				t.Logf("%s refuses %s: %s%s", app, keys[0], refusalIn(out), errOut)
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
			fields += onlyLimitsGo(t, app+" with Helm "+major, texts, renderApp(t, r, app, major))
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

func renderApp(t *testing.T, r *platformRepo, app, major string) []manifest.Text {
	t.Helper()
	code, out, errOut := runMain(t, "render", app, "--repo", r.dir, "--charts", r.charts, "--helm", major)
	if code != plugin.ExitDone {
		t.Fatalf("render %s: %s", app, errOut)
	}
	return []manifest.Text{{Content: out}}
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

// onlyLimitsGo returns the number of fields that have gone. A checksum may change with them.
func onlyLimitsGo(t *testing.T, name string, before, after []manifest.Text) (gone int) {
	t.Helper()
	if had, has := strings.Count(before[0].Content, "null"), strings.Count(after[0].Content, "null"); has > had {
		t.Errorf("%s: %d new nulls", name, has-had)
	}
	differences, err := manifest.Compare(before, after)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range differences {
		switch path := d.Path.String(); {
		case strings.HasSuffix(path, "limits.cpu") && d.After == nil:
			gone++
		case strings.Contains(path, "checksum"):
		default:
			t.Errorf("%s: %s changes at %s from %.300v to %.300v", name, d.Object, path, d.Before, d.After)
		}
	}
	return gone
}
