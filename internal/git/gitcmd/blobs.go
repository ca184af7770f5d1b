package gitcmd

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"sync"
)

// ErrTooLarge means that a blob exceeds the limit that was passed to Blobs.Read.
var ErrTooLarge = errors.New("too large")

// Blobs reads blobs through one git process, which starts on first use. It is safe for concurrent use.
type Blobs struct {
	Git Git

	mu  sync.Mutex
	cmd *exec.Cmd
	in  io.Writer
	out *bufio.Reader
}

// Read returns the blob with a full object ID. The process ends with the context of the call that started it.
func (b *Blobs) Read(ctx context.Context, id string, limit int) ([]byte, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	data, err := b.read(ctx, id, limit)
	if err != nil {
		b.stop() // the rest of the answer must not be taken for the next one
	}
	return data, err
}

func (b *Blobs) read(ctx context.Context, id string, limit int) ([]byte, error) {
	if b.cmd == nil {
		cmd := exec.CommandContext(ctx, b.Git.path, append(b.Git.WithConfig("gc.auto=0").config, "cat-file", "--batch")...)
		cmd.Dir, cmd.Env = b.Git.Dir, b.Git.env
		in, errIn := cmd.StdinPipe()
		out, errOut := cmd.StdoutPipe()
		if err := errors.Join(errIn, errOut, cmd.Start()); err != nil {
			return nil, err
		}
		b.cmd, b.in, b.out = cmd, in, bufio.NewReaderSize(out, 64<<10)
	}
	if _, err := fmt.Fprintln(b.in, id); err != nil {
		return nil, err
	}
	var size int
	header, _ := b.out.ReadString('\n') // a short header does not parse
	if _, err := fmt.Sscanf(header, id+" blob %d", &size); err != nil {
		return nil, fmt.Errorf("%w %.12s", ErrNoBlob, id)
	}
	if size > limit {
		return nil, ErrTooLarge
	}
	data := make([]byte, size+len("\n"))
	_, err := io.ReadFull(b.out, data)
	return data[:size:size], err
}

// Close ends the process.
func (b *Blobs) Close() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.stop()
}

func (b *Blobs) stop() {
	if b.cmd != nil {
		_ = b.cmd.Process.Kill() // it only reads
		_ = b.cmd.Wait()
		b.cmd = nil
	}
}

// ErrNoBlob means that the clone lacks the content of a file, as a partial clone can.
var ErrNoBlob = errors.New("git has no blob")
