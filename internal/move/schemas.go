package move

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ErrNoWebhook is wrapped by PublishSchemas if the namespace does not exist.
var ErrNoWebhook = errors.New("install apl-webhook, or pass its namespace as -n")

// SchemasRequest is the input of PublishSchemas.
type SchemasRequest struct {
	// Namespace is the namespace of apl-webhook, where the ConfigMaps go.
	Namespace string
	Helm      helmversion.Major
	// Tree opens the values repo whose managed values and .apl.yaml are published. If it is nil, the managed values
	// that apl-operator has applied are published.
	Tree   func() (*repotree.Tree, error)
	Prune  bool
	DryRun cluster.DryRun
	// EncodeOnly returns the ConfigMaps without comparing them with the cluster's.
	EncodeOnly bool
}

// SchemasResult is the output of PublishSchemas.
type SchemasResult struct {
	Objects  []*corev1.ConfigMap
	Rows     []catalog.Row     // one per chart; if there are none, nothing is written
	Findings []finding.Finding // why a chart or values were left out
	// Changes compares Objects with the cluster. It is nil if the run did not get that far.
	Changes *catalog.Changes
}

// PublishSchemas stores the schemas and defaults of the platform's charts, and the managed values, in ConfigMaps for
// apl-webhook. The result is nil if the inputs could not be read.
func PublishSchemas(ctx context.Context, deps Deps, request SchemasRequest) (*SchemasResult, error) {
	p := &publication{Deps: deps, request: request}
	if err := p.read(ctx); err != nil {
		return nil, err
	}
	slices.SortFunc(p.Objects, func(a, b *corev1.ConfigMap) int { return strings.Compare(a.Name, b.Name) })
	slices.SortStableFunc(p.Findings, finding.Compare)
	if len(p.Rows) == 0 || request.EncodeOnly {
		return &p.SchemasResult, nil
	}
	err := p.apply(ctx)
	return &p.SchemasResult, err
}

// publication is one run of PublishSchemas.
type publication struct {
	Deps
	SchemasResult
	request SchemasRequest
	client  *cluster.Client // nil if the run needs no cluster
	kept    []string        // keys of charts that could not be read; their ConfigMaps are not pruned
	managed bool            // true if Objects includes managed values, which replace the published ones
}

func (p *publication) add(severity finding.Severity, rule, app, message string, next finding.Advice) {
	p.Findings = append(p.Findings, finding.Finding{Rule: rule, Severity: severity, App: app, Message: message, Next: next})
}

func (p *publication) read(ctx context.Context) error {
	snapshot, err := p.applications(ctx)
	if err != nil {
		return err
	}
	charts := &ChartCache{}
	deployed := func() string { return inventory.ArgoCDOf(snapshot.Applications, ChartFiles(ctx, p.Charts)) }
	charts.Helm, err = p.ResolveHelm(ctx, p.request.Helm, snapshot.Recording, p.client, deployed)
	if err != nil {
		return err
	}
	charts.Store, err = p.Charts()
	if err != nil {
		return err
	}
	if err := p.readCharts(ctx, charts, p.sourcesOf(snapshot.Applications)); err != nil {
		return err
	}
	if p.request.Tree != nil {
		return p.readManaged(ctx)
	}
	// Never replace values that were published from a repo, because that publication also includes .apl.yaml.
	live, err := p.published(ctx)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(live, fromRepo) {
		return nil
	}
	return p.readApplied(snapshot.Applications)
}

// applications reads the Applications. It also connects to the cluster if the run needs one.
func (p *publication) applications(ctx context.Context) (s Snapshot, err error) {
	if p.Snapshot == nil || !p.request.EncodeOnly && p.request.DryRun != cluster.DryRunClient {
		p.client, err = p.Cluster()
		if err != nil {
			return s, err
		}
	}
	if p.Snapshot != nil {
		return p.Snapshot(ctx)
	}
	s.Applications, err = p.client.Applications(ctx, cluster.ListOptions{Namespace: p.Namespace, Progress: p.Reading})
	if err != nil {
		return s, err
	}
	if len(s.Applications) == 0 {
		return s, fmt.Errorf("no Application found in namespace %s; check --context", p.Namespace)
	}
	return s, nil
}

// published returns the catalog's ConfigMaps that are in the cluster. It returns none if the run skips the comparison.
func (p *publication) published(ctx context.Context) ([]corev1.ConfigMap, error) {
	if p.client == nil || p.request.EncodeOnly {
		return nil, nil
	}
	return p.client.ConfigMaps(ctx, p.request.Namespace, catalog.Label)
}

// apply updates the ConfigMaps in the cluster. Deletions come last, so that the webhook never lacks a chart.
func (p *publication) apply(ctx context.Context) error {
	live, err := p.published(ctx)
	if err != nil {
		return err
	}
	changes := catalog.Compare(live, p.Objects, p.kept, p.managed)
	if !p.request.Prune {
		changes.Delete = nil
	}
	p.Changes = &changes
	if p.request.DryRun == cluster.DryRunClient {
		return nil
	}
	options := cluster.WriteOptions{Manager: cluster.FieldManager, DryRun: p.request.DryRun == cluster.DryRunServer}
	for i, object := range changes.Apply {
		p.Progress("applying ConfigMaps", i, len(changes.Apply))
		tree, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(object) // a built-in type always converts
		_, err := p.client.ServerSideApply(ctx, tree, options, true)
		switch {
		case errors.Is(err, cluster.ErrNotFound):
			return fmt.Errorf("namespace %s not found; %w", object.Namespace, ErrNoWebhook)
		case err != nil:
			return err
		}
	}
	for i := range changes.Delete {
		err := p.client.DeleteConfigMap(ctx, &changes.Delete[i], options)
		if err != nil && !errors.Is(err, cluster.ErrNotFound) {
			return err
		}
	}
	return nil
}
