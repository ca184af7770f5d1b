package migrate

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Verify is a method of checking that a migration does not change an app.
type Verify string

// The verification methods.
const (
	// VerifyValues compares the values that the chart's templates get (see docs/design/values.md). It renders the chart
	// only for an app with an integer parameter.
	VerifyValues Verify = "values"
	// VerifyManifests renders the chart with the live and with the new values, and compares the objects.
	VerifyManifests Verify = "manifests"
	// VerifyNone skips the verification.
	VerifyNone Verify = "none"
)

// Result is the outcome of a Proof.
type Result string

// The results of a Proof. Unproven means that the comparison was skipped or failed.
const (
	Equal    Result = "equal"
	Differs  Result = "differs"
	Unproven Result = "unproven"
)

// Proof is the result of comparing an app before and after the move to git.
type Proof struct {
	// Result is the outcome of the comparison.
	Result Result `json:"result"`
	// Reason explains the result.
	Reason string `json:"reason"`
	// Objects is the number of objects that the app renders with its live values. It is omitted if nothing was rendered.
	Objects int `json:"objects,omitempty"`
	// Hooks is the number of rendered objects that Argo CD applies as hooks.
	Hooks int `json:"hooks,omitempty"`
	// Differences lists the differences in the app's values or rendered objects.
	Differences []ProofDifference `json:"differences,omitempty"`
	// Random lists the fields that were not compared, because they differ each time the chart is rendered.
	Random []string `json:"random,omitempty"`
	// Left describes what else was not compared, such as the number of `helm test` hooks.
	Left string `json:"left,omitempty"`

	breaking  []string          // CRD changes that break existing objects
	immutable []string          // changed immutable fields, each with its object
	unchecked []finding.Finding // warnings about schemas that could not be applied
}

// ProofDifference is one difference between an app before and after the move to git.
type ProofDifference struct {
	// Object is the object that differs. It is omitted if values were compared.
	Object string `json:"object,omitempty"`
	// Source is the template that renders the object. It is omitted if values were compared.
	Source string `json:"source,omitempty"`
	// Change is `added`, `removed` or `changed`.
	Change string `json:"change"`
	// Path is the path of the field, or the key of the value.
	Path string `json:"path,omitempty"`
	// Before is the old value as shortened JSON text, or `***` for a possible secret. It is omitted for an added value.
	Before string `json:"before,omitempty"`
	// After is the new value as shortened JSON text, or `***` for a possible secret. It is omitted for a removed value.
	After string `json:"after,omitempty"`
}

// Capabilities describes the Kubernetes cluster that charts are rendered for.
type Capabilities struct {
	// KubeVersion is the version of Kubernetes.
	KubeVersion string `json:"kubeVersion"`
	// APIVersions lists the API versions that were added to Helm's built-in API versions.
	APIVersions []string `json:"apiVersions,omitempty"`
	// Source says whether these settings came from flags, from the cluster or from a recording.
	Source string `json:"source"`
}

// ProofInfo has the settings and the totals of the verification, which compares each app before and after the move to git.
type ProofInfo struct {
	// Mode says what was compared. `values` compares the values that the chart's templates receive, `manifests` compares the
	// rendered objects, and `none` skips the verification.
	Mode Verify `json:"mode"`
	// Helm is the version of Helm that the verification used.
	Helm string `json:"helm"`
	// ArgoCD is the version of Argo CD in the cluster, if it is known.
	ArgoCD string `json:"argoCD,omitempty"`
	// ArgoCDHelm is the version of Helm that the cluster's Argo CD includes, if it is known.
	ArgoCDHelm string `json:"argoCDHelm,omitempty"`
	// Kubernetes describes the cluster that the charts were rendered for. It is present if `mode` is `manifests`.
	Kubernetes *Capabilities `json:"kubernetes,omitempty"`
	// Equal is the number of apps whose `proof.result` is `equal`.
	Equal int `json:"equal"`
	// Differs is the number of apps whose `proof.result` is `differs`.
	Differs int `json:"differs"`
	// Unproven is the number of apps whose `proof.result` is `unproven`.
	Unproven int `json:"unproven"`
}

