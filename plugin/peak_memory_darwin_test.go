package plugin_test

import "syscall"

// ownPeakMemory returns the largest resident set that this process has had, in bytes.
func ownPeakMemory() (int64, error) {
	var usage syscall.Rusage
	err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return usage.Maxrss, err
}
