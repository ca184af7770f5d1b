// Package applist describes the apps of a values repo from their files. It needs no cluster and no chart.
package applist

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// List lists the apps of a values repo.
//
// It has the form of a Kubernetes list, so that kubectl's printers take it.
type List struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `AppList`.
	Kind string `json:"kind"`
	// Items has one entry for each app of the platform.
	Items []App `json:"items"`
	// AddOns lists the add-ons, which are the Applications that administrators have added to the values repo.
	//
	// Read leaves it empty.
	AddOns []argoapps.Listed `json:"addOns,omitempty"`
}

// App describes one app of the platform. It contains the keys of the app's overrides, but not their values. A disabled app has
// only its values files, so the fields that describe its Application and its chart are omitted.
type App struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `App`.
	Kind string `json:"kind"`
	// Metadata identifies the app's Helm release.
	Metadata Metadata `json:"metadata"`
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Application is the name of the app's Argo CD Application.
	Application string `json:"application,omitempty"`
	// Chart is the name of the chart.
	Chart string `json:"chart,omitempty"`
	// Version is the chart's `targetRevision`. For a chart in apl-core, this is the version of the platform.
	Version string `json:"version,omitempty"`
	// AppVersion is the chart's `appVersion`. It is omitted if the chart is not available.
	AppVersion string `json:"appVersion,omitempty"`
	// RepoURL is the URL of the repository that contains the chart.
	RepoURL string `json:"repoURL,omitempty"`
	// Path is the chart's folder in its git repository.
	Path string `json:"path,omitempty"`
	// Overrides lists the keys that the app's `values.custom.yaml` sets. It is null if the file cannot be read.
	Overrides []string `json:"overrides"`
	// NeedAttention is the number of overrides whose state causes a warning.
	//
	// Read leaves it 0.
	NeedAttention int `json:"needAttention,omitempty"`
	// Files has the paths of the app's files.
	Files Files `json:"files"`
	// LastChange is the newest commit that changes one of the app's files.
	LastChange *valuehistory.Commit `json:"lastChange,omitempty"`
	// Uncommitted is true if one of the app's files has uncommitted changes.
	Uncommitted bool `json:"uncommitted,omitempty"`
	// Findings lists the findings about the app.
	Findings []finding.Finding `json:"findings,omitempty"`

	source chart.Source
}

// Metadata identifies the Helm release of an app.
type Metadata struct {
	// Name is the name of the Helm release.
	Name string `json:"name"`
	// Namespace is the namespace of the Helm release.
	Namespace string `json:"namespace"`
}

// Files has the paths of an app's files. A field is omitted if its file does not exist.
type Files struct {
	// Application is the path of the Application's manifest.
	Application string `json:"application,omitempty"`
	// Managed is the path of `values.managed.yaml`, which has the values that the platform computes.
	Managed string `json:"managed,omitempty"`
	// Custom is the path of `values.custom.yaml`, which has your overrides.
	Custom string `json:"custom,omitempty"`
	// Overrides is the path of `overrides.yaml`, which lists the removed keys and the overrides that follow the platform.
	Overrides string `json:"overrides,omitempty"`
}

// Select returns the named apps, or all of them. If a namespace is given, only its apps count, so that a release name
// needs to be unique only there.
func Select(repo inventory.Repo, names []string, namespace string) ([]app.ID, error) {
	if namespace == "" {
		return repo.Select(inventory.WithoutPatterns(names, repo.Apps()))
	}
	var files, namespaces []string
	for _, id := range repo.Apps() {
		namespaces = append(namespaces, id.Namespace)
		if id.Namespace == namespace {
			files = append(files, layout.ManagedFile(id))
		}
	}
	if files == nil {
		hint := "leave out -n"
		if nearest := phrase.Nearest(namespace, namespaces); nearest != "" {
			hint = "did you mean " + nearest + "?"
		}
		return nil, fmt.Errorf("no app is deployed to namespace %q; %s", namespace, hint)
	}
	ids, err := Select(inventory.Repo{Files: files}, names, "")
	if err != nil {
		return nil, fmt.Errorf("namespace %s: %w", namespace, err)
	}
	return ids, nil
}

// Read describes apps of a repo whose Files are sorted. A file that cannot be read gives a finding. The managed files
// are not read at all.
func Read(ctx context.Context, repo inventory.Repo, ids []app.ID) (*List, error) {
	list := &List{APIVersion: finding.APIVersion, Kind: "AppList", Items: make([]App, len(ids))}
	detector := secret.New()
	err := concurrent.Each(ctx, ids, func(i int, id app.ID) {
		a := App{APIVersion: finding.APIVersion, Kind: "App", App: id.String(), Metadata: Metadata{Name: id.Release, Namespace: id.Namespace}}
		a.Files = Files{
			Application: existing(repo, layout.ApplicationFile(id)),
			Managed:     existing(repo, layout.ManagedFile(id)),
			Custom:      existing(repo, layout.CustomFile(id)),
			Overrides:   existing(repo, settings.OverridesFile(id)),
		}
		a.report(check.RuleShape, a.readApplication(repo))
		a.report(check.RuleParse, a.readOverrides(repo, detector))
		list.Items[i] = a
	})
	return list, err
}

func existing(repo inventory.Repo, file string) string {
	if _, found := slices.BinarySearch(repo.Files, file); !found {
		return ""
	}
	return file
}

// ID returns the app's identity.
func (a *App) ID() app.ID { return app.ID{Namespace: a.Metadata.Namespace, Release: a.Metadata.Name} }

func (a *App) report(rule string, err error) {
	if err == nil {
		return
	}
	f := valuesinput.Unreadable(err, "correct the file, and run "+finding.Command("kubectl apl validate"))
	f.Rule = rule
	f.App = a.App
	a.Findings = append(a.Findings, f)
}

