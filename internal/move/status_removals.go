package move

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/takeover"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/status"
)

// reasonFieldsKept is the reason of an app whose objects still have fields that git has removed.
const reasonFieldsKept = "FieldsKept"

// StatusRequest is the input of AddKeptFields.
type StatusRequest struct {
	Report       *status.Report
	Applications []*argocd.Application
	Helm         helmversion.Major
}

// AddKeptFields changes a status report, so that an app needs action while Helm keeps a field that its overrides remove. It
// warns of each app with a removal that it cannot check.
func AddKeptFields(ctx context.Context, deps Deps, request StatusRequest) error {
	quiet := deps
	quiet.Warn = func(string, ...any) {} // The facts that it assumes for a render are no news in a status.
	r, err := quiet.open(ctx, Write{})
	if err != nil {
		return err
	}
	check := &statusCheck{reviewer: &reviewer{run: r, helm: request.Helm}, report: request.Report}
	for i := range request.Report.Apps {
		entry := &request.Report.Apps[i]
		application, _ := argocd.Find(request.Applications, entry.Application)
		err := check.addTo(ctx, entry, application)
		if ctx.Err() != nil || errors.Is(err, cluster.ErrUnreachable) {
			return errors.Join(err, ctx.Err())
		}
		if err != nil {
			deps.Warn("%s: %v", entry.App, err)
		}
	}
	return nil
}

// statusCheck is the state of one call of AddKeptFields.
type statusCheck struct {
	*reviewer
	report *status.Report
	fields *keptFields // It is nil until an app has a removal.
}

// addTo checks one app at the commit that Argo CD has last compared. The Application can be nil.
func (c *statusCheck) addTo(ctx context.Context, entry *status.App, application *argocd.Application) error {
	isRefused := entry.Reason == string(controllerstatus.Refused)
	if application == nil || (entry.Waits && !isRefused) {
		return nil
	}
	id, _ := app.Parse(entry.App) // A report has only valid IDs.
	commit := synced.ComparedCommit(application)
	if commit == "" {
		return nil
	}
	removals, err := c.removalsOf(ctx, id, commit)
	if err != nil || len(removals.Objects) == 0 {
		return err
	}
	kept, unread, err := c.read(ctx, application, removals)
	if err != nil {
		return err
	}
	current := takeover.Takeover{Removals: removals, Application: application, ArgoCD: c.fields.argoCD}
	switch {
	case len(kept) == 0:
		return unconfirmedRemoval(current, unread)
	case isRefused:
		c.adviseOnRefusal(ctx, entry, current, kept)
		return nil
	}
	cause, command := current.Explain(ctx, kept)
	hasController := c.report.Controller.Is(controllerstatus.Running)
	if !hasController && current.For(kept).Obstacle() == "" {
		command = takeover.Command
	}
	entry.Reason = reasonFieldsKept
	entry.Why = cause
	entry.Next = command
	entry.Waits = true
	c.report.Waiting++
	return nil
}

func (c *statusCheck) read(ctx context.Context, application *argocd.Application, removals takeover.Removals) ([]livefields.Kept, []livefields.Unread, error) {
	if c.fields == nil {
		client, err := c.Cluster()
		if err != nil {
			return nil, nil, err
		}
		c.fields, err = c.newKeptFields(ctx, client)
		if err != nil {
			return nil, nil, err
		}
	}
	return c.fields.checker.KeptByHelm(ctx, application, removals.Objects)
}

// adviseOnRefusal gives a refused app another step, if the refused object has a kept field. That is the likely cause.
func (c *statusCheck) adviseOnRefusal(ctx context.Context, entry *status.App, current takeover.Takeover, kept []livefields.Kept) {
	refusal := c.fields.judge.Of(ctx, current.Application).Refusal
	isRefused := func(k livefields.Kept) bool { return k.Object.Kind == refusal.Kind && k.Object.Name == refusal.Name }
	if !refusal.Immutable && slices.ContainsFunc(kept, isRefused) {
		cause, command := current.Explain(ctx, kept)
		entry.Why += "; " + cause
		entry.Next = command
	}
}

// unconfirmedRemoval returns an error if an object was neither read nor taken over.
func unconfirmedRemoval(current takeover.Takeover, unread []livefields.Unread) error {
	pending := current.Pending()
	for _, u := range unread {
		if !slices.Contains(pending, u.Object) {
			continue
		}
		doubt := "a removed field may still be in " + mask.HideInName(current.Secrets, u.Object.String()) + " (" + u.Reason + ")"
		if obstacle := current.Obstacle(); obstacle != "" {
			return errors.New(doubt + ", and " + obstacle)
		}
		return errors.New(doubt + "; run " + takeover.Command)
	}
	return nil
}
