package reconcile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/confignames"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Rule IDs of findings.
const (
	ruleNew       = "app-not-in-git"
	ruleGate      = "gate-differs"
	ruleOrphan    = "orphan-application"
	ruleRemoved   = "application-removed"
	ruleOtherFile = "application-file"
	ruleUnseen    = "artifacts-not-rendered"
	ruleCharts    = "charts-repo-unknown"
)

// Managed reads the values that the platform computes for an app. name identifies their source in messages. If the app
// has no such values, the error wraps fs.ErrNotExist.
type Managed interface {
	Read(id app.ID) (data []byte, name string, err error)
}

// Files reads the values repo.
type Files interface {
	publish.Files
	scan.History
	// FileLog returns the history of the files. It may be nil.
	FileLog() *filelog.Log
}

// Gate reports whether the repo's settings enable a release. why names the deciding settings. known is false if they
// are not set, or if no setting controls the release.
type Gate func(id app.ID) (on, known bool, why string)

// Input holds the data and the dependencies of a plan.
type Input struct {
	Registry *release.Registry
	Managed  Managed
	Gate     Gate
	// Live is the set of apps that have a live Application, or nil if the cluster was not read. An Application without a
	// valid ID counts for every release with the same app name.
	Live   map[app.ID]bool
	Repo   Files
	Config *config.Config
	// Reviewer checks each changed app against its chart. It is nil if the command has no charts.
	Reviewer inventory.Reviewer
	// Artifacts is the plan for the objects of -artifacts releases. If it is nil, their files do not change.
	Artifacts *publish.Plan
	// Unseen lists the -artifacts releases that have objects in git but could not be rendered.
	Unseen []string
	// ValuesRepo is the repo and revision that the root app syncs, without credentials. Every Application file is changed
	// to read its value files from there. If it is zero, the files keep their repos.
	ValuesRepo argocd.ValuesRepo
}

// Options configure a reconciliation.
type Options struct {
	// AcceptAll confirms that every enabled app without files is new and needs no migration. Accept does the same for the
	// listed apps.
	AcceptAll bool
	Accept    []app.ID
	// AcceptSecrets lists the apps whose update may have other values than git at the places that .apl.yaml excepts.
	AcceptSecrets []app.ID
	// Version overrides the platform version in the settings.
	Version string
	// ChartsURL, ValuesURL and ValuesRevision override the repos found in the existing Application files.
	ChartsURL, ValuesURL, ValuesRevision string
	// KeepGoing commits the apps that are not blocked, even if others are.
	KeepGoing bool
	// WorkTree compares the files only with the work tree, and ignores HEAD (--no-commit).
	WorkTree bool
}

// New plans the changes that bring the repo up to date with the platform, and writes nothing. It returns an error if
// the repo cannot be read, or if the version, a URL, the registry or a secret exception is invalid. A file of one app
// that cannot be read only blocks that app.
func New(ctx context.Context, in Input, options Options) (*Plan, error) {
	platform, _ := in.Managed.(*applied.Platform)
	if platform == nil && in.Registry.Len() == 0 { // a failed helmfile run must not pass as up to date
		return nil, errors.New("the release registry is empty; generate it with helmfile list --output json")
	}
	detector := secret.New()
	scanner, err := scan.New(in.Config, detector)
	if err != nil {
		return nil, err
	}
	p := &planner{in: in, options: options, scanner: scanner, detector: detector, applied: platform,
		plan: &Plan{APIVersion: APIVersion, Kind: Kind, ManagedFrom: applied.Origin(platform), Inputs: []string{}, keepGoing: options.KeepGoing}}
	p.log = sync.OnceValue(in.Repo.FileLog)
	if err := p.readSettings(); err != nil {
		return nil, err
	}
	if err := p.readApplications(); err != nil {
		return nil, err
	}
	if p.renamed, err = inventory.RenamedApplications(in.Repo); err != nil {
		return nil, err
	}
	if err := p.readRepos(); err != nil {
		return nil, err
	}
	p.withArtifacts, err = inventory.HasArtifactApps(in.Repo, in.Registry)
	if err != nil {
		return nil, err
	}
	p.readClashes()
	if err := p.readDormant(); err != nil {
		return nil, err
	}
	for _, id := range options.Accept {
		if _, known := in.Registry.Get(id); !known {
			return nil, fmt.Errorf("--accept-new: the release registry has no release %s", id)
		}
	}
	if err := p.checkAcceptSecrets(); err != nil {
		return nil, err
	}
	p.checkOperator()
	for _, r := range p.releases() {
		if err := ctx.Err(); err != nil {
			return nil, fmt.Errorf("plan: %w", err)
		}
		d := &decision{planner: p, id: r.ID, release: r, file: p.files[r.ID], version: p.plan.Version}
		d.App = App{App: r.ID.String(), Files: []File{}, Findings: []finding.Finding{}}
		if err := d.blockIfUnreadable(d.run(ctx)); err != nil {
			return nil, err
		}
		d.reportHidden()
		d.followValuesRepo()
		if d.Action == "" {
			continue // a disabled app without a file, or a release that reconcile does not manage
		}
		slices.SortStableFunc(d.Findings, finding.Compare)
		p.plan.Apps = append(p.plan.Apps, d.App)
	}
	p.plan.Findings = append(p.plan.Findings, confignames.UnknownApps(in.Config, in.Registry, p.withoutRelease()...)...)
	p.warnOfOrphans()
	p.addArtifacts()
	if err := p.guardArtifacts(ctx); err != nil {
		return nil, err
	}
	p.plan.finish()
	return p.plan, nil
}

