//go:build long

package check_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
)

// TestHostileValues holds that values made to hurt are checked in bounded time, whatever is said of them.
func TestHostileValues(t *testing.T) {
	var wide, shadowing, aliased, longKeys strings.Builder
	for i := range 30_000 {
		fmt.Fprintf(&wide, "k%d: x\n", i)
	}
	for i := range 20_000 {
		fmt.Fprintf(&shadowing, "  k%d: %d\n", i, i)
	}
	aliased.WriteString("a0: &a0 [" + strings.Repeat("x,", 10) + "]\n")
	for i := range 9 {
		fmt.Fprintf(&aliased, "a%d: &a%d [%s]\n", i+1, i+1, strings.TrimSuffix(strings.Repeat(fmt.Sprintf("*a%d,", i), 10), ","))
	}
	for i := range 20 {
		fmt.Fprintf(&longKeys, "? k%d%s\n: 1\n", i, strings.Repeat("x", 1<<18))
	}
	deep := strings.Repeat("{self: ", 3000) + "{a: x}" + strings.Repeat("}", 3000) + "\n"
	for name, tc := range map[string]struct{ managed, custom string }{
		"Wide":      {wide.String(), wide.String()},
		"Merged":    {"m:\n  k: v\n", "base: &b\n" + shadowing.String() + "m:\n  <<: *b\n"},
		"Shadowing": {"m:\n" + shadowing.String(), "m:\n" + strings.ReplaceAll(shadowing.String(), ": ", ": 1")},
		"Deep":      {deep, deep},
		"DeepSelf":  {"", strings.Repeat("{self: ", 300) + "{a: x}" + strings.Repeat("}", 300) + "\n"},
		"DeepLists": {"", "l: " + strings.Repeat("[", 5000) + strings.Repeat("]", 5000) + "\n"},
		"Aliases":   {"", aliased.String()},
		"LongLine":  {"", "a: '" + strings.Repeat("x", 8<<20) + "'\n"},
		"LongKey":   {"", strings.Repeat("x", 1<<20) + ": 1\n"},
		"LongKeys":  {longKeys.String(), longKeys.String()},
		"Items":     {"", "l: [" + strings.Repeat("1,", 50_000) + "1]\n"},
		"Choices":   {"", "l: [" + strings.Repeat("{name: 1, x: {}},", 20_000) + "{}]\n"},
	} {
		t.Run(name, func(t *testing.T) {
			began := time.Now()
			list := web(tc.managed, tc.custom, "a: 0\nl: []\nm: {k: v}\n", wideSchema).run(t, check.Options{StrictKeys: true})
			took := time.Since(began)
			size := 0
			for _, f := range list {
				size += len(f.Message) + len(f.Next) + len(f.Path)
			}
			t.Logf("%d findings with %d bytes in %v", len(list), size, took)
			if took > 5*time.Minute || size > 4<<20 {
				t.Errorf("it took %v, and says %d bytes", took, size)
			}
		})
	}
}
