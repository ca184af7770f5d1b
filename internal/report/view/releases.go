package view

import (
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/releases"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// LatestRelease shows the entry that a history has got last. The first entry comes with the first line of the output.
func (v View) LatestRelease(h *releases.History) *report.Report {
	entry := h.Entries[len(h.Entries)-1]
	r := &report.Report{Continues: len(h.Entries) > 1}
	if !r.Continues {
		r.Verdict = h.App + ": the commits that changed its objects, newest first."
	}
	r.Add(v.release(entry))
	return r
}

// release returns the group for one commit. It names an object only if no line about an image does.
func (v View) release(e releases.Entry) report.Group {
	g := report.Group{Title: shortCommit(e.ID) + " " + e.Subject}
	g.Line("%s by %s", e.Date.Local().Format("2006-01-02 15:04"), e.Author)
	if e.Cause == history.Unknown {
		g = report.Group{Title: commitTitle(e.Commit)}
	}
	if e.Problem != "" {
		g.Line("Not compared: %s", e.Problem)
	}
	if e.IsMoved {
		g.Line("The objects move to another destination.")
	}
	hasImage := map[string]bool{}
	for _, image := range e.Images {
		hasImage[image.Object] = true
		g.Diff = append(g.Diff, image.Object+" "+image.Container+": "+imageChange(image))
	}
	g.Diff = v.first(g.Diff, maxRows)
	others := group.Where(e.Objects, func(o releases.Object) bool { return !hasImage[o.Object] })
	for _, same := range group.By(others, func(o releases.Object) manifest.Change { return o.Change }) {
		names := report.Distinct(same, func(o releases.Object) string { return o.Object })
		g.Diff = append(g.Diff, string(same[0].Change)+": "+v.list(names))
	}
	return g
}

// imageChange describes the change of an image, as in "shop:1.2 -> 1.3". It repeats the name only if that changes.
func imageChange(image releases.Image) string {
	before, _ := workload.ParseImage(image.Before)
	after, _ := workload.ParseImage(image.After)
	switch {
	case image.Before == "":
		return image.After + " (new)"
	case image.After == "":
		return image.Before + " (removed)"
	case before.Name == after.Name && after.Tag != "":
		return image.Before + " -> " + strings.TrimPrefix(image.After, after.Name+":")
	}
	return image.Before + " -> " + image.After
}

// EndOfReleases returns what follows the entries of a history that was read with a limit.
func (v View) EndOfReleases(h *releases.History, limit int) *report.Report {
	r := &report.Report{Continues: len(h.Entries) > 0}
	switch {
	case r.Continues:
	case h.More:
		r.Verdict = h.App + ": none of the latest commits changed its objects."
	default:
		r.Verdict = h.App + ": no commit changed its objects."
	}
	if h.GoBack != "" {
		r.Next = append(r.Next, "go back to the images before the last release: "+h.GoBack)
	}
	if h.More {
		const factor = 5
		r.Next = append(r.Next, "list older commits: "+finding.Command("kubectl apl history", h.App, "--limit", strconv.Itoa(factor*limit)))
	}
	return r
}
