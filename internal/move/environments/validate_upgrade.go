package environments

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// validateUpgrade runs the checks of Validate on the edited files, and returns what the upgrade brings. A problem that an
// environment already has stops no upgrade, because that would repair nothing.
func (p *Plan) validateUpgrade(ctx context.Context, r Renderer, u Upgrade) ([]finding.Finding, error) {
	isCompared := map[string]bool{}
	for _, c := range p.Compared {
		isCompared[c.App+"/"+c.Environment] = c.Result != pinned
	}
	isRefused := map[string]bool{}
	lacksRemoteSchema := map[string]bool{}
	for _, f := range p.Findings {
		if f.Severity == finding.Error {
			isRefused[f.App] = true
		}
		if f.Rule == check.RuleSchemaUnchecked {
			lacksRemoteSchema[f.App] = true
		}
	}
	list := slices.DeleteFunc(p.after.existingOrRequested(), func(e *Environment) bool {
		return isRefused[e.ID()] || !e.getsRevision(u.To)
	})
	before := p.fleet.newChecker(r, &u.Settings, r.Schemas)
	after := p.after.newChecker(r, &u.Settings, r.Schemas)
	return each(ctx, list, func(_ int, e *Environment) []finding.Finding {
		found := after.findings(ctx, e, isCompared[e.ID()])
		found = slices.DeleteFunc(found, func(f finding.Finding) bool { return !stopsOrWarns(f, lacksRemoteSchema[e.ID()]) })
		if len(found) == 0 {
			return nil
		}
		known := before.findings(ctx, p.fleet.byID[e.ID()], isCompared[e.ID()])
		found = slices.DeleteFunc(found, func(f finding.Finding) bool {
			return slices.ContainsFunc(known, func(old finding.Finding) bool { return covers(old, f) })
		})
		for i := range found {
			found[i].Message = "with " + u.To + ": " + found[i].Message
		}
		return found
	})
}

// getsRevision reports whether the environment's current or pending chart has the revision.
func (e *Environment) getsRevision(revision string) bool {
	if e.Pending != nil && e.Pending.Chart[Revision] == revision {
		return true
	}
	return e.Chart[Revision] == revision
}

// findings checks one environment, and drops the counts.
func (c checker) findings(ctx context.Context, e *Environment, isCompared bool) []finding.Finding {
	c.objects = &syncrisk.Counts{}
	c.isCompared = isCompared
	return c.environment(ctx, e, &[]finding.Unit{})
}

// stopsOrWarns reports whether an upgrade shows a finding of Validate.
func stopsOrWarns(f finding.Finding, lacksRemoteSchema bool) bool {
	switch f.Rule {
	case check.RuleUnknownKey: // On a canary it is only a warning, but it will stop the move of the default.
		return true
	case check.RuleSchemaUnusable: // The comparison has warned of a remote schema, for which validate may get a --schema-dir.
		return !lacksRemoteSchema
	}
	return f.Severity == finding.Error
}

// covers reports whether an earlier finding has the same problem as a later one, and is as severe. The message counts
// only if there is no key, because it can name the chart's version or suggest another key.
func covers(earlier, later finding.Finding) bool {
	if earlier.Rule != later.Rule || earlier.Path != later.Path {
		return false
	}
	if later.Severity == finding.Error && earlier.Severity != finding.Error {
		return false
	}
	return later.Path != "" || earlier.Message == later.Message
}
