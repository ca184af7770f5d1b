package plugin_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// numbered repeats a format with a counter until the text has that size.
func numbered(format string, size int) string {
	var b strings.Builder
	for i := 0; b.Len() < size; i++ {
		fmt.Fprintf(&b, format, i)
	}
	return b.String()
}

func TestDeepValuesAreRefused(t *testing.T) {
	t.Parallel()
	const refusal = "nested more than 128 levels deep"
	deep := "deep: " + strings.Repeat("{a: ", 2000) + "1" + strings.Repeat("}", 2000) + "\n"
	r := migratedPlatform(t)
	refuses := func(want string, args ...string) {
		t.Helper()
		code, out, errOut := runMain(t, append(args, "--repo", r.dir, "--charts", r.charts)...)
		if code == plugin.ExitDone || !strings.Contains(out+errOut, want) {
			t.Errorf("%.60q: exit code %d, want %q in:\n%s%s", args, code, want, out, errOut)
		}
	}
	refuses("nested more than 30 levels deep", "values", "docs/wiki", "--set", strings.Repeat("a.", 200)+"a=1")

	charts := filepath.Join(t.TempDir(), "platform")
	if err := os.CopyFS(charts, os.DirFS(r.charts)); err != nil {
		t.Fatal(err)
	}
	r.charts = charts
	r.write(t, filepath.Join(charts, "charts", "wiki", "values.yaml"), deep)
	refuses("values.yaml:1:512: "+refusal, "values", "docs/wiki")

	r.write(t, r.path(wikiCustom), deep)
	refuses("values.custom.yaml:1:512: "+refusal, "values", "docs/wiki")
	refuses(refusal, "validate")
}

// An edit of a large file traces only a part of it. It must show the same, and hide the same secrets.
func TestEditOfLargeFile(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	const own = "replicas: 2\nlogin:\n  name: DB_PASSWORD\n  value: k7Qw2zR9xLp4\nstorage:\n  size: 1Gi\n  class: fast\n"
	r := migratedPlatform(t)
	for _, edit := range []string{"--set=replicas=5", "--set=storage.size=2Gi", "--unset=storage.size", "--set=login.value=Zx9", "--set=other=k7Qw2zR9xLp4"} {
		var shown [2]string
		for i, text := range []string{own, own + "filler:\n" + numbered("  k%d: v\n", 200_000)} {
			r.write(t, r.path(wikiCustom), text)
			_, out, errOut := runMain(t, "values", "docs/wiki", "--repo", r.dir, "--charts", r.charts, edit, "-o", "json")
			shown[i], _, _ = strings.Cut(out, `"change"`)
			if i == 1 && strings.Contains(edit, "other") { // the new key follows the filler
				shown[0], _, _ = strings.Cut(shown[0], `"line"`)
				shown[1], _, _ = strings.Cut(shown[1], `"line"`)
			}
			if !strings.Contains(out, `"values"`) || strings.Contains(shown[i], "Zx9") || strings.Contains(out, "k7Qw2zR9xLp4") {
				t.Errorf("%s: want values without secrets, got %s%s", edit, out, errOut)
			}
		}
		if shown[0] != shown[1] && !strings.Contains(edit, "login") { // there, the overridden values are left out
			t.Errorf("%s: a small file shows %s\na large one %s", edit, shown[0], shown[1])
		}
	}
}
