package plugin

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// withTarget adds the flags of this run, such as --context and --repo, to the commands that the advice suggests.
// A copied command then acts on the same cluster and repo as this run.
func (a advisor) withTarget(advice string) string {
	// syncrisk.PulledCommit is a shell snippet, "$(git pull ...)". Point its git commands at this run's repo.
	pullInRepo := strings.ReplaceAll(syncrisk.PulledCommit, "git ", a.repo.git(""))
	advice = strings.ReplaceAll(advice, syncrisk.PulledCommit, pullInRepo)
	// Go from right to left, so that an insertion does not move the remaining commands.
	for _, found := range slices.Backward(findSuggestions(a.root, advice)) {
		if missing := a.missingFlags(found); len(missing) > 0 {
			advice = advice[:found.end] + " " + strings.Join(missing, " ") + advice[found.end:]
		}
	}
	return advice
}

// completeReport adds the flags of this run to the advice in r. It also makes r break the line after each suggested
// command.
func (a advisor) completeReport(r *report.Report) {
	r.EditAdvice(a.withTarget)
	r.SplitAdvice = func(advice string) []string { return splitAfter(advice, findSuggestions(a.root, advice)) }
}

// completeData adds the flags of this run to the advice in data, a result that is printed for scripts. It changes data
// in place, so pass a struct by pointer if one of its direct fields holds advice.
func (a advisor) completeData(data any) { a.completeValue(reflect.ValueOf(data), false) }

// completeValue walks value recursively, and adds the flags of this run to each string that is advice. isAdvice tells
// whether value comes from a field that holds advice. Maps and interfaces are skipped, because they hold the user's
// values.
func (a advisor) completeValue(value reflect.Value, isAdvice bool) {
	switch value.Kind() {
	case reflect.String:
		if isAdvice && value.CanSet() {
			value.SetString(a.withTarget(value.String()))
		}
	case reflect.Pointer:
		a.completeValue(value.Elem(), isAdvice)
	case reflect.Slice:
		for i := range value.Len() {
			a.completeValue(value.Index(i), isAdvice)
		}
	case reflect.Struct:
		for i := range value.NumField() {
			if field := value.Type().Field(i); isPrinted(field) {
				a.completeValue(value.Field(i), holdsAdvice(field))
			}
		}
	}
}

// isPrinted reports whether JSON shows a field.
func isPrinted(field reflect.StructField) bool {
	isVisible := field.IsExported() || field.Anonymous
	return isVisible && field.Tag.Get("json") != "-"
}

// holdsAdvice reports whether the strings of a field are advice. The field's name in JSON decides.
func holdsAdvice(field reflect.StructField) bool {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	if name == "command" {
		return field.Type.Kind() == reflect.String // A list is the command of a container, which the user has written.
	}
	return slices.Contains([]string{"next", "undo", "back", "steps", "retryStep", "commands"}, name)
}

// completeMessage adds the flags of this run to the advice in an error or a warning, whose lines have the form "cause;
// advice". It leaves the cause unchanged, because the cause can quote the user's input. It breaks the line after each
// kubectl command that has flags, so that the command is easy to copy.
func (a advisor) completeMessage(message string) string {
	var lines []string
	for line := range strings.SplitSeq(message, "\n") {
		cause, advice := cutCause(line, a.typed)
		advice = a.withTarget(advice)
		var toCopy []suggestion
		for _, s := range findSuggestions(a.root, advice) {
			if !s.isGit && s.hasFlags() {
				toCopy = append(toCopy, s)
			}
		}
		lines = append(lines, cause+strings.Join(splitAfter(advice, toCopy), "\n  "))
	}
	return strings.Join(lines, "\n")
}

// completeError returns err with the flags of this run added to the advice in its message (see completeMessage).
func (a advisor) completeError(err error) error {
	if err == nil {
		return nil
	}
	text := a.completeMessage(err.Error())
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
