// Package controller keeps git up to date with apl-operator. It runs the workflows reconcile, migrate, schema publish
// and collect in a loop, in its own clone. Git and the cluster are its only state, so it can be killed at any time.
//
// Each step of a round makes at most one commit, and pushes it as a fast-forward. A failed push ends the round, and any
// other error ends only its step. If apl-operator writes during a round, the commit is discarded, so that one pass of the
// operator gives one commit.
//
// The controller remembers each Application as the operator last wrote it, because Argo CD's self-heal can undo the
// operator's change before a round starts. The status ConfigMap has no timestamp, so a round that changes nothing writes
// nothing.
//
// The controller has no git binary, and must not link Kustomize or Jsonnet, so it cannot run a preview. It gives each app to
// package syncrisk separately.
package controller
