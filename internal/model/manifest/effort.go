package manifest

import (
	"slices"
	"strings"
	"time"
)

// The diff of gitops-engine takes quadratic time in the depth of an object, in the keys of a map, and in the items of a
// list that Kubernetes merges by key. These constants estimate that time. Real objects come to a few milliseconds.
const (
	usualDepth      = 32
	perLevel        = 2 * time.Microsecond // for each level of a value below usualDepth
	perLevelAndByte = 20 * time.Nanosecond
	perPairOfKeys   = 5 * time.Nanosecond
	perPairOfItems  = time.Microsecond

	maxEffort   = 2 * time.Second  // of one comparison
	smallEffort = time.Millisecond // of an object that is never too much
)

// effort is the estimated time that a comparison has spent beyond the linear.
type effort time.Duration

// allows reports whether the engine may compare the pair, and counts it if so.
func (e *effort) allows(p objectPair) bool {
	group := p.id.Group
	builtIn := !isCRD(p.id) && (!strings.Contains(group, ".") || strings.HasSuffix(group, ".k8s.io"))
	needed := max(effortOf(p.before.tree.Object, 0, builtIn), effortOf(p.after.tree.Object, 0, builtIn))
	if needed > smallEffort && time.Duration(*e)+needed > maxEffort {
		return false
	}
	*e += effort(needed)
	return true
}

func effortOf(value any, depth int, builtIn bool) time.Duration {
	levels := time.Duration(max(depth-usualDepth, 0))
	total := levels * perLevel
	switch x := value.(type) {
	case string:
		total += levels * time.Duration(len(x)) * perLevelAndByte
	case map[string]any:
		total += squared(len(x)) * perPairOfKeys
		for key, item := range x {
			total += levels*time.Duration(len(key))*perLevelAndByte + effortOf(item, depth+1, builtIn)
			if list, ok := item.([]any); ok && builtIn && mayBeMerged(key, list) {
				total += squared(len(list)) * perPairOfItems
			}
		}
	case []any:
		for _, item := range x {
			total += effortOf(item, depth+1, builtIn)
		}
	}
	return total
}

func squared(n int) time.Duration { return time.Duration(n) * time.Duration(n) }

// mayBeMerged reports whether a list of a built-in kind may be one whose items are matched with each other.
func mayBeMerged(key string, list []any) bool {
	return key == "finalizers" || key == "podCIDRs" || slices.ContainsFunc(list, func(item any) bool {
		_, isMap := item.(map[string]any)
		return isMap
	})
}
