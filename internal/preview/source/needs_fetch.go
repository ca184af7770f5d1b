package source

import (
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// needsFetchError is the error for something that a run with --fetch would download.
type needsFetchError struct {
	error
	// kind says what is missing, in the plural, as in "charts".
	kind string
}

func (e needsFetchError) Unwrap() error { return e.error }

func needsFetch(kind string, cause error, next finding.Advice) error {
	return needsFetchError{error: finding.WithNext(cause, next), kind: kind}
}

// SharedReason returns the message that stands for an error and for all others that the same flag mends, as in "their charts are
// not available; pass --fetch or --charts DIR". It returns "" for an error that is about more than a download.
func SharedReason(err error) string {
	missing, isMissing := errors.AsType[needsFetchError](err)
	if !isMissing {
		return ""
	}
	_, next := finding.Split(missing)
	return fmt.Sprintf("their %s are %v; %s", missing.kind, ErrUnavailable, next)
}
