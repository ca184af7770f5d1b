package objects

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// typeImage is the way out if a container cannot be promoted.
const typeImage = "specify the image as CONTAINER=IMAGE in place of --from"

// Promote is like Set for set image. Each container of the targets gets the tag and the digest that its partner has in the app
// request.From. The request has no Change.
func Promote(ctx context.Context, repo appedit.Repo, request SetRequest) (*appedit.Edits, error) {
	p, err := request.evaluatePromotion(ctx, repo)
	if err != nil {
		return nil, err
	}
	change := changeRequest{EditRequest: request.EditRequest, missed: p.missed, keepGoing: request.KeepGoing}
	change.From = p.source.name
	change.Asked = askedBy(func(ctx context.Context, repo appedit.Repo) (evaluation, error) {
		again, err := request.evaluatePromotion(ctx, repo)
		return again.evaluation, err
	})
	edits, err := changeOnlyImages(ctx, repo, p.wanted, change)
	if err != nil {
		return nil, err
	}
	p.completeReport(edits.Objects)
	return edits, nil
}

// evaluatePromotion reads the source, and pairs its containers with those of the targets.
func (r SetRequest) evaluatePromotion(ctx context.Context, repo appedit.Repo) (p promoter, err error) {
	p.source, err = newImageSource(ctx, repo.Whole(), r)
	if err != nil {
		return p, fmt.Errorf("--from: %w", err)
	}
	p.report = appedit.Promotion{From: p.source.name, Assumed: p.source.isAssumed}
	p.finder = newFinder(repo, r.Namespace)
	p.targets, p.missed, err = findOtherTargets(ctx, p.finder, r, p.source)
	if err != nil {
		return p, err
	}
	for _, ofApp := range group.By(p.targets, func(t Target) *renderedApp { return t.app }) {
		whole, err := p.finder.applicationOf(ctx, ofApp[0].app)
		if err != nil {
			return p, err
		}
		if err := p.addApp(ctx, whole, ofApp); err != nil {
			return p, err
		}
	}
	if len(p.paired) == 0 {
		reason := "no container has a match in " + p.source.name + "; check --from, or " + typeImage
		p.missed = append(p.missed, appedit.MissedField{App: p.targets[0].app.Name, Reason: reason})
	}
	if p.finder.wholeApps != nil && r.Namespace == "" {
		p.addOnlyInSource()
	}
	return p, nil
}

// findOtherTargets is like findTargetsWithImages, but leaves out the source, which a pattern such as shop-* fits too. It returns an
// error if no target is left.
func findOtherTargets(ctx context.Context, f *finder, request SetRequest, source *imageSource) ([]Target, []appedit.MissedField, error) {
	found, missed, err := findTargetsWithImages(ctx, f, request)
	if err != nil {
		return nil, nil, err
	}
	targets := slices.DeleteFunc(slices.Clone(found), source.has)
	switch {
	case len(targets) > 0:
		return targets, missed, nil
	case len(missed) > 0:
		return nil, nil, errors.New(missed[0].Reason)
	case len(found) > 0:
		return nil, nil, fmt.Errorf("%s is both the source and the target; name another app with --app", source.name)
	}
	return nil, nil, errors.New("there is no workload to change; check --app and -n")
}

// applicationOf returns the containers of all sources of an app's Application, as far as they render.
func (f *finder) applicationOf(ctx context.Context, source *renderedApp) (app promotion.App, _ error) {
	for ref, c := range f.apps {
		if c.rendered == source {
			app.Name = ref.Application
		}
	}
	refs := group.Where(f.repo.Whole().Deployed(), func(ref appedit.Ref) bool { return ref.Application == app.Name && ref.Name != source.Name })
	if err := f.render(ctx, refs); err != nil {
		return app, err
	}
	app.Containers = source.containers()
	for _, ref := range refs {
		if other := f.apps[ref].rendered; other != nil {
			app.Containers = append(app.Containers, other.containers()...)
		}
	}
	return app, nil
}

// promoter collects what a promotion wants of its targets, and what its report says.
type promoter struct {
	evaluation
	source *imageSource
	// paired holds the workload of each container that has a partner, and partners holds those containers of the source.
	paired   []appedit.ObjectName
	partners []promotion.Container
	report   appedit.Promotion
}

// addApp adds the targets of one source. It pairs all containers of its Application, so that a partner does not depend on which
// are named.
func (p *promoter) addApp(ctx context.Context, whole promotion.App, targets []Target) error {
	if err := p.source.checkBranch(ctx, targets[0].app); err != nil {
		return err
	}
	pairs := p.source.pairsOf(whole)
	mayHave := slices.Concat(whole.Containers, p.promotedContainers(pairs))
	for _, t := range targets {
		own := group.Where(pairs, func(pair promotion.Pair) bool { return pair.Target.Workload == t.Object.ID })
		lacksImages := len(own) == 0 || slices.ContainsFunc(t.parts, func(part string) bool { return part != "" })
		if lacksImages && !t.isImplied {
			return fmt.Errorf("%s has no image that --from can match; name a workload, or %s", t.Name(), typeImage)
		}
		if err := p.addWorkload(t, own, mayHave); err != nil {
			return err
		}
	}
	return nil
}

