package objects

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// imageSource is the app of set image --from. Its Application can have several sources.
type imageSource struct {
	name, application string
	apps              []*renderedApp
	containers        []promotion.Container
	hiders            []appedit.Hider
	isAssumed         bool
	// past is nil unless the source is an app in an earlier commit. There are no apps then.
	past *objecthistory.Images
}

// newImageSource returns the source of a promotion.
func newImageSource(ctx context.Context, repo appedit.Repo, request SetRequest) (*imageSource, error) {
	past := request.FromPast
	switch {
	case past == nil:
		return readImageSource(ctx, repo, request.From)
	case past.Containers == nil:
		return nil, finding.Errorf("%s has no workload with an image; list the commits with %s", past.Title(), finding.Command("kubectl apl history", past.Name()))
	}
	return &imageSource{name: past.Title(), application: past.Name(), containers: past.Containers, isAssumed: past.After.Guessed, past: past}, nil
}

// pairsOf returns a pair for each container of a target's Application.
func (s *imageSource) pairsOf(target promotion.App) []promotion.Pair {
	source := promotion.App{Name: s.application, Containers: s.containers}
	if s.past != nil && s.past.NameToday == target.Name {
		return promotion.PairsWithPast(target, source)
	}
	return promotion.Pairs(target, source)
}

// readImageSource renders the one Application that a name means.
func readImageSource(ctx context.Context, repo appedit.Repo, name string) (*imageSource, error) {
	refs, err := repo.Named(name, "")
	if err != nil {
		return nil, err
	}
	var applications []string
	for _, ref := range refs {
		applications = append(applications, ref.Application)
	}
	applications = group.Once(applications)
	if len(applications) > 1 {
		return nil, fmt.Errorf("%q matches %d apps; name one of %s", name, len(applications), phrase.List(applications, maxChoices))
	}
	source := &imageSource{name: applications[0], application: applications[0]}
	if len(refs) == 1 {
		source.name = refs[0].Name
	}
	f := newFinder(repo, "")
	if err := f.render(ctx, refs); err != nil {
		return nil, err
	}
	for _, ref := range refs {
		if leftOut := whyLeftOut(ctx, ref, f.apps[ref]); leftOut != nil {
			return nil, fmt.Errorf("%s: %s", ref.Name, leftOut.Reason)
		}
		f.printWarnings(ref)
		source.add(ctx, f.apps[ref].rendered)
	}
	if source.containers == nil {
		return nil, finding.Errorf("%s has no workload with an image; list those of all apps with %s",
			source.name, finding.Command("kubectl apl get --images"))
	}
	return source, nil
}

// add adds one source of the Application, and warns of its uncommitted files.
func (s *imageSource) add(ctx context.Context, r *renderedApp) {
	s.apps = append(s.apps, r)
	s.containers = append(s.containers, r.containers()...)
	s.hiders = append(s.hiders, r.Hider(ctx))
	if files := r.repo.UncommittedOf(r.App); len(files) > 0 {
		r.repo.Deps.Warn("%s has uncommitted changes in %s; commit them first if they change an image", r.Name, phrase.List(files, maxChoices))
	}
	s.isAssumed = r.Argo != nil && r.Argo.IsAssumed()
}

// has reports whether a target is an object of the source.
func (s *imageSource) has(t Target) bool {
	return slices.ContainsFunc(s.apps, func(r *renderedApp) bool { return r.Name == t.app.Name })
}

// checkBranch returns an error if the source follows a branch that is neither checked out nor the target's.
func (s *imageSource) checkBranch(ctx context.Context, target *renderedApp) error {
	if target.Argo == nil {
		return nil
	}
	if s.past != nil && s.past.NameToday != target.Argo.Pair.Name() {
		if branch := s.past.BranchApartFrom(ctx, target.Argo.Pair); branch != "" {
			return fmt.Errorf("%s tracks the branch %s, which does not contain that commit; name one of its commits after the @", s.application, branch)
		}
	}
	for _, r := range group.Where(s.apps, func(r *renderedApp) bool { return r.Argo != nil }) {
		if branch := r.Argo.Pair.BranchApartFrom(ctx, target.Argo.Pair); branch != "" {
			return fmt.Errorf("the app %q deploys from the branch %q, and not from your work tree; pass --from %s", s.name, branch, r.Argo.Pair.NameOnBranch(ctx, branch))
		}
	}
	return nil
}

// hide returns a name or an image with a mask in place of each secret of the source.
func (s *imageSource) hide(text string) string {
	if s.past != nil {
		return s.past.Hide(text)
	}
	for _, hider := range s.hiders {
		text = hider.Name(text)
	}
	return text
}

// whyNotCopied says why a container that differs from its partners cannot get their tag, or returns "". The words follow the
// container's name.
func (s *imageSource) whyNotCopied(pair promotion.Pair) string {
	version := pair.Promoted().Version()
	_, isValid := workload.ParseImage(pair.Promoted().String())
	switch {
	case pair.Uncertainty != "":
		return fmt.Sprintf("has no clear match in %s, since %s: %s", s.name, pair.Uncertainty, s.list(pair.Partners))
	case version == "": // That is mostly the placeholder of a base, and the target would run the tag latest.
		return fmt.Sprintf("matches a container without a valid tag or digest in %s: %s", s.name, s.list(pair.Partners))
	case s.hide(version) != version:
		return "matches a container whose tag is a secret value of " + s.name
	case s.hide(pair.Promoted().Name) != pair.Promoted().Name && pair.Promoted().Name != pair.Target.Image.Name:
		return "had an image whose name is a secret value of " + s.name
	case pair.WordOfSource != "":
		return fmt.Sprintf("matches a container whose tag contains %s, so that build is specific to %s: %s", pair.WordOfSource, s.name, s.list(pair.Partners))
	case pair.NeedsDigest() && pair.Target.Image.Digest != "":
		return fmt.Sprintf("would lose its digest, since the matching container in %s has none: %s", s.name, s.list(pair.Partners))
	case pair.NeedsDigest():
		return fmt.Sprintf("matches a container in %s that has no digest, and a mutable or placeholder tag: %s", s.name, s.list(pair.Partners))
	case !isValid:
		return "has no valid image to put the tag on"
	}
	return ""
}

// list names some containers of the source, as in "deployment/web main=shop:1.2".
func (s *imageSource) list(containers []promotion.Container) string {
	var names []string
	for _, c := range containers {
		names = append(names, s.hide(workload.NameOf(c.Workload)+" "+c.Name+"="+c.Image.String()))
	}
	return phrase.List(names, maxChoices)
}
