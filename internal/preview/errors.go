package preview

import (
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// skipped reports whether err leaves an app not compared. After any other error, Argo CD would fail too.
func skipped(err error) bool {
	return errors.Is(err, render.ErrUnsupported) || errors.Is(err, source.ErrUnavailable) || errors.Is(err, appset.ErrUnsupported)
}

// causeOf classifies the error for which something was not compared.
func causeOf(err error) Cause {
	switch {
	case errors.Is(err, limit.ErrLimit):
		return CauseLimit
	case errors.Is(err, source.ErrUnavailable):
		return CauseUnavailable
	case errors.Is(err, render.ErrPlugin):
		return CausePlugin
	case errors.Is(err, appset.ErrUnsupported):
		return CauseGenerator
	}
	return CauseOther
}

// worse returns the first error, unless only the second makes Argo CD fail.
func worse(first, second error) error {
	onlySecondFails := second != nil && skipped(first) && !skipped(second)
	if first == nil || onlySecondFails {
		return second
	}
	return first
}
