// Package group splits lists into groups.
package group

// By splits a list by a key. Groups and items keep the order in which they first appear.
func By[T any](list []T, key func(T) string) (groups [][]T) {
	indexOf := map[string]int{}
	for _, item := range list {
		name := key(item)
		index, isKnown := indexOf[name]
		if !isKnown {
			index = len(groups)
			indexOf[name] = index
			groups = append(groups, nil)
		}
		groups[index] = append(groups[index], item)
	}
	return groups
}
