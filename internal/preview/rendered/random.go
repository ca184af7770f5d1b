package rendered

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// compareReseeded counts the random fields. If the sides seem equal, it also compares them with the second seed, which
// shows a fixed value that equals the pinned one.
func (c *Comparison) compareReseeded(ctx context.Context) error {
	after, err := c.After.reseeded(ctx)
	if err != nil {
		return err
	}
	noise, err := manifest.Noise(c.After.Texts, after)
	if err != nil {
		return err
	}
	c.RandomFields = len(slices.CompactFunc(noise, syncrisk.SameField))
	if len(c.Differences) > 0 {
		return nil
	}
	before, err := c.Before.reseeded(ctx)
	if err != nil {
		return err
	}
	if slices.Equal(before, c.Before.Texts) && slices.Equal(after, c.After.Texts) {
		return nil
	}
	c.Differences, err = Differences(before, after)
	if len(c.Differences) > 0 {
		c.Before.Texts = before
		c.After.Texts = after
	}
	return err
}

// RandomFields returns the fields and names that differ in each render of the side.
func (r Side) RandomFields(ctx context.Context) ([]manifest.Difference, error) {
	other, err := r.reseeded(ctx)
	if err != nil {
		return nil, err
	}
	return manifest.Noise(r.Texts, other)
}

// reseeded returns the documents of a side with the second seed. Only a source with random output is rendered again.
func (r Side) reseeded(ctx context.Context) (texts []manifest.Text, err error) {
	for _, in := range r.AllInputs() {
		more, err := in.Reseeded(ctx)
		if err != nil {
			return nil, err
		}
		texts = append(texts, more...)
	}
	return texts, nil
}
