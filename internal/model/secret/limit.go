package secret

import "sync/atomic"

// limit caps the bytes that gitleaks' rules read, and the number of hits. A nil limit is unlimited. This package's own
// rules need no cap, because they read a text only a few times.
type limit struct{ left, hits atomic.Int64 }

// perTry is the fixed cost of running a rule, in bytes.
const perTry = 256

// spend deducts bytes from the budget and reports whether the budget covered them.
func (l *limit) spend(bytes int) bool { return l == nil || l.left.Add(-int64(bytes+perTry)) >= 0 }

// unfinished reports whether h marks a scan that stopped early. No exception can suppress such a hit.
func (h Hit) unfinished() bool { return h.Rule == RuleUnscanned && h.Path == nil && h.Inside == nil }

func (l *limit) spent() bool { return l != nil && l.left.Load() < 0 }

// maxHits is the number of hits that a limited Detector reports.
const maxHits = 1_000

// truncate caps hits at maxHits and marks the rest as unscanned.
func (l *limit) truncate(hits []Hit) []Hit {
	if l == nil || len(hits) == 0 {
		return hits
	}
	room := maxHits - (int(l.hits.Add(int64(len(hits)))) - len(hits))
	switch {
	case room < 0:
		return nil // the overflow was already reported
	case len(hits) <= room:
		return hits
	}
	next := hits[room]
	next.Rule, next.Severity = RuleUnscanned, literal.severity()
	return append(hits[:room:room], next)
}
