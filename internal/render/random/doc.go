// Package random separates random output from changes. It renders charts with random functions and the clock pinned:
// each returns a value of the usual shape that depends only on a seed and on its arguments. So two renders of the same
// input are equal, and a hash or certificate differs only if its inputs do. A second seed shows what is random.
//
// Pinned passwords are predictable and pinned keys are no keys. Such output is for comparing, and must never be written
// to git or sent to a cluster.
//
// The functions keep no state, so adding a call to a template changes no other field. If two objects would get the same name
// from calls such as randAlpha 5, a counter is added to the seed of each call.
package random
