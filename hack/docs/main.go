// Command docs generates DIR/commands from the cobra commands, and DIR/rules and two tables of the manual from
// internal/model/rules. It generates DIR/reference/json.md from the Go files of the module that contains DIR.
// To run it: go run ./hack/docs docs
package main

//go:generate go run . ../../docs

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/cobra/doc"

	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: docs DIR")
		os.Exit(2)
	}
	dir := os.Args[1]
	err := errors.Join(
		writeCommands(filepath.Join(dir, "commands")),
		writeRules(filepath.Join(dir, "rules")),
		writeTerms(dir),
		writeJSON(filepath.Join(dir, "reference", "json.md"), os.DirFS(filepath.Join(dir, ".."))),
	)
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(2)
	}
}

func writeCommands(dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("make folder for the reference: %w", err)
	}
	root := plugin.NewCmdRoot(
		cli.Streams{In: strings.NewReader(""), Out: io.Discard, ErrOut: io.Discard},
		cli.Env{Lookup: func(string) (string, bool) { return "", false }, Now: time.Now},
	)
	return writeTree(root, dir)
}

// inherited matches the section that lists a command's inherited flags, which are the cluster connection flags.
var inherited = regexp.MustCompile("(?s)### Options inherited from parent commands\n\n```\n.*?\n```\n\n")

func writeTree(cmd *cobra.Command, dir string) error {
	cmd.DisableAutoGenTag = true // omit the date, so that the output is reproducible
	var b strings.Builder
	if err := doc.GenMarkdown(cmd, &b); err != nil {
		return fmt.Errorf("write the reference of %s: %w", cmd.CommandPath(), err)
	}
	name := strings.ReplaceAll(cmd.CommandPath(), " ", "_") + ".md"
	const boolValues = "[=true|false]" // pflag adds this to each switch, and our own help does not.
	text := strings.ReplaceAll(b.String(), boolValues, strings.Repeat(" ", len(boolValues)))
	if cmd.Name() != "options" {
		text = inherited.ReplaceAllLiteralString(text, "")
	}
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
		return fmt.Errorf("write the reference of %s: %w", cmd.CommandPath(), err)
	}
	for _, sub := range cmd.Commands() {
		if !sub.IsAvailableCommand() || sub.IsAdditionalHelpTopicCommand() {
			continue
		}
		if err := writeTree(sub, dir); err != nil {
			return err
		}
	}
	return nil
}
