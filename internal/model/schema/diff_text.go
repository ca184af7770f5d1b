package schema

import (
	"cmp"
	"fmt"
	"strings"
)

// Text describes the change in a short phrase, without the path.
func (c Change) Text() string {
	switch c.Kind {
	case Came:
		return strings.TrimSuffix("new, "+c.New, ", ")
	case Went:
		if c.Breaking {
			return "removed; setting it is an error"
		}
		return "removed; setting it has no effect"
	}
	text := c.Fact()
	switch {
	case c.Unknown:
		text += "; cannot tell whether values break"
	case c.Defaulted:
		text += "; the chart has a default"
	}
	return text
}

// Fact says what has changed in a keyword, without what that does to values.
func (c Change) Fact() string {
	either := func(narrowed, widened string) string {
		if c.Kind == Widened {
			return widened
		}
		return narrowed
	}
	switch c.Keyword {
	case "required":
		return either("now required", "no longer required")
	case keywordFalse:
		return either("no longer allowed", "now allowed")
	case "type":
		return fmt.Sprintf("type changed from %s to %s", orAny(c.Old), orAny(c.New))
	case "enum":
		return c.constants()
	case "additionalProperties":
		return either("unknown keys are now rejected", "unknown keys are now allowed")
	case "propertyNames":
		return "constraints on key names changed"
	case "uniqueItems":
		return either("items must now be unique", "duplicate items are now allowed")
	case "anyOf", "oneOf":
		return fmt.Sprintf("%s alternatives changed", c.Keyword)
	case "not", "if", "contains", "dependentSchemas", "unevaluatedProperties", "unevaluatedItems":
		return fmt.Sprintf("%q constraint changed", c.Keyword)
	case "$dynamicRef", "$recursiveRef", "$vocabulary":
		return "a schema with " + c.Keyword + " changed"
	case "dependentRequired":
		return either("now also requires: "+c.New, "no longer requires other keys")
	case keywordSize:
		return "schemas too large to compare fully"
	}
	return fmt.Sprintf("%s changed from %s to %s", c.Keyword, cmp.Or(c.Old, "none"), cmp.Or(c.New, "none"))
}

func (c Change) constants() string {
	switch {
	case c.Unknown:
		return "enum changed"
	case c.Kind == Widened && c.Old != "" && c.New == "":
		return "now allows any value, not only " + c.Old
	case c.Kind == Widened:
		return "now also allows: " + orAny(c.New)
	case c.New == "":
		return "no longer allows: " + c.Old
	case c.Old == "":
		return "now allows only: " + c.New
	}
	return fmt.Sprintf("no longer allows: %s; allowed: %s", c.Old, c.New)
}

func orAny(text string) string { return cmp.Or(text, "anything") }
