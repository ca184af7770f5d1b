package preview

import (
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const ruleIdleTemplate = "template-not-rendered"

// reportIdleTemplates names each changed template whose change shows in no app, if an app renders it with assumed values.
// The real values may switch the changed lines on, so such an app does not count as having the same objects.
func reportIdleTemplates(apps *graph.Graph, descriptions []*description) {
	shown := map[string]bool{}
	templates := map[*description][]string{}
	changed := changedTemplates(apps)
	for _, c := range descriptions {
		templates[c] = c.readAmong(changed)
		for _, file := range templates[c] {
			shown[file] = shown[file] || c.showsChangeOf(file)
		}
	}
	for _, c := range descriptions {
		idle := group.Where(templates[c], func(file string) bool { return !shown[file] })
		if len(idle) > 0 && c.Pair.Root().Node().Guessed {
			c.noteIdleTemplates(idle)
		}
	}
}

// changedTemplates returns the changed templates that can make objects.
func changedTemplates(apps *graph.Graph) []string {
	return group.Where(apps.Changes.Paths, func(file string) bool {
		isNeverApplied := path.Base(file) == "NOTES.txt" || strings.Contains(file, "templates/tests/") || changeset.IsDocumentation(file)
		return !isNeverApplied && changeset.TemplatesOf(apps.Work.Tree, file) != ""
	})
}

// readAmong returns the templates that an app reads, if both its sides have rendered.
func (c *description) readAmong(templates []string) []string {
	if !c.HasObjects() || len(c.After.Releases) == 0 {
		return nil
	}
	return group.Where(templates, c.Pair.ReadPaths().Covers)
}

// showsChangeOf reports whether a template prints another text after the change. Any template can include a file of helpers.
func (c *description) showsChangeOf(file string) bool {
	_, name, _ := strings.Cut("/"+file, "/templates/")
	hasHelpers := strings.HasPrefix(path.Base(file), "_") || path.Ext(file) == ".tpl"
	isPrinted := func(t manifest.Text) bool { return hasHelpers || strings.HasSuffix(t.Source, "templates/"+name) }
	return !slices.Equal(group.Where(c.Before.Texts, isPrinted), group.Where(c.After.Texts, isPrinted))
}

func (c *description) noteIdleTemplates(files []string) {
	const effect = " have no effect with the values in git, but the app may be deployed with other values"
	const next = "pass the app's Application with -f"
	if c.Result == result.Same {
		const few = 10
		c.leaveOut(finding.WithNext(errors.New("the changed lines of "+phrase.List(files, few)+effect), next), result.NotCompared)
		return
	}
	for _, file := range files {
		c.Findings = append(c.Findings, finding.Finding{Rule: ruleIdleTemplate, Severity: finding.Info, App: c.Name, File: file, Message: "the changed lines" + effect, Next: next})
	}
}

// doubtIdleValues keeps an app from counting as having the same objects if its values change, and its chart gets a parameter that
// git does not show. With the real parameter, the changed values may have an effect.
func (c *description) doubtIdleValues() {
	hasMadeUpValue := func(r *rendered.Release) bool { return appset.UnknownPart.MatchString(phrase.JSON(r.Values)) }
	if c.Result == result.Same && len(c.Values) > 0 && slices.ContainsFunc(c.After.Releases, hasMadeUpValue) {
		cause := errors.New("the changed values have no effect with the placeholder parameters of its generator")
		c.leaveOut(finding.WithNext(cause, "pass a real Application with -f"), result.NotCompared)
		c.Cause = result.CauseGenerator
	}
}
