package values

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

func TestRevise(t *testing.T) {
	for name, c := range map[string]struct {
		reason string
		text   string
		set    Assignment
		want   string // "" where it is refused
	}{
		"Scalar":    {"the value alone changes", "# head\na:\n  b:   1  # why\n", Assignment{Name: "a.b", Value: "2"}, "# head\na:\n  b:   2  # why\n"},
		"Quoted":    {"the quotes stay", "a: 'x' # why\n", Assignment{Name: "a", Value: "z"}, "a: 'z' # why\n"},
		"Text":      {"text that looks like a number is quoted", "a: x\n", Assignment{Name: "a", Value: "1", String: true}, "a: \"1\"\n"},
		"Empty":     {"a key without a value gets one", "a:\nb: 1\n", Assignment{Name: "a", Value: "x"}, "a: x\nb: 1\n"},
		"Null":      {"a null takes a default away", "a: 1\n", Assignment{Name: "a", Value: "null"}, "a: null\n"},
		"New":       {"a new key comes last in its map", "a:\n  b: 1\n  # c: 3\n\n# d\nd: 1\n", Assignment{Name: "a.x", Value: "2"}, "a:\n  b: 1\n  # c: 3\n  x: 2\n\n# d\nd: 1\n"},
		"Deep":      {"maps on the way are made", "a: 1\n", Assignment{Name: "b.c.d", Value: "2"}, "a: 1\nb:\n  c:\n    d: 2\n"},
		"First":     {"below comments alone", "# mine\n", Assignment{Name: "a.b", Value: "2"}, "# mine\na:\n  b: 2\n"},
		"Nothing":   {"an empty file", "", Assignment{Name: "a", Value: "2"}, "a: 2\n"},
		"Braces":    {"an empty file in braces", "# mine\n{}\n", Assignment{Name: "a", Value: "2"}, "# mine\na: 2\n"},
		"EmptyMap":  {"braces that are filled go", "a: {} # why\nb: 1\n", Assignment{Name: "a.c", Value: "2"}, "a: # why\n  c: 2\nb: 1\n"},
		"Flow":      {"braces stay where there is something in them", "a: {b: 1} # why\n", Assignment{Name: "a.c", Value: "x"}, "a: {b: 1, c: x} # why\n"},
		"MapInFlow": {"a map in braces is replaced whole", "a: {b: {c: [x, y]}, d: 1}\n", Assignment{Name: "a.b", Value: "null"}, "a: {b: null, d: 1}\n"},
		"InFlow":    {"a value in braces", "a: {b: 1, c: [x, y]}\n", Assignment{Name: "a.c[1]", Value: "z"}, "a: {b: 1, c: [x, z]}\n"},
		"Item":      {"an item of a list", "a:\n- x # one\n- y # two\n", Assignment{Name: "a[1]", Value: "z"}, "a:\n- x # one\n- z # two\n"},
		"ItemKey":   {"a key of an item", "a:\n- name: x\n  v: 1\n- name: y\n", Assignment{Name: "a[0].w", Value: "z"}, "a:\n- name: x\n  v: 1\n  w: z\n- name: y\n"},
		"Append":    {"a new item", "a:\n  - x\n  # - y\nb: 1\n", Assignment{Name: "a[1]", Value: "z"}, "a:\n  - x\n  # - y\n  - z\nb: 1\n"},
		"List":      {"a shorter list is written anew", "a:\n- x\n- y\n", Assignment{Name: "a", Value: "{z}"}, "a:\n- z\n"},
		"Commented": {"no comment is lost", "a:\n- x # one\n- y # two\n", Assignment{Name: "a", Value: "{z}"}, ""},
		"Block":     {"a text of several lines", "a: |\n  x\n  # y\nb: 1\n", Assignment{Name: "a", Value: "z"}, "a: z\nb: 1\n"},
		"Hashes":    {"a text of lines that look like comments goes whole", "a: |\n  # x\n  # y\nb: \"1\n  # 2\"\n", Assignment{Name: "a", Value: "z"}, "a: z\nb: \"1\n  # 2\"\n"},
		"InQuotes":  {"so does one in quotes", "a: \"1\n  # 2\"\nb: 1 # why\n", Assignment{Name: "a", Value: "z"}, "a: z\nb: 1 # why\n"},
		"BelowText": {"a text of several lines keeps all of them", "a:\n  b: |+\n    x\n\n    # y\n\nc: 1\n", Assignment{Name: "a.d", Value: "z"}, "a:\n  b: |+\n    x\n\n    # y\n\n  d: z\nc: 1\n"},
		"Windows":   {"line ends stay", "a: 1\r\nb:\r\n  c: 1\r\n", Assignment{Name: "b.d", Value: "2"}, "a: 1\r\nb:\r\n  c: 1\r\n  d: 2\r\n"},
		"Mark":      {"a byte order mark stays", "\ufeffa: 1\n", Assignment{Name: "a", Value: "2"}, "\ufeffa: 2\n"},
		"NoEnd":     {"the last line gets its end", "a: 1", Assignment{Name: "b", Value: "2"}, "a: 1\nb: 2\n"},
		"TextAtEnd": {"a text without a final newline gets none", "a: |\n  x", Assignment{Name: "b", Value: "2"}, "a: |-\n  x\nb: 2\n"},
		"FoldedEnd": {"nor does a folded one that would keep it", "a: &a >+2\r\n   x", Assignment{Name: "b", Value: "2"}, "a: &a >2-\r\n   x\r\nb: 2\r\n"},
		"AboveEnd":  {"an edit above it leaves it alone", "b: 1\na: |\n  x", Assignment{Name: "b", Value: "2"}, "b: 2\na: |\n  x"},
		"Documents": {"it is the first document that counts", "a: 1\n---\nb: 1\n", Assignment{Name: "c", Value: "2"}, "a: 1\nc: 2\n---\nb: 1\n"},
		"Dotted":    {"keys with dots", "a:\n  x.y/z: 1\n", Assignment{Name: `a.x\.y/z`, Value: "2"}, "a:\n  x.y/z: 2\n"},
		"Alias":     {"what stands behind an alias is another's too", "a: &a\n  b: 1\nc: *a\n", Assignment{Name: "c.b", Value: "2"}, ""},
		"Merge":     {"a merged key is overridden", "a: &a\n  b: 1\nc:\n  <<: *a\n  d: 1\n", Assignment{Name: "c.b", Value: "2"}, "a: &a\n  b: 1\nc:\n  <<: *a\n  d: 1\n  b: 2\n"},
		"Duplicate": {"of two keys the one that counts", "a: 1\na: 2\n", Assignment{Name: "a", Value: "3"}, "a: 1\na: 3\n"},
		"Same":      {"nothing to do", "a:   1\n", Assignment{Name: "a", Value: "1"}, "a:   1\n"},
		"MapOver":   {"a map in the place of a value", "a: 1 # why\nb: 1\n", Assignment{Name: "a", Value: "null"}, "a: null # why\nb: 1\n"},
	} {
		t.Run(name, func(t *testing.T) {
			doc, err := Parse("f", []byte(c.text))
			if err != nil {
				t.Fatal(err)
			}
			set, err := doc.Set([]Assignment{c.set})
			if err != nil {
				t.Fatal(err)
			}
			got, err := Revise("f", []byte(c.text), set.Values)
			if (err != nil) != (c.want == "") {
				t.Fatalf("%s: %v", c.reason, err)
			}
			if diff := cmp.Diff(c.want, string(got)); diff != "" {
				t.Errorf("%s (-want +got)\n%s", c.reason, diff)
			}
		})
	}
}

