package source

import (
	"io/fs"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestWith(t *testing.T) {
	texts := map[string]string{"a/old": "old", "a/kept": "kept", "link": "a/old"}
	entries := map[string]entry{"a/old": {}, "a/kept": {}, "link": {kind: fs.ModeSymlink}}
	tree := newTree(entries, func(name string, _ entry) ([]byte, error) { return []byte(texts[name]), nil })
	overlaid := tree.With(map[string][]byte{"a/old": []byte("new"), "b/added": []byte("added"), "a/kept/below": nil})
	read := func(tree *Tree) map[string]string {
		got := map[string]string{}
		for _, name := range tree.Paths() {
			data, err := tree.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			got[name] = string(data)
		}
		return got
	}
	if diff := cmp.Diff(map[string]string{"a/old": "new", "a/kept": "kept", "b/added": "added", "link": "new"}, read(overlaid)); diff != "" {
		t.Errorf("the copy: %s", diff)
	}
	if diff := cmp.Diff(map[string]string{"a/old": "old", "a/kept": "kept", "link": "old"}, read(tree)); diff != "" {
		t.Errorf("the original: %s", diff)
	}
	if tree.Digest("link") == overlaid.Digest("link") || tree.Digest("a/kept") != overlaid.Digest("a/kept") {
		t.Error("the digests do not follow the content")
	}
}
