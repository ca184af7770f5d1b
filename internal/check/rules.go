package check

import (
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The rules about values.
const (
	// RuleParse reports a value file that Helm cannot parse, or misreads.
	RuleParse = "values-parse"
	// RuleSecret reports a plaintext secret in a value file.
	RuleSecret = "values-secret"
	// RuleEdited reports a managed file that was edited by hand or copied.
	RuleEdited = "managed-edited"
	// RuleSchema reports coalesced values that violate the chart's schema.
	RuleSchema = "values-schema"
	// RuleSchemaUnusable reports a schema that cannot be compiled or evaluated.
	RuleSchemaUnusable = "schema-unusable"
	// RuleSchemaUnchecked reports that part of a schema was skipped.
	RuleSchemaUnchecked = "schema-unchecked"
	// RuleSchemaMissing reports a chart without a schema.
	RuleSchemaMissing = "schema-missing"
	// RuleChart reports a chart that is not available.
	RuleChart = "chart-missing"
	// ruleDependencies reports dependencies that Argo CD cannot build, or resolves at random.
	ruleDependencies = "chart-dependencies"
	// RuleUnknownKey reports a custom key that the chart does not define. It requires Options.StrictKeys.
	RuleUnknownKey = "unknown-key"
	// ruleRender reports a chart that fails with the app's values. It requires Options.Render.
	ruleRender = "values-render"
	// ruleType reports a custom value whose type differs from the chart's default.
	ruleType = "values-type"
	// RuleException reports an unused exception in .apl.yaml.
	RuleException = scan.RuleUnused
	// RuleShadowed reports a custom value that overrides or repeats a managed value.
	RuleShadowed = "shadowed-managed"
)

// The rules about Applications.
const (
	// RuleShape reports an Application that does not match the layout.
	RuleShape = "application-shape"
	// RuleOrder reports valueFiles that are not exactly the managed file, then the custom file.
	RuleOrder = "value-files-order"
	// RuleInline reports an Application with inline values.
	RuleInline = "inline-values"
	// RuleFileMissing reports a listed value file that does not exist.
	RuleFileMissing = "value-file-missing"
	// RuleOrphanApplication reports an Application whose app is disabled or not in the release registry.
	RuleOrphanApplication = "orphan-application"
	// RuleOrphanValues reports value files that no Application reads.
	RuleOrphanValues = "orphan-values"
	// RuleOwnedTwice reports two Applications that manage the same resources.
	RuleOwnedTwice = "path-owned-twice"
)

// The rules about other files.
const (
	// RuleManifest reports an invalid manifest, which stops Argo CD from syncing its folder.
	RuleManifest = "manifest-parse"
	// ruleInvalid reports an object that the API server would reject.
	ruleInvalid = "manifest-invalid"
	// ruleUnknownField reports a field of a custom resource that its CRD lacks.
	ruleUnknownField = "manifest-unknown-field"
	// ruleInstance reports an ApplicationInstance or Operation that apl-webhook would reject.
	ruleInstance = "instance-invalid"
	// RulePath reports an object in the wrong file.
	RulePath = "artifact-path"
	// RuleArtifactSecret reports a plaintext secret in a manifest.
	RuleArtifactSecret = "artifact-secret"
	// RuleDuplicate reports an object that is defined twice.
	RuleDuplicate = "duplicate-object"
	// RuleCase reports paths that differ only in case, or are invalid on Windows.
	RuleCase = "file-name-case"
	// RuleStray reports an unused file or a link.
	RuleStray = "stray-file"
	// RuleApps reports an invalid env/settings/apps.yaml.
	RuleApps = "apps-yaml"
	// RuleSettings reports a settings file with invalid YAML.
	RuleSettings = "settings-parse"
	// RuleSettingsSecret reports a plaintext secret in a settings file.
	RuleSettingsSecret = "settings-secret"
	// RuleLeftover reports that env/apps still exists in addition to apps.yaml.
	RuleLeftover = "leftover-env-apps"
)

// Rules returns all rules, sorted by id. Each has the highest severity that it reports by default.
func Rules() []finding.Rule {
	const e, w, i = finding.Error, finding.Warning, finding.Info
	return []finding.Rule{
		{ID: RuleShape, Severity: e, Summary: "an Application does not match the layout"},
		{ID: RuleApps, Severity: e, Summary: "env/settings/apps.yaml is invalid"},
		{ID: RulePath, Severity: e, Summary: "a resource is in the wrong file"},
		{ID: RuleArtifactSecret, Severity: e, Summary: "a manifest contains a plaintext secret"},
		{ID: RuleChart, Severity: e, Summary: "the chart is not available, so values are not validated"},
		{ID: ruleDependencies, Severity: e, Summary: "Argo CD cannot build the chart's dependencies, or picks them at random"},
		{ID: cause.RuleChart, Severity: i, Summary: "a rendered object has a problem also without the custom values"},
		{ID: overridestate.RuleStale, Severity: w, Summary: "a value changed, but an override still replaces it"},
		{ID: overridestate.RuleDead, Severity: w, Summary: "the chart does not read an override"},
		{ID: RuleDuplicate, Severity: e, Summary: "a resource is defined twice"},
		{ID: RuleException, Severity: w, Summary: "an exception in .apl.yaml is unused"},
		{ID: RuleCase, Severity: e, Summary: "two paths differ only in case"},
		{ID: helmtemplate.RuleHelmVersions, Severity: w, Summary: "an object differs between Helm 3 and Helm 4"},
		{ID: RuleInline, Severity: e, Summary: "an Application has inline values"},
		{ID: ruleInstance, Severity: e, Summary: "an ApplicationInstance or Operation would be refused"},
		{ID: RuleLeftover, Severity: w, Summary: "env/apps still exists next to env/settings/apps.yaml"},
		{ID: RuleEdited, Severity: e, Summary: "a managed file was edited by hand"},
		{ID: ruleInvalid, Severity: e, Summary: "the API server would reject a resource"},
		{ID: RuleManifest, Severity: e, Summary: "an invalid manifest stops Argo CD from syncing its folder"},
		{ID: ruleUnknownField, Severity: i, Summary: "a custom resource has a field that is not in its CRD"},
		{ID: dryrun.RuleSuspect, Severity: w, Summary: "an object may not be applied as written"},
		{ID: RuleOrphanApplication, Severity: w, Summary: "an Application's app is not installed by the platform"},
		{ID: RuleOrphanValues, Severity: w, Summary: "no Application reads these values"},
		{ID: overridestate.RuleConflict, Severity: w, Summary: "your edit conflicts with a change by the platform"},
		{ID: overridestate.RuleIdle, Severity: i, Summary: "an override has no effect on any object"},
		{ID: overridestate.RuleRedundant, Severity: i, Summary: "an override repeats the chart's default"},
		{ID: overridestate.RuleReverted, Severity: w, Summary: "apl-operator keeps reverting an override"},
		{ID: overridestate.RuleUnknown, Severity: w, Summary: "the state of an override needs the git history"},
		{ID: overridestate.RuleParse, Severity: e, Summary: "overrides.yaml is invalid"},
		{ID: RuleOwnedTwice, Severity: e, Summary: "two Applications manage the same resources"},
		{ID: cause.RuleRestoreFixed, Severity: w, Summary: "a reinstall restores a database before the override of its size applies"},
		{ID: RuleSchemaMissing, Severity: i, Summary: "the chart has no schema"},
		{ID: RuleSchemaUnchecked, Severity: w, Summary: "part of the chart's schema was skipped"},
		{ID: RuleSchemaUnusable, Severity: e, Summary: "the chart's schema cannot be used"},
		{ID: RuleSettings, Severity: e, Summary: "a settings file has invalid YAML or a duplicate key"},
		{ID: RuleSettingsSecret, Severity: e, Summary: "a settings file contains a plaintext secret"},
		{ID: RuleShadowed, Severity: i, Summary: "a custom value overrides a managed value"},
		{ID: RuleStray, Severity: e, Summary: "a file is unused"},
		{ID: RuleUnknownKey, Severity: w, Summary: "a key is unknown to the chart"},
		{ID: RuleFileMissing, Severity: e, Summary: "an Application lists a values file that does not exist"},
		{ID: RuleOrder, Severity: e, Summary: "valueFiles is not exactly the managed file, then the custom file"},
		{ID: cause.RuleDropped, Severity: w, Summary: "a custom value renders a field that the API server does not know"},
		{ID: RuleParse, Severity: e, Summary: "Helm cannot parse a values file, or misreads it"},
		{ID: cause.RuleRefused, Severity: e, Summary: "the API server would refuse an object with your value"},
		{ID: ruleRender, Severity: e, Summary: "the chart does not render with the values"},
		{ID: RuleSchema, Severity: e, Summary: "the values do not match the chart's schema"},
		{ID: RuleSecret, Severity: e, Summary: "a values file contains a plaintext secret"},
		{ID: ruleType, Severity: i, Summary: "a custom value has another type than the chart's default"},
	}
}
