package cause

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
	key, _ := b.narrow(keys)
	return key
}

// narrow is like among, and also returns the effect of removing all the keys.
func (b bisection) narrow(keys []values.Path) (values.Path, effect) {
	if len(keys) == 0 || b.isOver() {
		return nil, unknown
	}
	removal := b.without(keys)
	if removal == remains {
		return nil, remains
	}
	if len(keys) > 1 {
		return b.inHalves(keys), removal
	}
	var deeper values.Path
	if b.below != nil {
		deeper = b.among(b.below(keys[0]))
	}
	if deeper == nil && removal == cured {
		return keys[0], cured
	}
	return deeper, removal
}

// inHalves searches each half of the keys in turn.
func (b bisection) inHalves(keys []values.Path) values.Path {
	half := len(keys) / 2
	key, removal := b.narrow(keys[:half])
	if key != nil {
		return key
	}
	// Many keys are at fault only together, as the entries of a table that is too large are. Any other such group would
	// cure the fault too, and to try them all takes many renders of a large object.
	if removal == cured && half > fewKeys {
		return nil
	}
	return b.among(keys[half:])
}
