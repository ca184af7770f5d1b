package environments

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	ruleUnproven  = "upgrade-unproven"
	ruleBreaking  = "upgrade-breaking"
	ruleValidator = "validator-image"
)

// pinned is the result of an environment that an upgrade does not render.
const pinned = "pinned"

// Upgrade holds the options for moving the default chart to a revision.
type Upgrade struct {
	To       string
	Canaries []string // pin these environments to the revision, and leave the default unchanged
	Finish   bool     // also remove the pins that equal the new default
	// Live holds the Applications of the cluster, to check that each canary ran and that none is left out. It may be nil.
	Live []*argocd.Application
	// Settings is the .apl.yaml with which validate would check the result.
	Settings config.Config
}

// Compared describes how an upgrade changes one environment.
type Compared struct {
	// App is the name of the app.
	App string `json:"app"`
	// Environment is the name of the environment.
	Environment string `json:"environment"`
	// Result is `equal`, `relabelled` (only the label `helm.sh/chart` changes), `differs`, `unproven` or `pinned` (not rendered).
	Result string `json:"result"`
	// Differences lists the differences in the rendered objects.
	Differences []proof.Difference `json:"differences,omitempty"`
	// Random lists the fields that were not compared, because they differ each time the chart is rendered.
	Random []string `json:"random,omitempty"`
	// Objects counts the validated objects. It is omitted if the new chart renders the same text, or was not compared.
	Objects *finding.Objects `json:"objects,omitempty"`
}

// Upgrade renders each affected environment with the old and the new chart, dry-runs its objects, and plans the edits.
// It then validates the result.
func (f *Fleet) Upgrade(ctx context.Context, r Renderer, u Upgrade) (*Plan, error) {
	p, err := f.planUpgrade(ctx, r, u)
	if err != nil || p.after == nil {
		return p, err
	}
	found, err := p.validateUpgrade(ctx, r, u)
	if err != nil {
		return nil, err
	}
	p.Findings = append(p.Findings, found...)
	return p, nil
}

func (f *Fleet) planUpgrade(ctx context.Context, r Renderer, u Upgrade) (*Plan, error) {
	return f.plan("Upgrade the default chart to "+u.To, Cluster{}, func(p *Plan) (err error) {
		list := f.Existing()
		if len(u.Canaries) > 0 {
			p.Subject = "Try chart " + u.To + " as a canary"
			list, err = p.setCanaries(u)
		} else {
			p.moveDefault(u)
		}
		if err != nil {
			return err
		}
		// Even if every environment is pinned, the next new one needs this chart.
		if _, err := r.Charts.Chart(ctx, f.defaults.Chart.with(Revision, u.To).Source()); err != nil {
			return fmt.Errorf("--to %s: %w", u.To, err)
		}
		p.Compared = make([]Compared, len(list))
		found, err := each(ctx, list, func(i int, e *Environment) []finding.Finding {
			p.Compared[i] = Compared{App: e.App, Environment: e.Name, Result: pinned}
			// An environment whose pin is about to be removed will get the new default too.
			if e.Overrides()[Revision] != "" && (e.request == nil || e.request.own[Revision] != "") {
				return nil
			}
			return f.compareUpgrade(ctx, r, e, u.To, &p.Compared[i])
		})
		p.Findings = append(p.Findings, found...)
		return err
	})
}

func (p *Plan) setCanaries(u Upgrade) (list []*Environment, err error) {
	for _, id := range slices.Compact(slices.Sorted(slices.Values(u.Canaries))) {
		e, err := p.fleet.find(id)
		if err != nil {
			return nil, fmt.Errorf("--canary: %w", err)
		}
		b := e.editable()
		switch pin := e.wantedPin(); {
		case p.fleet.placementOf(e) == onOtherCluster:
			return nil, fmt.Errorf("--canary %s: it is on cluster %s; choose another, or pass that cluster's --defaults", id, e.Cluster)
		case !e.exists():
			return nil, fmt.Errorf("--canary %s: it has no identity.yaml yet; choose an environment that runs", id)
		case pin != "" && pin != u.To:
			return nil, fmt.Errorf("--canary %s: it is pinned to %s; choose another, or remove the pin with chart set --unset", id, pin)
		}
		p.setBlock(id, b, b.own.with(Revision, u.To))
		list = append(list, e)
	}
	return list, nil
}

// wantedPin returns the revision that the environment's request or cicd.yaml pins, or "".
func (e *Environment) wantedPin() string {
	return cmp.Or(e.editable().Overrides()[Revision], e.wanted(nil, false)[Revision])
}

var imageTag = regexp.MustCompile(`^\w[\w.-]{0,127}$`)

// splitImage splits an image reference. A colon before the last slash belongs to a port.
func splitImage(image string) (name, tag, digest string) {
	name, digest, _ = strings.Cut(image, "@")
	if repository, tag, found := strings.CutLast(name, ":"); found && !strings.Contains(tag, "/") {
		return repository, tag, digest
	}
	return name, "", digest
}

func (p *Plan) moveDefault(u Upgrade) {
	f := p.fleet
	p.setBlock("default", f.defaults, f.defaults.own.with(Revision, u.To))
	image := f.validator.text()
	switch name, tag, digest := splitImage(image); {
	case image == "" || tag == u.To:
	case digest != "" || !imageTag.MatchString(u.To):
		p.Findings = append(p.Findings, f.validator.finding(finding.Finding{Rule: ruleValidator, Severity: finding.Error,
			Message: "cannot move the image: it has a digest, or " + u.To + " is not a valid tag",
			Next:    "set the image of the new version by hand, commit it, and run this again"}))
	default:
		p.Edits = append(p.Edits, Edit{Of: "validator image", File: f.Defaults, Before: tag, After: u.To})
		p.set(f.validator, name+":"+u.To)
	}
	p.Findings = append(p.Findings, f.leftOut(u.Live)...)
	if u.Finish {
		p.removePins(u)
	}
}
