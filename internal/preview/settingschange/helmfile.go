package settingschange

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/helmfileinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// round is what the operator computes from the settings of one side.
type round struct {
	*side
	settings map[string]any
	version  string
	core     fs.FS // apl-core at that version
	releases map[app.ID]computedRelease
}

// computedRelease is a release that helmfile lists. It has a chart and values only if it is installed.
type computedRelease struct {
	installed bool
	chart     string // the folder in apl-core
	text      []byte
	values    map[string]any
}

// compute runs helmfile for both sides, and fills the result. It leaves the result as it is if it returns an error.
func (r *Result) compute(ctx context.Context, core Core, base, work *side) error {
	before, err := newRound(base, "the base")
	if err != nil {
		return err
	}
	after, err := newRound(work, "the work tree")
	if err != nil {
		return err
	}
	if err := screen(base, work); err != nil {
		return err
	}
	before.core, err = core.Files(ctx, before.version, false)
	if err != nil {
		return err
	}
	after.core, err = core.Files(ctx, after.version, after.version != before.version)
	if err != nil {
		return err
	}
	// The operator takes otomi.git from a Secret, so no change of the settings can alter it.
	repos := base.repos()
	git := helmfileinput.Git(before.settings, repos.values.url, repos.values.revision)
	if err := runBoth(ctx, core, before, after, git); err != nil {
		return err
	}
	r.ValuesRepoURL = kubefields.NestedString(git, "repoUrl")
	r.applyRounds(before, after, repos)
	r.checkMigrations(before, after)
	return nil
}

func newRound(s *side, name string) (*round, error) {
	settings, err := s.assemble(s)
	if err != nil {
		return nil, refusal(fmt.Sprintf("the settings of %s cannot be loaded: %v", name, err))
	}
	if version(settings) == "" {
		return nil, refusal(fmt.Sprintf("%s has no spec.version in %s, so the version of apl-core is unknown; set it", name, layout.SettingsFile))
	}
	return &round{side: s, settings: settings, version: version(settings)}, nil
}

// runBoth runs helmfile for each side, or once if both have the same settings.
func runBoth(ctx context.Context, core Core, before, after *round, git map[string]any) error {
	filesBefore, err := before.envFiles(git, core.APIServer())
	if err != nil {
		return err
	}
	filesAfter, err := after.envFiles(git, core.APIServer())
	if err != nil {
		return err
	}
	if err := before.run(ctx, core, filesBefore, "the base"); err != nil {
		return err
	}
	if maps.EqualFunc(filesBefore, filesAfter, func(a, b []byte) bool { return string(a) == string(b) }) {
		after.releases = before.releases
		return nil
	}
	return after.run(ctx, core, filesAfter, "the work tree")
}

// envFiles returns the content of ENV_DIR. apl-core also reads some settings files by themselves, and lists env/teams.
// Each file is encoded again, so that helmfile reads just what screen has seen.
func (r *round) envFiles(git map[string]any, server release.APIServer) (map[string][]byte, error) {
	values.Put(r.settings, values.Path{}.Key("otomi").Key("git"), git)
	helmfileinput.AddAPIServer(r.settings, server)
	docs := map[string]map[string]any{helmfileinput.File: r.settings}
	for name := range r.files {
		docs[name], _ = r.document(name) // newRound has loaded each of them.
	}
	files := map[string][]byte{}
	for name, doc := range docs {
		text, err := values.Marshal(doc)
		if err != nil {
			return nil, refusal(name + " has a value that cannot be passed to helmfile")
		}
		files[name] = text
	}
	for _, team := range r.teams {
		files[teamsDir+"/"+team+"/.gitkeep"] = nil
	}
	return files, nil
}

func (r *round) run(ctx context.Context, core Core, envFiles map[string][]byte, name string) error {
	registry, managed, err := core.Helmfile(ctx, r.core, envFiles)
	switch {
	case errors.Is(err, release.ErrNoHelmfile):
		return fmt.Errorf("--helmfile: %w; install helmfile and helm, or leave out the flag", release.ErrNoHelmfile)
	case release.LacksAPIServer(err) && !core.APIServer().IsKnown():
		return refusal(release.NeedsAPIServer + "; save them with kubectl apl record DIR, and pass -f DIR")
	case errors.Is(err, release.ErrHelmfile), errors.Is(err, release.ErrRegistry):
		return refusal(fmt.Sprintf("helmfile fails on the settings of %s (%s), with apl-core %s; to see its output, run kubectl apl reconcile --helmfile DIR --dry-run",
			name, lastOutput(err), r.version))
	case err != nil:
		return err
	}
	r.releases = map[app.ID]computedRelease{}
	for listed := range registry.All() {
		r.releases[listed.ID], err = readRelease(listed, managed)
		if err != nil {
			return refusal(fmt.Sprintf("helmfile's output for %s is unusable: %v", name, err))
		}
	}
	return nil
}

// readRelease reads a release as the operator does: it asks only for installed, and takes a missing file for no values.
func readRelease(listed release.Release, managed release.Managed) (computedRelease, error) {
	if !listed.Installed {
		return computedRelease{}, nil
	}
	text, name, err := managed.Read(listed.ID)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return computedRelease{}, err
	}
	doc, err := values.Parse(name, text)
	if err != nil {
		return computedRelease{}, err
	}
	return computedRelease{installed: true, chart: strings.Replace(listed.Chart, "../", "", 1), text: text, values: doc.Values}, nil
}

// lastOutput returns the last line of helmfile's output in an error, which has the cause, or else the first line.
func lastOutput(err error) string {
	lines := strings.Split(err.Error(), "\n")
	last := lines[0]
	for _, line := range lines {
		if strings.HasPrefix(line, "  ") {
			last = strings.TrimSpace(line)
		}
	}
	return last
}
