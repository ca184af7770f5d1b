//go:build !linux && !windows

package runner

// restrictMemory does nothing, because macOS enforces no limit on the memory of a process.
func restrictMemory(int64) {}

// machineMemory returns the bytes that the machine is assumed to have.
func machineMemory() int64 { return 8 << 30 }
