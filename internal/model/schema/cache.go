package schema

import (
	"context"
	"io/fs"
	"maps"
	"runtime"
	"sync"
	"sync/atomic"
)

// maxCached limits the schemas in a Cache. A platform has about 45 charts, and a cluster's catalog at most 1,000.
const maxCached = 1_000

// Cache holds compiled schemas and compile errors, keyed by the schema's text. The zero Cache is ready to use and safe
// for concurrent use. A full Cache is emptied before the next schema is added.
type Cache struct {
	documents fs.FS // referenced schemas; constant, so not part of the cache key

	mu      sync.Mutex
	entries map[string]*cached // by schema text
	slots   chan struct{}      // limits concurrent compilations to GOMAXPROCS
}

type cached struct {
	started atomic.Bool
	ready   chan struct{} // closed when compilation ends
	schema  *Schema
	err     error
}

// Compile is like the Compile function, but compiles each distinct text once, under the name from the first call. If
// ctx is done first, it returns an *Error wrapping ErrTime, and compilation continues in the background for later
// calls. At most GOMAXPROCS schemas compile at a time.
func (c *Cache) Compile(ctx context.Context, name string, data []byte) (*Schema, error) {
	entry := c.entry(data)
	if entry.started.CompareAndSwap(false, true) {
		go func() {
			c.slots <- struct{}{}
			entry.schema, entry.err = Compile(name, data, WithDocuments(c.documents))
			<-c.slots
			close(entry.ready)
		}()
	}
	select {
	case <-entry.ready:
		return entry.schema, entry.err
	default:
	}
	select {
	case <-entry.ready:
		return entry.schema, entry.err
	case <-ctx.Done():
		return nil, &Error{Name: name, Err: ErrTime, Message: "the schema is not compiled yet", Next: "try again in a minute"}
	}
}

func (c *Cache) entry(data []byte) *cached {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry, ok := c.entries[string(data)]; ok {
		return entry
	}
	if c.entries == nil || len(c.entries) >= maxCached {
		c.entries = map[string]*cached{}
	}
	if c.slots == nil {
		c.slots = make(chan struct{}, runtime.GOMAXPROCS(0))
	}
	entry := &cached{ready: make(chan struct{})}
	c.entries[string(data)] = entry
	return entry
}

// Len returns the number of cached schemas.
func (c *Cache) Len() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.entries)
}

// Prepare warms the cache: it compiles the schemas of charts and their subcharts one at a time, and evicts all other
// schemas. It returns early if ctx is done.
func (c *Cache) Prepare(ctx context.Context, charts []Chart) {
	wanted := map[*cached]bool{}
	var compile []Chart
	var add func(charts []Chart)
	add = func(charts []Chart) { // internal/render/chart limits the depth of this recursion
		for _, chart := range charts {
			if chart.Schema != nil && len(compile) < maxCached {
				if entry := c.entry(chart.Schema); !wanted[entry] {
					wanted[entry], compile = true, append(compile, chart)
				}
			}
			add(chart.Subcharts)
		}
	}
	add(charts)
	c.mu.Lock()
	maps.DeleteFunc(c.entries, func(_ string, entry *cached) bool { return !wanted[entry] })
	c.mu.Unlock()
	for _, chart := range compile {
		_, _ = c.Compile(ctx, chart.Name, chart.Schema) // the error is reported when the schema is used
		if ctx.Err() != nil {
			return
		}
	}
}
