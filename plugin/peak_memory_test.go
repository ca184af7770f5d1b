package plugin_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"
)

// peakFileVariable names the file to which the program writes its peak memory when it ends.
const peakFileVariable = "APL_TEST_PEAK_FILE"

// watchMemory asks the program for its peak memory. Call it after cmd.Env is set. The function that it returns gives the
// peak in bytes, once the command has ended.
//
// The program must measure itself: on Linux, the ru_maxrss of a child is at least the peak of the process that started it.
func watchMemory(tb testing.TB, cmd *exec.Cmd) func() int64 {
	tb.Helper()
	file := filepath.Join(tb.TempDir(), "peak")
	cmd.Env = append(cmd.Environ(), peakFileVariable+"="+file)
	return func() int64 {
		tb.Helper()
		text, err := os.ReadFile(file)
		if err != nil {
			tb.Fatalf("the program did not report its memory: %v", err)
		}
		peak, err := strconv.ParseInt(string(text), 10, 64)
		if err != nil {
			tb.Fatal(err)
		}
		return peak
	}
}

// reportPeakMemory writes the peak memory of this process, if watchMemory has asked for it.
func reportPeakMemory() error {
	file := os.Getenv(peakFileVariable)
	if file == "" {
		return nil
	}
	peak, err := ownPeakMemory()
	if err != nil {
		return err
	}
	return os.WriteFile(file, strconv.AppendInt(nil, peak, 10), 0o600)
}

func TestMemoryOfTheTestIsNotCounted(t *testing.T) {
	const least, held = 10 << 20, 256 << 20
	ballast := bytes.Repeat([]byte{1}, held)
	cmd := exec.CommandContext(t.Context(), program(t), "version")
	peak := watchMemory(t, cmd)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	runtime.KeepAlive(ballast)
	most := peak()
	if most < least || most >= held {
		t.Errorf("version takes %d MiB, want between %d and %d", most>>20, least>>20, held>>20)
	}
}

func tail(out []byte) []byte { return out[max(0, len(out)-2000):] }
