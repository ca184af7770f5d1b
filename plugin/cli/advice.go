package cli

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// withTarget adds the flags of this run, such as --context and --repo, to the commands that the advice suggests.
// A copied command then acts on the same cluster and repo as this run.
func (a Advisor) withTarget(advice finding.Advice) finding.Advice {
	// syncrisk.PulledCommit is a shell snippet, "$(git pull ...)". Point its git commands at this run's repo.
	pullInRepo := strings.ReplaceAll(syncrisk.PulledCommit, "git ", a.repo.Git().String()+" ")
	return advice.Edit(func(s finding.Step) finding.Step {
		if s.Command != nil {
			line := strings.Join(append(s.Command, a.missingFlags(s)...), " ")
			s.Command = []string{strings.ReplaceAll(line, syncrisk.PulledCommit, pullInRepo)}
		}
		return s
	})
}

// CompleteData adds the flags of this run to each finding.Advice in a result that is printed for scripts. It changes the
// result in place, so pass a struct by pointer. It skips maps and interfaces, which hold the user's values.
func (a Advisor) CompleteData(result any) { a.completeValue(reflect.ValueOf(result)) }

func (a Advisor) completeValue(value reflect.Value) {
	switch {
	case value.CanSet() && value.Type() == reflect.TypeFor[finding.Advice]():
		value.Set(reflect.ValueOf(a.withTarget(value.Interface().(finding.Advice))))
	case value.Kind() == reflect.Pointer:
		a.completeValue(value.Elem())
	case value.Kind() == reflect.Slice:
		for i := range value.Len() {
			a.completeValue(value.Index(i))
		}
	case value.Kind() == reflect.Struct:
		for field, content := range value.Fields() {
			if isVisible := field.IsExported() || field.Anonymous; isVisible && field.Tag.Get("json") != "-" {
				a.completeValue(content)
			}
		}
	}
}

// completeMessage adds the flags of this run to the commands in an error or a warning. It breaks the line after each
// kubectl command that has flags, so that the command is easy to copy.
func (a Advisor) completeMessage(message finding.Advice) string {
	isFlag := func(word string) bool { return strings.HasPrefix(word, "-") }
	isToCopy := func(s finding.Step) bool { return s.Command[0] == "kubectl" && slices.ContainsFunc(s.Command, isFlag) }
	return strings.Join(a.withTarget(message).Lines(isToCopy), "\n  ")
}

// completeError returns err with the flags of this run added to the commands in its message.
func (a Advisor) completeError(err error) error {
	if message := finding.MessageOf(err); message.HasCommand() {
		return rewordedError{cause: err, text: a.completeMessage(message)}
	}
	return err
}
