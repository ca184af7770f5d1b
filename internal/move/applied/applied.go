// Package applied reads the platform's releases and managed values from the Applications that apl-operator has applied.
// The operator keeps writing spec.source after an app has moved to git. Argo CD ignores that field when spec.sources is
// set, so it keeps the values that the operator last computed, and helmfile is not needed.
package applied

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Origin names the source of managed values: "helmfile" if p is nil, otherwise "spec.source".
func Origin(p *Platform) string {
	if p == nil {
		return "helmfile"
	}
	return "spec.source"
}

// NoSource is the reason given for skipping an Application without spec.source.
const NoSource = "no spec.source: apl-operator has not written this Application"

// Release is what the operator last applied for one app.
type Release struct {
	// Live is the Application in the cluster. Inline is a copy without spec.sources.
	Live, Inline *argocd.Application
	Source       argocd.Source
}

// Of returns the release in spec.source. It returns false if spec.source is missing or names no chart.
func Of(live *argocd.Application) (Release, bool) {
	object := maps.Clone(live.Object())
	spec, _ := object["spec"].(map[string]any)
	spec = maps.Clone(spec)
	delete(spec, "sources")
	object["spec"] = spec
	inline, err := argocd.New(object)
	if err != nil {
		return Release{}, false
	}
	source, err := inline.ChartSource()
	return Release{live, inline, source}, err == nil
}

// OperatorOwns reports whether apl-operator owns spec.source, or no owner is recorded.
func OperatorOwns(live *argocd.Application) bool {
	owners := live.SourceOwners()
	return len(owners) == 0 || slices.ContainsFunc(owners, func(m argocd.Manager) bool { return m.Name == liveapps.OperatorManager })
}

// Values returns the text of the managed values. The error is a valuesinput.FindingError.
func (r Release) Values() ([]byte, error) {
	refuse := func(rule, message string, next finding.Advice) ([]byte, error) {
		return nil, valuesinput.FindingError{Rule: rule, Severity: finding.Error, Message: message, Next: next}
	}
	text := kubefields.NestedString(r.Live.Object(), "spec", "source", "helm", "values")
	if mask.In(text) {
		return refuse("recording-masked", "a secret is masked in the recording", "read the cluster, or record with --with-secrets")
	}
	if writer := r.Writer(); writer != "" {
		return refuse("managed-foreign", "helm.values was last written by "+writer+", not by apl-operator",
			"wait for the operator's next round, which discards that edit; or keep it as an override with --helmfile DIR")
	}
	if strings.TrimSpace(text) == "" {
		text = "{}\n"
	}
	return []byte(text), nil
}

// Writer returns the field manager that last wrote helm.values. It returns "" if the operator owns the field, or if
// managedFields were not recorded.
func (r Release) Writer() string {
	writes := r.Live.Writes("spec", "source", "helm", "values")
	if len(writes) == 0 || slices.ContainsFunc(writes, byOperator) {
		return ""
	}
	return slices.MaxFunc(writes, func(a, b argocd.Write) int { return a.At.Compare(b.At) }).Name
}

// Platform holds the releases of a list of Applications. It supplies managed values to migrate, reconcile and publish.
type Platform struct {
	Registry *release.Registry
	// Operator is nil when the input has no information about the operator.
	Operator *cluster.Operator
	// Observed returns an Application as it was right after the operator's last write, or nil. It can itself be nil.
	Observed func(name string) *argocd.Application
	// Unattended is false when a person runs reconcile.
	Unattended bool
	// Round is the operator's last round. It is zero unless a cluster was read.
	Round liveapps.OperatorRound
	// Enabled reports whether the settings enable an app. It can be nil.
	Enabled func(app.ID) (on, known bool, why string)
	// UnwrittenSince holds, by name, when a watch first saw an Application that the operator has not written since. Unlike the
	// Application, that survives another deletion. It can be nil.
	UnwrittenSince map[string]time.Time

	releases map[app.ID]Release
	// unwritten holds the apps for which IsUnwritten is true.
	unwritten map[app.ID]*argocd.Application
	version   string
}

// Read collects the platform's Applications that have a spec.source. If two have the same identity, the one named
// namespace-releaseName wins.
func Read(applications []*argocd.Application, deployment *cluster.Operator) (*Platform, error) {
	p := &Platform{Operator: deployment, releases: map[app.ID]Release{}, unwritten: map[app.ID]*argocd.Application{}}
	for _, a := range applications {
		id, err := a.ID()
		if class, _ := a.Class(); err != nil || class != argocd.Platform {
			continue
		}
		_, taken := p.releases[id]
		if r, ok := Of(a); ok && (!taken || a.Name() == id.Name()) {
			p.releases[id] = r
		}
		if IsUnwritten(a) {
			p.unwritten[id] = a
		}
	}
	p.version = commonRevision(p.releases)
	var entries []map[string]any // in the format of helmfile list
	for id, r := range p.releases {
		chart := cmp.Or(r.Source.Chart, "../"+r.Source.Path)
		entries = append(entries, map[string]any{
			"namespace": id.Namespace, "name": id.Release, "chart": chart, "enabled": true, "installed": true,
		})
	}
	text, err := json.Marshal(entries)
	if err == nil {
		p.Registry, err = release.ParseRegistry("the Applications", text)
	}
	return p, err
}

// Get returns the release of an app, and whether the operator has applied one.
func (p *Platform) Get(id app.ID) (Release, bool) {
	r, ok := p.releases[id]
	return r, ok
}

// Read returns the managed values of an app, and names the field that holds them.
func (p *Platform) Read(id app.ID) (data []byte, name string, err error) {
	name = "Application " + id.Name() + " spec.source.helm.values"
	r, ok := p.releases[id]
	if !ok {
		return nil, name, fmt.Errorf("read managed values of %s: %w", id, fs.ErrNotExist)
	}
	data, err = r.Values()
	return data, name, err
}

// Stopped reports whether the operator is known to be paused or gone. spec.source may then be older than git.
func (p *Platform) Stopped() bool {
	return p.Operator != nil && !liveapps.CheckOperator(*p.Operator).Active
}

func byOperator(w argocd.Write) bool { return w.Name == liveapps.OperatorManager }
