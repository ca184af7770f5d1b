package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ErrNoRegistry is returned by New if Options.Prune is set and Input.Registry is nil.
var ErrNoRegistry = errors.New("pruning needs the release registry")

// New plans the files for the objects of all sources. It reads the repo and writes nothing. It empties the sources'
// streams to save memory. Each document or object that cannot be written becomes a finding, and planning continues. New
// returns an error only if it cannot plan at all, for example if the repo is unreadable or .apl.yaml names an unknown
// rule.
func New(ctx context.Context, in Input, options Options) (*Plan, error) {
	if options.Prune && in.Registry == nil {
		return nil, ErrNoRegistry
	}
	options.Protect = cmp.Or(options.Protect, artifact.ProtectData)
	if in.Detector == nil {
		in.Detector = secret.New()
	}
	if in.Config == nil {
		in.Config = &config.Config{}
	}
	scanner, err := scan.New(in.Config, in.Detector)
	if err != nil {
		return nil, err
	}
	p := &planner{in: in, options: options, scanner: scanner, plan: &Plan{
		APIVersion: APIVersion, Kind: Kind, Protect: options.Protect, Releases: []Release{}, Findings: []finding.Finding{},
	}}
	items := p.items(ctx)
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if err := p.planFiles(ctx, items); err != nil {
		return nil, err
	}
	if options.Prune {
		if err := p.prune(ctx); err != nil {
			return nil, err
		}
	}
	if err := p.findDuplicates(ctx); err != nil {
		return nil, err
	}
	p.finish()
	return p.plan, nil
}

type planner struct {
	in         Input
	options    Options
	scanner    *scan.Scanner
	plan       *Plan
	releases   []*Release // indexed like Input.Sources, as are the next three slices
	owners     []string   // the release name that the objects' labels should have
	excluded   []bool
	unlabelled []int // the number of objects without their release's labels

	unwritten map[layout.ObjectID]bool // rendered objects that are refused or left out
	written   map[layout.ObjectID]plannedFile
	taken     map[string]bool           // paths that are kept or written
	gone      map[string]bool           // paths to remove, unless they are also taken
	moves     map[string]*artifact.Item // objects that get a group-qualified path, by their plain path
}

// items validates the objects of all sources and scans them for secrets. It skips excluded releases.
func (p *planner) items(ctx context.Context) []artifact.Item {
	p.plan.Releases = make([]Release, len(p.in.Sources), len(p.in.Sources)+len(p.in.Skipped))
	sources := make([]artifact.Source, len(p.in.Sources))
	all := 0
	for at, s := range p.in.Sources {
		r := &p.plan.Releases[at]
		*r = Release{App: s.Release.Namespace, Source: s.Name, Reason: s.Note, Objects: []Object{}, Findings: slices.Clone(s.Findings)}
		if s.Release.Release != "" {
			r.App = s.Release.String()
		}
		reason, excluded := p.in.Config.Excluded(s.Release)
		if excluded {
			r.Reason, r.Findings, s.Stream = "excluded in .apl.yaml: "+reason, nil, nil
		}
		if s.Stream == nil {
			s.Stream = &artifact.Stream{}
		}
		if r.Reason == "" && len(s.Stream.Objects)+len(s.Stream.Problems)+len(s.Findings) == 0 {
			r.Reason = "renders nothing"
		}
		sources[at] = s.Source
		sources[at].Stream = s.Stream
		all += len(s.Stream.Objects)
		p.releases, p.owners = append(p.releases, r), append(p.owners, s.Release.Release)
		p.excluded, p.unlabelled = append(p.excluded, excluded), append(p.unlabelled, 0)
	}
	seen := &progress{ctx: ctx, scanner: p.scanner, all: all, report: p.options.Progress}
	items, others := artifact.Items(sources, artifact.Rules{Scopes: p.in.Scopes, Protect: p.options.Protect, Scanner: seen, Live: declaredForm})
	for _, f := range others {
		at := slices.IndexFunc(p.in.Sources, func(s Source) bool { return s.Name == f.File })
		p.releases[at].Findings = append(p.releases[at].Findings, f)
	}
	for at := range items {
		p.leaveOut(&items[at])
	}
	return items
}

// declaredForm strips an object from kubectl get down to what belongs in git, or returns why the object is left out.
func declaredForm(object map[string]any) (declared map[string]any, left string) {
	if left = export.Undeclared(object); left != "" {
		return nil, left
	}
	return export.Declared(object, export.Tracking{}), ""
}

// finish completes the summary and the list of changes, and sorts the plan.
func (p *planner) finish() {
	plan, apps := p.plan, map[string]bool{}
	for at := range plan.Releases {
		r := &plan.Releases[at]
		if !p.excluded[at] {
			apps[r.App] = true
			plan.Summary.count(r)
		}
		slices.SortStableFunc(r.Objects, func(a, b Object) int { return cmp.Compare(a.order(), b.order()) })
		slices.SortFunc(r.Findings, finding.Compare)
		r.Findings = slices.Compact(r.Findings)
		if r.Findings == nil {
			r.Findings = []finding.Finding{}
		}
	}
	plan.Findings = append(plan.Findings, p.unusedExceptions(apps)...)
	slices.SortFunc(plan.Findings, finding.Compare)
	for _, s := range p.in.Skipped {
		plan.Releases = append(plan.Releases, Release{App: s.Release.String(), Reason: s.Reason, Objects: []Object{}, Findings: []finding.Finding{}})
	}
	for path := range p.gone {
		if !p.taken[path] {
			plan.changes = append(plan.changes, gitrepo.Change{Path: path, Delete: true})
		}
	}
	slices.SortFunc(plan.changes, func(a, b gitrepo.Change) int { return strings.Compare(a.Path, b.Path) })
}

// order returns the object's sort key: its line in the source. Removed objects sort last.
func (o Object) order() int {
	if o.Action == Remove {
		return math.MaxInt
	}
	return o.Line
}

func (s *Summary) count(r *Release) {
	s.Releases++
	if r.Reason != "" {
		s.Empty++
	}
	for _, o := range r.Objects {
		switch o.Action {
		case Add:
			s.Add++
		case Change:
			s.Change++
		case Unchanged:
			s.Unchanged++
		case Left:
			s.Left++
		case Refused:
			s.Refused++
		case Remove:
			s.Remove++
			continue
		}
		s.Objects++
		if o.Protected && o.File != "" {
			s.Protected++
		}
	}
}

func (r *Release) addFinding(severity finding.Severity, rule, path, object, message string, next finding.Advice) {
	r.Findings = append(r.Findings, finding.Finding{Rule: rule, Severity: severity, App: r.App, File: path, Path: object, Message: message, Next: next})
}

func errRead(path string, err error) error { return fmt.Errorf("read %s: %w", path, err) }
