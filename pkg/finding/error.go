package finding

import (
	"errors"
	"fmt"
	"strings"
)

// Adviser is an error whose message has advice with a command.
type Adviser interface {
	error
	// Advice returns a part of the message, or all of it.
	Advice() Advice
}

// Errorf is like fmt.Errorf, and keeps the commands of the arguments that are advice.
func Errorf(format string, args ...any) error {
	err := fmt.Errorf(format, args...)
	return &advisedError{error: err, message: withCommands(err.Error(), args)}
}

type advisedError struct {
	error
	message Advice
}

func (e *advisedError) Advice() Advice { return e.message }

func (e *advisedError) Unwrap() error { return e.error }

// MessageOf returns the message of an error, with the commands that the error and those that it wraps advise.
func MessageOf(err error) Advice {
	var wrapped []error
	switch err := err.(type) { //nolint:errorlint // The function follows the chain itself.
	case nil:
		return ""
	case Adviser:
		return err.Advice().Reworded(err.Error())
	case interface{ Unwrap() error }:
		wrapped = []error{err.Unwrap()}
	case interface{ Unwrap() []error }:
		wrapped = err.Unwrap()
	}
	return withCommands(err.Error(), wrapped)
}

// WithNext returns an error that reads "CAUSE; NEXT", and that Split can take apart again.
func WithNext(cause error, next Advice) error { return &nextError{cause: cause, next: next} }

type nextError struct {
	cause error
	next  Advice
}

func (e *nextError) Error() string { return e.Advice().String() }

func (e *nextError) Advice() Advice { return MessageOf(e.cause) + "; " + e.next }

func (e *nextError) NextStep() Advice { return e.next }

func (e *nextError) Unwrap() error { return e.cause }

// stepError is an error whose message has a next step after its cause.
type stepError interface {
	error
	NextStep() Advice
}

// Split returns the message of an error up to its next step, and the rest. The step is that of WithNext, or of any other error in
// the chain that has the method NextStep. Without one, the whole message is the cause, even if it has a semicolon.
func Split(err error) (cause string, next Advice) {
	advised, hasStep := errors.AsType[stepError](err)
	if !hasStep || advised.NextStep() == "" {
		return err.Error(), ""
	}
	cause, rest, isShown := strings.Cut(err.Error(), "; "+advised.NextStep().String())
	if !isShown { // An outer error has reworded the message.
		return cause, ""
	}
	return cause, advised.NextStep() + Prose(rest)
}
