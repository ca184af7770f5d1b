package changeset_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

func TestDescribe(t *testing.T) {
	const absent, text = previewtest.Removed, "a\nb\nc\nd\n"
	type lines = []result.LineRange
	for scenario, tc := range map[string]struct {
		before, after   string
		change          manifest.Change
		edited, removed lines
	}{
		"an added file has no lines":           {absent, text, manifest.Added, nil, nil},
		"a removed file has no lines":          {text, absent, manifest.Removed, nil, nil},
		"an edited line":                       {text, "a\nB\nc\nd\n", manifest.Changed, lines{{From: 2, To: 2}}, nil},
		"a line that becomes two":              {text, "a\nB1\nB2\nc\nD\n", manifest.Changed, lines{{From: 2, To: 3}, {From: 5, To: 5}}, nil},
		"removed lines count in the base":      {text, "x\na\nd\n", manifest.Changed, lines{{From: 1, To: 1}}, lines{{From: 2, To: 3}}},
		"edited lines count in the work tree":  {text, "c\nD\n", manifest.Changed, lines{{From: 2, To: 2}}, lines{{From: 1, To: 2}}},
		"a removed line after an edited one":   {text, "A\nb\nd\n", manifest.Changed, lines{{From: 1, To: 1}}, lines{{From: 3, To: 3}}},
		"a last line without its line break":   {text, text + "e", manifest.Changed, lines{{From: 5, To: 5}}, nil},
		"line endings are no edit of a line":   {text, "a\r\nb\r\nC\r\nd\r\n", manifest.Changed, lines{{From: 3, To: 3}}, nil},
		"another encoding is no edit of lines": {text, asUTF16("a\nb\nC\nd\n"), manifest.Changed, lines{{From: 3, To: 3}}, nil},
		"a binary file has no lines":           {text, "a\n\x00\n", manifest.Changed, nil, nil},
	} {
		t.Run(scenario, func(t *testing.T) {
			repo := open(t, previewtest.Join(files{"file": tc.before}), files{"file": tc.after})
			want := result.ChangedFile{File: "file", Change: tc.change, Lines: tc.edited, RemovedLines: tc.removed}
			if diff := cmp.Diff(want, changeset.Describe(repo.Base.Tree, repo.Work.Tree, "file")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
