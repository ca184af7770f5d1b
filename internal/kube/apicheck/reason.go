package apicheck

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// hidden replaces a value of the object in a reason.
const hidden = "…"

var (
	// schemaPrefix is the path that starts the errors of a CRD's schema.
	schemaPrefix = regexp.MustCompile(`^.* in body `)
	// afterRule is what follows the rule in some errors: examples, a regular expression, or the value.
	afterRule = regexp.MustCompile(` \((e\.g\.|regex used).*$|^(must be of type [\w,-]+): ".*$`)
	// constants matches a detail that only lists the values of an enum.
	constants = regexp.MustCompile(`^(valid|supported) values: ("[A-Z][A-Za-z]*"(, |$))+$`)
	word      = regexp.MustCompile(`^[A-Za-z]*$`)
	// constant matches the values of enums, such as ClusterIP, which the API server's own sentences have too.
	constant = regexp.MustCompile(`^[A-Z][A-Za-z]*$`)
)

// reason returns the API server's words for an error, without any value of the manifests.
func reason(err *field.Error, manifests ...map[string]any) string {
	label := strings.ToLower(err.Type.String())
	// Further lines show the difference between two objects.
	detail := schemaPrefix.ReplaceAllString(firstLine(err.Detail), "")
	detail = afterRule.ReplaceAllString(detail, "$2")
	if constants.MatchString(detail) && err.Type != field.ErrorTypeNotSupported {
		return label + " (" + detail + ")"
	}
	switch err.Type {
	case field.ErrorTypeNotSupported:
		// The detail lists constants only.
		return strings.TrimSuffix(label+" ("+detail+")", " ()")
	case field.ErrorTypeInvalid, field.ErrorTypeTypeInvalid, field.ErrorTypeForbidden, field.ErrorTypeTooLong, field.ErrorTypeTooMany:
		return cmp.Or(hideValues(detail, err, manifests), label)
	}
	return strings.TrimSuffix(label+": "+hideValues(detail, err, manifests), ": ")
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

// badValue returns the value at fault, as a plain string if it is any kind of string.
func badValue(err *field.Error) any {
	value := reflect.Indirect(reflect.ValueOf(err.BadValue))
	if !value.IsValid() {
		return nil
	}
	if value.Kind() == reflect.String {
		return value.String()
	}
	return value.Interface()
}

// shortest is the length from which a value is hidden without quotes around it. Shorter ones occur in any sentence.
const shortest = 6

// hideValues hides the values of the manifests in the detail of an error. A plain word can also be part of the API
// server's sentence, so it is hidden only in quotes, or if it is the value at fault.
func hideValues(detail string, err *field.Error, manifests []map[string]any) string {
	bad, _ := badValue(err).(string)
	// A parser may quote only a part of the value, as that of schedules does.
	texts := slices.Concat([]string{bad}, strings.Fields(bad), strings.FieldsFunc(bad, func(r rune) bool { return strings.ContainsRune(" \t\r\n,/-=", r) }))
	ofBadValue := slices.Clone(texts)
	for _, manifest := range manifests {
		texts = stringsIn(manifest, detail, texts)
	}
	slices.SortFunc(texts, func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) })
	for _, text := range slices.Compact(texts) {
		if text == "" {
			continue
		}
		detail = strings.ReplaceAll(detail, `"`+text+`"`, hidden)
		if constant.MatchString(text) && strings.Contains(detail, "'"+text+"'") {
			continue
		}
		if len(text) > 1 {
			detail = strings.ReplaceAll(detail, "'"+text+"'", hidden)
		}
		if len(text) >= shortest && (!word.MatchString(text) || slices.Contains(ofBadValue, text)) {
			detail = strings.ReplaceAll(detail, text, hidden)
		}
	}
	return detail
}

// stringsIn appends the first line of each string at or below a node, if the detail contains it.
func stringsIn(node any, detail string, found []string) []string {
	switch n := node.(type) {
	case string:
		line := firstLine(n)
		if strings.Contains(detail, line) {
			found = append(found, line)
		}
	case []any:
		for _, item := range n {
			found = stringsIn(item, detail, found)
		}
	case map[string]any:
		for _, value := range n {
			found = stringsIn(value, detail, found)
		}
	}
	return found
}
