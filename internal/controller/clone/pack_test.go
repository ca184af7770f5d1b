package clone

import (
	"bytes"
	"compress/zlib"
	"crypto/sha1"
	"encoding/binary"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/plumbing/object"
	"github.com/go-git/go-git/v5/storage/filesystem"
)

func blobID(text string) plumbing.Hash {
	return plumbing.ComputeHash(plumbing.BlobObject, []byte(text))
}

func packed(kind plumbing.ObjectType, base []byte, data string) string {
	var out bytes.Buffer
	out.WriteByte(0x80 | byte(kind)<<4 | byte(len(data)&15))
	out.Write(binary.AppendUvarint(nil, uint64(len(data)>>4)))
	out.Write(base)
	compressor := zlib.NewWriter(&out)
	_, _ = io.WriteString(compressor, data)
	_ = compressor.Close()
	return out.String()
}

func wholeBlob(text string) string { return packed(plumbing.BlobObject, nil, text) }

// deltaOn returns a delta that names its base by ID, and claims to make size bytes.
func deltaOn(base string, size int, instructions string) string {
	id := blobID(base)
	sizes := binary.AppendUvarint(binary.AppendUvarint(nil, uint64(len(base))), uint64(size))
	return packed(plumbing.REFDeltaObject, id[:], string(sizes)+instructions)
}

func packOf(entries ...string) string {
	data := binary.BigEndian.AppendUint32([]byte("PACK\x00\x00\x00\x02"), uint32(len(entries)))
	data = append(data, strings.Join(entries, "")...)
	sum := sha1.Sum(data)
	return string(data) + string(sum[:])
}

// These are packs that git does not write, but other servers may.
func TestPacks(t *testing.T) {
	t.Parallel()
	const copyThree, copyFour = "\x90\x03", "\x90\x04"
	long := noise(70000)
	intact := packOf(wholeBlob("abc"))
	for name, test := range map[string]struct {
		pack  string
		blobs []string
		err   string
	}{
		"deltas before their bases": {
			pack:  packOf(deltaOn("abcd", 5, copyFour+"\x01e"), deltaOn("abc", 4, copyThree+"\x01d"), wholeBlob("abc")),
			blobs: []string{"abc", "abcd", "abcde"},
		},
		"a copy without a size takes 64 KiB": {
			pack:  packOf(wholeBlob(long), deltaOn(long, 1<<16, "\x82\x01")),
			blobs: []string{long[256 : 256+1<<16]},
		},
		"an object twice":        {pack: packOf(wholeBlob("abc"), wholeBlob("abc"), deltaOn("abc", 1, "\x01x")), blobs: []string{"abc", "x"}},
		"no objects":             {pack: packOf()},
		"a thin pack":            {pack: packOf(deltaOn("abc", 3, copyThree)), err: "without its base"},
		"a copy beyond the base": {pack: packOf(wholeBlob("abc"), deltaOn("abc", 4, copyFour)), err: "malformed delta"},
		"too long a result":      {pack: packOf(wholeBlob("abc"), deltaOn("abc", 2, copyThree)), err: "malformed delta"},
		"too short a result":     {pack: packOf(wholeBlob("abc"), deltaOn("abc", 4, copyThree)), err: "malformed delta"},
		"cut off":                {pack: intact[:len(intact)-20], err: "unexpected EOF"},
		"a wrong checksum":       {pack: intact[:len(intact)-20] + strings.Repeat("x", 20), err: "checksum mismatch"},
	} {
		t.Run(name, func(t *testing.T) {
			f := &fixture{t: t}
			dir := t.TempDir()
			store := filesystem.NewStorage(osfs.New(dir), cache.NewObjectLRUDefault())
			f.check(store.Init())
			file, err := os.Create(filepath.Join(dir, "objects", "pack", "tmp"))
			f.check(err)
			defer discard(file)
			p := &pack{file: file, maxSize: maxFileSize}
			err = p.receive(strings.NewReader(test.pack))
			if err == nil {
				err = p.addTo(t.Context(), store)
			}
			if test.err != "" {
				f.wantError(err, test.err)
				return
			}
			f.check(err)
			for _, want := range test.blobs {
				blob, err := object.GetBlob(store, blobID(want))
				f.check(err)
				got, err := object.NewFile("", 0, blob).Contents()
				if err != nil || got != want {
					t.Errorf("got %.20q, %v; want %.20q", got, err, want)
				}
			}
		})
	}
}
