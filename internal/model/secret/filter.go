package secret

// Exception suppresses the hits of one rule at one path in one app. Path has the format of Hit.Place, and App is
// "namespace/releaseName". Rule, Path and App must all match, so an exception for a placeholder does not hide a private
// key that is later put at the same path. Reason explains why the hits are acceptable.
type Exception struct {
	App    string
	Path   string
	Rule   string
	Reason string
}

// Filter returns an app's hits that match no exception, without modifying its input. used[i] reports whether
// exceptions[i] matched a hit. An exception is stale if it is unused for every app.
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
