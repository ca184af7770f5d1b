package scan

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// A Guard ties each exception in .apl.yaml to the value that git has. An exception names only a place and a rule, so by
// itself it would also admit a later password at that place, and would lose a value that moves.

// RuleExceptedChanged is the rule of the finding for another value at an excepted place.
const RuleExceptedChanged = "secret-changed"

// History reads the earlier commits of a values repo. gitrepo.Repo implements it.
type History interface {
	LastChange(ctx context.Context, files ...string) (commit string, err error)
	FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error)
}

// Guard compares updates with the committed files of a values repo.
type Guard struct {
	Config   *config.Config
	Detector *secret.Detector
	// Read returns a file as git has it.
	Read func(path string) (data []byte, found bool, err error)
	// History tells which exceptions are new. If it is nil, all of them count as new.
	History History
}

// Update is the planned content of one file.
type Update struct {
	App  app.ID
	File string
	Text []byte
	// Object is "kind/namespace/name" if the file holds an artifact, and empty if it is one of the app's three files.
	Object string
}

// GuardResult is the outcome of Guard.Check.
type GuardResult struct {
	// Moves lists the accepted values that are not at the place which their exception names.
	Moves Moves
	// Changed has an error for each secret at an excepted place that nobody has accepted. The caller sets Next.
	Changed []finding.Finding
}

// covered is a secret with the exception that applies to its place.
type covered struct {
	found
	by config.Exception
}

// Check finds the secrets of an update that an exception would wrongly admit, and those that have only moved. It
// reports no secret at any other place: the scan does that.
func (g Guard) Check(ctx context.Context, u Update) (GuardResult, error) {
	exceptions := g.exceptionsOf(u.App)
	if len(exceptions) == 0 {
		return GuardResult{}, nil
	}
	inGit, err := g.committed(u, exceptions)
	if err != nil {
		return GuardResult{}, err
	}
	same, others := match(inGit, find(g.Detector, u.Text, u.Object))
	var result GuardResult
	for _, s := range same {
		result.Moves.add(s)
	}
	for _, s := range others {
		if s.hit.Severity != finding.Error {
			continue // a placeholder or a well-known default needs no exception
		}
		if i := slices.IndexFunc(inGit, func(c covered) bool { return c.samePlace(s) }); i >= 0 {
			result.Moves.add(covered{s, inGit[i].by}) // for the case that a person accepts the value
			result.addChanged(u, s)
			continue
		}
		e, excepted := exceptionAt(exceptions, nil, s)
		if !excepted {
			continue
		}
		isNew, err := g.isNew(ctx, u, e)
		if err != nil {
			return GuardResult{}, err
		}
		if !isNew {
			result.addChanged(u, s)
		}
	}
	return result, nil
}

// CheckRendered returns an error for each place of an update whose exception of secret.RuleRendered was given for another value. The
// places must be those of values that git lacks. The caller sets Next.
func (g Guard) CheckRendered(ctx context.Context, u Update, places []values.Path) ([]finding.Finding, error) {
	var result GuardResult
	for _, place := range places {
		s := found{hit: secret.Hit{Rule: secret.RuleRendered}, place: place.String()}
		e, excepted := exceptionAt(g.exceptionsOf(u.App), nil, s)
		if !excepted {
			continue
		}
		isNew, err := g.isNew(ctx, u, e)
		if err != nil {
			return nil, err
		}
		if !isNew {
			result.addChanged(u, s)
		}
	}
	return result.Changed, nil
}

// AdviceForExcepted returns the next step for a finding of Rule in an update of the platform.
func AdviceForExcepted(id app.ID) finding.Advice {
	return "use a reference in the platform's values, or commit the new value in plaintext: " +
		finding.Command("kubectl apl reconcile", "--accept-secrets="+id.String())
}