const (
	ruleProofDiffers = "proof-differs"
	ruleProofMissing = "proof-missing"
	ruleCRD          = "crd-breaking"
	ruleImmutable    = "object-immutable"
	ruleHelmNulls    = "helm-nulls"
)

func (p *planner) setProofInfo(plan *Plan) {
	plan.Proof = ProofInfo{
		Mode: p.options.Verify, Helm: p.helm.Version(),
		ArgoCD: p.in.ArgoCD, ArgoCDHelm: argocd.BundledHelm(p.in.ArgoCD),
	}
	if p.options.Verify == VerifyManifests {
		plan.Proof.Kubernetes = p.in.Capabilities
	}
}

// warnOfHelm warns if Argo CD's Helm treats nulls differently from the Helm that verified the apps. The warning lists
// the apps that this can affect.
func (p *planner) warnOfHelm(plan *Plan, decisions []*decision) {
	bundled := plan.Proof.ArgoCDHelm
	difference, affectsChartDefaults := chart.NullsOf(bundled)
	bundledIs4 := strings.HasPrefix(bundled, "v4.")
	treatsNullsAlike := difference == ""
	if p.helm.Is4() {
		treatsNullsAlike = bundledIs4
	}
	if bundled == "" || treatsNullsAlike {
		return
	}
	next := "render these apps with that Helm version and compare"
	switch {
	case bundledIs4:
		next = "pass --helm=4"
	case p.helm.Is4():
		difference = "keeps a null in chart defaults instead of dropping it"
		affectsChartDefaults = true
		next = "pass --helm=3"
	}
	var apps []string
	for _, d := range decisions {
		isProven := d.Proof != nil && d.custom != nil
		// A proof by values holds in any Helm version, unless the app gains keys.
		dependsOnHelm := len(d.Introduced) > 0 || p.options.Verify == VerifyManifests
		if !isProven || !dependsOnHelm {
			continue
		}
		if affectsChartDefaults || d.hasNull() {
			apps = append(apps, d.id.String())
		}
	}
	if len(apps) == 0 {
		return
	}
	slices.Sort(apps)
	plan.Findings = append(plan.Findings, finding.Finding{Rule: ruleHelmNulls, Severity: finding.Warning,
		Message: fmt.Sprintf("Argo CD %s uses Helm %s, but this proof used %s. Helm %s %s. This can affect %s",
			p.in.ArgoCD, bundled, p.helm.Version(), bundled, difference, phrase.List(apps, 10)),
		Next: finding.Prose(next)})
}

// hasNull reports whether the app's live, managed or custom values contain a null.
func (d *decision) hasNull() bool {
	for _, tree := range []map[string]any{d.live.Values, d.managed.Values, d.custom} {
		for _, leaf := range values.Leaves(tree, nil) {
			if leaf.Value == nil {
				return true
			}
		}
	}
	return false
}

// prove sets the Proof of each app for which needsProof is true. It renders the apps in parallel, because rendering is
// slow.
func (p *planner) prove(ctx context.Context, decisions []*decision) error {
	var toRender []*decision
	for _, d := range decisions {
		if !p.needsProof(d) {
			continue
		}
		if p.options.Verify == VerifyManifests {
			toRender = append(toRender, d)
		} else {
			d.Proof = d.proofByValues()
		}
	}
	var group concurrent.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, d := range toRender {
		if ctx.Err() != nil {
			break
		}
		group.Go(func() error {
			d.Proof = d.proofByManifests(ctx)
			return nil
		})
		p.progress("proving", i+1, len(toRender))
	}
	_ = group.Wait()
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("prove: %w", err)
	}
	for _, d := range toRender {
		d.checkProof()
	}
	return nil
}

