package clone

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/idxfile"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
	"github.com/go-git/go-git/v5/storage/filesystem"
)

var errNoBase = errors.New("the server sent a delta without its base")

// indexer applies the deltas of a pack, to find the IDs of their objects. A base may come after its delta.
type indexer struct {
	*pack
	store   *filesystem.Storage
	scanner *packfile.Scanner
	index   idxfile.Writer

	// These hold the deltas that are still to be applied, by the way in which they name their base.
	byOffset map[int64][]*packEntry
	byID     map[plumbing.Hash][]*packEntry
}

// addTo adds the objects that are not large to a store. It returns errNoBase if one of them is a delta on an object
// that the file lacks.
func (p *pack) addTo(ctx context.Context, store *filesystem.Storage) error {
	x := &indexer{pack: p, store: store, scanner: packfile.NewScanner(p.file),
		byOffset: map[int64][]*packEntry{}, byID: map[plumbing.Hash][]*packEntry{}}
	var whole []*packEntry
	for _, e := range p.entries {
		switch {
		case p.skips(e), p.isLarge(e) && !p.keepLarge:
		case e.Type == plumbing.OFSDeltaObject:
			x.byOffset[e.OffsetReference] = append(x.byOffset[e.OffsetReference], e)
		case e.Type == plumbing.REFDeltaObject:
			x.byID[e.Reference] = append(x.byID[e.Reference], e)
		default:
			whole = append(whole, e)
		}
	}
	for _, e := range whole {
		if err := x.addWhole(ctx, e); err != nil {
			return err
		}
	}
	if slices.ContainsFunc(p.entries, func(e *packEntry) bool { return e.id.IsZero() && !p.isLarge(e) }) {
		return errNoBase
	}
	return x.install()
}

func (p *pack) isLarge(e *packEntry) bool { return e.size > p.maxSize }

func (x *indexer) dir() string { return filepath.Dir(x.file.Name()) }

func (x *indexer) addWhole(ctx context.Context, e *packEntry) error {
	if !x.isLarge(e) {
		x.index.Add(e.id, uint64(e.Offset), e.crc)
	}
	deltas := x.takeDeltas(e)
	if len(deltas) == 0 {
		return nil
	}
	if _, err := x.scanner.SeekObjectHeader(e.Offset); err != nil {
		return err
	}
	base, err := newContent(x.dir(), e.size, func(to io.Writer) error {
		_, _, err := x.scanner.NextObject(to)
		return err
	})
	if err != nil {
		return err
	}
	return x.addDeltas(ctx, deltas, &base, e.Type, x.isLarge(e))
}

func (x *indexer) takeDeltas(base *packEntry) []*packEntry {
	deltas := slices.Concat(x.byOffset[base.Offset], x.byID[base.id])
	delete(x.byID, base.id) // A pack can have an object twice.
	return deltas
}

// addDeltas adds the objects that derive from a base, and releases it. If they derive from a large object, they are
// stored on their own: go-git would load that object to read them from the pack.
func (x *indexer) addDeltas(ctx context.Context, deltas []*packEntry, base *content, kind plumbing.ObjectType, fromLarge bool) error {
	defer base.release()
	for i, e := range deltas {
		if err := ctx.Err(); err != nil {
			return err
		}
		result, err := x.apply(e, base, kind)
		if err != nil {
			return err
		}
		if i == len(deltas)-1 {
			base.release()
		}
		switch {
		case x.isLarge(e):
		case fromLarge:
			err = x.storeLoose(kind, io.NewSectionReader(result, 0, e.size))
		default:
			x.index.Add(e.id, uint64(e.Offset), e.crc)
		}
		if err != nil {
			result.release()
			return err
		}
		if err := x.addDeltas(ctx, x.takeDeltas(e), &result, kind, fromLarge || x.isLarge(e)); err != nil {
			return err
		}
	}
	return nil
}

// apply returns the object that a delta makes, and sets the entry's ID.
func (x *indexer) apply(e *packEntry, base io.ReaderAt, kind plumbing.ObjectType) (content, error) {
	if _, err := x.scanner.SeekObjectHeader(e.Offset); err != nil {
		return content{}, err
	}
	delta, err := x.scanner.ReadObject()
	if err != nil {
		return content{}, err
	}
	defer delta.Close()
	hasher := plumbing.NewHasher(kind, e.size)
	result, err := newContent(x.dir(), e.size, func(to io.Writer) error {
		return applyDelta(io.MultiWriter(to, hasher), base, bufio.NewReader(delta))
	})
	e.id = hasher.Sum()
	return result, err
}

func (x *indexer) storeLoose(kind plumbing.ObjectType, data io.Reader) error {
	object := &plumbing.MemoryObject{}
	object.SetType(kind)
	if _, err := io.Copy(object, data); err != nil {
		return err
	}
	_, err := x.store.SetEncodedObject(object)
	return err
}

// install gives the file the name of a pack. Its index comes first, because go-git fails on a pack without one.
func (x *indexer) install() error {
	if err := x.index.OnFooter(x.checksum); err != nil {
		return err
	}
	index, err := x.index.Index()
	if err != nil {
		return err
	}
	var encoded bytes.Buffer
	if _, err := idxfile.NewEncoder(&encoded).Encode(index); err != nil {
		return err
	}
	name := filepath.Join(x.dir(), "pack-"+x.checksum.String())
	if err := os.WriteFile(name+".idx", encoded.Bytes(), 0o600); err != nil {
		return err
	}
	if err := x.file.Close(); err != nil {
		return err
	}
	defer x.store.Reindex()
	return os.Rename(x.file.Name(), name+".pack")
}
