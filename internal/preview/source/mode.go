package source

import "github.com/kubectl-apl/kubectl-apl/internal/render/chart"

// Mode says whether one app's sources may come from the network. It is also a suffix for the keys of caches, because what
// one app may take only from the chart cache, another may fetch.
type Mode string

// The modes.
const (
	// MayFetch uses the network if Options.Fetch is set.
	MayFetch Mode = ""
	// CacheOnly never uses the network.
	CacheOnly Mode = "-cached"
)

// fetches reports whether the network may be used.
func (r *Repo) fetches(mode Mode) bool { return r.options.Fetch && mode != CacheOnly }

// storeFor returns the chart store to use in a mode.
func (r *Repo) storeFor(mode Mode) *chart.Store {
	if mode == CacheOnly {
		return r.store.CacheOnly()
	}
	return r.store
}
