package secret

// Exception suppresses the hits of Rule at Path in App. Path has the format of Hit.Place, and App is
// "namespace/releaseName". All three must match, so an exception for a placeholder does not hide a private key that is
// later put at the same path. Reason explains why the hits are acceptable.
type Exception struct {
	App    string
	Path   string
	Rule   string
	Reason string
}

// Filter returns the hits of app that match no exception; it does not modify hits. used[i] reports whether
// exceptions[i] matched a hit. To find stale exceptions, combine used across all apps.
func Filter(app string, hits []Hit, exceptions []Exception) (open []Hit, used []bool) {
	type place struct{ path, rule string }
	accepted := map[place][]int{}
	for i, e := range exceptions {
		if e.App == app {
			p := place{e.Path, e.Rule}
			accepted[p] = append(accepted[p], i)
		}
	}
	used = make([]bool, len(exceptions))
	for _, h := range hits {
		by := accepted[place{h.Place(), h.Rule}]
		if h.unfinished() {
			by = nil
		}
		if len(by) == 0 {
			open = append(open, h)
		}
		for _, i := range by {
			used[i] = true
		}
	}
	return open, used
}
