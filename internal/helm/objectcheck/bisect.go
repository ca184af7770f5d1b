package objectcheck

import "github.com/kubectl-apl/kubectl-apl/pkg/values"

// effect is what the removal of keys does to a fault, such as a failed render or a refused object.
type effect int

const (
	unknown effect = iota // The removal shows nothing, for example because the chart does not render without the keys.
	remains
	cured
)

// bisection looks for the one key without which a fault is gone.
type bisection struct {
	without func(keys []values.Path) effect
	// below returns the keys to try inside a key, the likeliest first. It is nil if the search stays on one level.
	below  func(key values.Path) []values.Path
	isOver func() bool
}

// among returns the deepest key at fault, or nil.
func (b bisection) among(keys []values.Path) values.Path {
	if len(keys) == 0 || b.isOver() {
		return nil
	}
	removal := b.without(keys)
	if removal == remains {
		return nil
	}
	if len(keys) > 1 {
		if key := b.among(keys[:len(keys)/2]); key != nil {
			return key
		}
		return b.among(keys[len(keys)/2:])
	}
	var deeper values.Path
	if b.below != nil {
		deeper = b.among(b.below(keys[0]))
	}
	if deeper == nil && removal == cured {
		return keys[0]
	}
	return deeper
}
