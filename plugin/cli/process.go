package cli

import (
	"errors"
	"io"
	"runtime/debug"
	"time"
)

// Streams are the standard streams of a command. Results go to Out; progress, warnings and errors go to ErrOut.
type Streams struct {
	In     io.Reader
	Out    io.Writer
	ErrOut io.Writer
}

// Env is the process environment of a command.
type Env struct {
	// Lookup reads an environment variable, like os.LookupEnv.
	Lookup func(string) (string, bool)
	// Now returns the current time.
	Now func() time.Time
	// Version is the version of this binary.
	Version string
	// Build is the build information of this binary, or nil if it is unknown.
	Build *debug.BuildInfo
	// Executable is the path of a program that passes its arguments and standard streams to Main, and exits with its
	// result. Kustomize and Jsonnet then run in processes of that program, which are killed at their limit of time or
	// memory. If it is empty, they run in this process: each source still fails after a minute, but nothing bounds its
	// memory, and a hostile one can end the process.
	Executable string
	// CompletionTime limits how long a shell waits for completions. Zero means no limit.
	CompletionTime time.Duration
	// Registries holds patterns of the hosts that may be asked for images. By default there are none, so a test asks only the registry
	// that it names in RegistriesVariable.
	Registries []string
	// Args holds the arguments as they were typed, since parsing loses their order. Main sets it.
	Args []string
}

// ErrFindings makes Main return ExitFinding without a message. The command has already printed its result.
var ErrFindings = errors.New("findings")

// RefusalError makes Main print its cause, and return ExitFinding. It is for a write that is refused before there is a report.
type RefusalError struct{ Cause error }

func (e RefusalError) Error() string { return e.Cause.Error() }
func (e RefusalError) Unwrap() error { return e.Cause }