func TestReviseKeepsCommentsWithTheirItems(t *testing.T) {
	const (
		refused = ""
		three   = "a:\n- p # one\n# About q\n- 'q'\n- r # three\nb: 1\n"
		named   = "a:\n  - name: p # one\n    v: 1\n\n  - name: q\n    v: 2 # two\n"
	)
	for name, tc := range map[string]struct{ text, list, want string }{
		"insert":               {three, "[p, s, q, r]", "a:\n- p # one\n- s\n# About q\n- 'q'\n- r # three\nb: 1\n"},
		"insert at the top":    {three, "[s, p, q, r]", "a:\n- s\n- p # one\n# About q\n- 'q'\n- r # three\nb: 1\n"},
		"delete":               {three, "[p, r]", "a:\n- p # one\n- r # three\nb: 1\n"},
		"delete all":           {three, "[]", "a: []\nb: 1\n"},
		"move":                 {three, "[r, q, p]", "a:\n- r # three\n# About q\n- 'q'\n- p # one\nb: 1\n"},
		"delete and append":    {three, "[q, r, s]", "a:\n# About q\n- 'q'\n- r # three\n- s\nb: 1\n"},
		"two in place of one":  {three, "[p, q, s, t]", refused},
		"insert and change":    {named, "[{name: s}, {name: p, v: 1}, {name: q, v: 3}]", "a:\n  - name: s\n  - name: p # one\n    v: 1\n\n  - name: q\n    v: 3 # two\n"},
		"delete a map":         {named, "[{name: q, v: 2}]", "a:\n  - name: q\n    v: 2 # two\n"},
		"an item loses a key":  {named, "[{name: p}, {name: q, v: 2}]", "a:\n  - name: p # one\n\n  - name: q\n    v: 2 # two\n"},
		"a flag changes":       {"a:\n- --p=1 # one\n", "[--q, --p=2]", "a:\n- \"--q\"\n- --p=2 # one\n"},
		"a disabled item":      {"a:\n- p\n# - s\n- q\n- r\n", "[p, r]", "a:\n- p\n# - s\n- r\n"},
		"a comment apart":      {"a:\n- p\n\n# The rest\n\n- q\n", "[q]", "a:\n\n# The rest\n\n- q\n"},
		"a dash on its own":    {"a:\n- # one\n  name: p\n-\n  name: q\n", "[{name: q}, {name: p}]", "a:\n-\n  name: q\n- # one\n  name: p\n"},
		"Windows, no last end": {"a:\r\n- p # one\r\n- q # two", "[q, p]", "a:\r\n- q # two\r\n- p # one\r\n"},
		"brackets":             {"a: ['p', q] # both\n", "[s, p, 't, u']", "a: [s, 'p', \"t, u\"] # both\n"},
		"brackets on lines":    {"a: [\n  p,\n  q,\n]\n", "[s, p, q]", "a: [\n  s,\n  p,\n  q,\n]\n"},
		"comments in brackets": {"a: [\n  p, # one\n  q\n]\n", "[s, p, q]", refused},
		"an alias":             {"a:\n- &p p # one\n- q\nb: *p\n", "[q]", refused},
		"a text ends the file": {"a:\n- | # one\n  p", "[p, q]", "a:\n- |- # one\n  p\n- q\n"},
	} {
		t.Run(name, func(t *testing.T) {
			want := Merge(mustParse(t, tc.text).Values, mustParse(t, "a: "+tc.list).Values)
			got, err := Revise("f", []byte(tc.text), want)
			if (err != nil) != (tc.want == refused) {
				t.Fatalf("got %q, %v", got, err)
			}
			if diff := cmp.Diff(tc.want, string(got)); diff != "" {
				t.Errorf("(-want +got)\n%s", diff)
			}
		})
	}
}

