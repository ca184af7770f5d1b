package runner

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"sync"
)

// maxKept limits the bytes of output that the tools keep.
const maxKept = 64 << 20

type digest = [sha256.Size]byte

// digest is equal for builds with the same input.
func (b *build) digest() digest {
	sum := sha256.New()
	fmt.Fprintf(sum, "%q %q %q", b.Dir, b.Version, slices.Sorted(maps.Keys(b.Folders)))
	for _, name := range slices.Sorted(maps.Keys(b.Files)) {
		fmt.Fprintf(sum, "%q %d\n", name, len(b.Files[name]))
		sum.Write(b.Files[name])
	}
	return digest(sum.Sum(nil))
}

// built keeps the results of builds in memory, so that equal inputs are built once. The zero value is empty.
type built struct {
	lock    sync.Mutex
	results map[digest]*buildResult
	size    int
}

// buildResult is the result of a build, once done is closed.
type buildResult struct {
	done chan struct{}
	answer
	err error
	// isValid is false if the context of the build has ended, so that the result says nothing of the input.
	isValid bool
}

// get returns the result for an input. The first caller runs the build, and the others wait for that.
func (b *built) get(ctx context.Context, input digest, run func() (answer, error)) (answer, error) {
	for {
		result, isNew := b.find(input)
		if isNew {
			defer b.finish(input, result)
			result.answer, result.err = run()
			result.isValid = ctx.Err() == nil
			return result.answer, result.err
		}
		select {
		case <-ctx.Done():
			return answer{}, context.Cause(ctx)
		case <-result.done:
		}
		if result.isValid {
			return result.answer, result.err
		}
	}
}

// find returns the entry of an input, and reports whether it has just added that.
func (b *built) find(input digest) (result *buildResult, isNew bool) {
	b.lock.Lock()
	defer b.lock.Unlock()
	if known := b.results[input]; known != nil {
		return known, false
	}
	if b.results == nil {
		b.results = map[digest]*buildResult{}
	}
	b.results[input] = &buildResult{done: make(chan struct{})}
	return b.results[input], true
}

// finish hands a result to those that wait for it. It keeps the result if that is valid, and there is room.
func (b *built) finish(input digest, result *buildResult) {
	b.lock.Lock()
	defer b.lock.Unlock()
	defer close(result.done)
	if !result.isValid || b.size+result.size() > maxKept {
		delete(b.results, input)
		return
	}
	b.size += result.size()
}
