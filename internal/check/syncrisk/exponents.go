package syncrisk

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleExponent is the rule for a number of the values that a template prints as 8.388608e+06.
const RuleExponent = "number-exponent"

// exponent matches a float as a template prints it. JSON has that form only from 1e+21 on, so in JSON it matches only in strings.
var exponent = regexp.MustCompile(`\d(\.\d+)?e\+\d\d`)

// newExponents notes an object that gains a text in which a number of the app's values has an exponent. Outside a string, YAML
// reads that form as the same number.
func (s *syncing) newExponents(e Edit) []Note {
	if e.Change == "" || !strings.Contains(e.texts[1], "e+") {
		return nil
	}
	before, after := phrase.JSON(e.Before.Tree), phrase.JSON(e.After.Tree)
	for _, printed := range exponent.FindAllString(after, -1) {
		isNew := strings.Count(after, printed) > strings.Count(before, printed)
		isValue := func(release helmtemplate.Input) bool { return hasNumber(release.Values, printed) }
		if isNew && slices.ContainsFunc(s.After.Releases, isValue) {
			const message = "a template prints a number from the values in scientific notation, as in 1e+06"
			return []Note{e.note(RuleExponent, finding.Warning, message, "write the number as a string, in quotes or with --set-string")}
		}
	}
	return nil
}

// hasNumber reports whether a value holds a number that a template prints as the given text, apart from its sign.
func hasNumber(value any, printed string) bool {
	switch v := value.(type) {
	case object:
		for _, item := range v {
			if hasNumber(item, printed) {
				return true
			}
		}
		return false
	case []any:
		return slices.ContainsFunc(v, func(item any) bool { return hasNumber(item, printed) })
	case string:
		return false
	}
	number, err := strconv.ParseFloat(fmt.Sprint(value), 64)
	return err == nil && strings.TrimPrefix(fmt.Sprint(number), "-") == printed
}
