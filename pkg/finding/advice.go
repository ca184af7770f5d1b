package finding

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Advice tells the user what to do next. It is a list of steps, and prints as one text.
//
// A constant is advice without a command. Prose takes any other text, and Command makes a command. Join the parts with +:
//
//	"to keep its values, run " + finding.Command("kubectl apl migrate", app)
//
// The steps are kept in a string, so that advice can be joined and compared. Never convert between Advice and string:
// use Prose and String, which deal with the separators.
type Advice string

// In an Advice, each command stands between two separators, after a letter that says who runs it.
const (
	separator = "\x00"
	forUser   = "u"
	forOthers = "o"
)

// Step is a text, and the command that follows it.
type Step struct {
	Text string
	// Command holds the program and its arguments, each quoted for a shell. It is nil for the text after the last command.
	Command []string
	// ForOthers is true if another person is to run the command, with their own credentials.
	ForOthers bool
}

// Prose returns advice without a command, even if the text looks like one.
func Prose(text string) Advice { return Advice(strings.ReplaceAll(text, separator, `\x00`)) }

// Command returns advice that is one command. The start is taken as a shell reads it, and each argument is quoted as needed.
func Command(start string, args ...string) Advice {
	return (separator + forUser + Prose(start) + separator).With(args...)
}

// Git returns a git command for the work tree in a folder. The empty folder is the current one.
func Git(dir string, args ...string) Advice {
	if dir == "" {
		return Command("git", args...)
	}
	return Command("git -C", dir).With(args...)
}

// longFlag matches the start of an argument such as --repo=DIR.
var longFlag = regexp.MustCompile(`^--[a-z-]+=`)

// With appends arguments to the last command of the advice, each quoted as needed.
func (a Advice) With(args ...string) Advice {
	end := strings.LastIndex(string(a), separator)
	if end < 0 {
		return a
	}
	line := a[:end]
	for _, argument := range args {
		flag := longFlag.FindString(argument)
		line += Prose(" " + flag + ShellQuote(argument[len(flag):]))
	}
	return line + a[end:]
}

// ForOthers returns the advice with its commands left to another person, as in "ask an admin to run ...".
func (a Advice) ForOthers() Advice {
	return a.Edit(func(s Step) Step {
		s.ForOthers = true
		return s
	})
}

// shellWord matches a word of a command. Spaces in quotes are a part of the word.
var shellWord = regexp.MustCompile(`(?s)(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^ ])+`)

// Steps returns the steps of the advice. There is at least one, and the last has no command.
func (a Advice) Steps() (steps []Step) {
	for pair := range slices.Chunk(strings.Split(string(a), separator), 2) {
		step := Step{Text: pair[0]}
		if len(pair) == 2 && pair[1] != "" {
			step.ForOthers = pair[1][:1] == forOthers
			step.Command = shellWord.FindAllString(pair[1][1:], -1)
		}
		steps = append(steps, step)
	}
	return steps
}

// Edit returns the advice with each step replaced.
func (a Advice) Edit(edit func(Step) Step) (edited Advice) {
	for _, s := range a.Steps() {
		s = edit(s)
		edited += Prose(s.Text) + s.command()
	}
	return edited
}

// Map returns the advice with a function applied to each text and to each command, as to mask secrets.
func (a Advice) Map(replace func(string) string) Advice {
	return a.Edit(func(s Step) Step {
		s.Text = replace(s.Text)
		if s.Command != nil {
			s.Command = []string{replace(s.line())}
		}
		return s
	})
}

func (s Step) command() Advice {
	switch {
	case s.Command == nil:
		return ""
	case s.ForOthers:
		return separator + forOthers + Prose(s.line()) + separator
	}
	return Command(s.line())
}

func (s Step) line() string { return strings.Join(s.Command, " ") }

// HasCommand reports whether a step of the advice has a command.
func (a Advice) HasCommand() bool { return strings.Contains(string(a), separator) }

// String returns the advice as one text.
func (a Advice) String() string {
	if !a.HasCommand() {
		return string(a)
	}
	var text strings.Builder
	for _, s := range a.Steps() {
		text.WriteString(s.Text + s.line())
	}
	return text.String()
}

// Equal reports whether two pieces of advice read the same.
func (a Advice) Equal(other Advice) bool { return a.String() == other.String() }

// MarshalText returns the advice as one text.
func (a Advice) MarshalText() ([]byte, error) { return []byte(a.String()), nil }

// shellGoesOn matches what keeps a command from ending its line: a pipe, &&, or a closing parenthesis.
var shellGoesOn = regexp.MustCompile(`^(?: \|| &&|\))`)

// Lines returns the advice with a line break after each command that a function selects, so that the command can be copied.
// It drops the punctuation at a break.
func (a Advice) Lines(endsLine func(Step) bool) []string {
	var lines []string
	line, breaks := "", false
	for _, s := range a.Steps() {
		rest := strings.TrimLeft(s.Text, ",;: ") + s.line()
		if breaks && rest != "" && !shellGoesOn.MatchString(s.Text) {
			lines = append(lines, line)
			line = rest
		} else {
			line += s.Text + s.line()
		}
		breaks = s.Command != nil && endsLine(s)
	}
	return append(lines, line)
}

// JoinAdvice joins the pieces of advice that are not empty.
func JoinAdvice(between Advice, pieces ...Advice) (joined Advice) {
	for _, piece := range pieces {
		if joined != "" && piece != "" {
			joined += between
		}
		joined += piece
	}
	return joined
}

// Advicef formats as fmt.Sprintf does, and keeps the commands of the arguments that are advice or errors.
func Advicef(format string, args ...any) Advice {
	return withCommands(fmt.Sprintf(format, args...), args)
}

// withCommands returns a text as advice. Its commands are those of the parts that it was made from, in their order.
func withCommands[T any](text string, parts []T) (advice Advice) {
	var steps []Step
	for _, part := range parts {
		switch part := any(part).(type) {
		case Advice:
			steps = append(steps, part.Steps()...)
		case error:
			steps = append(steps, MessageOf(part).Steps()...)
		}
	}
	// The search goes backward, because a cause can quote the command that the advice after it repeats.
	for _, s := range slices.Backward(steps) {
		if before, after, found := strings.CutLast(text, s.line()); s.Command != nil && found {
			advice = s.command() + Prose(after) + advice
			text = before
		}
	}
	return Prose(text) + advice
}

// Reworded returns another text for the advice, such as a shorter one. The commands that the text still has stay commands.
func (a Advice) Reworded(text string) Advice { return withCommands(text, []Advice{a}) }
