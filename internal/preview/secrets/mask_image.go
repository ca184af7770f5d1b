package secrets

import "github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"

// Image returns an image of an object as a report may show it.
func (m *Masker) Image(o syncrisk.Object, image string) string {
	return m.maskImages(o, image, m.For(o.Before, o.After))
}
