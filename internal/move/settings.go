package move

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// maxEnvApps limits the files that are read below env/apps. A platform has about fifty.
const maxEnvApps = 5000

// SettingsResult is the output of MigrateSettings.
type SettingsResult struct {
	Written
	Plan *settings.Plan
}

// MigrateSettings merges env/apps into env/settings/apps.yaml. It needs no cluster, and Deps.Helmfile can be nil.
func MigrateSettings(ctx context.Context, deps Deps, write Write, options settings.Options) (result SettingsResult, err error) {
	r, err := deps.open(ctx, write)
	if err != nil {
		return result, err
	}
	registry, _, err := r.readHelmfile(ctx)
	if err != nil {
		return result, err
	}
	in, err := r.settingsInput(registry)
	if err != nil {
		return result, err
	}
	plan, err := settings.NewPlan(in, options)
	switch {
	case errors.Is(err, settings.ErrNoApps):
		return result, fmt.Errorf("%w; is %s the values repo of a platform?", err, r.repo.Root())
	case err != nil:
		return result, err
	case plan.Refused():
		return SettingsResult{Written{Status: Refused}, plan}, nil
	case len(plan.Changes()) > 0 && !write.NoCommit:
		err := checkCommitted(ctx, r.repo, in.Files, plan)
		if err != nil && !write.DryRun {
			return result, err
		}
		if err != nil {
			r.Warn("a real run would be refused: %v", err)
		}
	}
	files := commit.Plan{Message: plan.Message()}
	for _, c := range plan.Changes() {
		files.Changes = append(files.Changes, gitrepo.Change{Path: c.Path, Data: c.Data, Delete: c.Delete})
	}
	written, err := r.commit(ctx, files)
	plan.Commit = written.Commit
	return SettingsResult{written, plan}, err
}

// settingsInput reads env/apps. registry can be nil.
func (r *run) settingsInput(registry *release.Registry) (in settings.Input, err error) {
	in = settings.Input{Read: r.repo.ReadFile, Secrets: settingsSecrets{secret.New()}}
	if !r.write.NoCommit {
		in.Head = r.repo.HeadFile
	}
	for _, e := range r.config.Secrets {
		if e.File == layout.AppsFile {
			in.Exceptions = append(in.Exceptions, settings.Exception{Path: e.Path, Rule: e.Rule, Reason: e.Reason, Line: e.Line, Column: e.Column})
		}
	}
	if registry != nil {
		in.Releases = releaseIDs(registry)
	}
	in.Files, err = readEnvApps(r.repo)
	return in, err
}

// readEnvApps reads all files below env/apps. A missing folder is not an error.
func readEnvApps(repo *gitrepo.Repo) ([]settings.File, error) {
	paths, err := repo.List(layout.AppsDir)
	if err != nil {
		return nil, err
	}
	if len(paths) > maxEnvApps {
		return nil, fmt.Errorf("read %s: it holds more than %d files; check that this is the folder you mean", layout.AppsDir, maxEnvApps)
	}
	var out []settings.File
	for _, path := range paths {
		data, found, err := repo.ReadFile(path)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		if found {
			out = append(out, settings.File{Path: path, Data: data})
		}
	}
	return out, nil
}

// checkCommitted returns an error if the plan's input files in env/apps differ from HEAD. It also checks apps.yaml if
// the plan leaves that file unchanged.
func checkCommitted(ctx context.Context, repo *gitrepo.Repo, files []settings.File, plan *settings.Plan) error {
	data := map[string][]byte{}
	for _, f := range files {
		data[f.Path] = f.Data
	}
	var paths []string
	for i := range plan.Apps {
		paths = append(paths, plan.Apps[i].File)
	}
	if plan.Effect == settings.Same {
		text, _, err := repo.ReadFile(layout.AppsFile)
		if err != nil {
			return fmt.Errorf("read %s: %w", layout.AppsFile, err)
		}
		data[layout.AppsFile] = text
		paths = append(paths, layout.AppsFile)
	}
	var problems []error
	for _, path := range paths {
		head, found, err := repo.HeadFile(path)
		if err != nil {
			return fmt.Errorf("read %s in HEAD: %w", path, err)
		}
		if !found || !yamltext.SameText(head, data[path]) {
			problems = append(problems, fmt.Errorf("%s: uncommitted changes; commit or stash them", path))
		}
	}
	there, err := repo.HeadFiles(ctx, layout.AppsDir)
	if err != nil {
		return err
	}
	for _, path := range there {
		if _, ok := data[path]; !ok && strings.HasSuffix(path, ".yaml") {
			problems = append(problems, fmt.Errorf("%s: uncommitted deletion; commit it, or restore the file", path))
		}
	}
	return errors.Join(problems...)
}

// releaseIDs returns the identities of a registry's releases, except those of teams.
func releaseIDs(registry *release.Registry) []app.ID {
	out := []app.ID{}
	for r := range registry.All() {
		if !app.IsTeam(r.ID.Namespace) {
			out = append(out, r.ID)
		}
	}
	return out
}

type settingsSecrets struct{ detector *secret.Detector }

func (s settingsSecrets) Tree(tree any) []settings.Hit { return settingsHits(s.detector.Scan(tree)) }

func (s settingsSecrets) Text(text string) []settings.Hit {
	return settingsHits(s.detector.ScanText(text))
}

func (s settingsSecrets) Knows(rule string) bool { return s.detector.Knows(rule) }

func settingsHits(hits []secret.Hit) []settings.Hit {
	out := make([]settings.Hit, 0, len(hits))
	for _, h := range hits {
		out = append(out, settings.Hit{Path: h.Path, Finding: h.Finding()})
	}
	return out
}
