package clone

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"os"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
)

// pack is a download from the server. go-git cannot store it, because it holds each object in memory several times.
type pack struct {
	file      *os.File
	maxSize   int64 // a larger object is left out of the clone
	keepLarge bool  // the file has the large objects too, because small ones are deltas on them

	entries  []*packEntry
	checksum plumbing.Hash
	stored   int64 // the bytes in the file
}

// packEntry is an object, or a delta that makes one from another object.
type packEntry struct {
	packfile.ObjectHeader
	crc  uint32
	size int64         // of the object, whereas Length can be that of a delta
	id   plumbing.Hash // zero until it is computed
}

// skips reports whether an entry's data is missing from the file.
func (p *pack) skips(e *packEntry) bool { return !p.keepLarge && e.Length > p.maxSize }

// receive reads a pack into the file, and lists its entries. It leaves a hole in place of each entry that it skips, so
// that the others keep the offsets by which deltas name them.
func (p *pack) receive(source io.Reader) error {
	spool := &spool{source: source, file: p.file}
	err := p.scan(spool)
	spool.flush()
	if spool.err != nil {
		return spool.err
	}
	if err != nil {
		return err
	}
	p.stored = spool.stored
	_, err = io.Copy(io.Discard, source)
	return err
}

func (p *pack) scan(spool *spool) error {
	scanner := packfile.NewScanner(spool)
	_, count, err := scanner.Header()
	if err != nil {
		return err
	}
	for range count {
		header, err := scanner.NextObjectHeader()
		if err != nil {
			return err
		}
		e := &packEntry{ObjectHeader: *header, size: header.Length}
		if p.skips(e) {
			spool.flush()
			spool.skipping = true
		}
		if err := p.scanData(scanner, e); err != nil {
			return err
		}
		spool.skipping = false
		p.entries = append(p.entries, e)
	}
	p.checksum, err = scanner.Checksum()
	return err
}

// scanData reads an entry's data, to learn the size of the object that a delta makes, or the ID of any other object.
func (p *pack) scanData(scanner *packfile.Scanner, e *packEntry) (err error) {
	switch {
	case e.Type.IsDelta():
		var start deltaStart
		_, e.crc, err = scanner.NextObject(&start)
		if err != nil {
			return err
		}
		e.size, err = readDeltaSize(bytes.NewReader(start))
	case p.skips(e):
		_, _, err = scanner.NextObject(io.Discard)
	default:
		hasher := plumbing.NewHasher(e.Type, e.Length)
		_, e.crc, err = scanner.NextObject(hasher)
		e.id = hasher.Sum()
	}
	return err
}

// deltaStart keeps as much of a delta as its two sizes can take.
type deltaStart []byte

func (d *deltaStart) Write(data []byte) (int, error) {
	room := 2*binary.MaxVarintLen64 - len(*d)
	*d = append(*d, data[:min(room, len(data))]...)
	return len(data), nil
}

// spool copies what is read to the same offset of a file, unless it is skipping. Its reader has a buffer, so the last
// chunk can reach beyond the current entry. A chunk is therefore written only when the next one is asked for.
type spool struct {
	source   io.Reader
	file     *os.File
	skipping bool

	chunk  []byte
	offset int64 // of the chunk
	stored int64
	err    error // of the file; the scanner does not always wrap it
}

func (s *spool) Read(buffer []byte) (int, error) {
	if !s.skipping {
		s.flush()
	}
	if s.err != nil {
		return 0, s.err
	}
	n, err := s.source.Read(buffer)
	s.offset += int64(len(s.chunk))
	s.chunk = append(s.chunk[:0], buffer[:n]...)
	if errors.Is(err, io.EOF) && n == 0 {
		return 0, io.ErrUnexpectedEOF // The scanner asks for nothing beyond the pack.
	}
	return n, err
}

func (s *spool) flush() {
	if s.err == nil {
		_, s.err = s.file.WriteAt(s.chunk, s.offset)
		s.stored += int64(len(s.chunk))
	}
}
