package admission

import (
	"fmt"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Requests of many people come at once, and the catalog is prepared anew meanwhile; each gets the answer that it would get alone.
//
//test:race
func TestValuesAtOnce(t *testing.T) {
	s := published(t, "replicas: 1\nhost: a\n", closed)
	s.managed = "host: 1\n" // a place in it is told, of many
	for i := range 100 {
		s.managed += fmt.Sprintf("k%d: 1\n", i)
	}
	a, b := s.catalog(t), s.catalog(t)
	j := judge()
	ask := func(text string, i int) Verdict {
		v := Values{App: harbor(), Text: text, Application: application(t, good()), Catalog: a}
		if i%2 == 0 {
			v.Catalog = b
		}
		return j.Values(t.Context(), v)
	}
	texts := []string{"replicas: 2\n", "replicas: x\n", "auth: {password: warm-kettle-19}\n", "hosts: 1\n", "a: 1\na: 2\n", "tls: {a: 1} # b\n"}
	want := make([]Verdict, len(texts))
	for i, text := range texts {
		want[i] = ask(text, i)
	}
	a, b = s.catalog(t), s.catalog(t) // which nobody has looked at
	var group sync.WaitGroup
	for worker := range 8 {
		group.Go(func() {
			for i := range 60 {
				n := (i + worker) % len(texts)
				if diff := cmp.Diff(want[n], ask(texts[n], i)); diff != "" {
					t.Errorf("another verdict than alone (-alone +among others)\n%s", diff)
					return
				}
			}
		})
	}
	for range 20 {
		j.Prepare(t.Context(), a)
		j.Prepare(t.Context(), b)
	}
	group.Wait()
}
