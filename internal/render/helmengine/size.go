package helmengine

import (
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
)

const (
	nodeSize = 64   // what a value counts for when it is encoded or copied, besides its text
	itemSize = 16   // what an item of a list counts for
	maxDepth = 1000 // of a value
	tooLarge = maxValue + 1
)

// ownSize returns the bytes of a value without those of its items.
func ownSize(value any) int {
	switch v := reflect.ValueOf(value); v.Kind() {
	case reflect.String:
		return v.Len()
	case reflect.Slice:
		return v.Len() * min(itemSize, int(v.Type().Elem().Size()))
	case reflect.Map:
		return v.Len() * nodeSize
	}
	return itemSize
}

// addSize adds to n the bytes of a value when it is printed with indentation. A part counts as often as it is referred
// to. It stops counting above maxValue, so it also ends for a map that contains itself.
func addSize(n, depth int, value any) int {
	if n > maxValue || depth > maxDepth {
		return tooLarge
	}
	n += nodeSize + 2*depth
	switch x := value.(type) {
	case string:
		return n + len(x)
	case []byte:
		return n + len(x)
	case nil, bool, int, int64, float64:
		return n
	case map[string]any:
		for key, item := range x {
			n = addSize(n+len(key), depth+1, item)
		}
		return n
	}
	switch v := reflect.Indirect(reflect.ValueOf(value)); v.Kind() {
	case reflect.String:
		n += v.Len()
	case reflect.Slice:
		for i := 0; i < v.Len() && n <= maxValue; i++ {
			n = addSize(n, depth+1, v.Index(i).Interface())
		}
	case reflect.Map:
		for key, item := range v.Seq2() {
			n = addSize(n+ownSize(key.Interface()), depth+1, item.Interface())
		}
	case reflect.Struct:
		for _, field := range v.Fields() {
			if field.CanInterface() {
				n = addSize(n, depth+1, field.Interface())
			}
		}
	}
	return n
}

// length returns the length of a string or list, or 0.
func length(value any) int {
	if v := reflect.ValueOf(value); v.Kind() == reflect.String || v.Kind() == reflect.Slice {
		return v.Len()
	}
	return 0
}

// product multiplies without overflow. A result above every bound is cut.
func product(a, b int) int { return int(max(0, min(float64(a)*float64(b), tooLarge))) }

// resultSize estimates the result of a function that can return many times more than it is given. It is 0 for others.
func resultSize(name string, args []any) int {
	number := func(i int) int { return args[i].(int) }
	text := func(i int) string { return args[i].(string) }
	switch name {
	case "repeat":
		return product(number(0), len(text(1)))
	case "indent", "nindent":
		return product(number(0), 1+strings.Count(text(1), "\n"))
	case "randAlpha", "randAlphaNum", "randAscii", "randNumeric", "randBytes":
		return product(number(0), itemSize)
	case "until":
		return sequenceSize(0, number(0), 1)
	case "untilStep":
		return sequenceSize(number(0), number(1), number(2))
	case "seq":
		switch len(args) {
		case 1:
			return product(4, sequenceSize(1, number(0), 1))
		case 2:
			return product(4, sequenceSize(number(0), number(1), 1))
		case 3:
			return product(4, sequenceSize(number(0), number(2), number(1)))
		}
	case "replace":
		return product(strings.Count(text(2), text(0)), len(text(1)))
	case "wrapWith":
		return product(2*len(text(2))/max(number(0), 1), len(text(1)))
	case "join":
		return product(length(args[1]), len(text(0)))
	case "split", "splitList":
		return product(strings.Count(text(1), text(0)), nodeSize)
	case "splitn":
		parts := strings.Count(text(2), text(0))
		if number(1) >= 0 {
			parts = min(parts, number(1))
		}
		return product(parts, nodeSize)
	case "regexFindAll", "regexSplit":
		return matchesSize(text(0), text(1), nodeSize, 0)
	case "regexReplaceAll", "regexReplaceAllLiteral":
		return matchesSize(text(0), text(1), len(text(2)), strings.Count(text(2), "$"))
	case "printf":
		return formattedSize(text(0), args[1:])
	}
	return 0
}

func sequenceSize(from, to, step int) int {
	if step == 0 {
		return 0
	}
	if math.Abs(float64(to))+math.Abs(float64(step)) >= math.MaxInt {
		return tooLarge // sprig's counter would overflow, and never reach the end
	}
	items := math.Abs((float64(to) - float64(from)) / float64(step))
	return int(min(items*itemSize, tooLarge))
}

// matchesSize returns the bytes that it takes to give each match a text, which has references to the match.
func matchesSize(pattern, text string, each, references int) int {
	copied := product(references, len(text))
	if most := copied + product(len(text)+1, each); most <= maxValue {
		return most
	}
	expression, err := regexp.Compile(pattern)
	if err != nil {
		return 0 // the function reports that
	}
	each = max(each, nodeSize)
	return copied + product(len(expression.FindAllStringIndex(text, maxValue/each+1)), each)
}

// padding matches the flags, width and precision of a verb that has any.
var padding = regexp.MustCompile(`%[-+# 0-9.*\[\]]+`)

// formattedSize returns the bytes that widths, precisions and repeated arguments can add to the result of printf.
func formattedSize(format string, args []any) (n int) {
	const maxWidth = 10_000_000 // fmt ignores a longer number
	if !strings.ContainsAny(format, "123456789*") {
		return 0
	}
	size := addSize(0, 0, args)
	values := size/nodeSize + 1 // a width applies to each item of a list or map
	if !containsCollection(args) {
		values = 1
	}
	for _, verb := range padding.FindAllString(format, maxValue/nodeSize) {
		n += nodeSize
		if strings.Contains(verb, "[") {
			n += size
		}
		if strings.Contains(verb, "*") {
			n += product(values, min(largestNumber(args), maxWidth))
		}
		for digits := range strings.FieldsFuncSeq(verb, func(r rune) bool { return r < '0' || r > '9' }) {
			width, _ := strconv.Atoi(digits) // a number out of range gives the largest one
			n += product(values, min(width, maxWidth))
		}
		if n > maxValue {
			return tooLarge
		}
	}
	return n + nodeSize
}

func containsCollection(args []any) bool {
	for _, arg := range args {
		switch arg.(type) {
		case string, bool, int, int64, float64:
		default:
			return true
		}
	}
	return false
}

func largestNumber(args []any) (largest int) {
	for _, arg := range args {
		if v := reflect.ValueOf(arg); v.CanInt() {
			largest = max(largest, int(min(math.Abs(float64(v.Int())), tooLarge)))
		}
	}
	return largest
}
