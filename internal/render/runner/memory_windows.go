package runner

import (
	"unsafe"

	"golang.org/x/sys/windows"
)

// restrictMemory makes the system refuse this process more bytes than that. If it fails, Serve still watches.
func restrictMemory(bytes int64) {
	job, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return
	}
	info := windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION{ProcessMemoryLimit: uintptr(bytes)}
	info.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_PROCESS_MEMORY
	_, err = windows.SetInformationJobObject(job, windows.JobObjectExtendedLimitInformation, uintptr(unsafe.Pointer(&info)), uint32(unsafe.Sizeof(info)))
	if err == nil {
		_ = windows.AssignProcessToJobObject(job, windows.CurrentProcess())
	}
}

// machineMemory returns the bytes that the machine is assumed to have.
func machineMemory() int64 { return 8 << 30 }
