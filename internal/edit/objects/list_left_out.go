package objects

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// leftOut describes an app by a reason that can have a command.
func leftOut(ref appedit.Ref, reason finding.Advice, isBroken bool) *LeftOutApp {
	return &LeftOutApp{App: ref.Name, Reason: reason.String(), Advice: reason, Broken: isBroken}
}

// withValidate adds the next step to a cause that lies in the files of an app.
func withValidate(cause string) finding.Advice {
	return finding.Advicef("%s; run %s", cause, finding.Command("kubectl apl validate"))
}

// LeftOutApp is an app whose workloads are unknown, because the plugin could not render the app.
type LeftOutApp struct {
	// App is the name of the app.
	App string `json:"app"`
	// Reason says why the plugin could not render the app.
	//
	// It lacks the app's name, so that a report can group the apps by it.
	Reason string `json:"reason"`
	// SharedReason stands for Reason in a list of apps that all lack a download, or is "".
	SharedReason string `json:"-"`
	// Advice has the commands in Reason, if there are any.
	Advice finding.Advice `json:"-"`
	// Broken is true if Argo CD cannot render the app either. It is false if only the plugin cannot, for example because the chart
	// is not available.
	Broken bool `json:"broken"`
}

// whyLeftOut returns why the workloads of an app cannot be listed, or nil if they can. A finder must have tried to render it.
func whyLeftOut(ctx context.Context, ref appedit.Ref, c *candidate) *LeftOutApp {
	if c.app.Layers == nil { // It is unreadable, or no chart.
		return leftOutFor(ref, c.err)
	}
	for _, layer := range c.app.Layers {
		if layer.Document == nil {
			return leftOut(ref, withValidate(layer.File+" is missing"), true)
		}
	}
	// The finder's error wraps the cause in the app's name, and in advice for the values command.
	cause := c.err
	if wrapped := errors.Unwrap(c.err); wrapped != nil {
		cause = wrapped
	}
	if c.app.Chart == nil {
		return leftOut(ref, withoutChart(c.app, cause), false)
	}
	if err := c.app.Chart.Incomplete(); err != nil {
		return &LeftOutApp{App: ref.Name, Reason: err.Error()}
	}
	isBroken := errors.Is(cause, chart.ErrRender) && !errors.Is(cause, limit.ErrLimit)
	if cause == nil {
		cause = checkWorkloadDocuments(c.rendered.output.Texts)
		isBroken = true
	}
	if cause == nil {
		return nil
	}
	return &LeftOutApp{App: ref.Name, Reason: c.app.Hider(ctx).Text(cause.Error()), Broken: isBroken}
}

// leftOutFor describes an app by an error that has no secret. It returns nil without an error.
func leftOutFor(ref appedit.Ref, err error) *LeftOutApp {
	if err == nil {
		return nil
	}
	reason := strings.TrimPrefix(err.Error(), ref.Name+": ")
	if graph.IsSkipped(err) {
		return &LeftOutApp{App: ref.Name, Reason: reason, SharedReason: source.SharedReason(err)}
	}
	return leftOut(ref, withValidate(reason), true)
}

// withoutChart returns the reason for an app whose chart was not loaded. All charts that are not fetched yet share one.
func withoutChart(a appedit.App, err error) finding.Advice {
	if a.Application == nil {
		return withValidate(layout.ApplicationFile(a.ID) + " has no Application")
	}
	if _, errSource := a.Application.ChartSource(); errSource != nil {
		return withValidate(errSource.Error())
	}
	if errors.Is(err, chart.ErrOffline) {
		err = fmt.Errorf("the chart is %w", chart.ErrOffline)
	}
	return finding.Advicef("%v; %s", err, move.NextForChart(err))
}

// checkWorkloadDocuments returns an error if a document that may hold a workload is no Kubernetes object.
func checkWorkloadDocuments(texts []manifest.Text) error {
	for _, text := range texts {
		if kind, isPlain := plainKind(text.Content); isPlain && !workload.Is(kind) {
			continue
		}
		if _, err := manifest.Objects([]manifest.Text{text}); err != nil {
			return err
		}
	}
	return nil
}
