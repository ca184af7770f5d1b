package publish

import (
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const ruleLeftFile = "artifact-left-file"

// progress wraps a scanner to report progress. It stops scanning when ctx ends.
type progress struct {
	ctx       context.Context //nolint:containedctx // used for one call; artifact.Scanner takes no context
	scanner   *scan.Scanner
	done, all int
	report    func(what string, done, all int)
}

// Scan implements artifact.Scanner.
func (s *progress) Scan(release app.ID, place string, text []byte) []finding.Finding {
	if s.ctx.Err() != nil {
		return nil
	}
	if s.done++; s.report != nil {
		s.report("scanning resources", s.done, s.all)
	}
	return s.scanner.Artifact(release, place, text)
}

// leaveOut marks a Secret as left out of git if .apl.yaml has an exception for it. The Secret's finding then no longer
// blocks the plan.
func (p *planner) leaveOut(i *artifact.Item) {
	for n := range i.Findings {
		if i.Findings[n].Rule != artifact.RuleSecret {
			continue
		}
		if accepted, reason, ok := p.scanner.LeftOut(i.Release, i.Object.Place()); ok {
			i.Findings[n], i.Left = accepted, layout.ConfigFile+": "+reason
		}
	}
}

// markUnwritten records an object that is rendered but not written, so that its file is not pruned. An object without a
// namespace is also recorded under the release's namespace, because its kind may turn out to be namespaced.
func (p *planner) markUnwritten(i *artifact.Item) {
	id := i.Object.ID
	p.unwritten[id] = true
	if id.Namespace == "" {
		id.Namespace = i.Release.Namespace
		p.unwritten[id] = true
	}
}

// warnExistingSecret warns if a Secret that is left out of git already has a file in the repo.
func (p *planner) warnExistingSecret(i *artifact.Item) error {
	if i.Object.Kind() != (artifact.GroupKind{Kind: "Secret"}) {
		return nil
	}
	for _, at := range i.Object.ID.Files() {
		file, err := p.readFile(at, nil)
		if errors.Is(err, gitrepo.ErrUnsafePath) {
			continue // a symbolic link, which this package never writes
		}
		if err != nil {
			return err
		}
		if file.contains(i.Object.ID) {
			p.releases[i.From].addFinding(finding.Warning, ruleLeftFile, at.Path(), i.Object.Place(),
				"the Secret is skipped, but its existing file stays in git",
				"provide the Secret another way before removing the file, or Argo CD deletes it")
		}
	}
	return nil
}

// unusedExceptions warns about each exception that belongs to one of the given apps and matched nothing.
func (p *planner) unusedExceptions(apps map[string]bool) []finding.Finding {
	return p.scanner.Unused(func(e config.Exception) bool { return apps[e.App.String()] })
}
