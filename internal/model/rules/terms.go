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
		{Name: "app", Meaning: "a Helm release of the platform, named `namespace/releaseName` or [by a shorter name](reference/values.md#names-of-apps)"},
		{Name: "values repo", Meaning: "the platform's git repository, with `env/` at its root"},
		{Name: "managed", Meaning: "the values that the platform computes"},
		{Name: "custom, override", Meaning: "the values that you set; they win over managed ones"},
		{Name: "inline", Meaning: "values that are in an Application's `spec.source`, as before the move to git"},
		{Name: "follow", Meaning: "your edit of a list or a multi-line string is [made again](guide/override.md#follow-the-platform) whenever the platform changes that value"},
		{Name: "held", Meaning: "an app whose update fails a check; it [keeps its old chart and values](guide/controller.md#held-apps)"},
		{Name: "paused", Meaning: "an app that Argo CD [skips for some minutes](guide/upgrade.md#paused-apps) of an upgrade, until it has its new chart; also the operator while it is scaled to 0"},
		{Name: "suspended", Meaning: "stopped by you, until you resume it: Argo CD does not sync [the app](guide/operate.md#suspend-an-app-for-maintenance), or [the controller](guide/controller.md#suspend) commits nothing"},
		{Name: "preview", Meaning: "what a change would do to the objects, [found by rendering](guide/review.md) them before and after"},
		{Name: "recording", Meaning: "a folder with [what a plan or a preview needs](guide/move.md#plan-offline) of a cluster"},
		{Name: "stage", Meaning: "[how far the move of an app has come](guide/status.md), from `inline` to `handed off`, when git alone defines it"},
		{Name: "drift", Meaning: "the number of values that differ between your clone and the cluster"},
		{Name: "root app", Meaning: "the Application that syncs the Application files: `gitops-ns-argocd`, or `--root-app`"},
		{Name: "artifacts", Meaning: "plain resources that an `<app>-artifacts` release installs"},
		{Name: "handoff", Meaning: "the optional command that [gives git a component](guide/bootstrap.md#hand-off-a-component), by patching one field"},
		{Name: "handover", Meaning: "`migrate --artifacts`, an optional step that [makes Argo CD sync the artifacts from git](guide/artifacts.md#hand-them-over)"},
		{Name: "operator", Meaning: "apl-operator, which writes the platform's Applications"},
		{Name: "round", Meaning: "one pass of the operator or the controller; the operator makes one about every five minutes"},
		{Name: "console", Meaning: "the platform's web interface"},
		{Name: "raw values", Meaning: "the overrides that are typed into the console"},
		{Name: "apl-core", Meaning: "the platform's source repository, with its charts"},
		{Name: "finding", Meaning: "an error, a warning or a note that a [rule](rules/README.md) reports"},
		{Name: "base", Meaning: "the git revision that a preview compares the work tree with; Kustomize has its own meaning of the word"},
		{Name: "side", Meaning: "the base or the work tree of a preview"},
		{Name: "owner", Meaning: "the Application or ApplicationSet that applies or generates another one"},
		{Name: "root", Meaning: "an Application that no known app owns"},
		{Name: "assumed", Meaning: "taken for granted by a preview because git does not show it, such as the Application of a folder"},
		{Name: "known app", Meaning: "an app whose Application is in git, is generated from git, or is passed with `-f`"},
		{Name: "own file", Meaning: "outside a values repo, a file that [belongs to one app alone](reference/own-repository.md#own-files), and so takes its edits"},
	}
}

// States returns the states of an override, for docs/reference/values.md.
func States() []Term {
	return []Term{
		{Name: "ok", Meaning: "the override applies"},
		{Name: "following", Meaning: "you edited a list or a multi-line string, and each new version from the platform gets the same edits"},
		{"stale", "the platform has changed its value since you last wrote or confirmed the override. A stale list or multi-line string gets a warning, and any other stale value gets a note", "`--follow`, `--keep` or `--unset`"},
		{"conflict", "the platform has changed its value, and your edit does not apply to the new value, for example because the item that you edited is gone", "[`--follow`, `--keep` or another edit](../guide/override.md#answer-a-conflict)"},
		{"dead", "the chart does not read the key", "`--rename OLD=NEW` or `--unset`"},
		{"idle", "the chart reads the key, but its value changes no rendered object, for example because its feature is off", "turn the feature on with the key that the report names, or `--unset`"},
		{"redundant", "the app has the same value without the override", "`--unset` or `--keep`"},
		{"reverted", "apl-operator [undoes the override](../rules/override-reverted.md) each time it applies the platform's settings", "use the platform's setting, and `--unset`"},
		{"invalid", "the override keeps the app from syncing", "`--set` or `--unset`"},
		{"unknown", "the chart or the git history is missing", "`--fetch`, or `git fetch --unshallow`"},
	}
}
