package marker_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/hunks"
)

// TestWordsOfAChangedList holds the words that other apps are searched for to what a report prints.
func TestWordsOfAChangedList(t *testing.T) {
	const before = "apple berry cherry damson elder"
	for name, c := range map[string]struct{ key, after, want string }{
		"a new last item":          {"name", before + " grape", "cherry damson elder grape"},
		"a removed item":           {"name", "apple berry cherry damson", "berry cherry damson elder"},
		"a new first item":         {"name", "grape " + before, before + " grape"},
		"a copy of the first item": {"name", before + " apple", "apple cherry damson elder"},
		"items without a name":     {"key", before + " grape", before + " grape"},
	} {
		t.Run(name, func(t *testing.T) {
			was, is := itemsOf(c.key, before), itemsOf(c.key, c.after)
			var shown marker.Shown
			shown.AddChange(was, is)
			_, words := shown.In(before + " grape")
			if got := strings.Join(words, " "); got != c.want {
				t.Errorf("the words are %q, want %q", got, c.want)
			}
			shortBefore, shortAfter := mask.Shorten(was, is)
			printed := shortBefore + shortAfter + strings.Join(hunks.Of(was, is, nil), "\n")
			for word := range strings.FieldsSeq(before) {
				if strings.Contains(printed, word) && !slices.Contains(words, word) {
					t.Errorf("%s is printed, but not searched for:\n%s", word, printed)
				}
				if !shown.Has(marker.Value{Content: word}) {
					t.Errorf("%s is not traced in its own app", word)
				}
			}
		})
	}
}

func itemsOf(key, words string) (items []any) {
	for word := range strings.FieldsSeq(words) {
		items = append(items, map[string]any{key: word})
	}
	return items
}