type planner struct {
	in      Input
	options Options
	plan    *Plan
	applied *applied.Platform // nil when the managed values come from helmfile
	scanner *scan.Scanner
	// detector masks map keys that contain a secret.
	detector *secret.Detector

	// log returns nil if the repo has no history.
	log func() *filelog.Log

	settings string // the digest of the settings
	files    map[app.ID]*applicationFile
	dormant  []app.ID // the apps that have only their value files
	// renamed maps an Application's name to its file, if the file has an unexpected name.
	renamed map[string]string
	clashes map[app.ID]app.ID
	form    argocd.Form // the values repo and revision; ID is not set
	charts  string      // the URL of the platform's charts repo

	withArtifacts bool            // -artifacts releases move as apps
	asManifests   map[app.ID]bool // the -artifacts releases whose objects have a file each; nil until it is needed
}

// readSettings reads the digest of the settings and the platform version.
func (p *planner) readSettings() (err error) {
	if p.settings, err = valuefile.Settings(p.in.Repo); err != nil {
		return err
	}
	if p.applied != nil {
		p.plan.Version = p.applied.Version()
		return nil
	}
	data, found, err := p.in.Repo.ReadFile(layout.SettingsFile)
	if err != nil {
		return fmt.Errorf("read %s: %w", layout.SettingsFile, err)
	}
	var version string
	if found {
		if version, err = platformVersion(data, p.options.Version == ""); err != nil {
			return err
		}
	}
	from := "--revision"
	if p.options.Version == "" {
		from = layout.SettingsFile + ", spec.version"
	}
	p.plan.Version = strings.TrimSpace(cmp.Or(p.options.Version, version))
	if p.plan.Version == "" {
		return nil
	}
	if err := argocd.CheckRevision(p.plan.Version); err != nil {
		return fmt.Errorf("platform version (%s): %w", from, err)
	}
	return nil
}

// addArtifacts adds the plan for the -artifacts releases. It blocks the removal of a release's files if the registry
// disables the release but the settings enable it.
func (p *planner) addArtifacts() {
	p.plan.Artifacts = p.in.Artifacts
	if len(p.in.Unseen) > 0 {
		p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: ruleUnseen, Severity: finding.Error,
			Message: "cannot render the artifacts of " + phrase.List(p.in.Unseen, 3),
			Next:    "pass --charts DIR, --rendered DIR or --skip-artifacts"})
	}
	if p.in.Artifacts == nil || p.in.Gate == nil {
		return
	}
	for _, r := range p.in.Artifacts.Releases {
		id, err := app.Parse(r.App)
		entry, _ := p.in.Registry.Get(id)
		removes := slices.ContainsFunc(r.Objects, func(o publish.Object) bool { return o.Action == publish.Remove })
		if err != nil || entry.Present() || !removes {
			continue
		}
		if on, known, why := p.in.Gate(id); known && on {
			p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: ruleGate, Severity: finding.Error, App: r.App,
				Message: "enabled in the settings but not in the registry: " + why + "; its files would be removed",
				Next:    gateNext(why)})
		}
	}
}

// platformVersion returns spec.version of the settings, or "" if it is unset. If the version is needed, it must be a
// string, because YAML reads an unquoted 1.10 as 1.1.
func platformVersion(settings []byte, needed bool) (string, error) {
	doc, err := values.Parse(layout.SettingsFile, settings)
	if err != nil {
		return "", err
	}
	at := values.Path{}.Key("spec").Key("version")
	v, _ := values.Lookup(doc.Values, at)
	version, text := v.(string)
	if v == nil || text || !needed {
		return version, nil
	}
	line, column := doc.Position(at)
	return "", &values.Error{Name: layout.SettingsFile, Line: line, Column: column,
		Message: "spec.version must be a string; quote it, or pass --revision"}
}

// warnOfOrphans warns about Application files of platform apps that have no release in the registry.
func (p *planner) warnOfOrphans() {
	for id, file := range p.files {
		if _, known := p.in.Registry.Get(id); known || liveapps.IsOperator(id) || p.applied != nil {
			continue
		}
		p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: ruleOrphan, Severity: finding.Warning, App: id.String(), File: file.path,
			Message: "release not found in the registry; the file is kept",
			Next:    "check that the registry matches this platform; if the app is gone, delete the file"})
	}
	slices.SortFunc(p.plan.Findings, finding.Compare)
}
