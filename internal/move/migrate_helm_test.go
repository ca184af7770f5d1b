package move_test

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestMigrateRecordsHelm(t *testing.T) {
	const own = "# Ours.\nexclude: [] # none yet\n"
	p := newPlatform(t)
	moved := p.git("clone", "rev-parse", "HEAD")
	for name, tc := range map[string]struct {
		reason            string
		argoCD, inGit     string // the version of the cluster, and of the platform's chart if that is not 3.4
		helm              helmversion.Major
		committed, edited string // .apl.yaml in HEAD, and in the work tree if it differs
		ignored, isMoved  bool
		request           move.MigrateRequest
		want              string // .apl.yaml in HEAD afterwards
		severity          finding.Severity
	}{
		"InGit":      {reason: "the platform's chart tells the version", argoCD: "v3.6.3", inGit: "v3.6.3"},
		"NotInGit":   {reason: "without a version, other commands use Helm 4", argoCD: "v3.2.11", inGit: "latest", severity: finding.Warning},
		"NoFile":     {reason: "later edits need the version", argoCD: "v3.5.1", want: "helm: 4\n", severity: finding.Info},
		"OwnFile":    {reason: "the other bytes stay", argoCD: "v3.5.1", committed: own, want: own + "helm: 4\n", severity: finding.Info},
		"Comments":   {reason: "a file can have no key", argoCD: "v3.5.1", committed: "# Ours.\n", want: "# Ours.\nhelm: 4\n", severity: finding.Info},
		"Flag":       {reason: "the flag stands for an unknown cluster", helm: helmversion.V4, want: "helm: 4\n", severity: finding.Info},
		"Helm3":      {reason: "the setting would hide an upgrade of Argo CD", argoCD: "v3.2.11"},
		"Trial":      {reason: "the cluster wins over the flag", argoCD: "v3.2.11", helm: helmversion.V4},
		"Recorded":   {reason: "the file is right", argoCD: "v3.5.1", committed: "helm: 4\n", want: "helm: 4\n"},
		"Other":      {reason: "a value is never replaced", argoCD: "v3.5.1", committed: "helm: 3\n", want: "helm: 3\n", severity: finding.Warning},
		"Auto":       {reason: "auto follows the chart without a cluster", argoCD: "v3.5.1", committed: "helm: auto\n", want: "helm: auto\n", severity: finding.Warning},
		"Follows":    {reason: "the version of Argo CD gives the Helm", argoCD: "v3.5.1", committed: "argocd: 3.5.1\n", want: "argocd: 3.5.1\n"},
		"TooEarly":   {reason: "the file can be ahead too", argoCD: "v3.2.11", committed: "helm: 4\n", want: "helm: 4\n", severity: finding.Warning},
		"Dirty":      {reason: "a draft is not committed", argoCD: "v3.5.1", committed: own, edited: own + "# Draft.\n", want: own, severity: finding.Warning},
		"Resumed":    {reason: "an earlier run wrote the line", argoCD: "v3.5.1", committed: own, edited: own + "helm: 4\n", want: own + "helm: 4\n", severity: finding.Info},
		"Ignored":    {reason: "the setting stops no move", argoCD: "v3.5.1", ignored: true, severity: finding.Warning},
		"Repeated":   {reason: "a run that moves nothing commits nothing", argoCD: "v3.5.1", isMoved: true, severity: finding.Warning},
		"DryRun":     {reason: "a dry run only says so", argoCD: "v3.5.1", request: move.MigrateRequest{Write: move.Write{DryRun: true}}, severity: finding.Info},
		"Unattended": {reason: "the file belongs to people", argoCD: "v3.5.1", request: move.MigrateRequest{Unattended: true}},
	} {
		t.Run(name, func(t *testing.T) {
			p := &platform{T: t, dir: p.dir, values: p.values}
			start := moved + "~"
			if tc.isMoved {
				start = moved
			}
			p.git("clone", "reset", "--hard", start)
			p.git("clone", "clean", "-fdx")
			p.write("charts/argocd/Chart.yaml", "{name: argo-cd, version: 1.0.0, description: "+name+", appVersion: "+cmp.Or(tc.inGit, "v3.4.4")+"}\n")
			p.commit("charts", "Set the version of Argo CD")
			if tc.ignored {
				p.write("clone/.gitignore", ".apl.yaml\n")
			}
			if tc.committed != "" {
				p.write("clone/.apl.yaml", tc.committed)
				p.commit("clone", "Configure")
			}
			if tc.edited != "" {
				p.write("clone/.apl.yaml", tc.edited)
			}
			request := tc.request
			request.Helm = helmversion.OfArgoCD
			if tc.helm != "" {
				request.Helm = tc.helm
			}
			request.Options = migrate.Options{ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "main"}
			result, err := move.Migrate(t.Context(), withArgoCD(p.deps(), tc.argoCD), request)
			if err != nil || result.Plan.Held() {
				t.Fatalf("%v, %+v", err, result.Plan)
			}

			var severity finding.Severity
			if i := slices.IndexFunc(result.Plan.Findings, func(f finding.Finding) bool { return f.Rule == "helm-setting" }); i >= 0 {
				severity = result.Plan.Findings[i].Severity
			}
			if severity != tc.severity {
				t.Errorf("%s: the finding is %q, want %q", tc.reason, severity, tc.severity)
			}
			if tc.want == tc.committed && tc.edited != "" {
				p.git("clone", "checkout", ".apl.yaml")
			}
			text, _ := os.ReadFile(filepath.Join(p.dir, "clone", ".apl.yaml")) // a missing file is empty
			if string(text) != tc.want {
				t.Errorf("%s: .apl.yaml is %q, want %q", tc.reason, text, tc.want)
			}
			if status := p.git("clone", "status", "--porcelain"); strings.Contains(status, ".apl.yaml") {
				t.Errorf("%s: .apl.yaml is not committed", tc.reason)
			}
		})
	}
}

// withArgoCD makes the snapshot a recording of a version of Argo CD, unless the version is empty.
func withArgoCD(deps move.Deps, version string) move.Deps {
	read := deps.Snapshot
	deps.Snapshot = func(ctx context.Context) (move.Snapshot, error) {
		snapshot, err := read(ctx)
		if version != "" {
			snapshot.Recording = &recording.Cluster{}
			snapshot.Recording.Facts.ArgoCD.Version = version
		}
		return snapshot, err
	}
	return deps
}
