package plugin

import (
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/internal/assess"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

const (
	// usesCluster is the annotation of a command that reads kubectl's connection flags.
	usesCluster = "kubectl-apl/uses-cluster"
	// excludesRepo is the annotation of a flag that cannot be used with --repo.
	excludesRepo = "kubectl-apl/excludes-repo"
)

var (
	// commandStart matches the first words of a command in a sentence. Those of kubectl itself need an argument.
	commandStart = regexp.MustCompile(`\bkubectl (?:apl\b|(?:annotate|apply -f|auth|create|delete|describe|get|logs|patch|scale|wait) )`)
	// nextWord matches a word of a shell command. It stops at the punctuation of the sentence around that.
	nextWord = regexp.MustCompile(`^ ?((?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\$\([^)]*\)|,\S|[^\s;,()|&'"])+)`)
	// plainArgument matches a flag, an app, a path, a value or a placeholder. None of these is a word of a sentence.
	plainArgument = regexp.MustCompile(`^[-'"\d]|[/=]|^[A-Z]{2}`)
)

// withTarget adds the --repo and the connection flags of this run to each command in a text that takes them. Without
// them, the advice about one cluster would be typed against the current context, which may be another.
func (c *command) withTarget(text string) string {
	inRepo := strings.ReplaceAll(assess.PulledCommit, "git ", c.repo.git(""))
	text = strings.ReplaceAll(text, assess.PulledCommit, inRepo)
	var done strings.Builder
	for {
		start := commandStart.FindStringIndex(text)
		if start == nil {
			return done.String() + text
		}
		end, flags := c.missingFlags(text, start[0], start[1])
		done.WriteString(text[:end])
		for _, flag := range flags {
			done.WriteString(" " + flag)
		}
		text = text[end:]
	}
}

// targetSteps passes the steps of a preview through withTarget, so that they are the same in every format. The preview
// can be nil.
func (c *command) targetSteps(previewed *result.Report) {
	if previewed == nil {
		return
	}
	for i, a := range previewed.Apps {
		previewed.Apps[i].RetryStep = c.withTarget(a.RetryStep)
		for _, o := range a.Objects {
			for at, step := range o.Steps {
				o.Steps[at] = c.withTarget(step)
			}
		}
	}
}

// missingFlags returns where the command ends whose first words are text[begin:end], and the flags that it lacks.
func (c *command) missingFlags(text string, begin, end int) (int, []string) {
	var flags []string
	if c.connection != nil {
		flags = c.connection.given()
	}
	words, ends := wordsFrom(text, end)
	count := len(words)
	if text[begin:end] == "kubectl apl" {
		var cmd *cobra.Command
		cmd, count = pluginCommand(c.cmd.Root(), words)
		if count > 0 && takesValue(cmd, words[count-1]) { // The sentence only names this flag.
			return end, nil
		}
		if cmd.Annotations[usesCluster] == "" {
			flags = nil
		}
		if c.repo.dir != "" && takesRepo(cmd, words) {
			flags = slices.Insert(flags, 0, strings.TrimSpace(c.repo.args()))
		}
	}
	if count == 0 || slices.Contains(words, "--help") {
		return end, nil
	}
	return ends[count-1], slices.DeleteFunc(flags, func(flag string) bool { return hasFlag(words, flag) })
}

// wordsFrom returns the words that follow a position up to the next punctuation or command, and where each ends.
func wordsFrom(text string, at int) (words []string, ends []int) {
	for {
		match := nextWord.FindStringSubmatch(text[at:])
		if match == nil || match[1] == "kubectl" {
			return words, ends
		}
		at += len(match[0])
		words = append(words, match[1])
		ends = append(ends, at)
	}
}

// pluginCommand returns the command that the first words name, and how many of the words are its command line.
func pluginCommand(root *cobra.Command, words []string) (cmd *cobra.Command, count int) {
	cmd = root
	for ; count < len(words); count++ {
		children := cmd.Commands()
		i := slices.IndexFunc(children, func(child *cobra.Command) bool { return child.Name() == words[count] })
		if i < 0 {
			break
		}
		cmd = children[i]
	}
	if count == 0 {
		return cmd, 0
	}
	isArgument := func(i int) bool { return plainArgument.MatchString(words[i]) || takesValue(cmd, words[i-1]) }
	for count < len(words) && isArgument(count) {
		count++
	}
	return cmd, count
}

// takesRepo reports whether a command has --repo, and whether that goes with the flags among the words.
func takesRepo(cmd *cobra.Command, words []string) bool {
	takes := cmd.Flags().Lookup("repo") != nil
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		if marked(flag, excludesRepo) && hasFlag(words, "--"+flag.Name) {
			takes = false
		}
	})
	return takes
}

// takesValue reports whether a word is a flag of the command that the next word belongs to.
func takesValue(cmd *cobra.Command, word string) bool {
	name, isLong := strings.CutPrefix(word, "--")
	if isLong {
		flag := cmd.Flag(name)
		return flag != nil && flag.NoOptDefVal == ""
	}
	return len(word) == 2 && word[0] == '-'
}

// hasFlag reports whether the words set a flag to any value. The flag is given as --name or --name=value.
func hasFlag(words []string, flag string) bool {
	name, _, _ := strings.Cut(flag, "=")
	return slices.ContainsFunc(words, func(word string) bool { return word == name || strings.HasPrefix(word, name+"=") })
}

// errorWithTarget returns the error with the text of withTarget.
func (c *command) errorWithTarget(err error) error {
	if err == nil {
		return nil
	}
	text := c.withTarget(err.Error())
	if text == err.Error() {
		return err
	}
	return rewordedError{cause: err, text: text}
}

// rewordedError has another text than the error that it wraps.
type rewordedError struct {
	cause error
	text  string
}

func (e rewordedError) Error() string { return e.text }

func (e rewordedError) Unwrap() error { return e.cause }
