package values

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
)

// checkSkim holds that Skim reads a text as Parse does, or not at all.
func checkSkim(t fataler, text string) bool {
	t.Helper()
	quick, ok := Skim("x", []byte(text))
	if !ok {
		return false
	}
	doc, err := Parse("x", []byte(text))
	if err != nil || len(doc.Warnings) > 0 {
		t.Fatalf("Skim takes what Parse has something to say of: %v %v\n%s", err, doc, text)
	}
	type comment struct {
		Line int
		Text string
	}
	comments := func(d *Document) (out []comment) {
		d.Comments(func(line int, text string) { out = append(out, comment{line, text}) })
		return out
	}
	for _, leaf := range leavesOf(doc.Values) {
		line, column := doc.Position(leaf.Path)
		if l, c := quick.Position(leaf.Path); l != line || c != column {
			t.Fatalf("%s is at %d:%d, not at %d:%d", leaf.Path, line, column, l, c)
		}
	}
	if diff := cmp.Diff(doc.Values, quick.Values) + cmp.Diff(comments(doc), comments(quick)); diff != "" {
		t.Fatalf("Skim reads something else (-parse +plain)\n%s\n%s", diff, text)
	}
	return true
}

func TestSkim(t *testing.T) {
	taken, all := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		all++
		if checkSkim(t, drawText(t, hostileSpec().drawMap(t, 0))) {
			taken++
		}
	})
	if t.Logf("%d of %d texts", taken, all); taken == 0 && !testing.Short() { // The few draws of a short run can all miss.
		t.Error("Skim takes nothing")
	}
}

// Texts that people write by hand, in which a letter tells what a line is.
func TestSkimOfLines(t *testing.T) {
	taken := 0
	rapid.Check(t, func(t *rapid.T) {
		text := "a:\n"
		for range rapid.IntRange(1, 8).Draw(t, "lines") {
			text += rapid.SampledFrom([]string{"", "  ", "    "}).Draw(t, "indent")
			for range rapid.IntRange(0, 5).Draw(t, "parts") {
				text += rapid.SampledFrom([]string{"a", "b: ", "c:", "- ", " ", "#", " # x", "'", "\"", "|", "|-\n", ">", "[", "]", "{", "}", ",", ": ", "b: |\n      # y\n", "\\", "1", "é", "---", "x y"}).Draw(t, "part")
			}
			text += "\n"
		}
		if checkSkim(t, text) {
			taken++
		}
	})
	if taken == 0 && !testing.Short() { // The few draws of a short run can all miss.
		t.Error("Skim takes nothing")
	}
}

// What vendors write is read so, or nothing is won.
func TestSkimOfCharts(t *testing.T) {
	files, _ := filepath.Glob(filepath.Join(shared.Corpus(t, "charts"), "*", "values.yaml"))
	if len(files) == 0 {
		t.Fatal("the recording has no values")
	}
	taken := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if checkSkim(t, string(text)) {
			taken++
		} else {
			t.Logf("not taken: %s", file)
		}
	}
	if taken < len(files)*3/4 {
		t.Errorf("%d of %d values files are taken", taken, len(files))
	}
}

func FuzzSkim(f *testing.F) {
	for _, text := range []string{"a: 1\n", "a: |\n  # b\nc: 'd' # e\n", "a: [b, # c\n  \"d\"]\n", "- a\n", "a: b\n  c\n", "{}\nb: 1\n"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) <= fuzzSize {
			checkSkim(t, text)
		}
	})
}