func (r *GuardResult) addChanged(u Update, s found) {
	f := finding.Finding{Rule: RuleExceptedChanged, Severity: finding.Error, App: u.App.String(), File: u.File, Path: s.place,
		Message: "the exception in " + layout.ConfigFile + " was added for a different value"}
	if !slices.Contains(r.Changed, f) {
		r.Changed = append(r.Changed, f)
	}
}

func (g Guard) exceptionsOf(id app.ID) []config.Exception {
	return slices.DeleteFunc(slices.Clone(g.Config.Secrets), func(e config.Exception) bool { return e.App != id })
}

// files returns the files whose secrets share the exceptions with the update's.
func (u Update) files() []string {
	if u.Object != "" {
		return []string{u.File}
	}
	return []string{layout.ManagedFile(u.App), layout.CustomFile(u.App), layout.ApplicationFile(u.App)}
}

// committed returns the secrets in git that an exception covers.
func (g Guard) committed(u Update, exceptions []config.Exception) ([]covered, error) {
	var inGit []covered
	for _, file := range u.files() {
		text, _, err := g.Read(file)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", file, err)
		}
		var moves Moves
		if file == layout.ManagedFile(u.App) {
			moves = ReadMoves(string(text))
		}
		for _, s := range find(g.Detector, text, u.Object) {
			e, excepted := exceptionAt(exceptions, moves, s)
			if excepted && !slices.ContainsFunc(inGit, func(c covered) bool { return c.samePlace(s) && c.sameValue(s) }) {
				inGit = append(inGit, covered{s, e})
			}
		}
	}
	return inGit, nil
}

// exceptionAt returns the exception for a secret's place. One that has followed its value there comes first.
func exceptionAt(exceptions []config.Exception, moves Moves, s found) (config.Exception, bool) {
	i := slices.IndexFunc(exceptions, func(e config.Exception) bool { return moves.Has(e, s.place, s.hit.Rule) })
	if i < 0 {
		i = slices.IndexFunc(exceptions, s.namedBy)
	}
	if i < 0 {
		return config.Exception{}, false
	}
	return exceptions[i], true
}

// match pairs the secrets of an update with the equal ones in git, and returns those without a partner as others. A
// secret in git has at most one partner, because a copy would reveal the value of another setting.
func match(inGit []covered, updated []found) (same []covered, others []found) {
	inGit = slices.Clone(inGit)
	pair := func(candidates []found, anywhere bool) (left []found) {
		for _, s := range candidates {
			i := slices.IndexFunc(inGit, func(c covered) bool { return c.sameValue(s) && (anywhere || c.samePlace(s)) })
			if i < 0 {
				left = append(left, s)
				continue
			}
			same = append(same, covered{s, inGit[i].by})
			inGit = slices.Delete(inGit, i, i+1)
		}
		return left
	}
	others = pair(pair(updated, false), true)
	return same, others
}

// isNew reports whether an exception was added after the last commit to the files that it applies to. A person has
// then given it for the value that is waiting. An older one was given for a value that has gone since.
func (g Guard) isNew(ctx context.Context, u Update, e config.Exception) (bool, error) {
	if g.History == nil {
		return true, nil
	}
	commit, err := g.History.LastChange(ctx, u.files()...)
	if err != nil {
		return false, fmt.Errorf("read the history of %s: %w", strings.Join(u.files(), ", "), err)
	}
	if commit == "" {
		return true, nil
	}
	text, _, err := g.History.FileAt(ctx, commit, layout.ConfigFile)
	if err != nil {
		return false, fmt.Errorf("read %s in commit %.10s: %w", layout.ConfigFile, commit, err)
	}
	earlier, err := config.Parse(layout.ConfigFile, text)
	if err != nil {
		return false, nil //nolint:nilerr // the invalid file may have had the exception
	}
	had := func(old config.Exception) bool { return old.App == e.App && old.Path == e.Path && old.Rule == e.Rule }
	return !slices.ContainsFunc(earlier.Secrets, had), nil
}
