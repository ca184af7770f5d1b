package judge

import "github.com/kubectl-apl/kubectl-apl/internal/lib/group"

// The edits in this file give an object or an Application another owner.

func passObject(r *repo) bool {
	objects := find[*object](r)
	apps := r.apps()
	if len(objects) == 0 {
		return false
	}
	o := pick(r, objects)
	taker := pick(r, apps)
	if taker == o.owner {
		return false
	}
	o.remove()
	taker.items = append(taker.items, o.item)
	r.first = o.owner.name
	return true
}

func passBetweenParents(r *repo) bool {
	candidates := children(r)
	if len(candidates) == 0 {
		return false
	}
	child := pick(r, candidates)
	// The child leaves first, so that it cannot pass to one of its own children.
	child.remove()
	takers := group.Where(parents(r), func(a *app) bool { return a != child.owner })
	if len(takers) == 0 {
		return false
	}
	taker := pick(r, takers)
	taker.items = append(taker.items, child.item)
	r.first = child.owner.name
	return true
}

func passBetweenSets(r *repo) bool {
	sets := filledSets(r)
	if len(sets) < 2 {
		return false
	}
	order := r.random.Perm(len(sets))
	sets[order[0]].item.add(takeMember(r, sets[order[1]].item))
	return true
}

func passToParent(r *repo, s placed[*set]) {
	member := takeMember(r, s.item)
	member.dir = "deploy/" + member.name
	taker := pick(r, parents(r))
	taker.items = append(taker.items, member)
}

func passToSet(r *repo) bool {
	leaves := group.Where(children(r), func(a placed[*app]) bool { return !a.item.parent })
	sets := find[*set](r)
	if len(leaves) == 0 || len(sets) == 0 {
		return false
	}
	leaf := pick(r, leaves)
	leaf.remove()
	pick(r, sets).item.add(leaf.item)
	r.first = leaf.owner.name
	return true
}
