package keysearch

import (
	"encoding/json"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file is for a number to which the template adds something, such as a timeout that is one second longer than its key says.

// offsetOf returns how much larger the goal's present number is than the value of a key. It returns 0 unless both are integers.
func (g *goal) offsetOf(keyValue any) int64 {
	inField, isInteger := integerOf(g.Before)
	inKey, holdsInteger := integerOf(keyValue)
	if !isInteger || !holdsInteger {
		return 0
	}
	return inField - inKey
}

func integerOf(value any) (int64, bool) {
	number, _ := value.(json.Number)
	integer, err := number.Int64()
	return integer, err == nil
}

// arrivesWithOffset reports whether the goal's field has the probe's marker, plus what the template adds to the key today.
func (p *probe) arrivesWithOffset(object map[string]any) bool {
	offset := p.goal.offsetOf(p.present)
	if offset == 0 || !p.isRead {
		return false
	}
	marker, _ := integerOf(p.Value)
	rendered, isInteger := integerOf(treediff.At(object, p.goal.Path))
	return isInteger && rendered == marker+offset
}

// optionWithOffset returns the option that gives the probe's key the wanted number, less what the template adds.
func (p *probe) optionWithOffset() option {
	change := p.goal.Change
	if wanted, isInteger := integerOf(change.After); isInteger {
		change.After = json.Number(strconv.FormatInt(wanted-p.goal.offsetOf(p.present), 10))
	}
	return option{steps: []step{{probe: p, change: change}}}
}
