package catalog

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// errNewer marks a ConfigMap written by a newer kubectl apl.
var errNewer = errors.New("the format is newer than this program")

// Problem describes an invalid ConfigMap or an incomplete bundle. The last valid version of the bundle stays in use.
type Problem struct {
	ConfigMap string // the ConfigMap's name
	Message   string // never contains values
	Next      finding.Advice
}

// Store builds a Catalog from the ConfigMaps of a namespace as they are added, changed and deleted. It is safe for
// concurrent use, and the zero Store is empty. Put does the decoding, so the Catalog method only reads a pointer.
type Store struct {
	current atomic.Pointer[Catalog]

	mu      sync.Mutex
	objects map[string]*object // by name
	bundles map[string]*state  // by key
}

// object is a ConfigMap in the Store: a part, or the error from parsing it.
type object struct {
	key  string // the bundle key from the ConfigMap's last valid version; "" if it was never valid
	part part
	err  error
}

// state records which version of a bundle is in the Catalog, and why a newer version failed to load.
type state struct {
	digest string
	good   *loaded
	failed string // digest of the version that failed to load
	err    error
}

// Put records a created or updated ConfigMap. A ConfigMap without Label is treated as deleted.
func (s *Store) Put(o *corev1.ConfigMap) {
	if o.Labels[Label] == "" {
		s.Delete(o.Name)
		return
	}
	read, err := readPart(o)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.objects == nil {
		s.objects, s.bundles = map[string]*object{}, map[string]*state{}
	}
	before := s.objects[o.Name]
	now := &object{key: read.key, part: read, err: err}
	if err != nil && before != nil {
		now.key = before.key // keeps the last valid bundle in the Catalog
	}
	s.objects[o.Name] = now
	if before != nil && before.key != now.key {
		s.reload(before.key)
	}
	s.reload(now.key)
}

// Delete removes the named ConfigMap. A bundle leaves the Catalog when its last ConfigMap is deleted.
func (s *Store) Delete(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.objects[name]
	if before == nil {
		return
	}
	delete(s.objects, name)
	s.reload(before.key)
}

// Catalog returns the current snapshot. Later changes to the Store do not affect it.
func (s *Store) Catalog() *Catalog {
	if c := s.current.Load(); c != nil {
		return c
	}
	return &Catalog{}
}

// reload updates the Catalog from the ConfigMaps of one bundle.
func (s *Store) reload(key string) {
	if key == "" {
		return
	}
	parts, any := s.partsOf(key)
	b := s.bundles[key]
	switch {
	case !any:
		if delete(s.bundles, key); b != nil && b.good != nil {
			s.publish()
		}
		return
	case b == nil:
		b = &state{}
		s.bundles[key] = b
	}
	data, sum, whole := join(parts)
	if !whole {
		return
	}
	if digest(data) != sum {
		b.failed, b.err = sum, errors.New("digest mismatch: the data was edited or truncated")
		return
	}
	if b.good != nil && b.digest == sum { // unchanged, or restored after a failed update
		b.failed, b.err = "", nil
		return
	}
	good, err := s.load(key, data)
	if err != nil {
		b.failed, b.err = sum, err
		return
	}
	*b = state{digest: sum, good: good}
	s.publish()
}

// partsOf returns the valid parts of a bundle by number, and whether the bundle has any ConfigMap, valid or not.
func (s *Store) partsOf(key string) (parts map[int]part, any bool) {
	parts = map[int]part{}
	for _, o := range s.objects { // a linear search is enough for a few hundred ConfigMaps
		if o.key != key {
			continue
		}
		any = true
		if o.err == nil {
			parts[o.part.number] = o.part
		}
	}
	return parts, any
}

// join concatenates the parts. It returns false if a part is missing or belongs to a different version than part 1.
func join(parts map[int]part) (data []byte, sum string, whole bool) {
	first, ok := parts[1]
	if !ok {
		return nil, "", false
	}
	for i := 1; i <= first.of; i++ {
		p, ok := parts[i]
		if !ok || p.digest != first.digest || p.of != first.of {
			return nil, "", false
		}
		data = append(data, p.data...)
	}
	return data, first.digest, true
}

func (s *Store) load(key string, data []byte) (*loaded, error) {
	total, count := 0, 0
	for k, b := range s.bundles {
		if k != key && b.good != nil {
			total, count = total+b.good.size, count+1
		}
	}
	if count >= maxBundles {
		return nil, fmt.Errorf("more than %d charts", maxBundles)
	}
	good, err := unpack(key, data)
	if err == nil && total+good.size > maxTotal {
		return nil, fmt.Errorf("more than %d MiB of charts in total", maxTotal>>20)
	}
	return good, err
}

// publish replaces the Catalog. The new Catalog shares its charts and documents with the old one.
func (s *Store) publish() {
	c := &Catalog{charts: map[place][]*published{}}
	for _, b := range s.bundles {
		switch {
		case b.good == nil:
		case b.good.chart != nil:
			at := b.good.chart.source.place
			c.charts[at] = append(c.charts[at], b.good.chart)
		default:
			c.managed, c.config = b.good.managed, b.good.config
		}
	}
	s.current.Store(c)
}

// Problems returns the current problems, sorted by ConfigMap name.
func (s *Store) Problems() []Problem {
	s.mu.Lock()
	defer s.mu.Unlock()
	again := "run " + finding.Command("kubectl apl schema publish") + " again"
	var out []Problem
	reported := map[string]bool{} // bundles for which an invalid part was already reported
	for name, o := range s.objects {
		if o.err == nil {
			continue
		}
		next := again + "; if the ConfigMap is unrelated, delete it or remove the label " + Label
		if errors.Is(o.err, errNewer) {
			next = "upgrade apl-webhook to the kubectl apl version that published it"
		}
		reported[o.key] = true
		out = append(out, Problem{ConfigMap: name, Message: o.err.Error(), Next: next})
	}
	for key, b := range s.bundles {
		parts, _ := s.partsOf(key)
		_, sum, whole := join(parts)
		switch {
		case whole && b.failed == sum:
			out = append(out, Problem{ConfigMap: s.first(key), Message: b.err.Error(), Next: again})
		case !whole && !reported[key]:
			out = append(out, Problem{ConfigMap: s.first(key), Message: "parts are missing or from another generation", Next: again})
		}
	}
	slices.SortFunc(out, func(a, b Problem) int {
		return cmp.Or(strings.Compare(a.ConfigMap, b.ConfigMap), strings.Compare(a.Message, b.Message))
	})
	return out
}

// first returns the name of the first ConfigMap of a bundle.
func (s *Store) first(key string) string {
	var names []string
	for name, o := range s.objects {
		if o.key == key {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return slices.Min(names)
}
