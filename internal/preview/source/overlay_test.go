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

func TestWithTwice(t *testing.T) {
	entries := map[string]entry{"first": {id: "1"}, "link": {kind: fs.ModeSymlink}, "kept": {id: "2"}}
	tree := newTree(entries, func(string, entry) ([]byte, error) { return []byte("kept"), nil })
	once := tree.With(map[string][]byte{"first": []byte("new")})
	for _, test := range []struct {
		file string
		want []string
	}{
		{"link", []string{"first", "link"}},
		{"added", []string{"added", "first"}},
	} {
		twice := once.With(map[string][]byte{test.file: []byte("new")})
		repo := &Repo{Base: &Side{Tree: tree}, Work: &Side{Tree: twice}}
		if diff := cmp.Diff(test.want, repo.Changed()); diff != "" {
			t.Errorf("with %s: %s", test.file, diff)
		}
		if info, err := twice.Lstat(test.file); err != nil || !info.Mode().IsRegular() {
			t.Errorf("%s is no regular file: %v", test.file, err)
		}
	}
}

func TestWithout(t *testing.T) {
	entries := map[string]entry{"a/only": {id: "1"}, "edited": {id: "2"}, "kept": {id: "3"}}
	tree := newTree(entries, func(string, entry) ([]byte, error) { return []byte("old"), nil })
	rest := tree.With(map[string][]byte{"edited": []byte("new")}).without([]string{"a/only", "unknown"})
	repo := &Repo{Base: &Side{Tree: tree}, Work: &Side{Tree: rest}}
	if diff := cmp.Diff([]string{"a/only", "edited"}, repo.Changed()); diff != "" {
		t.Errorf("changed files (-want +got):\n%s", diff)
	}
	if _, err := rest.Stat("a"); err == nil {
		t.Error("the folder of the deleted file still exists")
	}
	if got := string(rest.Peek("edited")); got != "new" {
		t.Errorf("the edited file has %q, want the new text", got)
	}
}

func TestWithKeepsTheStoredLineEndings(t *testing.T) {
	for name, tc := range map[string]struct{ stored, want string }{
		"git has converted the checkout": {stored: "old\n", want: "new\n"},
		"git stores CRLF":                {stored: "old\r\n", want: "new\r\n"},
	} {
		tree := newTree(map[string]entry{"file": {}}, func(string, entry) ([]byte, error) { return []byte(tc.stored), nil })
		got := tree.With(map[string][]byte{"file": []byte("new\r\n")}).Peek("file")
		if diff := cmp.Diff(tc.want, string(got)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
