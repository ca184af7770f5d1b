// Package limit marks the errors of input that needs too much time or memory, checks YAML before it is parsed,
// and ends the wait for work that cannot be interrupted.
package limit

import (
	"errors"
	"fmt"
)

// ErrLimit is wrapped by the error for input that exceeds a bound of time, memory, depth or size.
var ErrLimit = errors.New("limit exceeded")

// Errorf returns an error that wraps ErrLimit. The text says which bound was exceeded.
func Errorf(format string, args ...any) error {
	return fmt.Errorf("%w: %s", ErrLimit, fmt.Sprintf(format, args...))
}
