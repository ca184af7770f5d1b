package compare

import (
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Change describes how syncing the repo would change a value or an object in the cluster.
type Change string

// The kinds of change.
const (
	Added   Change = "added"
	Removed Change = "removed"
	Changed Change = "changed"
)

// Difference is a value or a field that differs between the repository and the cluster. Lists are compared as a whole.
//
// Secrets are masked.
type Difference struct {
	At values.Path `json:"-"`
	// Path is the key of the value, or the path of the field.
	Path string `json:"path"`
	// Change says how a sync would change the value in the cluster.
	Change Change `json:"change"`
	// Live is the value in the cluster. It is null for an added value.
	Live any `json:"live"`
	// Repo is the value in the repository. It is null for a removed value.
	Repo any `json:"repo"`
}

// differences compares two trees of user-supplied values.
func (c *Comparer) differences(live, repo map[string]any) []Difference {
	if values.Equal(live, repo) {
		return nil
	}
	d := differ{masker: mask.New(c.Detector, live, repo)}
	d.maps(live, repo, nil)
	return d.found
}

type differ struct {
	masker *mask.Masker
	found  []Difference
}

// maps compares two maps key by key. A nested map is compared as one value if it is a secret or has a secret key.
func (d *differ) maps(live, repo map[string]any, path values.Path) {
	for _, key := range values.Keys(live, repo) {
		before, inLive := live[key]
		after, inRepo := repo[key]
		beforeMap, isMap := before.(map[string]any)
		afterMap, both := after.(map[string]any)
		at := path.Key(key)
		enter := isMap && both && len(beforeMap) > 0 && len(afterMap) > 0
		switch {
		case enter && !d.masker.MasksWhole(d.masker.Path(at)):
			d.maps(beforeMap, afterMap, at)
		case !inLive:
			d.add(at, Added, nil, after)
		case !inRepo:
			d.add(at, Removed, before, nil)
		case !values.Equal(before, after):
			d.add(at, Changed, before, after)
		}
	}
}

func (d *differ) add(path values.Path, change Change, live, repo any) {
	shown := d.masker.Path(path)
	out := Difference{At: shown, Path: shown.String(), Change: change}
	out.Live, out.Repo = maskedPair(d.masker, shown, change, live, repo)
	d.found = append(d.found, out)
}

// maskedPair returns masked copies of the two values at a masked path.
func maskedPair(m *mask.Masker, path values.Path, change Change, live, repo any) (shownLive, shownRepo any) {
	if change != Changed {
		return m.Tree(path, live), m.Tree(path, repo)
	}
	return m.Trees(path, live, repo)
}
