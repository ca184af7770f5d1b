package gitrepo

import (
	"bytes"
	"cmp"
	"crypto/sha1"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	gitbinary "github.com/go-git/go-git/v5/utils/binary"
)

// indexEntry is an entry of gitformat-index(5) without its path. go-git's index codec is not used, because it drops the
// assume-unchanged flag, hides racy edits and rejects index.skipHash.
type indexEntry struct {
	Ctime           [2]uint32
	Mtime           [2]uint32 // seconds, nanoseconds
	Device, Inode   uint32
	Mode            filemode.FileMode
	UID, GID, Size  uint32
	ID              plumbing.Hash
	Flags, Extended uint16
}

const (
	flagAssumeUnchanged = 0x8000
	flagExtended        = 0x4000
	flagStage           = 0x3000
	flagNameLength      = 0x0fff
	flagSkipWorktree    = 0x4000 // a bit of indexEntry.Extended
	flagIntentToAdd     = 0x2000 // a bit of indexEntry.Extended
)

var errIndexKind = errors.New("split index, sparse index or unknown index format")

// size returns the encoded size of the entry without its path. The Extended field is optional.
func (e indexEntry) size() int {
	if e.Flags&flagExtended != 0 {
		return 64
	}
	return 62
}

// padding returns the number of NUL bytes after the path in index versions before 4.
func (e indexEntry) padding(path string) int { return 8 - (e.size()+len(path))%8 }

// matchesStat reports whether a file still has the size and mtime that git recorded.
func (e indexEntry) matchesStat(info fs.FileInfo) bool {
	return int64(e.Size) == info.Size() && info.ModTime().Equal(time.Unix(int64(e.Mtime[0]), int64(e.Mtime[1])))
}

func readIndexFile(file string) (map[string]indexEntry, error) {
	entries := map[string]indexEntry{}
	info, errStat := os.Stat(file)
	data, err := os.ReadFile(file)
	if err = cmp.Or(errStat, err); err != nil {
		return entries, ignoreMissing(err)
	}
	damaged := fmt.Errorf("read index: not a git index; remove %s and run git reset (staged changes are lost)", file)
	end := len(data) - sha1.Size
	if end < 12 || string(data[:4]) != "DIRC" {
		return nil, damaged
	}
	if sum := plumbing.Hash(data[end:]); !sum.IsZero() && sum != sha1.Sum(data[:end]) {
		return nil, damaged
	}
	version, rest, path := binary.BigEndian.Uint32(data[4:]), bytes.NewBuffer(data[12:end]), ""
	if version > 4 {
		return nil, errIndexKind
	}
	for range binary.BigEndian.Uint32(data[8:]) {
		var e indexEntry
		_, errEntry := binary.Decode(rest.Bytes(), binary.BigEndian, &e)
		rest.Next(e.size())
		strip := int64(len(path))
		if version == 4 { // paths are prefix-compressed
			strip, err = gitbinary.ReadVariableWidthInt(rest)
		}
		suffix, errPath := rest.ReadString(0)
		if cmp.Or(errEntry, err, errPath) != nil || uint64(strip) > uint64(len(path)) {
			return nil, damaged
		}
		if path = path[:len(path)-int(strip)] + suffix[:len(suffix)-1]; version < 4 {
			rest.Next(e.padding(path) - 1)
		}
		if e.Flags&flagExtended == 0 {
			e.Extended = 0
		}
		if int64(e.Mtime[0]) >= info.ModTime().Unix() {
			e.Size = 0 // an edit in the same second could keep the mtime, so make git compare the content
		}
		entries[path] = e
	}
	for rest.Len() >= 8 { // an extension is optional if its name starts with a capital letter
		header := rest.Next(8)
		if header[0] < 'A' || header[0] > 'Z' {
			return nil, errIndexKind
		}
		rest.Next(int(binary.BigEndian.Uint32(header[4:])))
	}
	return entries, nil
}

// editIndex returns the content of the index file with the changes applied, in format version 3 without extensions.
func editIndex(file string, changed listing) ([]byte, error) {
	entries, err := readIndexFile(file)
	if err != nil {
		return nil, err
	}
	for path, e := range changed {
		flags := entries[path].Flags&flagAssumeUnchanged | uint16(min(len(path), flagNameLength))
		if entries[path] = (indexEntry{Mode: e.mode, ID: plumbing.NewHash(e.id), Flags: flags}); e.id == "" {
			delete(entries, path)
		}
	}
	data := binary.BigEndian.AppendUint32([]byte("DIRC\x00\x00\x00\x03"), uint32(len(entries)))
	for _, path := range slices.Sorted(maps.Keys(entries)) {
		e := entries[path]
		fixed, err := binary.Append(nil, binary.BigEndian, e)
		if err != nil || e.Flags&flagStage != 0 {
			return nil, cmp.Or(err, ErrUnmerged)
		}
		data = append(data, slices.Concat(fixed[:e.size()], []byte(path), make([]byte, e.padding(path)))...)
	}
	sum := sha1.Sum(data)
	return append(data, sum[:]...), nil
}
