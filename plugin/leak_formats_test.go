package plugin_test

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// searchOutputs searches the output of a command for secrets, in each format that the command takes.
//
// JSON and YAML show the same result, so one run gives both. Each other format needs a run of its own, because the format
// decides what a command computes. For example, only some formats make it render the manifests of an edit.
func searchOutputs(t *testing.T, dir, command string, secrets []string) {
	t.Helper()
	args := strings.Fields(strings.ReplaceAll(command, "CHARTS", "--charts "+filepath.Join(dir, "core")))
	formats := []cli.Format{""}
	if args[0] != "render" { // It has only one.
		formats = formatsOf(t, strings.Replace(args[0], "set", "why", 1)) // Only the subcommands of set have -o, with the same formats.
	}
	for _, format := range formats {
		if format == cli.YAML && !hasOwnYAML(args) {
			continue
		}
		flags := []string{"--repo", dir}
		if format != "" {
			flags = append(flags, "-o", string(format))
		}
		code, out, errOut := runMain(t, slices.Concat(args, flags)...)
		if code == plugin.ExitFailed && format == cli.Wide && out == "" {
			t.Errorf("%s fails: %s", command, errOut)
		}
		if format == cli.JSON && out != "" {
			out += asYAML(t, out)
		}
		shows := func(secret string) bool {
			return holds(out+errOut, secret) || strings.Contains(out+errOut, strings.ToLower(secret))
		}
		if slices.ContainsFunc(secrets, shows) {
			t.Errorf("%s -o %s shows one of %q:\n%s%s", command, format, secrets, out, errOut)
			return
		}
	}
}

// hasOwnYAML reports whether the YAML of a command is more than another form of its JSON. If values edits nothing, its YAML has
// the values themselves, with their origins as comments.
func hasOwnYAML(args []string) bool {
	isEditFlag := func(arg string) bool { return slices.Contains([]string{"--set", "--unset", "--append", "--keep"}, arg) }
	return args[0] == "values" && !slices.ContainsFunc(args, isEditFlag)
}

// asYAML returns what -o yaml prints for the result of -o json.
func asYAML(t *testing.T, result string) string {
	t.Helper()
	var text strings.Builder
	fixture.Check(t, cli.PrintData(&text, cli.YAML, json.RawMessage(result)))
	return text.String()
}

// knownFormats holds the results of formatsOf, by command.
var knownFormats sync.Map

// formatsOf returns the values of -o that the shell completes for a command.
func formatsOf(t *testing.T, command string) (formats []cli.Format) {
	t.Helper()
	if known, ok := knownFormats.Load(command); ok {
		return known.([]cli.Format)
	}
	_, out, _ := runMain(t, "__complete", command, "-o", "")
	for line := range strings.Lines(out) {
		if format := strings.Fields(line)[0]; !strings.ContainsAny(format, ":=") {
			formats = append(formats, cli.Format(format))
		}
	}
	if !slices.Contains(formats, cli.Wide) || !slices.Contains(formats, cli.JSON) {
		t.Fatalf("%s has the formats %q", command, formats)
	}
	knownFormats.Store(command, formats)
	return formats
}
