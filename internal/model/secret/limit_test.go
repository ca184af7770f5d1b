package secret

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// What is not searched is told, however little of it there is, and a real secret before it too.
func TestLimited(t *testing.T) {
	keyword := strings.Repeat("sourcegraph github_pat glpat- sk_live: 1k ", 2000)
	for name, tree := range map[string]any{
		"one text":   map[string]any{"a": keyword},
		"many texts": map[string]any{"a": slices.Repeat([]any{keyword[:400]}, 200)},
		"a key":      map[string]any{keyword: "x"},
	} {
		d := New().Limited(10_000)
		hits := d.Scan(tree)
		if len(hits) != 1 || hits[0].Rule != RuleUnscanned || hits[0].Severity != "error" {
			t.Errorf("%s: got %v", name, hits)
		}
		if full := New().Scan(tree); len(full) > 0 {
			t.Errorf("%s: without a limit there is %v", name, full)
		}
	}
	if hits := New().Limited(10_000).ScanText("# " + keyword); len(hits) != 1 || hits[0].Rule != RuleUnscanned {
		t.Errorf("got %v", hits)
	}
}

// A thousand secrets are told, and that there are more.
func TestLimitedHits(t *testing.T) {
	many := map[string]any{}
	for i := range 3 * maxHits {
		many[fmt.Sprintf("password%d", i)] = "warm-kettle-19"
	}
	hits := New().Limited(1 << 30).Scan(many)
	if len(hits) != maxHits+1 || hits[maxHits].Rule != RuleUnscanned || hits[0].Rule != RuleNamedKey {
		t.Errorf("got %d hits, the last is %v", len(hits), hits[len(hits)-1])
	}
	d, told := New().Limited(1<<30), 0
	for range 3 * maxHits {
		told += len(d.ScanText("# password: warm-kettle-19"))
	}
	if told != maxHits+1 {
		t.Errorf("of single texts, %d are told", told)
	}
	if got := New().Scan(many); len(got) != 3*maxHits {
		t.Errorf("without a limit there are %d", len(got))
	}
}

// Go visits maps in random order, which must not show in the verdict.
func TestLimitedIsRepeatable(t *testing.T) {
	tree := map[string]any{"note": "gh" + "p_Zq81mVt3Lw0xRb7KcY5nHd2PfJ9sGe4UaT6o"}
	for i := range 200 {
		tree[fmt.Sprintf("text%d", i)] = fmt.Sprintf("sourcegraph github_pat glpat- sk_live: %dk", i)
	}
	detector := New()
	for range 10 {
		hits := detector.Limited(10_000).Scan(tree)
		if len(hits) != 1 || hits[0].Place() != "." {
			t.Fatalf("got %v, want one hit at the root", hits)
		}
		if open, _ := Filter("a/b", hits, []Exception{{App: "a/b", Path: ".", Rule: RuleUnscanned}}); len(open) == 0 {
			t.Fatal("an exception accepts a search that did not finish")
		}
	}
}
