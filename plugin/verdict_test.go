package plugin_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/clone"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// reaction is what a command does about a change.
type reaction string

const (
	passes reaction = "passes"
	warns  reaction = "warns"
	// asks is a write that needs --yes, or a risk that the reviewer of a preview has to decide on.
	asks   reaction = "asks"
	blocks reaction = "blocks"
)

// policy holds the reactions to one verdict. The field edit is for values and edit, and update for reconcile and the controller.
type policy struct{ edit, preview, validate, update reaction }

// gate returns the reaction of the hook and the CI job: they stop whatever stops an edit.
func (p policy) gate() reaction {
	if p.edit == passes {
		return passes
	}
	return blocks
}

// policies holds all that the commands may differ in. docs/design/architecture.md has the same table, with the reasons.
var policies = map[verdict]policy{
	syncs:         {passes, passes, passes, passes},
	suspect:       {asks, warns, warns, blocks},
	neverSyncs:    {asks, passes, passes, passes},
	unmeant:       {blocks, blocks, warns, blocks},
	suspectUpdate: {asks, warns, passes, blocks},
	invalid:       {blocks, blocks, blocks, blocks},
	immutable:     {blocks, blocks, passes, blocks},
	tooLong:       {blocks, blocks, warns, blocks},
	mayFail:       {asks, asks, passes, blocks},
	losesData:     {asks, asks, passes, blocks},
	breaks:        {asks, asks, passes, blocks},
	idle:          {asks, warns, passes, blocks},
	lacksPods:     {asks, warns, passes, blocks},
	misleads:      {asks, warns, passes, blocks},
	overwrites:    {asks, asks, passes, passes},
	forbidden:     {asks, asks, warns, blocks},
	leavesNodes:   {asks, asks, passes, blocks},
	collides:      {blocks, blocks, passes, passes},
}

// TestOneVerdict takes each change through each command. Every change has an app of its own, in a repo with a recording.
func TestOneVerdict(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	t.Run("layouts", testLayouts)
	t.Run("objects", testObjectsOfLayouts)
	changes := objectChanges()
	for name, command := range map[string]struct {
		run  func(*testing.T, []objectChange) map[string]observed
		want func(policy) reaction
		// apps limits the size of a repo, since an edit reads all its Applications.
		apps int
	}{
		"values":     {throughValues, func(p policy) reaction { return p.edit }, 10},
		"edit":       {throughEdit, func(p policy) reaction { return p.edit }, 10},
		"diff":       {throughPreview, func(p policy) reaction { return p.preview }, len(changes)},
		"job":        {throughJob, policy.gate, len(changes)},
		"hook":       {throughHook, policy.gate, len(changes)},
		"validate":   {throughValidate, func(p policy) reaction { return p.validate }, len(changes)},
		"reconcile":  {throughReconcile, func(p policy) reaction { return p.update }, len(changes)},
		"controller": {throughController, func(p policy) reaction { return p.update }, len(changes)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := map[string]observed{}
			for some := range slices.Chunk(changes, command.apps) {
				maps.Copy(got, command.run(t, some))
			}
			for _, c := range changes {
				if seen, want := got[c.app()], command.want(policies[c.want]); cmp.Or(seen.reaction, passes) != want {
					t.Errorf("%s: %s, so want %q, got %q: %s", c.name, c.want, want, cmp.Or(seen.reaction, passes), phrase.Cut(seen.why, 1500))
				}
			}
		})
	}
}

// observed is the reaction to one app's change, with the output that shows it.
type observed struct {
	reaction reaction
	why      string
}

// raise keeps the worse of two reactions.
func (o observed) raise(r reaction, why any) observed {
	order := []reaction{passes, warns, asks, blocks}
	if slices.Index(order, r) > slices.Index(order, o.reaction) {
		return observed{r, fmt.Sprintf("%+v", why)}
	}
	return o
}

