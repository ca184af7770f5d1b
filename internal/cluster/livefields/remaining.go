package livefields

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxNamed limits the fields of one object that a text names.
const maxNamed = 3

// Remaining is what the cluster still has of some removals. All its texts are masked.
type Remaining struct {
	// Leaving holds what a hand-over and an automated sync remove. Stuck holds what needs a person.
	Leaving, Stuck Leftovers
	// NeedsHandOver is true if Helm still has something of Leaving.
	NeedsHandOver bool
	// Notices has a sentence for each object that could not be read, or that rightly stays.
	Notices []string
}

// Leftovers describes removed fields and objects.
type Leftovers struct {
	causes   []string
	commands []finding.Advice
}

// Cause names the leftovers in a clause, or returns "" if there are none.
func (l Leftovers) Cause() string {
	if len(l.causes) == 0 {
		return ""
	}
	return "the cluster still has what git has removed: " + strings.Join(l.causes, "; ")
}

// Command returns the shell command that removes the leftovers without a hand-over, or "" if there are none. One sync serves
// all objects of an app.
func (l Leftovers) Command() finding.Advice {
	return finding.JoinAdvice(" && ", slices.Compact(slices.Clone(l.commands))...)
}

// FindRemaining reads the objects of some removals, which are by the names of the live Applications.
func (c *Checker) FindRemaining(ctx context.Context, applications []*argocd.Application, removals map[string]Removals) (found Remaining, _ error) {
	checks, err := c.checksOf(applications, removals)
	for _, check := range checks {
		leftovers, err := check.leftovers(ctx)
		if errors.Is(err, cluster.ErrForbidden) {
			object := check.inNamespace(check.Before).ID.String()
			found.Notices = append(found.Notices, check.mask("the removal from "+object+" is not confirmed: "+mayNotGet))
		} else if err != nil {
			return found, err
		}
		for _, left := range leftovers {
			if left, matters := check.narrow(ctx, left); matters {
				check.describe(left, &found)
			}
		}
	}
	return found, err
}

// narrow returns a leftover without the fields that make no difference, and reports whether anything is left of it.
func (c removalCheck) narrow(ctx context.Context, left leftover) (leftover, bool) {
	if len(left.fields) == 0 {
		return left, true
	}
	left.fields = slices.DeleteFunc(left.fields, field.isHarmless)
	var err error
	if left.remedy == bySync && c.application.Reported().Sync == "Synced" {
		// Argo CD has not compared the object since the hand-over, or else the field has its default value.
		left.Kept, err = left.withoutDefaults(ctx, c.cluster)
	}
	// Without the permission for a dry run, Argo CD's word counts. After another error, the fields do.
	return left, len(left.fields) > 0 && !errors.Is(err, cluster.ErrForbidden)
}

// describe adds a leftover to found.
func (c removalCheck) describe(left leftover, found *Remaining) {
	obstacle := c.obstacleOf(left)
	cause := c.mask(phrase.Join(", because ", left.String(), obstacle))
	if left.remedy == byNothing {
		found.Notices = append(found.Notices, "the cluster keeps "+cause)
		return
	}
	var command finding.Advice
	switch {
	case len(left.fields) == 0:
		command = finding.Command("kubectl delete " + left.arguments())
	case left.remedy == bySync && obstacle != "":
		command = syncCommand(c.application)
	default:
		command = left.Command()
	}
	list := &found.Leaving
	if obstacle != "" {
		list = &found.Stuck
	}
	list.causes = append(list.causes, cause)
	list.commands = append(list.commands, command.Map(c.mask))
	found.NeedsHandOver = found.NeedsHandOver || left.remedy == byHandOver
}

// obstacleOf says why no automated sync removes a leftover, even after a hand-over. It returns "" if one does.
func (c removalCheck) obstacleOf(left leftover) string {
	a := c.application
	isObject := len(left.fields) == 0
	switch {
	case left.remedy == byNothing:
		return "the Application " + rendererOf(left.Object, c.applications) + " renders it too"
	case left.remedy == byKubectl && isObject:
		return "it may hold data; to keep it, annotate it with " + argocd.SyncOptionsAnnotation + "=" + syncrules.NeverPrune
	case left.remedy == byKubectl && !syncrules.OptionsOf(a).ServerSide(c.After.Tree):
		return "Argo CD does not use server-side apply for that object"
	case left.remedy == byKubectl:
		return "the field manager " + strings.Join(namesOf(thirdManagers(left.owners())), " and ") + " owns that too"
	case left.remedy == byHandOver, a.Syncing():
		return ""
	case !a.Automated():
		return "the app has no automated sync"
	case !a.Heals() && synced.CommitOf(a) == synced.ComparedCommit(a):
		return "the app has no self-heal"
	case isObject && !syncrules.PolicyOf(a).Prunes:
		return "the app does not prune"
	}
	return ""
}

// syncCommand returns the kubectl command that syncs an app without pruning. An operation does not inherit the options of
// the sync policy.
func syncCommand(a *argocd.Application) finding.Advice {
	operation := map[string]any{"operation": map[string]any{"sync": map[string]any{"syncOptions": a.PolicyOptions()}}}
	return finding.Command("kubectl patch "+cluster.KubectlArguments(a.Namespace(), a.Name())+" --type merge -p", phrase.JSON(operation))
}

// String names the fields and their object, or only the object.
func (l leftover) String() string {
	detector := secret.New()
	var fields []string
	for _, path := range l.Fields() {
		fields = append(fields, itempath.String(itempath.Mask(path, detector.MaskPath)))
	}
	return phrase.Join(" of ", phrase.List(fields, maxNamed), l.Object.String())
}
