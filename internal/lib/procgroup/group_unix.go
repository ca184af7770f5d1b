//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

// Package procgroup stops a program together with the processes that it has started.
package procgroup

import (
	"os/exec"
	"syscall"
)

// Isolate gives a command its own session, so that it cannot prompt on the terminal. Cancelling the command sends
// SIGTERM to the whole process group, which lets git remove its locks.
func Isolate(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM) }
}

// Kill kills the remaining processes of the group.
func Kill(cmd *exec.Cmd) {
	if cmd.Process != nil {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // the group may be gone
	}
}
