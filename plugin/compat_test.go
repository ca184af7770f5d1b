package plugin_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// Every command and flag of each release is still there, with its shorthand, type and defaults.
func TestReleasedFlags(t *testing.T) {
	have := map[string]bool{}
	var visit func(*cobra.Command)
	visit = func(cmd *cobra.Command) {
		have[cmd.CommandPath()] = true
		for _, flags := range []*pflag.FlagSet{cmd.LocalFlags(), cmd.InheritedFlags()} {
			flags.VisitAll(func(f *pflag.Flag) {
				line := fmt.Sprintf("%s --%s %s default=%q bare=%q", cmd.CommandPath(), f.Name, f.Value.Type(), f.DefValue, f.NoOptDefVal)
				have[line], have[line+" -"+f.Shorthand] = true, true
			})
		}
		for _, sub := range cmd.Commands() {
			visit(sub)
		}
	}
	visit(plugin.NewCmdRoot(cli.Streams{}, cli.Env{}))

	for _, release := range []string{"4d0978c7", "b4f57be9"} {
		file := "../testdata/compat/" + release + "/flags.txt"
		released, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.SplitSeq(strings.TrimSpace(string(released)), "\n") {
			hasNewDefault := strings.HasPrefix(line, "kubectl apl diff --merge-base ") // CHANGELOG.md has the step.
			if hasNewDefault {
				line = strings.Replace(line, `default="false"`, `default="true"`, 1)
			}
			if !have[line] {
				t.Errorf("gone or changed since %s: %s", file, line)
			}
		}
	}
}

// keepsFields demands that the JSON on stdout has every field of a file, with its type. Values may differ.
func keepsFields(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) == 1, "keeps-fields JSON")
	fields := func(file string) map[string]bool {
		var tree any
		ts.Check(json.Unmarshal([]byte(ts.ReadFile(file)), &tree))
		out := map[string]bool{}
		collectFields(tree, "", out)
		return out
	}
	have := fields("stdout")
	for field := range fields(args[0]) {
		if !have[field] {
			ts.Fatalf("the output lacks %s", field)
		}
	}
}

func collectFields(value any, path string, out map[string]bool) {
	out[fmt.Sprintf("%s (%T)", path, value)] = true
	switch v := value.(type) {
	case map[string]any:
		for key, child := range v {
			collectFields(child, path+"."+key, out)
		}
	case []any:
		for _, item := range v {
			collectFields(item, path+"[]", out)
		}
	}
}
