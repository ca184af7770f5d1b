package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Result is the outcome of Run.
type Result struct {
	Findings []finding.Finding // sorted
	Checked  []finding.Unit    // every checked file, with its app if it has one
	Rendered int               // the apps whose chart was run, also if it failed
	Objects  syncrisk.Counts   // the rendered objects and manifests, if there is an Input.Server
}

// Run checks a values repo. It returns an error only if .apl.yaml names an unknown rule or ctx is done. Any file or
// chart that cannot be read or validated becomes a finding.
func Run(ctx context.Context, in Input, options Options) (*Result, error) {
	scanner, badExceptions := scan.New(in.Config, in.Detector)
	if err := errors.Join(checkRuleIDs(in.Config), badExceptions); err != nil {
		return nil, err
	}
	r := &run{in: in, options: options, selected: newSelection(in.Select), scanner: scanner}
	if err := r.readInventory(ctx); err != nil {
		return nil, err
	}
	r.checker = r.newChecker()
	for _, stage := range []func(context.Context) error{
		r.checkApps, r.scanExcluded, r.readManifests, r.checkOwners, r.checkApplications, r.checkOrphans,
		r.checkManifests, r.checkSettings, r.checkRepo, r.checkExceptions,
	} {
		if err := stage(ctx); err != nil {
			return nil, err
		}
	}
	found := withSeverities(r.found, config.SeveritiesOf(in.Config))
	return &Result{Findings: found, Checked: r.checked, Rendered: int(r.rendered.Load()), Objects: r.counts}, nil
}

type run struct {
	in       Input
	options  Options
	selected selection
	scanner  *scan.Scanner
	known    concurrent.Cache[*chart.Chart, known]
	missing  sync.Map // value files reported as missing; a misspelled copy is then not reported as unused
	rendered atomic.Int64

	checker     cause.Checker // its Server may be nil
	counts      syncrisk.Counts
	countsMutex sync.Mutex

	repoContents
	// excluded holds the apps that .apl.yaml excludes. Their files are only scanned for secrets.
	excluded []*unit
	// searchedObjects records which objects were scanned for secrets, by "kind/namespace/name".
	searchedObjects map[string]bool

	found   []finding.Finding
	checked []finding.Unit
}

// each calls do(ctx, i) in parallel for each i from 0 to n-1. It appends the results to r.found in index order.
func (r *run) each(ctx context.Context, n int, do func(ctx context.Context, i int) []finding.Finding) error {
	lists := make([][]finding.Finding, n)
	err := parallel(ctx, n, func(i int) { lists[i] = do(ctx, i) })
	if err != nil {
		return fmt.Errorf("check: %w", err)
	}
	r.found = append(r.found, slices.Concat(lists...)...)
	return nil
}
