// Package overridestate tells the state of each override in a custom file, and makes followed edits again when the platform
// changes their list or text. It reads and writes overrides.yaml, but no files. docs/design/overrides.md has the design.
//
// An edit that has become redundant stays in overrides.yaml, because the platform may take its own change back. If an
// override has always lacked an item that the platform added before the override's first commit, the dates decide. An
// override that was authored before the item was committed has probably been rebased, and gets the item. Any other is in
// conflict.
//
// Before reconcile writes a held value, it checks that the next command will find the same edits and the conflict again. If
// that check fails, the whole key keeps its last value.
package overridestate
