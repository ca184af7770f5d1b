//go:build !darwin

package plugin_test

import (
	"fmt"
	"os"
	"strings"
)

// ownPeakMemory returns the largest resident set that this process has had, in bytes. It needs Linux's /proc.
func ownPeakMemory() (int64, error) {
	status, err := os.ReadFile("/proc/self/status")
	if err != nil {
		return 0, err
	}
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	var kibibytes int64
	_, err = fmt.Sscan(rest, &kibibytes)
	return kibibytes << 10, err
}
