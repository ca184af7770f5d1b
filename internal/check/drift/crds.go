package drift

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// crds compares the crds/ folders of both charts and their subcharts. Argo CD applies those files.
func (c *comparison) crds() {
	before, after := crdTexts(c.in.Old.Chart), crdTexts(c.in.New.Chart)
	for _, side := range []struct {
		source Source
		texts  []manifest.Text
	}{{c.in.Old, before}, {c.in.New, after}} {
		if _, err := manifest.Compare(side.texts, nil); err != nil {
			c.add(finding.Finding{Rule: "chart-crd-unread", Severity: finding.Error, File: side.source.Origin,
				Message: fmt.Sprintf("cannot read a file in crds/: %v", safeError(err)), Next: "fix the file in the chart"})
			return
		}
	}
	differences, err := manifest.Compare(before, after)
	if err != nil {
		c.add(finding.Finding{Rule: "chart-crd-unread", Severity: finding.Error, File: c.in.New.Origin,
			Message: fmt.Sprintf("cannot compare the files in crds/: %v", safeError(err)), Next: "compare them by hand"})
		return
	}
	c.crdsDiffer = len(differences) > 0
	installed, _ := manifest.Compare(slices.DeleteFunc(before, c.disabled), nil) // parsed without error above
	for _, d := range differences {
		if d.Breaking == "" {
			continue
		}
		f := finding.Finding{Rule: "crd-breaking", Severity: finding.Error, File: c.in.New.Origin, Path: d.Object.String(),
			Message: fmt.Sprintf("%s: %s", d.Source, d.Breaking), Next: "migrate stored resources to a remaining version before upgrading"}
		if d.Change == manifest.Removed {
			f.Message = fmt.Sprintf("%s was removed from crds/: if pruned, %s", d.Source, d.Breaking)
			f.Next = "protect it from pruning, unless a template or another chart now provides it"
		}
		if !slices.ContainsFunc(installed, func(i manifest.Difference) bool { return i.Object.String() == f.Path }) {
			f.Severity, f.Message = finding.Warning, f.Message+" (the subchart is disabled)"
		}
		c.add(f)
	}
}

// disabled reports whether a file in the old chart's crds/ belongs to a subchart that is never enabled.
func (c *comparison) disabled(file manifest.Text) bool {
	var at values.Path
	parent := c.before.part
	for rest := strings.Split(file.Source, "/")[1:]; len(rest) > 2 && rest[0] == "charts"; rest = rest[2:] {
		sub, ok := partAt(parent, values.Path{}.Key(rest[1]))
		// File paths use the subchart's name, not its alias. A sibling with the same version may be this subchart aliased.
		alias := func(p chart.Part) bool {
			return p.Name != sub.Name && p.Version == sub.Version && c.usage.installs(at.Key(p.Name))
		}
		if !ok || slices.ContainsFunc(parent.Parts, alias) {
			return false
		}
		parent, at = sub, at.Key(sub.Name)
	}
	return !c.usage.installs(at)
}

// safeError returns err if it is safe to print, and a generic error otherwise.
func safeError(err error) error {
	if errors.Is(err, manifest.ErrObject) {
		return err // this error names the file but does not quote it
	}
	return errors.New("not a Kubernetes object")
}

func crdTexts(c *chart.Chart) []manifest.Text {
	var out []manifest.Text
	for _, d := range c.CRDs() {
		out = append(out, manifest.Text{Source: d.Source, Content: d.Text})
	}
	return slices.Clip(out)
}
