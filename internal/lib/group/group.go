// Package group splits lists into groups.
package group

import "slices"

// By splits a list by a key. Groups and items keep the order in which they first appear.
func By[T any, K comparable](list []T, key func(T) K) (groups [][]T) {
	indexOf := map[K]int{}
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

// Where returns a copy of the list with only the items for which keep returns true.
func Where[List ~[]T, T any](list List, keep func(T) bool) List {
	return slices.DeleteFunc(slices.Clone(list), func(item T) bool { return !keep(item) })
}

// Once returns the items of a list in their order, each only once.
func Once[T comparable](list []T) (once []T) {
	for _, same := range By(list, func(item T) T { return item }) {
		once = append(once, same[0])
	}
	return once
}
