package move

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// verdictAge is the time after which a change is checked again. Its key does not cover the cluster, the CRDs of other
// apps, or a chart whose revision is a branch.
const verdictAge = 15 * time.Minute

// Verdicts remembers the findings for changes, so that a held app or a refused submission costs no chart and no render in
// each run. The zero value is empty, and a nil pointer remembers nothing. It is not safe for concurrent use.
type Verdicts struct{ known map[verdictKey]*verdict }

type verdictKey [sha256.Size]byte

type verdict struct {
	findings []finding.Finding
	// These two are the result of a search for removals, which has keys of its own.
	removals livefields.Removals
	failure  error

	made, used time.Time
}

// key identifies what a verdict depends on in the repo.
func (r *reviewer) key(c change) verdictKey {
	inputs := []any{c.id, c.stuck, r.submitted, r.config.Helm, r.config.ArgoCD, r.config.Recording, fmt.Sprint(r.config.Rules, r.config.Secrets)}
	for _, files := range []appFiles{c.before, c.after} {
		inputs = append(inputs, files.managed.Text(), files.custom.Text())
		if files.application != nil {
			inputs = append(inputs, files.application.Object()["spec"])
		}
	}
	return sha256.Sum256([]byte(phrase.JSON(inputs)))
}

// get returns the verdict for a key or nil, and reports whether it is recent.
func (v *Verdicts) get(key verdictKey, now time.Time) (_ *verdict, recent bool) {
	if v == nil || v.known[key] == nil {
		return nil, false
	}
	known := v.known[key]
	known.used = now
	return known, now.Sub(known.made) < verdictAge
}

// put stores a verdict, and forgets those that no run has asked for lately.
func (v *Verdicts) put(key verdictKey, result *verdict, now time.Time) {
	if v == nil {
		return
	}
	if v.known == nil {
		v.known = map[verdictKey]*verdict{}
	}
	maps.DeleteFunc(v.known, func(_ verdictKey, old *verdict) bool { return now.Sub(old.used) > verdictAge })
	result.made = now
	result.used = now
	v.known[key] = result
}
