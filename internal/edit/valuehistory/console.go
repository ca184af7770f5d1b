package valuehistory

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxSettings limits the edits of an app's settings that are kept as the possible causes of its next update.
const maxSettings = 20

// noteSettings gives a commit the earlier commits that have edited the app's own settings, such as env/apps/APP.yaml.
// It adds the commit itself if that is such an edit.
func (p *player) noteSettings(n *node) {
	var edits []*node
	for _, parent := range n.parents {
		edits = append(edits, parent.state().settingsEdits...)
	}
	editsSettings := slices.ContainsFunc(n.Files, func(f gitlog.ChangedFile) bool { return slices.Contains(p.settingsFiles, f.Path) })
	if editsSettings && len(n.parents) == 1 && n.cause() == Edit && n.subject() != liveapps.OperatorCommitSubject {
		edits = append(edits, n)
	}
	slices.SortFunc(edits, func(a, b *node) int { return cmp.Compare(a.index, b.index) })
	edits = slices.Compact(edits)
	n.state.settingsEdits = edits[:min(len(edits), maxSettings)]
}

// findConsoleUsers fills in the settings that a commit of the platform follows, and the user behind each change.
//
// apl-controller names only the newest edit of any settings, but a round can follow several, or none. So the edits of
// the app's own settings count too, and among several only one that sets the same value is taken for the cause.
func (p *player) findConsoleUsers(ctx context.Context, n *node) {
	cause := n.cause()
	if cause != Platform && cause != Move {
		return
	}
	named, hasNamed := n.followed()
	if hasNamed {
		named.Earlier = p.wasFollowed(ctx, named.Commit)
		n.follows = append(n.follows, named)
		p.followed[named.Commit] = true
	}
	var edits []*node
	for _, edit := range n.state.settingsEdits {
		switch {
		case edit.ID == named.Commit:
			edits = append(edits, edit)
		case !p.followed[edit.ID] && n.event != Added:
			edits = append(edits, edit)
			n.follows = append(n.follows, newSetting(edit.ID, edit.Author, edit.subject()))
		}
		p.followed[edit.ID] = true
	}
	if upgrade := n.upgradeCause(); upgrade != nil && cause == Platform {
		n.creditUpgrade(upgrade)
	}
	p.updateWithoutName = ""
	if !hasNamed {
		p.updateWithoutName = n.ID
	}
	isByOther := func(s Setting) bool { return s.User != named.User }
	if hasNamed && !named.Earlier && !slices.ContainsFunc(n.follows, isByOther) {
		for i := range n.changes {
			n.changes[i].consoleUser = named.User
		}
		return
	}
	for _, edit := range slices.Backward(edits) {
		p.credit(ctx, edit, n.changes)
	}
}

// creditUpgrade puts the commit that has set the platform's version first among those that a node follows.
func (n *node) creditUpgrade(upgrade *node) {
	setting := newSetting(upgrade.ID, upgrade.Author, upgrade.subject())
	setting.SetsVersion = true
	n.follows = slices.DeleteFunc(n.follows, func(s Setting) bool { return s.Earlier || strings.HasPrefix(upgrade.ID, s.Commit) })
	n.follows = slices.Insert(n.follows, 0, setting)
}

// wasFollowed reports whether an earlier update of the app came after a commit of the settings.
func (p *player) wasFollowed(ctx context.Context, id string) bool {
	if p.followed[id] || p.updateWithoutName == "" {
		return p.followed[id]
	}
	return p.blobs.Git.Run(ctx, "merge-base", "--is-ancestor", id, p.updateWithoutName) == nil
}

// credit names the user of an edit of the settings for those changes that give a key of the same name the same value.
func (p *player) credit(ctx context.Context, edit *node, changes []change) {
	set := map[values.Step][]any{}
	for _, file := range edit.Files {
		if !slices.Contains(p.settingsFiles, file.Path) {
			continue
		}
		after := p.readSettings(ctx, file.After)
		for _, path := range values.Differences(p.readSettings(ctx, file.Before), after, math.MaxInt) {
			if value, found := values.Lookup(after, path); found {
				key := path[len(path)-1]
				set[key] = append(set[key], value)
			}
		}
	}
	for i, c := range changes {
		isSame := func(value any) bool { return c.after != nil && values.Equal(value, c.after.Value) }
		if slices.ContainsFunc(set[c.path[len(c.path)-1]], isSame) {
			changes[i].consoleUser = newSetting(edit.ID, edit.Author, edit.subject()).User
		}
	}
}

// readSettings returns nil for a file that is missing or cannot be read. Its edit then gets no credit.
func (p *player) readSettings(ctx context.Context, blob string) map[string]any {
	if blob == "" {
		return nil
	}
	text, err := p.blobs.Read(ctx, blob, maxFile)
	if err != nil {
		return nil
	}
	tree, _ := values.DecodeObject("", text) // It is nil after an error.
	return tree
}
