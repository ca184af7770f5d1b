package webhook

import (
	"bytes"
	"io"
	"log"
	"os"
	"sync"
	"testing"
	"time"
)

// patience is how long a test waits for a condition on a machine that does other things too.
const patience = time.Minute

// TestMain has the libraries log where the servers of all tests do, as the program does.
func TestMain(m *testing.M) {
	log.SetOutput(&everything)
	NewLog(&everything)
	os.Exit(m.Run())
}

// everything is what all servers and libraries have logged in this process.
var everything logBuffer

type logBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (b *logBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(p)
}

func (b *logBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.String()
}

// closed closes c, and ignores the error.
func closed(c io.Closer) { _ = c.Close() }
