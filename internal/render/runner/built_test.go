package runner

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

func TestEachPartOfABuildIsInItsDigest(t *testing.T) {
	seen := map[digest]string{}
	for name, change := range map[string]func(*build){
		"nothing":      func(*build) {},
		"the folder":   func(b *build) { b.Dir = "/repo/base" },
		"the version":  func(b *build) { b.Version = "v5.8.1" },
		"a text":       func(b *build) { b.Files["/repo/a"] = []byte("b") },
		"a name":       func(b *build) { b.Files = map[string][]byte{"/repo/b": []byte("a")} },
		"a new file":   func(b *build) { b.Files["/repo/b"] = nil },
		"a new folder": func(b *build) { b.Folders["/repo/base"] = true },
	} {
		b := &build{Dir: "/repo", Files: map[string][]byte{"/repo/a": []byte("a")}, Folders: map[string]bool{"/repo": true}}
		change(b)
		if other, isSeen := seen[b.digest()]; isSeen {
			t.Errorf("changing %s gives the digest of changing %s", name, other)
		}
		seen[b.digest()] = name
	}
}

func TestEqualInputsAreBuiltOnce(t *testing.T) {
	var results built
	var runs atomic.Int32
	var callers sync.WaitGroup
	for range 8 {
		callers.Go(func() {
			got, err := results.get(t.Context(), digest{}, func() (answer, error) {
				runs.Add(1)
				return answer{Texts: []string{"a"}}, nil
			})
			if err != nil || got.size() != 1 {
				t.Errorf("got %v, %v", got, err)
			}
		})
	}
	callers.Wait()
	if runs.Load() != 1 {
		t.Errorf("it was built %d times", runs.Load())
	}
}

func TestSomeResultsAreNotKept(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	var results built
	_, _ = results.get(ended, digest{}, func() (answer, error) { return answer{}, ended.Err() })
	large := answer{Texts: []string{strings.Repeat("a", maxKept+1)}}
	if got, err := results.get(t.Context(), digest{}, func() (answer, error) { return large, nil }); err != nil || got.size() == 0 {
		t.Errorf("after an interrupted build: got %d bytes, %v", got.size(), err)
	}
	_, err := results.get(t.Context(), digest{}, func() (answer, error) { return answer{}, errors.ErrUnsupported })
	if !errors.Is(err, errors.ErrUnsupported) {
		t.Errorf("after a result that has no room: got %v", err)
	}
}
