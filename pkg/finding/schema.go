package finding

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// ReportSchema returns the JSON schema (draft 07) of a Report, which is stable within APIVersion. The schema allows
// unknown fields, because fields may be added. docs/schema/validation-report.schema.json is a copy.
func ReportSchema() ([]byte, error) {
	number := func(description string) map[string]any {
		return map[string]any{"type": "integer", "minimum": 0, "description": description}
	}
	schema := object("Output of kubectl apl validate -o json.", map[string]any{
		"apiVersion": map[string]any{"const": APIVersion, "description": "Fields are stable within a version; new ones may be added."},
		"kind":       map[string]any{"const": ReportKind},
		"findings": map[string]any{
			"type": "array", "items": findingSchema(),
			"description": "Unique findings, sorted by app, file, line, column, path, rule and message. Never null.",
		},
		"summary": object("Counts of findings and of checked apps and files.", map[string]any{
			"errors":   number("Findings of severity error."),
			"warnings": number("Findings of severity warning."),
			"infos":    number("Findings of severity info."),
			"apps":     number("Apps that were checked."),
			"rendered": number("Apps whose chart was run, also if it failed. Absent if there are none."),
			"files":    number("Files that were checked."),
			"objects": object("Rendered objects and manifests. Absent if there are none.", map[string]any{
				"checked": number("Objects that were checked as an API server would."),
				"unchecked": map[string]any{"type": "object", "additionalProperties": number("Objects with this reason."),
					"description": "The other objects, by the reason why they were not checked, or only in part. The reasons may change."},
			}, "checked"),
		}, "errors", "warnings", "infos", "apps", "files"),
	}, "apiVersion", "kind", "findings", "summary")
	schema["$schema"] = "http://json-schema.org/draft-07/schema#"
	schema["title"] = ReportKind
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(schema); err != nil {
		return nil, fmt.Errorf("write the report schema: %w", err)
	}
	return b.Bytes(), nil
}

func findingSchema() map[string]any {
	text := func(description string) map[string]any {
		return map[string]any{"type": "string", "description": description}
	}
	from1 := func(description string) map[string]any {
		return map[string]any{"type": "integer", "minimum": 1, "description": description}
	}
	return object("One result of a check. Never contains secret values; fields without a value are omitted.", map[string]any{
		"rule":     text("The rule id; see kubectl apl explain RULE."),
		"severity": map[string]any{"enum": []Severity{Info, Warning, Error}, "description": "The severity, after overrides in .apl.yaml."},
		"app":      text("The affected app, as namespace/releaseName."),
		"file":     text("The file, relative to the root of the values repo, with slashes."),
		"line":     from1("The line number, starting at 1."),
		"column":   from1("The column in characters, starting at 1."),
		"path":     text("The path in the values or resource: keys joined by dots, list indexes in brackets."),
		"message":  text("What is wrong."),
		"next":     text("What to do about it."),
	}, "rule", "severity", "message")
}

func object(description string, properties map[string]any, required ...string) map[string]any {
	return map[string]any{"type": "object", "description": description, "properties": properties, "required": required}
}
