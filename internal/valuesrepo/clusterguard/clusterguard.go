// Package clusterguard reads and writes the file that ties the managed values to one cluster. The file is in the root app's folder, and
// has the Namespace kube-public with that cluster's uid. The API server of any other cluster refuses it, so after a reinstall the root
// app cannot replace the operator's new values with git's old ones.
package clusterguard

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Namespace is the object whose uid stands for a cluster. Nobody can delete it.
const Namespace = "kube-public"

// The IDs of the rules about the guard.
const (
	RuleMissing = "guard-missing"
	RuleOther   = "other-cluster"
)

// OtherCluster begins each message about a guard that has another uid than the cluster.
const OtherCluster = "git's values belong to another cluster"

// With IgnoreExtraneous, the root app stays Synced once the file is gone.
const template = `# Written by kubectl apl. The managed values belong to the cluster with this uid, and the root app applies nothing on any other.
# After a reinstall, run kubectl apl reconcile --push. It takes the new cluster's values, and then writes the new uid.
apiVersion: v1
kind: Namespace
metadata:
  name: ` + Namespace + `
  uid: %q
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    argocd.argoproj.io/sync-wave: "-1"
`

// Text returns the content of layout.GuardFile for a cluster.
func Text(uid string) []byte { return fmt.Appendf(nil, template, uid) }

// Differ reports whether two uids are known, and are those of different clusters.
func Differ(a, b string) bool { return a != "" && b != "" && a != b }

// UIDOf returns the uid that an object guards, or "" if it is no guard.
func UIDOf(object map[string]any) string {
	isNamespace := object["apiVersion"] == "v1" && object["kind"] == "Namespace"
	if !isNamespace || kubefields.NestedString(object, "metadata", "name") != Namespace {
		return ""
	}
	return kubefields.NestedString(object, "metadata", "uid")
}

// Read returns the uid in layout.GuardFile, with a function such as gitrepo's ReadFile. It is "" if the file is missing or is no guard.
// found reports whether the file exists.
func Read(read func(path string) (data []byte, found bool, err error)) (uid string, found bool, err error) {
	text, found, err := read(layout.GuardFile)
	if err != nil {
		return "", false, fmt.Errorf("read %s: %w", layout.GuardFile, err)
	}
	object, _ := values.DecodeObject(layout.GuardFile, text) // validate reports an invalid file.
	return UIDOf(object), found, nil
}
