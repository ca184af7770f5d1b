package finding

import "fmt"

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
