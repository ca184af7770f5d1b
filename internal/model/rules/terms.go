package rules

import (
	"regexp"
	"strings"
)

// Term explains a word of the reports. `make generate` writes the same text into the manual.
type Term struct {
	// Name can hold several words of one meaning, separated by commas.
	Name string
	// Meaning is Markdown, whose links start from the page that has the table.
	Meaning string
	// Answer says what to do about a state.
	Answer string
}

// IDs returns the words of the name as one types them, in lower case and with a dash for a space.
func (t Term) IDs() (ids []string) {
	for word := range strings.SplitSeq(t.Name, ", ") {
		ids = append(ids, strings.ToLower(strings.ReplaceAll(word, " ", "-")))
	}
	return ids
}

var link = regexp.MustCompile(`\[([^]]*)\]\([^)]*\)`)

// Plain returns Markdown without its links.
func Plain(markdown string) string { return link.ReplaceAllString(markdown, "$1") }

// Terms returns the words of this project, for docs/README.md.
func Terms() []Term {
	return []Term{
		{Name: "app", Meaning: "what one Argo CD Application deploys. On App Platform, an app is a Helm release named `namespace/releaseName`. Commands also accept [shorter names](reference/names.md#names-of-apps)"},
		{Name: "values repo", Meaning: "the git repository of App Platform, which has `env/` at its root"},
		{Name: "managed", Meaning: "the Helm values that App Platform computes for an app, stored in `values.managed.yaml`"},
		{Name: "custom, override", Meaning: "the values that you set. They take precedence over the chart's defaults and over [managed values](concepts.md#managed-and-custom-values). On App Platform, they are stored in `values.custom.yaml`"},
		{Name: "inline", Meaning: "Helm values that are written in the Application itself instead of in a values file. App Platform apps have inline values until you move them to git"},
		{Name: "follow", Meaning: "an override of a list or a multi-line string follows the platform if your edits are [reapplied](guide/override.md#follow-the-platform) each time App Platform changes that value"},
		{Name: "held", Meaning: "an App Platform app whose update failed a check. A held app [keeps its old chart and values](guide/controller.md#held-apps)"},
		{Name: "paused", Meaning: "an app that Argo CD [does not sync for a few minutes](guide/upgrade.md#paused-apps) during a platform upgrade, until the app has its new chart. apl-operator is called paused while it is scaled to 0"},
		{Name: "suspended", Meaning: "stopped by you until you resume it. Argo CD does not sync a [suspended app](guide/suspend.md), and a [suspended controller](guide/controller.md#suspend) does not commit"},
		{Name: "preview", Meaning: "a report of what a change would do to the Kubernetes objects. The plugin [renders the apps](guide/review.md) before and after the change, and compares the results"},
		{Name: "recording", Meaning: "a folder of cluster data saved by `kubectl apl record`, which lets you [plan or preview without a cluster](reference/apps.md#recordings)"},
		{Name: "stage", Meaning: "[how far an app's move to git has progressed](guide/status.md). The first stage is `inline`. The last stage is `handed off`, in which only git defines the app"},
		{Name: "drift", Meaning: "the number of values that differ between your clone and the cluster"},
		{Name: "root app", Meaning: "the Application that syncs the Application files of App Platform. The default is `gitops-ns-argocd`, and `--root-app` selects another"},
		{Name: "artifacts", Meaning: "the plain Kubernetes resources that App Platform installs with an `<app>-artifacts` Helm release"},
		{Name: "handoff", Meaning: "an optional command that patches one field so that [only git manages a component](guide/bootstrap.md#hand-off-a-component)"},
		{Name: "handover", Meaning: "the optional step `migrate --artifacts`, which [makes Argo CD sync the artifacts from git](guide/artifacts.md#hand-them-over)"},
		{Name: "operator", Meaning: "apl-operator, the App Platform component that creates and updates the platform's Applications"},
		{Name: "round", Meaning: "one reconciliation by apl-operator or apl-controller. apl-operator reconciles about every five minutes"},
		{Name: "console", Meaning: "the web interface of App Platform"},
		{Name: "raw values", Meaning: "the Helm values that you enter in the web console of App Platform, stored as `_rawValues`"},
		{Name: "apl-core", Meaning: "the source repository of App Platform, which contains its charts"},
		{Name: "finding", Meaning: "an error, a warning or a note that a [rule](rules/README.md) reports"},
		{Name: "base", Meaning: "the git revision that a preview compares your working tree with, as in `diff --base main`. This is not the same as a Kustomize base"},
		{Name: "side", Meaning: "one of the two versions that a preview compares: the base revision or your working tree"},
		{Name: "owner", Meaning: "the parent Application or the ApplicationSet that creates an Application"},
		{Name: "root", Meaning: "a top-level Application, which no other known app creates"},
		{Name: "assumed", Meaning: "guessed by a preview because the information is not in git. For example, an [assumed app](reference/apps.md#assumed-apps) is a chart or overlay that has no Application in git"},
		{Name: "known app", Meaning: "an app whose Application is in git, is generated from git, or is passed with `-f`"},
		{Name: "own file", Meaning: "outside App Platform, a file that [only one app uses](reference/files.md#the-rule). Edits of the app are written to such a file"},
	}
}

// States returns the states of an override, for docs/reference/values.md.
func States() []Term {
	return []Term{
		{Name: "ok", Meaning: "the override is in effect"},
		{Name: "following", Meaning: "you edited a list or a multi-line string, and your edits are reapplied each time the platform changes that value"},
		{"stale", "the value that you override has changed since you last wrote or confirmed the override. A stale list or multi-line string gets a warning, and any other stale value gets a note", "`--follow`, `--keep` or `--unset`"},
		{"conflict", "the platform has changed its value, and your edit cannot be applied to the new value, for example because the item that you edited was removed", "[`--follow`, `--keep` or another edit](../guide/override.md#resolve-a-conflict)"},
		{"dead", "the chart does not read the key", "`--rename OLD=NEW` or `--unset`"},
		{"idle", "the chart reads the key, but the value has no effect on any rendered object, for example because the feature is disabled", "enable the feature with the key shown in the report, or use `--unset`"},
		{"redundant", "the app has the same value without the override", "`--unset` or `--keep`"},
		{"reverted", "apl-operator [reverts the override](../rules/override-reverted.md) each time it applies the platform's settings", "change the platform's setting instead, and remove the override with `--unset`"},
		{"invalid", "the override prevents the app from syncing", "`--set` or `--unset`"},
		{"unknown", "the state cannot be determined, because the chart or the git history is not available", "`--fetch`, or `git fetch --unshallow`"},
	}
}
