//go:build e2e

package ci

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestSchemasJob runs the scripts of the manual's job for vendored charts. Its gh prints the comment, and then fails as it
// does for a fork.
func TestSchemasJob(t *testing.T) {
	t.Parallel()
	var jobs map[string]struct{ Steps []struct{ Run string } }
	parse(t, snippet(t, "schemas:"), &jobs)
	const schema = "charts/edge-router/values.schema.json"
	charts := readTree(t, filepath.Join(root, "testdata/platform"), "charts")
	for name, test := range map[string]struct {
		change files
		want   string
	}{
		"a breaking schema": {files{schema: strings.ReplaceAll(charts[schema], `"integer"`, `"boolean"`)}, "autoscaling.maxReplicas"},
		"another file":      {files{"charts/wiki/values.yaml": "a: 1\n"}, ""},
		"a new chart":       {files{"charts/new/values.schema.json": "{}"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			write(t, dir, files{"bin/gh": "#!/bin/sh\necho comment on $3; cat $5; exit 1\n"})
			m := newMachine(t).with("PR=7", "PATH="+filepath.Join(dir, "bin")+":"+os.Getenv("PATH"))
			m.git(dir, "init", "--quiet", "repo")
			repo := filepath.Join(dir, "repo")
			m.commit(repo, charts)
			m.commit(repo, test.change)
			var printed string
			for _, step := range jobs["schemas"].Steps {
				printed = m.exits(0, repo, "bash", "-ec", step.Run)
			}
			if test.want == "" {
				lacks(t, printed, "comment on")
				return
			}
			contains(t, printed, "comment on 7", test.want)
		})
	}
}
