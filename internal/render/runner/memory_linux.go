package runner

import (
	"os"
	"strconv"
	"strings"
	"syscall"
)

// restrictMemory makes the system refuse this process more than so many bytes. Go needs far more address space than
// memory, so RLIMIT_AS is of no use.
func restrictMemory(bytes int64) {
	_ = syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: uint64(bytes), Max: uint64(bytes)}) // It fails if the limit is lower already.
}

// machineMemory returns the memory of the container, or else that of the machine, in bytes.
func machineMemory() int64 {
	var info syscall.Sysinfo_t
	_ = syscall.Sysinfo(&info) // It fails only for an invalid pointer.
	total := int64(info.Totalram) * int64(info.Unit)
	text, _ := os.ReadFile("/sys/fs/cgroup/memory.max") // Without a limit, the file is missing or says "max".
	if allowed, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64); err == nil {
		return min(total, allowed)
	}
	return total
}
