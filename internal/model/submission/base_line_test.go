package submission_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
)

func TestBaseLine(t *testing.T) {
	const plain = "a: 1\n"
	printed := submission.WithBaseLine(plain)
	for name, tc := range map[string]struct {
		reason     string
		file       string
		text, from string // what is submitted, and the version that it was made from
		line       int
	}{
		"Unedited":   {"git gets the file as it was", printed, plain, plain, 1},
		"Empty":      {"an empty file is a version too", submission.WithBaseLine(""), "", "", 1},
		"Moved":      {"a key can be added at the top", "b: 2\n" + printed, "b: 2\n" + plain, plain, 2},
		"Windows":    {"an editor can add a mark and carriage returns", "\uFEFF" + strings.ReplaceAll(printed, "\n", "\r\n"), "\uFEFFa: 1\r\n", plain, 1},
		"MarkInGit":  {"the mark stays first", submission.WithBaseLine("\uFEFF" + plain), "\uFEFF" + plain, "\uFEFF" + plain, 1},
		"LineInGit":  {"a line that was committed by hand is not the base", submission.WithBaseLine(printed), printed, printed, 1},
		"InsideText": {"an indented line can be a part of a value", "b: |\n  " + printed, "b: |\n  " + printed, "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			want := ""
			if tc.line > 0 {
				want = submission.Digest(tc.from)
			}
			text, base, line := submission.CutBaseLine(tc.file)
			if text != tc.text || base != want || line != tc.line {
				t.Errorf("%s: got %q with the base %q in line %d", tc.reason, text, base, line)
			}
		})
	}
}
