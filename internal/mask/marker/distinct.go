package marker

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// Distinct is a marker that can be told from the others of a render, by a number that only it has.
type Distinct struct {
	Number string
	Value  any
}

// Text returns the marker as a template prints it.
func (d Distinct) Text() string { return fmt.Sprint(d.Value) }

// Index returns the first place at which a text has the marker, or -1.
func (d Distinct) Index(text string) int {
	own := d.Text()
	offset := strings.Index(own, d.Number)
	for _, digits := range number.FindAllStringIndex(text, -1) {
		start := digits[0] - offset
		if text[digits[0]:digits[1]] == d.Number && start >= 0 && strings.HasPrefix(text[start:], own) {
			return start
		}
	}
	return -1
}

// Numbers makes distinct markers. The zero value is ready to use.
type Numbers struct {
	made    int
	avoided map[string]bool
}

var (
	number = regexp.MustCompile(`\d+`)
	// withUnit matches a quantity or a duration.
	withUnit = regexp.MustCompile(`^\d+(?:\.\d+)?([A-Za-z%]{0,3})$`)
)

// NumbersIn returns each run of digits in a text.
func NumbersIn(text string) []string { return number.FindAllString(text, -1) }

// Avoid keeps later markers from having a number that a value has anywhere.
func (n *Numbers) Avoid(value any) {
	if n.avoided == nil {
		n.avoided = map[string]bool{}
	}
	for _, digits := range NumbersIn(phrase.JSON(value)) {
		n.avoided[digits] = true
	}
}

// Next returns a new marker in the shape of a scalar. Any other text gets a version, which is also a valid name, label and tag.
func (n *Numbers) Next(like any) Distinct {
	// The numbers are small, since a template may count up to one. They are apart, since it may add one.
	const first, gap = 101, 3
	var d Distinct
	for d.Number == "" || n.avoided[d.Number] {
		d.Number = strconv.Itoa(first + gap*n.made)
		n.made++
	}
	text, _ := like.(string)
	unit := withUnit.FindStringSubmatch(text)
	switch _, isNumber := like.(json.Number); {
	case isNumber:
		d.Value = json.Number(d.Number)
	case unit != nil:
		d.Value = d.Number + unit[1]
	default:
		d.Value = "99.0." + d.Number
	}
	return d
}
