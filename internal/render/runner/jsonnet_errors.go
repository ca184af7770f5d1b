package runner

import (
	"bytes"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	gojsonnet "github.com/google/go-jsonnet"
)

// These expressions are compiled when a program fails, not at each start of the process.
const (
	// staticError matches an error of the parser, with its file, line, column and message.
	staticError = `(?s)^(.+?):\(?(\d+):(\d+)\S* (.*)`
	// quotesNoValue matches the start of those messages of go-jsonnet that have only types, operators and parameters.
	quotesNoValue = `^(Unexpected type \w+(, expected \w+)?|max stack frames exceeded|Division by zero|` +
		`couldn't manifest function as JSON|Field name must be string|Duplicate field( name)?|Field does not exist|` +
		`(Object a|A)ssertion failed|Missing argument: \w+$|function has no parameter \w+$|Undefined external variable|` +
		`function expected \d+ positional argument\(s\), but got \d+|Attempt to use super when there is no super class|` +
		`Unknown variable|Unterminated String|Unexpected end of file|Expected token \S+|Expected a comma before next \w+|` +
		`Computed imports are not allowed|Text block [a-z ]+\|\|\|)`
	// missingName matches a message that ends in a name, which the program may have computed from a value.
	missingName = `^(?:Field does not exist|Undefined external variable): ([\w-]+)$`
)

// explain returns the error of a main file with its place. go-jsonnet's own text can quote any value.
func (e *evaluation) explain(main string, err error) *failure {
	place := &failure{File: main, Import: e.failedImport}
	message := err.Error()
	if cause, ok := errors.AsType[gojsonnet.RuntimeError](err); ok {
		message = cause.Msg
		for _, frame := range slices.Backward(cause.StackTrace) {
			if e.locate(place, frame.Loc.FileName, frame.Loc.Begin.Line, frame.Loc.Begin.Column) {
				break
			}
		}
	}
	if place.Import != nil {
		return place
	}
	fallback := "the evaluation fails; its message can quote a secret, so run jsonnet to see it"
	if match := regexp.MustCompile(staticError).FindStringSubmatch(message); match != nil {
		line, _ := strconv.Atoi(match[2])
		column, _ := strconv.Atoi(match[3])
		if e.locate(place, match[1], line, column) {
			message = match[4]
			fallback = "invalid syntax"
		} else if strings.HasPrefix(match[1], "<extvar:") || strings.HasPrefix(match[1], "<top-level-arg:") {
			fallback = "the code of a variable in directory.jsonnet is invalid"
		}
	}
	place.Message = regexp.MustCompile(quotesNoValue).FindString(message)
	if e.endsInWrittenName(message, place.File) {
		place.Message = message
	}
	if place.Message == "" {
		place.Message = fallback
	}
	place.Message = "Jsonnet: " + place.Message
	if place.File != main {
		place.Message += " (for " + main + ")"
	}
	return place
}

// locate sets the place, and reports true, if the file is one of the program.
func (e *evaluation) locate(place *failure, file string, line, column int) bool {
	if _, isOwn := e.Program.Texts[file]; !isOwn {
		return false
	}
	place.File = file
	place.Line = line
	place.Column = column
	return true
}

// endsInWrittenName reports whether a message names a field or a variable that the file asks for by a literal name.
func (e *evaluation) endsInWrittenName(message, file string) bool {
	match := regexp.MustCompile(missingName).FindStringSubmatch(message)
	if match == nil {
		return false
	}
	return slices.ContainsFunc([]string{".", "extVar('", `extVar("`}, func(before string) bool {
		return bytes.Contains(e.Program.Texts[file], []byte(before+match[1]))
	})
}
