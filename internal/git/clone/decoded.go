package clone

import (
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/storer"
)

// maxDecoded is the number of objects at which a decoded drops them all. One comparison reads about eight.
const maxDecoded = 64

// decoded keeps the commits or trees that were read last. The controller compares the same commits once for each app,
// and a folder has an entry for each app, so decoding it every time would take quadratic time. The zero value is ready.
type decoded[T any] struct {
	objects map[plumbing.Hash]*T
}

// get returns the object with an ID, and calls read unless it has kept that object.
func (d *decoded[T]) get(store storer.EncodedObjectStorer, id plumbing.Hash, read func(storer.EncodedObjectStorer, plumbing.Hash) (*T, error)) (*T, error) {
	if kept, ok := d.objects[id]; ok {
		return kept, nil
	}
	found, err := read(store, id)
	if err != nil {
		return nil, err
	}
	if d.objects == nil || len(d.objects) == maxDecoded {
		d.objects = map[plumbing.Hash]*T{}
	}
	d.objects[id] = found
	return found, nil
}
