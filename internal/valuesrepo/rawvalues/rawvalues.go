// Package rawvalues finds a user's overrides among managed values. The platform merges the _rawValues of
// env/apps/<app>.yaml into the values that it computes. Deleting that file loses the overrides, unless they are first
// copied to the custom file.
package rawvalues

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Rule is the rule of findings about _rawValues.
const Rule = "settings-raw"

// ManagedOnly is the state in a settings plan for a raw value that is in the managed file but not the custom file.
const ManagedOnly = "managed only"

// Target is the release and path into which the platform merges an app's _rawValues. Release is zero if there is none.
type Target struct {
	Release app.ID
	Below   values.Path
}

// exceptions returns the apps whose _rawValues do not go to the release of the same name (apl-core, helmfile.d).
func exceptions() map[string]Target {
	stack := app.ID{Namespace: "monitoring", Release: "prometheus-operator"}
	return map[string]Target{
		"prometheus":   {Release: stack},
		"alertmanager": {stack, values.Path{}.Key("alertmanager")},
		"grafana":      {stack, values.Path{}.Key("grafana")},
		"tekton":       {Release: app.ID{Namespace: "tekton-pipelines", Release: "tekton-pipelines"}},

		"cnpg": {}, "istio": {}, "knative": {}, "otel": {}, "trivy": {},
		"oauth2-proxy-redis": {}, "promtail": {}, "git-server": {},
	}
}

// TargetOf returns the target of an app's _rawValues. It returns false if no release has the app's name.
func TargetOf(name string, releases []app.ID) (Target, bool) {
	if target, ok := exceptions()[name]; ok {
		return target, true
	}
	if i := slices.IndexFunc(releases, func(id app.ID) bool { return id.Release == name }); i >= 0 {
		return Target{Release: releases[i]}, true
	}
	return Target{}, false
}

// Reach reports whether the console has raw values for a release. It has none for a database or an -artifacts release,
// whose templates in helmfile.d read none, nor for the releases that are only a part of an app.
func Reach(id app.ID) bool {
	parts := []string{
		"apl-network-policies", "argocd-image-updater", "cert-manager-webhook-civo", "cert-manager-webhook-linode", "cloudnative-pg",
		"cloudnative-pg-plugin-barman-cloud", "gitea-valkey", "grafana-dashboards", "istio-base", "istio-cni", "istio-egressgateway", "istiod",
		"knative-operator", "knative-serving", "kubernetes-gateways", "otel-operator", "prometheus-blackbox-exporter", "prometheus-msteams",
		"tekton-dashboard", "tekton-triggers", "trivy-operator", "ztunnel",
	}
	if strings.HasSuffix(id.Release, "-otomi-db") || strings.HasSuffix(id.Release, "-artifacts") {
		return false
	}
	target, _ := TargetOf(id.Release, []app.ID{id})
	return target.Release == id && !slices.Contains(parts, id.Release)
}

// Files returns the files of the console's apps that are named after a release, or are a part of it.
func Files(id app.ID) []string {
	files := []string{fileOf(id.Release)}
	for name, target := range exceptions() {
		if target.Release == id {
			files = append(files, fileOf(name))
		}
	}
	slices.Sort(files)
	return files
}

func fileOf(name string) string { return layout.AppsDir + "/" + name + ".yaml" }

// Read returns a release's _rawValues, with their paths in its values. It loads the repo's files with the callback.
func Read(id app.ID, read func(path string) ([]byte, bool, error)) ([]values.Leaf, error) {
	targets := exceptions()
	targets[id.Release], _ = TargetOf(id.Release, []app.ID{id})
	var leaves []values.Leaf
	for _, name := range slices.Sorted(maps.Keys(targets)) {
		if targets[name].Release != id {
			continue
		}
		file := fileOf(name)
		data, _, err := read(file)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", file, err)
		}
		doc, err := values.Parse(file, data)
		if err != nil {
			return nil, err
		}
		spec, _ := doc.Values["spec"].(map[string]any)
		if raw, _ := spec["_rawValues"].(map[string]any); len(raw) > 0 {
			leaves = append(leaves, values.Leaves(raw, targets[name].Below)...)
		}
	}
	return leaves, nil
}

// Raw is a raw value of the console, with the file that has it.
type Raw struct {
	values.Leaf
	File string
}

// InManaged returns the raw values that a release's managed values have. The platform's own values at their keys are not
// known. It skips a file that is missing or cannot be read.
func InManaged(id app.ID, managed map[string]any, read func(file string) ([]byte, error)) (found []Raw) {
	for _, file := range Files(id) {
		leaves, _ := Read(id, func(path string) ([]byte, bool, error) { // validate reports the error.
			if path != file {
				return nil, false, nil
			}
			text, err := read(path)
			return text, err == nil, err
		})
		for _, leaf := range leaves {
			if Has(managed, leaf) {
				found = append(found, Raw{Leaf: leaf, File: file})
			}
		}
	}
	return found
}

// FileOf returns the file of the raw value at a key, or "".
func FileOf(raw []Raw, key values.Path) string {
	for _, one := range raw {
		if slices.Equal(one.Path, key) {
			return one.File
		}
	}
	return ""
}

// Has reports whether a tree has a leaf's value at its path.
func Has(tree map[string]any, leaf values.Leaf) bool {
	value, found := values.Lookup(tree, leaf.Path)
	return found && values.Equal(value, leaf.Value)
}

// Without returns the managed values minus the raw values that are also in the live Application. As a result,
// values.Split treats those raw values as custom.
func Without(managed *values.Document, raw []values.Leaf, live map[string]any) *values.Document {
	if len(raw) == 0 {
		return managed
	}
	out := *managed
	out.Values = argocd.Copy(managed.Values)
	for _, leaf := range raw {
		if Has(live, leaf) && Has(out.Values, leaf) {
			last := len(leaf.Path) - 1
			parent, _ := values.Lookup(out.Values, leaf.Path[:last])
			delete(parent.(map[string]any), leaf.Path[last].Key)
		}
	}
	return &out
}