func (o observed) withFindings(findings []finding.Finding) observed {
	for _, f := range findings {
		switch f.Severity {
		case finding.Error:
			o = o.raise(blocks, f)
		case finding.Warning:
			o = o.raise(warns, f)
		}
	}
	return o
}

func throughValues(t *testing.T, changes []objectChange) map[string]observed {
	site := newVerdictSite(t, changes, true)
	return site.pushEach(t, changes, func(c objectChange, flags []string) (int, []byte, string) {
		return site.apl(t, append([]string{"values", c.app(), "--set-json", "next=" + phrase.JSON(c.custom(t)["next"])}, flags...)...)
	})
}

func throughEdit(t *testing.T, changes []objectChange) map[string]observed {
	site := newVerdictSite(t, changes, true)
	self, text := program(t), filepath.Join(t.TempDir(), "text")
	return site.pushEach(t, changes, func(c objectChange, flags []string) (int, []byte, string) {
		if err := os.WriteFile(text, []byte("next: ["+c.after+"]\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		var stdout, stderr bytes.Buffer
		cmd := exec.CommandContext(t.Context(), self, append([]string{"edit", c.app(), "--repo", site.Dir}, flags...)...)
		cmd.Env = append(site.Environ(), "KUBE_EDITOR=cp "+text, "TMPDIR="+filepath.Dir(text), "GOGC=400")
		cmd.Stdout = &stdout
		cmd.Stderr = &stderr
		_ = cmd.Run() // The exit code is the result.
		return cmd.ProcessState.ExitCode(), stdout.Bytes(), stderr.String()
	})
}

// pushEach makes each edit with --push and without a terminal, and holds the exit code to what arrives.
func (s verdictSite) pushEach(t *testing.T, changes []objectChange, edit func(objectChange, []string) (int, []byte, string)) map[string]observed {
	remote := filepath.Join(t.TempDir(), "remote.git")
	s.Git(t, "init", "-q", "--bare", "-b", "main", remote)
	s.Git(t, "remote", "add", "origin", remote)
	s.Git(t, "push", "-q", "-u", "origin", "main")
	got := map[string]observed{}
	for _, c := range changes {
		before := s.Git(t, "rev-parse", "origin/main")
		code, stdout, stderr := edit(c, []string{"--push", "--charts", s.charts, "--offline", "-o", "json"})
		if isPushed := s.Git(t, "rev-parse", "origin/main") != before; isPushed != (code == 0) {
			t.Errorf("%s: the exit code is %d, but pushed is %t: %s", c.name, code, isPushed, stderr)
		}
		var report struct {
			Change struct{ Findings []finding.Finding }
		}
		switch {
		case code == 1 && strings.Contains(stderr, "to write it anyway"):
			got[c.app()] = observed{asks, stderr}
		case code == 2 || json.Unmarshal(stdout, &report) != nil:
			t.Errorf("%s: the command failed: %s", c.name, stderr)
		default:
			got[c.app()] = observed{}.withFindings(report.Change.Findings)
		}
	}
	return got
}

func throughPreview(t *testing.T, changes []objectChange) map[string]observed {
	type risk struct{ Kind, Detail, Reason, Condition string }
	var report struct {
		Apps []struct {
			Name     string
			Findings []finding.Finding
			Objects  []struct{ Risks []risk }
		}
	}
	site := newVerdictSite(t, changes, true)
	site.writeCustomFiles(t, changes)
	site.decode(t, &report, "diff", "--base", "HEAD")
	if len(report.Apps) != len(changes) {
		t.Errorf("the preview has %d apps, want %d", len(report.Apps), len(changes))
	}
	got := map[string]observed{}
	for _, a := range report.Apps {
		seen := observed{}.withFindings(a.Findings)
		for _, o := range a.Objects {
			for _, r := range o.Risks {
				isRefusal := r.Kind == "refused" || r.Kind == "immutable"
				if isRefusal && (r.Condition == "" || r.Condition == "at the next sync") {
					seen = seen.raise(blocks, r)
				} else if !slices.Contains([]string{"prune", "restart", "image"}, r.Kind) {
					seen = seen.raise(asks, r)
				}
			}
		}
		got[a.Name] = seen
	}
	return got
}

func throughValidate(t *testing.T, changes []objectChange) map[string]observed {
	var report struct{ Findings []finding.Finding }
	site := newVerdictSite(t, changes, true)
	site.writeCustomFiles(t, changes)
	site.decode(t, &report, "validate")
	got := map[string]observed{}
	for _, f := range report.Findings {
		if f.File == "env/values/"+f.App+"/values.custom.yaml" {
			got[f.App] = got[f.App].withFindings([]finding.Finding{f})
		}
	}
	return got
}

// newUpdatedSite returns a site whose custom files wait for a switch, which the operator has just turned on.
func newUpdatedSite(t *testing.T, changes []objectChange) verdictSite {
	site := newVerdictSite(t, changes, false)
	site.writeCustomFiles(t, changes)
	site.Git(t, "commit", "-q", "-a", "-m", "Override")
	site.writeLive(t, changes, true)
	return site
}

func throughReconcile(t *testing.T, changes []objectChange) map[string]observed {
	var plan struct{ Apps []reconcile.App }
	site := newUpdatedSite(t, changes)
	site.decode(t, &plan, "reconcile", "-f", site.live, "--keep-going")
	return reactionsOfUpdate(t, plan.Apps, len(changes))
}

// throughController runs the workflow as a round of apl-controller does, on its own clone.
func throughController(t *testing.T, changes []objectChange) map[string]observed {
	site := newUpdatedSite(t, changes)
	plan := site.roundOfController(t, applicationsOf(t, changes, true), chart.WithFolder(site.charts))
	return reactionsOfUpdate(t, plan.Apps, len(changes))
}

// roundOfController returns the plan that a round has pushed, for some live Applications. The options say where charts are.
func (s verdictSite) roundOfController(t *testing.T, live []*argocd.Application, charts ...chart.Option) *reconcile.Plan {
	server := gitserver.Start(t, gitserver.Options{})
	files := map[string]string{}
	for name := range strings.FieldsSeq(s.Git(t, "ls-files")) {
		files[name] = s.Read(t, name)
	}
	server.Commit(t, "Move", files)
	access, err := clone.FromSecret(server.Secret(), "")
	if err != nil {
		t.Fatal(err)
	}
	own := clone.New(t.TempDir(), time.Now)
	if _, err := own.Sync(t.Context(), access); err != nil {
		t.Fatal(err)
	}
	stoppedClock := sync.OnceValue(time.Now) // On a busy machine, the apps would use up the time that a round has for all.
	deps := move.Deps{
		Repo: own.Open, Push: own.Push, Namespace: argocd.Namespace, Now: stoppedClock, Warn: t.Logf, Progress: func(string, int, int) {},
		Charts: func() (*chart.Store, error) {
			return chart.NewStore(append(charts, chart.WithOffline())...), nil
		},
		Snapshot: func(context.Context) (move.Snapshot, error) {
			return move.Snapshot{Applications: live}, nil
		},
	}
	result, err := move.Reconcile(t.Context(), deps, move.ReconcileRequest{
		Push: true, Options: reconcile.Options{KeepGoing: true}, SkipArtifacts: true, History: own,
	})
	if err != nil {
		t.Fatal(err)
	}
	return result.Plan
}

func reactionsOfUpdate(t *testing.T, apps []reconcile.App, changes int) map[string]observed {
	got := map[string]observed{}
	for _, a := range apps {
		if a.Action != reconcile.Update && a.Action != reconcile.Blocked {
			continue
		}
		got[a.App] = observed{}.withFindings(a.Findings)
		if isHeld := a.Action == reconcile.Blocked; isHeld != (got[a.App].reaction == blocks) {
			t.Errorf("%s: the action %s does not fit its findings: %+v", a.App, a.Action, a.Findings)
		}
	}
	if len(got) < changes {
		t.Errorf("the update has %d apps, want %d", len(got), changes)
	}
	return got
}
