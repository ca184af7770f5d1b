package overrides

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
)

// inLikelyApps looks for the object that text names. It searches only the apps that are likely to have it, the likeliest
// first. The error wraps errNoObject if the object is not found.
func (f *finder) inLikelyApps(ctx context.Context, text string) (Target, error) {
	stem := workload.ParseName(text).Stem()
	for _, ids := range f.likeliest(stem) {
		if target, err := f.among(ctx, ids, text); !errors.Is(err, errNoObject) {
			return target, err
		}
	}
	var withWords []app.ID // The apps that mention each word of the name.
	for _, id := range f.deployed() {
		if f.hasWords(ctx, id, stem) {
			withWords = append(withWords, id)
		}
	}
	return f.among(ctx, withWords, text)
}

// likeliest returns the groups of apps in which to look for an object first. Outside a values repo there are none, because
// each environment can have the object under any release name, and the first that is found need not be the one that is meant.
func (f *finder) likeliest(name string) [][]app.ID {
	if f.repo.Argo != nil {
		return nil
	}
	named := f.namedLike(name)
	isInNamespace := func(id app.ID) bool { return id.Namespace == f.namespace }
	return [][]app.ID{group.Where(named, isInNamespace), group.Where(f.deployed(), isInNamespace), named}
}

// namedLike returns the apps that are likely to have an object with the given name.
// For example, the release "loki" is likely to have "loki-gateway".
func (f *finder) namedLike(name string) []app.ID {
	// The dashes make "loki" match "loki" and "loki-gateway", but not "lokistack".
	isPrefixOfName := func(prefix string) bool { return strings.HasPrefix(name+"-", prefix+"-") }
	isUnlikely := func(id app.ID) bool { return !slices.ContainsFunc(f.namePrefixes(id), isPrefixOfName) }
	named := slices.DeleteFunc(f.deployed(), isUnlikely)
	if len(named) == 0 || f.namespace != "" {
		return named
	}
	// Another app with the same chart can have an object of the same name, which makes the name ambiguous.
	return f.sharingCharts(named)
}

// nameOverride matches the keys that, by Helm's convention, replace the release in the names of objects.
var nameOverride = regexp.MustCompile(`ameOverride: ["']?([a-z0-9.-]+)`)

// namePrefixes returns what the names of an app's objects mostly begin with: its release, or a fullnameOverride of its value files.
func (f *finder) namePrefixes(id app.ID) []string {
	prefixes := []string{id.Release}
	for _, file := range []string{layout.ManagedFile(id), layout.CustomFile(id)} {
		text, _ := f.files.Read(file) // Reading the app reports this error.
		for _, match := range nameOverride.FindAllSubmatch(text, -1) {
			prefixes = append(prefixes, string(match[1]))
		}
	}
	return prefixes
}

// sharingCharts returns all apps that use the chart of one of the given apps.
func (f *finder) sharingCharts(ids []app.ID) []app.ID {
	charts := map[app.ID]string{}
	for _, id := range f.deployed() {
		if application, _ := applist.Application(f.files, id); application != nil {
			source, _ := application.ChartSource()
			charts[id] = live.ChartSource(source).String()
		}
	}
	return slices.DeleteFunc(f.deployed(), func(other app.ID) bool {
		sharesChart := slices.ContainsFunc(ids, func(id app.ID) bool { return charts[id] == charts[other] })
		return !sharesChart
	})
}

// hasWords reports whether each dash-separated word of name, an object's name, occurs in the app's name, values or chart
// files.
func (f *finder) hasWords(ctx context.Context, id app.ID, name string) bool {
	c := f.read(ctx, id)
	if c.err != nil || c.app.Chart == nil { // Only its objects tell what an app without a chart has.
		return c.err == nil
	}
	effective, _ := c.app.Effective() // The render reports this error.
	nameAndValues := id.Name() + c.app.ID.Name() + c.app.Chart.Title() + phrase.JSON(effective)
	for word := range strings.SplitSeq(name, "-") {
		if !strings.Contains(nameAndValues, word) && c.app.Chart.FilesWith(word) == nil {
			return false
		}
	}
	return true
}
