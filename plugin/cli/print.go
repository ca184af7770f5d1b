package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Format is an output format.
type Format string

// The formats of -o.
const (
	Table Format = "table"
	// Wide is Table with nothing left out.
	Wide Format = "wide"
	JSON Format = "json"
	YAML Format = "yaml"
	// Names prints one object per line, as kubectl's -o name does.
	Names    Format = "name"
	Text     Format = "text"
	SARIF    Format = "sarif"
	JUnit    Format = "junit"
	GitHub   Format = "github"
	Markdown Format = "markdown"
)

// Formats lists the common formats, the default first.
func Formats() []string { return []string{string(Table), string(Wide), string(JSON), string(YAML)} }

// ObjectFormats lists the formats of bootstrap, the default first.
func ObjectFormats() []string { return append(Formats(), "name") }

// DiffFormats lists the formats of diff, the default first.
func DiffFormats() []string { return []string{"text", "json", "yaml"} }

// DriftFormats lists the formats of schema diff, the default first.
func DriftFormats() []string { return []string{"text", "markdown", "json", "yaml"} }

// ValidateFormats lists the formats of validate, the default first.
func ValidateFormats() []string {
	return []string{"text", "json", "sarif", "junit", "github", "markdown"}
}

// escapedControls escapes DEL and the C1 control characters. JSON allows them, but a terminal would interpret them.
func escapedControls(text []byte) []byte {
	if !bytes.ContainsFunc(text, isLateControl) {
		return text
	}
	var out bytes.Buffer
	for _, r := range string(text) {
		if isLateControl(r) {
			fmt.Fprintf(&out, `\u%04x`, r)
		} else {
			out.WriteRune(r)
		}
	}
	return out.Bytes()
}

func isLateControl(r rune) bool { return r >= 0x7f && r <= 0x9f }

// PrintData prints a result as JSON or YAML; both have the same fields.
func PrintData(out io.Writer, format Format, result any) error {
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(result); err != nil {
		return fmt.Errorf("print %T as JSON: %w", result, err)
	}
	text := escapedControls(b.Bytes())
	if format == YAML {
		tree, err := values.DecodeObject("result", text)
		if err != nil {
			return fmt.Errorf("print %T as YAML: %w", result, err)
		}
		if text, err = values.Marshal(tree); err != nil {
			return fmt.Errorf("print %T as YAML: %w", result, err)
		}
	}
	return write(out, string(text))
}

func write(out io.Writer, text string) error {
	if _, err := io.WriteString(out, text); err != nil {
		return fmt.Errorf("print: %w", err)
	}
	return nil
}