// promotedContainers returns the containers of some pairs as a promotion of the whole app would leave them. A container without a
// partner may get any of those images, because the source runs it.
func (p *promoter) promotedContainers(pairs []promotion.Pair) (containers []promotion.Container) {
	copied := group.Where(pairs, func(pair promotion.Pair) bool { return pair.Partners != nil && p.source.whyNotCopied(pair) == "" })
	for _, pair := range pairs {
		for _, from := range copied {
			if pair.Partners == nil || pair.Target == from.Target {
				promoted := pair.Target
				promoted.Image = from.Promoted()
				containers = append(containers, promoted)
			}
		}
	}
	return containers
}

// addWorkload adds a target with the pairs of its containers. One container that cannot be promoted refuses the whole workload.
func (p *promoter) addWorkload(t Target, pairs []promotion.Pair, mayHave []promotion.Container) error {
	var images []workload.ContainerImage
	var refusals []string
	for _, pair := range pairs {
		name := appedit.ContainerName{ObjectName: t.objectName(), Container: t.app.hide(pair.Target.Name)}
		if pair.Partners == nil {
			p.report.Unpaired = append(p.report.Unpaired, name)
			continue
		}
		p.paired = append(p.paired, name.ObjectName)
		p.partners = append(p.partners, pair.Partners...)
		if !pair.Differs() {
			continue
		}
		if reason := p.source.whyNotCopied(pair); reason != "" {
			refusals = append(refusals, "the container "+name.Container+" "+reason)
			continue
		}
		images = append(images, workload.ContainerImage{Container: pair.Target.Name, Image: pair.Promoted().String()})
		p.report.Images = append(p.report.Images, p.describe(t, name, pair))
	}
	wanted, err := t.withImages(images)
	if err != nil {
		return err
	}
	wanted.isPromoted = true
	wanted.mayHave = mayHave
	if refusals != nil {
		wanted.refusal = finding.Prose(refusals[0] + "; " + typeImage)
	}
	p.wanted = append(p.wanted, wanted)
	return nil
}

// withImages returns the object with other images in some of its containers.
func (t Target) withImages(images []workload.ContainerImage) (wantedObject, error) {
	fields := promotion.ImageFields(t.Object)
	if len(fields) == 0 {
		return t.changedBy(workload.ChangeOfImages(images))
	}
	after := values.Copy(t.Object.Tree)
	for _, field := range fields {
		for _, image := range images {
			if image.Container == itempath.String(field.Path) {
				container, _ := values.Lookup(after, field.At[:len(field.At)-1])
				kubefields.NestedMap(container)["image"] = image.Image
			}
		}
	}
	return wantedObject{Target: t, want: t.wantAs(after)}, nil
}

func (p *promoter) describe(t Target, name appedit.ContainerName, pair promotion.Pair) appedit.PromotedImage {
	partner := pair.Partners[0].Image
	return appedit.PromotedImage{
		ContainerName:   name,
		Before:          t.app.hide(pair.Target.Image.String()),
		After:           t.app.hide(pair.Promoted().String()),
		Source:          p.source.hide(partner.String()),
		OtherRepository: partner.Repository() != pair.Promoted().Repository(),
		Downgrade:       pair.IsDowngrade(),
	}
}

// addOnlyInSource lists the containers of the source that no target is paired with.
func (p *promoter) addOnlyInSource() {
	for _, c := range p.source.containers {
		if !slices.Contains(p.partners, c) {
			object := appedit.ObjectName{App: p.source.name, Object: p.source.hide(workload.NameOf(c.Workload))}
			p.report.Unpaired = append(p.report.Unpaired, appedit.ContainerName{ObjectName: object, Container: p.source.hide(c.Name)})
		}
	}
}

// completeReport adds the promotion to the result of the search.
func (p *promoter) completeReport(change *appedit.ObjectChange) {
	change.Notes = splitNotes(p.report.Images, change.Changed)
	change.Unchanged = group.Where(change.Unchanged, func(name appedit.ObjectName) bool { return slices.Contains(p.paired, name) })
	p.report.Paired = len(p.paired)
	p.report.Images = group.Where(p.report.Images, func(image appedit.PromotedImage) bool { return slices.Contains(change.Changed, image.ObjectName) })
	change.Promotion = &p.report
}

// containers returns the containers of all the app's workloads.
func (r *renderedApp) containers() (containers []promotion.Container) {
	for _, t := range r.objects(promotion.MayHaveContainers) {
		containers = append(containers, promotion.ContainersOf(t.Object)...)
	}
	return containers
}