// Application returns an app's Application, or nil if it has none. It reads no value file.
func Application(repo inventory.Repo, id app.ID) (*argocd.Application, error) {
	read := repo.Read
	repo.Read = func(file string) ([]byte, error) {
		if strings.HasPrefix(file, layout.ValuesDir+"/") {
			return nil, fs.ErrNotExist
		}
		return read(file)
	}
	found, err := repo.App(id)
	return found.Application, err
}

func (a *App) readApplication(repo inventory.Repo) error {
	application, err := Application(repo, a.ID())
	if err != nil || application == nil {
		return err
	}
	a.Application = application.Name()
	a.Files.Application = application.File
	source, err := application.ChartSource()
	if err != nil {
		return fmt.Errorf("%s: %w", application.File, err)
	}
	a.reportMissing(source)
	a.RepoURL = argocd.RedactURL(source.RepoURL)
	a.source = live.ChartSource(source)
	a.Path = source.Path
	a.Chart = cmp.Or(source.Chart, path.Base(path.Join(a.RepoURL, source.Path)))
	a.Version = cmp.Or(source.TargetRevision, "HEAD")
	return nil
}

// reportMissing reports the app's own value files that its chart's source names, but that do not exist.
func (a *App) reportMissing(source argocd.Source) {
	named, _ := source.Helm()["valueFiles"].([]any)
	present := []string{a.Files.Managed, a.Files.Custom}
	for _, entry := range layout.ValueFiles(a.ID()) {
		_, file, _ := strings.Cut(entry, "/")
		if slices.Contains(named, any(entry)) && !slices.Contains(present, file) {
			a.Findings = append(a.Findings, finding.Finding{
				Rule: check.RuleFileMissing, Severity: finding.Error, App: a.App,
				Message: file + " not found: Argo CD cannot sync the app", Next: "restore the file, and run " +
					finding.Command("kubectl apl validate"),
			})
		}
	}
}

func (a *App) readOverrides(repo inventory.Repo, detector *secret.Detector) error {
	if a.Files.Custom == "" {
		a.Overrides = []string{}
		return nil
	}
	text, err := repo.Read(a.Files.Custom)
	if err != nil {
		return fmt.Errorf("%s: %w", a.Files.Custom, err)
	}
	custom, err := valuesinput.For(repo.Helm).Parse(a.Files.Custom, text)
	if err != nil {
		return err
	}
	a.Overrides = []string{}
	for _, leaf := range values.Leaves(custom.Values, nil) {
		if len(leaf.Path) > 0 {
			a.Overrides = append(a.Overrides, overridestate.ShownKey(detector, leaf.Path).String())
		}
	}
	if a.Files.Overrides == "" {
		return nil
	}
	choices, _ := overridestate.Read(a.ID(), repo.Read) // The states of the overrides report this error.
	for _, key := range choices.For(custom.Values).Removed() {
		a.Overrides = append(a.Overrides, overridestate.ShownKey(detector, key).String())
	}
	return nil
}

// AddLastChanges fills in the last change of each app, from the clone at dir that has the given work tree. The
// messages argument is that of valuehistory.LastRequest.
func (l *List) AddLastChanges(ctx context.Context, dir string, workTree inventory.Repo, messages bool) error {
	clone, err := valuehistory.Open(ctx, dir)
	if err != nil {
		return err
	}
	owners := map[string]app.ID{}
	for _, a := range l.Items {
		for _, file := range (valuehistory.Request{App: a.ID(), ApplicationFile: a.Files.Application}).Files() {
			owners[file] = a.ID()
		}
	}
	last, err := clone.LastCommits(ctx, valuehistory.LastRequest{Owners: owners, Messages: messages, WorkTree: workTree})
	if err != nil {
		return err
	}
	files, err := clone.Uncommitted(ctx, layout.ValuesDir, layout.ApplicationsDir)
	if err != nil {
		return err
	}
	uncommitted := map[app.ID]bool{}
	for _, file := range files {
		uncommitted[owners[file]] = true
	}
	for i := range l.Items {
		a := &l.Items[i]
		a.LastChange = last[a.ID()]
		a.Uncommitted = uncommitted[a.ID()]
	}
	return nil
}

// AddAppVersions fills in the appVersion of each chart that the store has. It reads only their Chart.yaml.
func (l *List) AddAppVersions(ctx context.Context, store *chart.Store) {
	var versions concurrent.Cache[chart.Source, string]
	for i := range l.Items {
		if a := &l.Items[i]; a.Chart != "" {
			a.AppVersion = versions.Get(a.source, func() string { return appVersion(ctx, store, a.source) })
		}
	}
}

// appVersion returns "" after any error, since the list needs no chart.
func appVersion(ctx context.Context, store *chart.Store, source chart.Source) string {
	located, err := store.Locate(ctx, source)
	if err != nil {
		return ""
	}
	const file = "Chart.yaml"
	text, _ := located.ReadFile(file)
	metadata, _ := values.DecodeObject(file, text)
	if metadata["appVersion"] == nil {
		return ""
	}
	return fmt.Sprint(metadata["appVersion"])
}

// Find returns the listed app with an ID, or nil.
func (l *List) Find(id string) *App {
	if i := slices.IndexFunc(l.Items, func(a App) bool { return a.App == id }); i >= 0 {
		return &l.Items[i]
	}
	return nil
}

// Findings returns the findings of all apps.
func (l *List) Findings() (findings []finding.Finding) {
	for _, a := range l.Items {
		findings = append(findings, a.Findings...)
	}
	return findings
}
