package preview

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// compareReseeded counts the random fields. If the sides seem equal, it also compares them with the second seed, which
// shows a fixed value that equals the pinned one.
func (c *comparison) compareReseeded(ctx context.Context) error {
	after, err := c.after.reseeded(ctx)
	if err != nil {
		return err
	}
	noise, err := manifest.Noise(c.after.texts, after)
	if err != nil {
		return err
	}
	c.randomFields = len(slices.CompactFunc(noise, sameField))
	if len(c.differences) > 0 {
		return nil
	}
	before, err := c.before.reseeded(ctx)
	if err != nil {
		return err
	}
	if slices.Equal(before, c.before.texts) && slices.Equal(after, c.after.texts) {
		return nil
	}
	c.differences, err = manifest.Compare(before, after)
	if len(c.differences) > 0 {
		c.before.texts = before
		c.after.texts = after
	}
	return err
}

// reseeded returns the documents of a side with the second seed. Only a source with random output is rendered again.
func (r rendered) reseeded(ctx context.Context) (texts []manifest.Text, err error) {
	for _, in := range r.inputs {
		more, err := in.reseeded(ctx)
		if err != nil {
			return nil, err
		}
		texts = append(texts, more...)
	}
	return texts, nil
}
