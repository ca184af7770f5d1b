package settings

import (
	"maps"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Flag is a setting that switches releases on or off. Root is its top-level key: apps, otomi, alerts or dns.
type Flag struct {
	Root string
	Path values.Path // relative to Root
	// Item is the list element or map key at Path that turns the flag on. It is empty for a boolean flag.
	Item string
}

// String returns the flag as it appears in messages: "apps.gitea.enabled" or "msteams in alerts.receivers".
func (f Flag) String() string {
	text := append(values.Path{}.Key(f.Root), f.Path...).String()
	if f.Item != "" {
		return f.Item + " in " + text
	}
	return text
}

func (f Flag) file() string {
	switch f.Root {
	case "otomi":
		return layout.SettingsFile
	case "alerts":
		return layout.AlertsFile
	case "dns":
		return layout.DNSFile
	}
	return layout.AppsFile
}

// Gate is the install condition of a release. The release is installed if any flag is on, or if there are no flags.
type Gate struct {
	ID    app.ID
	Flags []Flag
	// IsUncertain is true if only some versions of the platform read the flags, and the version is not known.
	IsUncertain bool
}

// Always reports whether the release is installed unconditionally.
func (g Gate) Always() bool { return len(g.Flags) == 0 }

// String returns the condition, such as "apps.otel.enabled or apps.loki.enabled", or "no gate" if there are no flags.
func (g Gate) String() string {
	if g.Always() {
		return "no gate"
	}
	return strings.Join(phrase.Strings(g.Flags), " or ")
}

// gateIn finds the gate of a release in a list that is sorted by ID.
func gateIn(list []Gate, id app.ID) (Gate, bool) {
	i, ok := slices.BinarySearchFunc(list, id, func(g Gate, id app.ID) int { return app.Compare(g.ID, id) })
	if !ok {
		return Gate{}, false
	}
	return list[i], true
}

// Gates returns the gates of the releases of all versions that the table knows, sorted by ID. A release whose condition has
// changed gets the one with flags.
func Gates() []Gate { return GatesOf("") }

// GatesOf returns the gates of a version of the platform, such as v6.6.0, sorted by ID. For a version that the table does not know, it
// is like Gates.
func GatesOf(version string) []Gate {
	minor, isKnown := knownMinor(version)
	byID := map[app.ID]Gate{}
	for _, row := range gateTable() {
		if isKnown && !row.holdsFor(minor) {
			continue
		}
		for text := range strings.FieldsSeq(row.releases) {
			id, _ := app.Parse(text) // The table has only valid IDs.
			gate, hasChanged := byID[id]
			if gate.Always() {
				gate = Gate{ID: id, Flags: row.flags}
			}
			gate.IsUncertain = hasChanged
			byID[id] = gate
		}
	}
	return slices.SortedFunc(maps.Values(byID), func(a, b Gate) int { return app.Compare(a.ID, b.ID) })
}

// The minor versions of the platform that the table knows.
const oldestKnown, newestKnown = "6.0", "7.0"

// Lists reports whether a version of the platform has a release, enabled or not. isKnown is false unless the table knows both.
func Lists(version string, id app.ID) (isListed, isKnown bool) {
	_, knowsVersion := knownMinor(version)
	_, knowsRelease := gateIn(Gates(), id)
	if !knowsVersion || !knowsRelease {
		return false, false
	}
	_, isListed = gateIn(GatesOf(version), id)
	return isListed, true
}

// HasDropped reports whether a release has ended with a version of the platform, or before it. For example, Keycloak ends with v7.0.
func HasDropped(version string, id app.ID) bool {
	minor, _ := knownMinor(version)
	hasEnded := false
	for _, row := range gateTable() {
		if minor == nil || !slices.Contains(strings.Fields(row.releases), id.String()) {
			continue
		}
		if !row.hasEndedBy(minor) {
			return false
		}
		hasEnded = true
	}
	return hasEnded
}

// ReleaseOf parses a version of the platform. It reports false for any other revision, such as a branch.
func ReleaseOf(version string) (*semver.Version, bool) {
	release, err := semver.StrictNewVersion(strings.TrimPrefix(argocd.ShortRevision(version), "v"))
	return release, err == nil
}

// knownMinor returns the minor version of a release or a release candidate, and reports whether the table knows it.
// The minor version is nil for any other revision, such as a branch.
func knownMinor(version string) (*semver.Version, bool) {
	release, isRelease := ReleaseOf(version)
	if !isRelease {
		return nil, false
	}
	minor := semver.New(release.Major(), release.Minor(), 0, "", "")
	return minor, !minor.LessThan(semver.MustParse(oldestKnown)) && !minor.GreaterThan(semver.MustParse(newestKnown))
}

// gateRow lists the releases that share one install condition. The rows are transcribed from the "installed" expressions in
// apl-core's helmfile.d. They only explain: helmfile's list and the writes of apl-operator decide.
type gateRow struct {
	flags    []Flag
	releases string // namespace/releaseName, separated by white space
	// since and before limit the row to some minor versions. Either can be "".
	since, before string
}

func (r gateRow) holdsFor(minor *semver.Version) bool {
	hasBegun := r.since == "" || !minor.LessThan(semver.MustParse(r.since))
	return hasBegun && !r.hasEndedBy(minor)
}

func (r gateRow) hasEndedBy(minor *semver.Version) bool {
	return r.before != "" && !minor.LessThan(semver.MustParse(r.before))
}

// appFlag returns the flag apps.NAME.enabled, or apps.NAME.KEYS if keys are given.
func appFlag(name string, keys ...string) Flag {
	path := slices.Concat(values.PathOf(name), values.PathOf(keys...))
	if len(keys) == 0 {
		path = path.Key(enabledKey)
	}
	return Flag{Root: appsKey, Path: path}
}

func gateTable() []gateRow {
	one := func(flag Flag, releases string) gateRow { return gateRow{flags: []Flag{flag}, releases: releases} }
	provider := func(name string) Flag { return Flag{Root: "dns", Path: values.Path{}.Key("provider"), Item: name} }
	const dex = "dex/dex dex/dex-artifacts"
	const keycloak = `keycloak/keycloak keycloak/keycloak-artifacts keycloak/keycloak-otomi-db
		apl-keycloak-operator/apl-keycloak-operator apl-keycloak-operator/apl-keycloak-operator-artifacts`
	return []gateRow{
		{before: "6.5", releases: keycloak + " otomi-operator/otomi-operator"},
		{since: "6.5", before: "7.0", flags: []Flag{appFlag("keycloak")}, releases: keycloak},
		{since: "6.5", before: "7.0", flags: []Flag{appFlag("dex")}, releases: dex},
		{since: "7.0", releases: dex},
		{before: "7.0", flags: []Flag{appFlag("rabbitmq")}, releases: "rabbitmq/rabbitmq"},
		{since: "6.4", flags: []Flag{appFlag("sealed-secrets")}, releases: "apl-secrets/generated-secrets"},
		{since: "6.4", flags: []Flag{appFlag("git-server")}, releases: "git-server/git-server-artifacts"},
		{since: "6.6", flags: []Flag{appFlag("reloader")}, releases: "reloader/reloader"},
		{releases: `apl-operator/apl-network-policies apl-operator/apl-operator
			argocd/argocd argocd/argocd-artifacts argocd/argocd-image-updater
			cert-manager/cert-manager cert-manager/cert-manager-artifacts
			cnpg-system/cloudnative-pg cnpg-system/cloudnative-pg-artifacts cnpg-system/cloudnative-pg-plugin-barman-cloud
			external-secrets/external-secrets external-secrets/external-secrets-artifacts
			istio-system/istio-artifacts istio-system/istio-base istio-system/istiod
			istio-system/kubernetes-gateways istio-system/kubernetes-gateways-artifacts
			istio-system/oauth2-proxy istio-system/oauth2-proxy-artifacts
			monitoring/prometheus-operator otomi/otomi-api otomi/otomi-console sealed-secrets/sealed-secrets`},
		one(appFlag("gitea"), `gitea/gitea gitea/gitea-artifacts gitea/gitea-db-secret-artifacts gitea/gitea-otomi-db gitea/gitea-valkey
			apl-gitea-operator/apl-gitea-operator apl-gitea-operator/apl-gitea-operator-artifacts`),
		one(appFlag("harbor"), `harbor/harbor harbor/harbor-artifacts harbor/harbor-otomi-db
			apl-harbor-operator/apl-harbor-operator apl-harbor-operator/apl-harbor-operator-artifacts`),
		one(appFlag("tekton"), `tekton-pipelines/tekton-pipelines tekton-pipelines/tekton-pipelines-artifacts
			tekton-pipelines/tekton-triggers tekton-dashboard/tekton-dashboard tekton-dashboard/tekton-dashboard-artifacts`),
		one(appFlag("knative"), "knative-operator/knative-operator knative-serving/knative-serving knative-serving/knative-serving-artifacts"),
		{flags: []Flag{appFlag("otel"), appFlag("loki")}, releases: "otel/otel-operator otel/otel-operator-artifacts istio-system/istio-resources-artifacts"},
		one(appFlag("loki"), "monitoring/loki monitoring/loki-artifacts"),
		one(appFlag("kyverno"), "kyverno/kyverno kyverno/kyverno-artifacts"),
		one(appFlag("kubeflow-pipelines"), "kfp/kubeflow-pipelines kfp/kubeflow-pipelines-artifacts"),
		one(appFlag("kserve"), "kserve/kserve"),
		one(appFlag("trivy"), "trivy-operator/trivy-operator"),
		one(appFlag("policy-reporter"), "policy-reporter/policy-reporter"),
		one(appFlag("linode-cfw"), "kube-system/linode-cfw"),
		one(appFlag("metrics-server"), "kube-system/metrics-server"),
		one(appFlag("git-server"), "git-server/git-server"),
		one(appFlag("prometheus"), "monitoring/prometheus-operator-artifacts monitoring/prometheus-blackbox-exporter"),
		one(appFlag("grafana"), "grafana/grafana-dashboards"),
		one(appFlag("istio", "ambient"), "istio-system/istio-cni istio-system/ztunnel"),
		one(appFlag("istio", "egressGateway", enabledKey), "istio-system/istio-egressgateway"),
		one(Flag{Root: "otomi", Path: values.Path{}.Key("hasExternalDNS")}, "external-dns/external-dns external-dns/external-dns-artifacts"),
		one(Flag{Root: "alerts", Path: values.Path{}.Key("receivers"), Item: "msteams"}, "monitoring/prometheus-msteams monitoring/prometheus-msteams-artifacts"),
		one(provider("linode"), "cert-manager/cert-manager-webhook-linode"),
		one(provider("civo"), "cert-manager/cert-manager-webhook-civo"),
	}
}

// flagsOf returns the sorted paths of an app's boolean flags, relative to the app. They are "enabled", the flags used
// in install conditions, and two flags that only the platform's templates read.
func flagsOf(name string) []values.Path {
	out := []values.Path{values.Path{}.Key(enabledKey)}
	add := func(path values.Path) {
		if !slices.ContainsFunc(out, func(p values.Path) bool { return p.Compare(path) == 0 }) {
			out = append(out, path)
		}
	}
	for _, row := range gateTable() {
		for _, f := range row.flags {
			if f.Root == appsKey && f.Path[0].Key == name {
				add(f.Path[1:])
			}
		}
	}
	switch name {
	case "cnpg":
		add(values.Path{}.Key("useBackupPlugin"))
	case "git-server":
		add(values.Path{}.Key("createHttpRoute"))
	}
	slices.SortFunc(out, func(a, b values.Path) int { return a.Compare(b) })
	return out
}
