package secret

import (
	"errors"
	"sync/atomic"
)

// limit bounds how many bytes gitleaks' rules read. The structural rules need no bound: each reads a text once.
type limit struct {
	left atomic.Int64
	told atomic.Bool
	hits atomic.Int64
}

var errSpent = errors.New("there is too much in the text that can be a secret")

// perTry is what it costs to try a rule at all, in bytes.
const perTry = 256

// spend takes a text that a rule is to read. It returns errSpent the first time that too little is left, and afterwards ok is false.
func (l *limit) spend(bytes int) (ok bool, err error) {
	if l == nil || l.left.Add(-int64(bytes+perTry)) >= 0 {
		return true, nil
	}
	if l.told.Swap(true) {
		return false, nil
	}
	return false, errSpent
}

// unfinished reports that the search stopped early. Unlike a place that is nested too deep, that cannot be accepted.
func (h Hit) unfinished() bool { return h.Rule == RuleUnscanned && h.Path == nil && h.Inside == nil }

func (l *limit) spent() bool { return l != nil && l.told.Load() }

// maxHits is how many hits are told where there is a limit.
const maxHits = 1_000

// cut leaves out what is more than anybody reads. That there is more stays: what is told can be accepted, all of it.
func (l *limit) cut(hits []Hit) []Hit {
	if l == nil || len(hits) == 0 {
		return hits
	}
	room := maxHits - (int(l.hits.Add(int64(len(hits)))) - len(hits))
	switch {
	case room < 0:
		return nil // it is told
	case len(hits) <= room:
		return hits
	}
	next := hits[room]
	next.Rule, next.Severity = RuleUnscanned, literal.severity()
	return append(hits[:room:room], next)
}