// needsProof reports whether to verify an app. Blocked apps are usually skipped.
func (p *planner) needsProof(d *decision) bool {
	if d.custom == nil { // No value files were planned for the app.
		return false
	}
	// If an existing custom file conflicts with the planned one, a render shows what the existing file changes.
	hasConflictingFile := d.kept != nil
	rendersConflict := hasConflictingFile && p.options.Verify == VerifyManifests
	return !d.blocked() || rendersConflict
}

// proofByValues tells whether migrating changes the app, by comparing values instead of rendered manifests.
func (d *decision) proofByValues() *Proof {
	switch {
	case d.options.Verify == VerifyNone:
		return &Proof{Result: Unproven, Reason: "skipped (--verify=none)"}
	case len(d.restored) > 0:
		return &Proof{Result: Differs, Reason: "the restored overrides change the values", Differences: slices.Concat(d.restored, d.introducedDifferences())}
	case len(d.Introduced) == 0: // The managed values add no key to the live values.
		return &Proof{Result: Equal, Reason: "managed and custom values merge to exactly the live values"}
	case d.allPinned(): // --exact has cancelled the effect of each added key.
		return &Proof{Result: Equal, Reason: "templates of chart " + d.loaded.Name() + " get the same values"}
	}
	return &Proof{Result: Differs, Reason: "the accepted keys change the values", Differences: d.introducedDifferences()}
}

func (d *decision) introducedDifferences() []ProofDifference {
	var differences []ProofDifference
	for _, i := range d.Introduced {
		differences = append(differences, ProofDifference{Change: string(manifest.Added), Path: i.Path, After: i.Value})
	}
	return differences
}

// allPinned reports whether --exact has cancelled the effect of every introduced key.
func (d *decision) allPinned() bool {
	return d.options.Exact && !slices.ContainsFunc(d.Introduced, func(i Introduced) bool { return i.Effect != Pinned })
}

// checkProof adds the findings of d.Proof to the app. It blocks the app if the app could not be verified, if a CRD
// change is breaking, or if the app would change in a way that the user has not accepted.
func (d *decision) checkProof() {
	if d.blocked() {
		return
	}
	for _, f := range d.Proof.unchecked {
		d.add(f)
	}
	accepted := slices.ContainsFunc(d.Introduced, func(i Introduced) bool { return i.Effect == Accepted })
	cause := "the accepted keys"
	if len(d.restored) > 0 {
		accepted = true
		cause = "the restored overrides"
	}
	if len(d.Proof.breaking) > 0 {
		d.block(ruleCRD, "breaking CRD change: "+strings.Join(d.Proof.breaking, "; "),
			"migrate the stored resources first, or do not accept the change")
	}
	switch {
	case d.Proof.Result == Unproven:
		d.block(ruleProofMissing, "cannot verify: "+d.Proof.Reason,
			"fix the cause, or compare only values with --verify=values")
	case d.Proof.Result == Differs && !accepted:
		next := "review the differences, then fix the custom file or the chart"
		if d.options.Exact && !d.allPinned() {
			next = "--exact cannot undo the introduced keys; accept them with --accept-introduced=" + d.id.String()
		}
		d.block(ruleProofDiffers, "the app would change: "+d.Proof.Reason, finding.Prose(next))
	case d.Proof.Result == Differs:
		d.add(finding.Finding{Rule: ruleProofDiffers, Severity: finding.Warning,
			Message: cause + " change the app: " + d.Proof.Reason})
		if fields := d.Proof.immutable; len(fields) > 0 {
			d.add(finding.Finding{Rule: ruleImmutable, Severity: finding.Warning,
				Message: "sync would fail on immutable fields: " + strings.Join(fields, "; "),
				Next:    "pin them with --exact, or replace the resources after the push, which stops their pods; " + dryrun.MindData})
		}
	}
	if d.blocked() {
		d.changes, d.Files = nil, []File{}
	}
	slices.SortFunc(d.Findings, finding.Compare)
}

// ErrNoKubernetes is returned by New if Options.Verify is VerifyManifests and Input.Capabilities is nil.
var ErrNoKubernetes = errors.New("--verify=manifests needs a cluster, or --kube-version (and --api-versions)")