// Whatever is inserted or moved, each item keeps its comment.
func TestReviseOfAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		have := rapid.SliceOfNDistinct(rapid.StringMatching(`[a-f]`), 1, 6, rapid.ID).Draw(t, "have")
		order := rapid.Permutation(append([]string{"new"}, have...)).Draw(t, "order")
		write := func(items []string) (text string, list []any) {
			lines := []string{"a:"}
			for _, item := range items {
				list = append(list, item)
				if item == "new" {
					lines = append(lines, "- new")
					continue
				}
				lines = append(lines, "# above "+item, "- "+item+" # beside "+item)
			}
			return strings.Join(lines, "\n") + "\n", list
		}
		text, _ := write(have)
		want, list := write(order)
		got, err := Revise("f", []byte(text), map[string]any{"a": list})
		if err != nil || string(got) != want {
			t.Fatalf("%v\n%s", err, cmp.Diff(want, string(got)))
		}
	})
}

// TestReviseOfAnyText holds that what is written says what it is to say, and that all comments are in it, in their order.
func TestReviseOfAnyText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text, _ := drawTexts(t, hostileSpec())
		doc, err := Parse("f", []byte(text))
		if err != nil {
			return
		}
		set, err := doc.Set([]Assignment{{Name: rapid.SampledFrom([]string{"a", "a.b", "b.a.c", "a[0]", "b[0].a", "new.a", "c"}).Draw(t, "name"), Value: rapid.SampledFrom([]string{"1", "x", "null", "{x,y}", "# x", "- 'x"}).Draw(t, "value")}})
		if err != nil {
			return
		}
		got, err := Revise("f", []byte(text), set.Values)
		if err != nil {
			return // somebody has to write it by hand
		}
		again, err := Parse("f", got)
		if err != nil || !Equal(again.Values, set.Values) {
			t.Fatalf("it says something else: %v\n%s\n%s", err, text, got)
		}
		var before, after []string
		doc.Comments(func(_ int, text string) { before = append(before, strings.Fields(text)...) })
		again.Comments(func(_ int, text string) { after = append(after, strings.Fields(text)...) })
		if !slices.Equal(before, after) {
			t.Fatalf("comments are other\n%s\n%s", text, got)
		}
	})
}

// FuzzRevise holds that any text is edited or refused.
func FuzzRevise(f *testing.F) {
	for _, text := range []string{"? a\n", "? a", "b: 1\n? a\n", "? a\nb: 1\n", "a:\n  ? b\n", "a:\n- ? b\n", "a:\n-\n", "a: [x, {b}]\n", "a:\n- x # c\n- |\n  y"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		doc, err := Parse("f", []byte(text))
		if err != nil {
			return
		}
		for _, name := range []string{"a", "a.b", "a[0]", "a[1]", "a[0].b", "c"} {
			for _, value := range []string{"b", "{z,x}"} {
				set, err := doc.Set([]Assignment{{Name: name, Value: value}})
				if err != nil {
					continue
				}
				got, err := Revise("f", []byte(text), set.Values)
				if err != nil {
					continue
				}
				if again, err := Parse("f", got); err != nil || !Equal(again.Values, set.Values) {
					t.Errorf("%s=%s gives %q: %v", name, value, got, err)
				}
			}
		}
	})
}
