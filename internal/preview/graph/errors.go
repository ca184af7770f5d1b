package graph

import (
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
)

// IsSkipped reports whether err leaves an app not compared. After any other error, Argo CD would fail too.
func IsSkipped(err error) bool {
	return errors.Is(err, render.ErrUnsupported) || errors.Is(err, source.ErrUnavailable) || errors.Is(err, appset.ErrUnsupported)
}

// CauseOf classifies the error for which something was not compared.
func CauseOf(err error) result.Cause {
	_, hasDuplicates := errors.AsType[*appset.DuplicateError](err)
	switch {
	case errors.Is(err, limit.ErrLimit):
		return result.CauseLimit
	case errors.Is(err, source.ErrUnavailable):
		return result.CauseUnavailable
	case errors.Is(err, render.ErrPlugin):
		return result.CausePlugin
	case errors.Is(err, appset.ErrUnsupported), hasDuplicates:
		return result.CauseGenerator
	}
	return result.CauseOther
}

// Worse returns the first error, unless only the second makes Argo CD fail.
func Worse(first, second error) error {
	onlySecondFails := second != nil && IsSkipped(first) && !IsSkipped(second)
	if first == nil || onlySecondFails {
		return second
	}
	return first
}
