package values

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Step is one element of a Path: a map key or a list index.
type Step struct {
	Key     string
	Index   int
	IsIndex bool
}

// Path locates a value in a values tree. The empty Path is the root.
type Path []Step

// Key returns a copy of p extended by a map key.
func (p Path) Key(key string) Path { return p.with(Step{Key: key}) }

// Index returns a copy of p extended by a list index.
func (p Path) Index(i int) Path { return p.with(Step{Index: i, IsIndex: true}) }

func (p Path) with(step Step) Path { return append(append(make(Path, 0, len(p)+1), p...), step) }

// Compare orders paths step by step: indexes by number, then keys by text. A path sorts before the paths below it.
func (p Path) Compare(q Path) int {
	return slices.CompareFunc(p, q, func(a, b Step) int {
		switch {
		case a.IsIndex && !b.IsIndex:
			return -1
		case b.IsIndex && !a.IsIndex:
			return 1
		}
		return cmp.Or(cmp.Compare(a.Key, b.Key), cmp.Compare(a.Index, b.Index))
	})
}

// String formats the path with dots between keys and indexes in brackets: controller.env[2].value. A key with
// characters other than ASCII letters, digits, "_", "-" and "/" is quoted: podAnnotations["prometheus.io/scrape"]. The
// root is ".".
func (p Path) String() string {
	if len(p) == 0 {
		return "."
	}
	var b strings.Builder
	for i, s := range p {
		switch {
		case s.IsIndex:
			fmt.Fprintf(&b, "[%d]", s.Index)
		case !plainKey(s.Key):
			fmt.Fprintf(&b, "[%s]", strconv.Quote(s.Key))
		default:
			if i > 0 {
				b.WriteByte('.')
			}
			b.WriteString(s.Key)
		}
	}
	return b.String()
}

func plainKey(key string) bool {
	for _, r := range key {
		switch {
		case r >= 'a' && r <= 'z', r >= 'A' && r <= 'Z', r >= '0' && r <= '9', r == '_', r == '-', r == '/':
		default:
			return false
		}
	}
	return key != ""
}
