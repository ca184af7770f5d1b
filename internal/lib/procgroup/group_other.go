//go:build !darwin && !dragonfly && !freebsd && !linux && !netbsd && !openbsd

// Package procgroup stops a program together with the processes that it has started.
package procgroup

import "os/exec"

// Isolate does nothing on systems without Unix process groups.
func Isolate(*exec.Cmd) {}

// Kill does nothing on systems without Unix process groups.
func Kill(*exec.Cmd) {}
