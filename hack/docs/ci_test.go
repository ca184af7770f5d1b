package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// guide returns a page of the guide.
func guide(t *testing.T, name string) string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "guide", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

var (
	// validateLine is a line that runs validate.
	validateLine = regexp.MustCompile("(?:kubectl-apl|kubectl apl) validate ([^`|\n]*)")
	// flagOf is a flag with what follows it.
	flagOf = regexp.MustCompile(`(?:^|\s)(--?[a-z-]+)(?:[= ]([^\s-][^\s]*))?`)
)

// TestPagesUseFlagsThatExist holds the commands of pages about validate to the command.
func TestPagesUseFlagsThatExist(t *testing.T) {
	root := plugin.NewCmdRoot(cli.Streams{In: strings.NewReader(""), Out: io.Discard, ErrOut: io.Discard},
		cli.Env{Lookup: func(string) (string, bool) { return "", false }, Now: time.Now})
	validate, _, err := root.Find([]string{"validate"})
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range []string{"ci.md", "validate.md"} {
		found := 0
		for _, line := range validateLine.FindAllStringSubmatch(guide(t, page), -1) {
			found++
			for _, flag := range flagOf.FindAllStringSubmatch(line[1], -1) {
				if err := checkFlag(validate, flag[1], flag[2]); err != nil {
					t.Errorf("docs/guide/%s: %v, in %q", page, err, line[0])
				}
			}
		}
		if found == 0 {
			t.Errorf("docs/guide/%s runs nothing", page)
		}
	}
}

func checkFlag(cmd *cobra.Command, name, value string) error {
	switch {
	case name == "--":
		return nil
	case name == "-o":
		if !slices.Contains(cli.ValidateFormats(), value) {
			return fmt.Errorf("validate has no format %q", value)
		}
	case name == "--fail-on":
		if !slices.Contains(finding.FailOns(), value) {
			return fmt.Errorf("--fail-on has no value %q", value)
		}
	case !strings.HasPrefix(name, "--") || cmd.Flags().Lookup(name[2:]) == nil:
		return fmt.Errorf("there is no flag %s", name)
	}
	return nil
}

func TestCheckFlag(t *testing.T) {
	cmd := &cobra.Command{}
	cmd.Flags().Bool("strict-keys", false, "")
	for flag, want := range map[string]bool{"--strict-keys ": true, "--strict": false, "-x": false, "-o sarif": true, "-o xml": false, "--fail-on never": true, "--fail-on info": false} {
		name, value, _ := strings.Cut(flag, " ")
		if err := checkFlag(cmd, name, value); (err == nil) != want {
			t.Errorf("%s: %v", flag, err)
		}
	}
}
