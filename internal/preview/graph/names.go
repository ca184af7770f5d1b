package graph

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// TellApart gives a LongName, NAME@WHERE, to each pair whose name another pair has too, as with one Argo CD for each
// environment. WHERE is the first thing in which all of them differ. An app that is assumed on demand changes no other name.
func TellApart(pairs []*Pair) {
	for _, same := range group.By(pairs, func(p *Pair) string { return fmt.Sprint(p.IsSet(), " ", p.shortName()) }) {
		same = slices.DeleteFunc(same, (*Pair).IsOnDemand)
		if len(same) <= 1 || isOneMovedApp(same) {
			continue
		}
		for i, where := range distinctPlaces(same) {
			same[i].where = where
		}
	}
}

// isOneMovedApp reports whether the pairs of a name are one app of one cluster, which its owner drops and another one creates.
func isOneMovedApp(same []*Pair) bool {
	before := group.Where(same, func(p *Pair) bool { return p.Before != nil })
	after := group.Where(same, func(p *Pair) bool { return p.After != nil })
	return len(before) == 1 && len(after) == 1 && before[0].Before.Cluster() == after[0].After.Cluster()
}

// distinctPlaces returns a text for each pair that no other one has.
func distinctPlaces(pairs []*Pair) []string {
	for _, describe := range []func(*Pair) string{
		func(p *Pair) string { return p.Node().namespace },
		func(p *Pair) string { return cmp.Or(argocd.RedactURL(p.Node().Cluster()), argocd.InClusterName) },
		func(p *Pair) string { return cmp.Or(p.Owner, p).shortName() },
		func(p *Pair) string { return p.Root().shortName() },
		func(p *Pair) string { return p.Node().File },
		func(p *Pair) string { return p.Root().Node().File },
	} {
		var places []string
		isTaken := map[string]bool{"": true}
		for _, p := range pairs {
			if place := describe(p); !isTaken[place] {
				isTaken[place] = true
				places = append(places, place)
			}
		}
		if len(places) == len(pairs) {
			return WithoutSharedWords(places)
		}
	}
	var numbers []string
	for i := range pairs {
		numbers = append(numbers, strconv.Itoa(i+1))
	}
	return numbers
}

// word matches a part of a name or a path, with the separator before it.
var word = regexp.MustCompile(`[-_./:]*[^-_./:]+`)

// WithoutSharedWords removes the words that all of some distinct texts begin or end with. Of env/values-dev.yaml and
// env/values-prod.yaml, it leaves dev and prod.
func WithoutSharedWords(texts []string) []string {
	words := make([][]string, len(texts))
	for i, text := range texts {
		words[i] = word.FindAllString(text, -1)
	}
	allShare := func(at func([]string) int) bool {
		return !slices.ContainsFunc(words, func(w []string) bool { return len(w) < 2 || w[at(w)] != words[0][at(words[0])] })
	}
	for allShare(func([]string) int { return 0 }) {
		for i := range words {
			words[i] = words[i][1:]
		}
	}
	for allShare(func(w []string) int { return len(w) - 1 }) {
		for i := range words {
			words[i] = words[i][:len(words[i])-1]
		}
	}
	short := make([]string, len(texts))
	isTaken := map[string]bool{"": true}
	for i := range words {
		short[i] = strings.TrimLeft(strings.Join(words[i], ""), "-_./:")
		if isTaken[short[i]] { // They have differed only in their separators.
			return texts
		}
		isTaken[short[i]] = true
	}
	return short
}

// Name returns the name that a report gives the pair: that of the Application or set, or namespace/release for an app
// of the platform. After UseLongNames, it is the LongName.
func (p *Pair) Name() string {
	if p.usesLongName {
		return p.LongName()
	}
	return p.shortName()
}

// LongName returns a name that no other pair has, after TellApart. Which assumed apps are loaded depends on the question, so an
// app that one of them owns always has the name of its root.
func (p *Pair) LongName() string {
	switch {
	case p.StandsFor != nil:
		return phrase.Join("@", p.StandsFor.LongName(), p.Variant)
	case p.Owner != nil && p.IsOnDemand():
		return p.shortName() + "@" + p.Root().LongName()
	case p.where == "":
		return p.shortName()
	}
	return phrase.Join("@", p.shortName(), p.where)
}

// UseLongNames makes the Name of each pair its LongName. A preview does without, because scripts read the names of its entries.
func UseLongNames(pairs []*Pair) {
	TellApart(pairs)
	for _, p := range pairs {
		p.usesLongName = true
	}
}

func (p *Pair) shortName() string {
	n := p.Node()
	if id, isMoved := n.movedID(); isMoved {
		return id.String()
	}
	return n.Name
}

// movedID returns the ID of an app of the platform that has moved to git, and reports whether the declaration is of one.
func (d *Declaration) movedID() (app.ID, bool) {
	if d.App == nil || d.Guessed {
		return app.ID{}, false
	}
	details := d.details()
	return details.form.ID, details.isMoved
}

// ListedNames returns the names of a whole Application or set that a pattern is tried on.
func (p *Pair) ListedNames() []string {
	names := []string{p.LongName(), p.shortName(), p.Node().Name}
	if id, isMoved := p.Node().movedID(); isMoved {
		names = append(names, id.Release)
	}
	if p.StandsFor != nil {
		names = append(names, p.StandsFor.LongName())
	}
	return names
}

// SourceNames returns a name for each of the pair's Inputs. The only chart, or else the only source, has the name of the
// Application. Any other source adds its chart or folder, as in shop:redis.
func (p *Pair) SourceNames() (names []string) {
	inputs := p.Node().Inputs
	charts := group.Where(inputs, func(in *Input) bool { return in.Tool == render.ToolHelm })
	for _, in := range inputs {
		name := p.Name()
		isOnlyChart := len(charts) == 1 && charts[0] == in
		if !isOnlyChart && len(inputs) > 1 {
			name += ":" + path.Base(cmp.Or(in.Chart, in.Path))
		}
		names = appendDistinct(names, name)
	}
	return names
}

// ChartNames returns a name for each of the source's Charts. The only chart has the name of the source, and one of several
// entries of helmCharts adds its release.
func (in *Input) ChartNames(source string) (names []string) {
	for _, entry := range in.Charts {
		name := source
		if len(in.Charts) > 1 {
			name += ":" + entry.ReleaseName
		}
		names = appendDistinct(names, name)
	}
	return names
}

func (p *Pair) chartNames() (names []string) {
	for i, name := range p.SourceNames() {
		names = append(names, p.Node().Inputs[i].ChartNames(name)...)
	}
	return names
}

// appendDistinct appends a name, with its number if the list has that name already.
func appendDistinct(names []string, name string) []string {
	if slices.Contains(names, name) {
		name += "-" + strconv.Itoa(len(names)+1)
	}
	return append(names, name)
}
