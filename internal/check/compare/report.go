package compare

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Result is the outcome of comparing an app in the repo with the cluster.
type Result string

// The possible results.
const (
	Same    Result = "same"
	Differs Result = "differs"
	// New means that the repo has an Application for the app and the cluster does not.
	New Result = "new"
	// Unknown means that the app could not be compared. The findings give the reason.
	Unknown Result = "unknown"
)

// Kind is the kind of a Report.
const Kind = "DiffReport"

// Report is the result of comparing the apps in the repository with the cluster.
type Report struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `DiffReport`.
	Kind string `json:"kind"`
	// Apps has one entry for each app.
	Apps []App `json:"apps"`
	// Summary counts the apps by their result.
	Summary Summary `json:"summary"`
	// OnlyLive lists the platform apps that are in the cluster, but not in the repository. It is omitted if you specify apps.
	//
	// That is, if Input.Apps is set.
	OnlyLive []string `json:"onlyLive,omitempty"`
}

// Summary counts the apps by their results.
type Summary struct {
	// Same is the number of apps whose `result` is `same`.
	Same int `json:"same"`
	// Differs is the number of apps whose `result` is `differs`.
	Differs int `json:"differs"`
	// New is the number of apps whose `result` is `new`.
	New int `json:"new"`
	// Unknown is the number of apps whose `result` is `unknown`.
	Unknown int `json:"unknown"`
}

// App is the result of comparing one app.
type App struct {
	// App is the name of the app.
	App string `json:"app"`
	// Result is the outcome of the comparison. `new` means that the repository has an Application for the app, but the cluster does
	// not. `unknown` means that the app could not be compared, and `findings` gives the reason.
	Result Result `json:"result"`
	// Values lists the Helm values that differ.
	Values []Difference `json:"values,omitempty"`
	// Objects lists the resources and Applications that differ. Without `--manifests`, it contains at most the Application, reduced
	// to its chart source.
	Objects []Object `json:"objects,omitempty"`
	// OnlyLive lists the app's objects that exist only in the cluster. It is present only with `--manifests`.
	OnlyLive []string `json:"onlyLive,omitempty"`
	// Hooks is the number of the app's hooks, with `--manifests`. Hooks are not compared, because Argo CD creates them only during a
	// sync.
	Hooks int `json:"hooks,omitempty"`
	// Findings lists the findings about the app.
	Findings []finding.Finding `json:"findings,omitempty"`
	// Unchecked is the number of differing objects that the plugin could not fully validate, with `--manifests`. The API server
	// might reject these objects.
	Unchecked int `json:"unchecked,omitempty"`
}

// Clean reports whether every app has the result Same.
func (r *Report) Clean() bool { return len(r.Apps) == r.Summary.Same }

// Input holds the repo and the live Applications that Run compares.
type Input struct {
	Repo inventory.Repo
	// Apps selects the apps to compare. Nil selects all apps of the repo that Config does not exclude.
	Apps   []app.ID
	Config *config.Config
	// Live holds the cluster's Applications in Argo CD's namespace.
	Live []*argocd.Application
	// Manifests, if not nil, makes Run compare rendered objects instead of values.
	Manifests *Manifests
	// Progress, if not nil, is called before each app is compared.
	Progress func(done, total int)
}

// Run compares the apps one at a time. It returns an error if the cluster or the clone cannot be read.
func (c *Comparer) Run(ctx context.Context, in Input) (*Report, error) {
	report := &Report{APIVersion: finding.APIVersion, Kind: Kind, Apps: []App{}}
	live := map[app.ID][]*argocd.Application{}
	for _, a := range in.Live {
		class, _ := a.Class()
		if id, err := a.ID(); err == nil && class == argocd.Platform {
			live[id] = append(live[id], a)
		}
	}
	ids := in.Apps
	if ids == nil {
		excluded := func(id app.ID) bool { _, is := in.Config.Excluded(id); return is }
		ids = in.Repo.Apps()
		for id := range live {
			if !slices.Contains(ids, id) && slices.Contains(in.Repo.Files, layout.ApplicationFile(id)) {
				ids = append(ids, id) // the repo has the app's Application file but no value files
			}
		}
		slices.SortFunc(ids, app.Compare)
		report.OnlyLive = onlyLive(ids, live, excluded)
		ids = slices.DeleteFunc(ids, excluded)
	}
	for i, id := range ids {
		if in.Progress != nil {
			in.Progress(i, len(ids))
		}
		compared, err := c.app(ctx, in, id, live[id])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", id, err)
		}
		report.add(compared)
	}
	return report, nil
}

// onlyLive returns the apps that the repo lacks. It skips -artifacts releases, unless the repo has such apps: it may
// store them as manifests.
func onlyLive(ids []app.ID, live map[app.ID][]*argocd.Application, excluded func(app.ID) bool) []string {
	withArtifacts := slices.ContainsFunc(ids, artifactapps.Named)
	var out []string
	for id := range live {
		if !slices.Contains(ids, id) && !excluded(id) && (withArtifacts || !artifactapps.Named(id)) {
			out = append(out, id.String())
		}
	}
	slices.Sort(out)
	return out
}

func (r *Report) add(a App) {
	r.Apps = append(r.Apps, a)
	switch a.Result {
	case Same:
		r.Summary.Same++
	case Differs:
		r.Summary.Differs++
	case New:
		r.Summary.New++
	case Unknown:
		r.Summary.Unknown++
	}
}

// app compares one app with the Applications that deploy it.
func (c *Comparer) app(ctx context.Context, in Input, id app.ID, live []*argocd.Application) (App, error) {
	out := App{App: id.String(), Result: Unknown}
	fail := func(rule, message string, next finding.Advice) (App, error) {
		out.Findings = append(out.Findings, finding.Finding{Rule: rule, Severity: finding.Error, App: out.App, Message: message, Next: next})
		return out, nil
	}
	a, err := in.Repo.App(id)
	var unreadable *values.Error
	switch {
	case errors.As(err, &unreadable):
		return fail("values-parse", err.Error(), "correct the file; for details, run "+finding.Command("kubectl apl validate"))
	case err != nil:
		return fail(check.RuleShape, err.Error(), "correct the Application file")
	case len(live) > 1:
		names := group.Once([]string{live[0].Name(), live[1].Name()})
		message := fmt.Sprintf("%d live Applications deploy this app (named %s)", len(live), phrase.Names(names, len(names)))
		return fail("identity-twice", message, "remove all but one of these Applications from the cluster or from the input of -f")
	case len(live) == 0 && a.Application == nil:
		out.Result = Same // only value files exist; neither side has an Application
		return out, nil
	case len(live) == 0:
		out.Result = New
		return out, nil
	case in.Manifests != nil:
		return in.Manifests.app(ctx, a, live[0])
	}
	compared, err := c.Values(ctx, a, live[0])
	if err != nil {
		return out, err
	}
	out.Values, out.Findings = compared.Differences, compared.Findings
	if compared.Source != nil {
		out.Objects = []Object{*compared.Source}
	}
	switch {
	case !compared.Compared():
	case len(out.Values)+len(out.Objects) > 0:
		out.Result = Differs
	default:
		out.Result = Same
	}
	return out, nil
}
