package gitrepo

import "context"

// Filtered returns the set of paths that have a filter attribute, as with git-crypt or LFS. HeadFile returns such a
// file decoded, which may be the plain text of what git stores encrypted.
func (r *Repo) Filtered(ctx context.Context, paths []string) (map[string]bool, error) {
	conversions, err := r.conversions(ctx, paths, nil)
	filtered := map[string]bool{}
	for path, c := range conversions {
		if c.driver != "" {
			filtered[path] = true
		}
	}
	return filtered, err
}
