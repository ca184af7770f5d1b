package repotree

import (
	"errors"
	"fmt"
	"os"
)

// CheckFolder returns an error if dir is not a folder. The error names the given command-line flag.
func CheckFolder(flag, dir string) error {
	info, err := os.Stat(dir)
	switch {
	case err != nil:
		return fmt.Errorf("--%s %s: %w", flag, dir, WithoutPath(err))
	case !info.IsDir():
		return fmt.Errorf("--%s %s: not a folder", flag, dir)
	}
	return nil
}

// WithoutPath drops the path from an error of package os, for messages that name it already.
func WithoutPath(err error) error {
	if pathError, ok := errors.AsType[*os.PathError](err); ok {
		return pathError.Err
	}
	return err
}
