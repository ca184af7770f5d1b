package reconcile

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// withoutOutdatedCopies returns the custom file without the copies that migrate made of raw values which have been changed or
// removed since, and gives f.app those values. A copy stays if the file is a link, or if the key cannot be removed by itself.
func (f *follower) withoutOutdatedCopies(ctx context.Context) ([]byte, error) {
	file := layout.CustomFile(f.id)
	if _, _, err := f.in.Repo.ReadFile(file); errors.Is(err, gitrepo.ErrUnsafePath) {
		return f.customText, nil
	}
	text := f.customText
	for _, leaf := range values.Leaves(f.app.Custom.Values, nil) {
		if !f.isOutdatedCopy(ctx, leaf) {
			continue
		}
		edited, err := rawvalues.Remove(f.app.Custom, text, leaf.Path)
		if err != nil {
			continue // The report names the copy.
		}
		text = edited
		f.app.Custom, err = f.in.Config.Helm.Parse(file, text)
		if err != nil {
			return nil, err
		}
		f.hidden = slices.DeleteFunc(f.hidden, func(h hiddenValue) bool { return h.Path.Compare(leaf.Path) == 0 })
	}
	return text, nil
}

// isOutdatedCopy reports whether an override only repeats a raw value that the console and the managed values no longer
// have. A key that a person has kept, or has made follow, is that person's.
func (f *follower) isOutdatedCopy(ctx context.Context, override values.Leaf) bool {
	if len(override.Path) == 0 || f.app.Choices.Decides(override.Path) || rawvalues.Has(f.managed.Values, override) {
		return false
	}
	// If the managed values have never had the raw value, they would not bring a changed one either.
	wasManaged := values.Equal(f.history.Origin(ctx, override.Path, override.Value).Managed, override.Value)
	hidesChange := slices.ContainsFunc(f.hidden, func(h hiddenValue) bool { return h.Path.Compare(override.Path) == 0 })
	return (wasManaged || hidesChange) && f.history.IsOutdatedCopy(ctx, override, f.readOrFollow)
}
