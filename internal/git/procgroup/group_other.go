//go:build !darwin && !dragonfly && !freebsd && !linux && !netbsd && !openbsd

// Package procgroup stops a program together with the processes that it has started.
package procgroup

import "os/exec"

// Isolate does nothing: there are no process groups as on Unix.
func Isolate(*exec.Cmd) {}

// Kill does nothing either.
func Kill(*exec.Cmd) {}
