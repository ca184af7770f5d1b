package releases

import (
	"bytes"
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file says what a commit has added to an app's files, which an undo had better remove than set to the earlier value.

// AddsKey reports whether one more layer of the app's values has a key after the commit. A key that has only moved, or whose file
// has another name, is not added.
func (a AppChange) AddsKey(key values.Path) bool {
	return a.transition.later.countLayersWith(key) > a.transition.earlier.countLayersWith(key)
}

func (v *version) countLayersWith(key values.Path) (count int) {
	for _, in := range v.pair.After.Inputs {
		for _, chart := range in.Charts {
			layers, _ := chart.Layers() // The app has been rendered from them.
			for _, layer := range layers {
				if _, hasKey := values.Lookup(layer.Values, key); hasKey {
					count++
				}
			}
		}
	}
	return count
}

// Reverted returns those of today's texts that the commit has changed, without that change. A file that the commit has added has no
// text. It leaves out a file in which a later change is in the way.
func (u *Undo) Reverted(ctx context.Context, today map[string][]byte) map[string][]byte {
	blobs := u.request.Clone.Blobs()
	defer blobs.Close()
	reverted := map[string][]byte{}
	isKept := func(file history.ChangedFile) bool { return today[file.Path] != nil && file.After != "" }
	for _, file := range group.Where(u.step.Files, isKept) {
		after, err := blobs.Read(ctx, file.After, maxComparedFile)
		if err != nil {
			continue
		}
		if file.Before == "" {
			if bytes.Equal(after, today[file.Path]) {
				reverted[file.Path] = nil
			}
			continue
		}
		before, err := blobs.Read(ctx, file.Before, maxComparedFile)
		merged, conflicts := treediff.Apply(treediff.Diff(string(after), string(before)), string(today[file.Path]))
		if text, isText := merged.(string); err == nil && isText && len(conflicts) == 0 {
			reverted[file.Path] = []byte(text)
		}
	}
	return reverted
}
