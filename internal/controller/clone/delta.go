package clone

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"os"
)

var errBadDelta = errors.New("the server sent a malformed delta")

// readDeltaSize reads the two sizes with which a delta begins, and returns the second: that of its result.
func readDeltaSize(delta io.ByteReader) (int64, error) {
	if _, err := binary.ReadUvarint(delta); err != nil {
		return 0, errBadDelta
	}
	size, err := binary.ReadUvarint(delta)
	if err != nil || size > math.MaxInt64 {
		return 0, errBadDelta
	}
	return int64(size), nil
}

// applyDelta writes the object that a delta makes from a base. gitformat-pack(5) describes the instructions.
func applyDelta(to io.Writer, base io.ReaderAt, delta *bufio.Reader) error {
	left, err := readDeltaSize(delta)
	if err != nil {
		return err
	}
	buffer := make([]byte, min(left+1, 32<<10))
	for left > 0 {
		part, size, err := readInstruction(base, delta)
		if err != nil || size == 0 || size > left {
			return errBadDelta
		}
		written, err := io.CopyBuffer(to, part, buffer)
		if err != nil {
			return err
		}
		if written != size {
			return errBadDelta
		}
		left -= size
	}
	return nil
}

// readInstruction returns the next part of a delta's result, which is either in the delta or in the base.
func readInstruction(base io.ReaderAt, delta *bufio.Reader) (part io.Reader, size int64, err error) {
	instruction, err := delta.ReadByte()
	if err != nil {
		return nil, 0, err
	}
	if instruction&0x80 == 0 {
		return io.LimitReader(delta, int64(instruction)), int64(instruction), nil
	}
	// The other bits say which of the four bytes of the offset, and of the three of the size, follow.
	var fields [8]byte
	for i := range 7 {
		if instruction&(1<<i) == 0 {
			continue
		}
		fields[i], err = delta.ReadByte()
		if err != nil {
			return nil, 0, err
		}
	}
	offset := int64(binary.LittleEndian.Uint32(fields[:4]))
	size = int64(binary.LittleEndian.Uint32(fields[4:]))
	if size == 0 {
		size = 1 << 16
	}
	return io.NewSectionReader(base, offset, size), size, nil
}

// maxInMemory is the size above which the base of a delta is kept in a file. A chain of deltas has many bases at once.
const maxInMemory = 1 << 20

// content holds an object while deltas are applied to it.
type content struct {
	io.ReaderAt
	file *os.File // nil if it is in memory
}

// newContent returns what write writes, which has the given size. If that is large, it goes to a file in dir.
func newContent(dir string, size int64, write func(io.Writer) error) (content, error) {
	if size <= maxInMemory {
		data := bytes.NewBuffer(make([]byte, 0, size))
		err := write(data)
		return content{ReaderAt: bytes.NewReader(data.Bytes())}, err
	}
	file, err := os.CreateTemp(dir, "tmp_base_")
	if err != nil {
		return content{}, err
	}
	buffered := bufio.NewWriter(file)
	err = write(buffered)
	if err == nil {
		err = buffered.Flush()
	}
	if err != nil {
		discard(file)
		return content{}, err
	}
	return content{ReaderAt: file, file: file}, nil
}

// release frees the content. It can be called again.
func (c *content) release() {
	if c.file != nil {
		discard(c.file)
	}
	*c = content{}
}

// discard closes and removes a temporary file. One that cannot be removed goes with the clone.
func discard(file *os.File) {
	_ = file.Close()
	_ = os.Remove(file.Name())
}
