package environments

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const ruleRequest = "environment-request"

// Set plans to merge fields into the chart block of APP or APP/ENV. If fields is empty, it removes the block.
func (f *Fleet) Set(target string, fields Reference, live Cluster) (*Plan, error) {
	subject := "Set the chart of " + target + " to " + fields.String()
	if len(fields) == 0 {
		subject = "Remove the chart override of " + target
	}
	return f.plan(subject, live, func(p *Plan) error {
		b := f.apps[target]
		var affected []*Environment
		for _, e := range f.all {
			if e.App == target || e.ID() == target {
				affected = append(affected, e)
			}
		}
		if strings.Contains(target, "/") {
			e, err := f.find(target)
			if err != nil {
				return err
			}
			b = e.editable()
		} else if b == nil {
			return fmt.Errorf("app %q not found in --apps%s", target, phrase.Suggest(target, slices.Sorted(maps.Keys(f.apps))))
		}
		want := fields
		// If the chart stays in the same repo, the block keeps its other fields. Otherwise fields replaces the block.
		if len(fields) > 0 && (fields[RepoURL] == "" || fields[RepoURL] == b.Chart[RepoURL]) {
			merged := fields.with(RepoURL, "").over(b.own)
			want = merged.with(RepoURL, cmp.Or(fields[RepoURL], b.own[RepoURL]))
		}
		for _, e := range affected {
			editsRequest := b == e.request
			bypassesFlightRequest := e.Tier == flight && !editsRequest && e.declared != nil
			switch {
			case editsRequest && !maps.Equal(e.wanted(want, false), want):
				p.warn(e, e.declared.node, "cicd.yaml names another chart, so chart sync will undo this", "change it there too")
			case bypassesFlightRequest && !maps.Equal(want, b.own):
				p.warn(e, b.node, "a Flight environment changes only through its request", "run "+finding.Command("kubectl apl chart sync")+
					", with --prune to drop a pin")
			}
		}
		p.setBlock(target, b, want)
		return nil
	})
}

// Sync plans to copy the chart settings in cicd.yaml into the request files of Flight environments. An override that only
// a request file has is kept and listed in Plan.Kept, unless prune is true.
func (f *Fleet) Sync(prune bool, live Cluster) (*Plan, error) {
	return f.plan("Sync the charts of Flight environments from cicd.yaml", live, func(p *Plan) error {
		for _, e := range f.all {
			switch {
			case e.Tier != flight || e.declared == nil: // there is no cicd.yaml to sync from
			case e.request != nil:
				want := e.wanted(e.request.own, prune)
				keepsOwnOverride := !maps.Equal(want, e.declared.Overrides()) // The request keeps a field that cicd.yaml lacks.
				if keepsOwnOverride {
					p.Kept = append(p.Kept, Edit{Of: e.ID(), File: e.request.file.doc.Name, Before: e.request.own.String(), After: want.String()})
				}
				p.setBlock(e.ID(), e.request, want)
			case len(e.declared.Overrides()) > 0:
				p.warn(e, e.declared.node, "there is no request to carry this chart into",
					finding.Prose("add an ApplicationEnvironment in tenants/"+e.App+"/xr-requests"))
			}
		}
		return nil
	})
}

func (p *Plan) warn(e *Environment, at node, message string, next finding.Advice) {
	f := finding.Finding{Rule: ruleRequest, Severity: finding.Warning, App: e.ID(), Message: message, Next: next}
	p.Findings = append(p.Findings, at.finding(f))
}
