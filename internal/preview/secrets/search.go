// Package secrets finds the values that reach a Secret in any app, and masks them in the report.
package secrets

import (
	"context"
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// Search holds the settings of the search for secrets.
type Search struct {
	Detector *secret.Detector
	// ShowsManifests is true if the report has the whole text of added objects.
	ShowsManifests bool
	// OnlyGenerated traces only the values that look generated. Tracing all values of a large chart exceeds the limit of
	// renders, and then masks most of them. The entries of Secrets, and what the detector finds, still count.
	OnlyGenerated bool
	Answers       rendered.Answers
	// Further holds values that the report shows besides the apps, such as one that an overlay overrides.
	Further []any
}

// subject is a compared app during the search.
type subject struct {
	*rendered.Comparison
	Search
	synced syncrisk.Assessment
	// The probes have one item for each source of a side.
	probesBefore, probesAfter []*probe
}

func (c *subject) probes() []*probe { return slices.Concat(c.probesBefore, c.probesAfter) }

// Run returns a masker for each app, and the secrets of all apps as far as the report could show them. It needs all
// apps at once, because any of them can make a value a secret. The other pairs are those that were not rendered.
func (s Search) Run(ctx context.Context, apps []*rendered.Comparison, effects []syncrisk.Assessment, others []*graph.Pair) ([]*Masker, mask.Contents) {
	shown := &marker.Shown{}
	shown.AddValue(s.Further)
	subjects := make([]*subject, len(apps))
	for i, c := range apps {
		subjects[i] = &subject{Comparison: c, Search: s, synced: effects[i]}
		subjects[i].addShown(shown)
	}
	_ = concurrent.Each(ctx, subjects, func(_ int, c *subject) { c.search(ctx, shown) })
	manifests, suspects := findSuspects(others, shown)
	_ = concurrent.Each(ctx, suspects, func(_ int, p *probe) {
		if texts, isBuilt := p.in.ObjectsWithoutCRDs(ctx); isBuilt { // Of a kustomization, only the Secrets count.
			p.data = marker.Data(texts)
			return
		}
		p.open(ctx)
		p.search(ctx, nil, shown, s.OnlyGenerated)
	})

	probes := suspects
	for _, c := range subjects {
		probes = append(probes, c.probes()...)
	}
	var secrets []marker.Value
	for _, p := range probes {
		secrets = append(secrets, p.secrets...)
	}
	secrets = append(secrets, passedDown(probes, secrets)...)
	texts := append(manifests, marker.Texts(secrets)...)
	for _, p := range probes {
		texts = append(texts, p.data...)
	}
	for _, c := range subjects {
		texts = append(texts, unknownInputs(c.Comparison)...)
		texts = append(texts, unreadInputs(c.Pair.After)...)
	}
	for _, p := range suspects {
		if p.failed {
			texts = append(texts, inputsWithTokens(p.of)...)
		}
	}
	for _, p := range others {
		texts = append(texts, unreadInputs(p.After)...)
	}
	texts = append(texts, inputsOfChildren(subjects, others)...)
	contents := mask.NewContents(withoutImageTags(texts, apps))
	maskers := make([]*Masker, len(apps))
	_ = concurrent.Each(ctx, subjects, func(i int, c *subject) {
		maskers[i] = c.newMasker(ctx, contents, secrets)
		maskers[i].shown = shown
	})
	return maskers, contents
}

// addShown adds all that the entry of the app can show.
func (c *subject) addShown(shown *marker.Shown) {
	addProblems(shown, c.Answers[c.Pair])
	if c.Pair.Interest != graph.Selected && c.HasObjects() {
		return
	}
	addDifferences := func(before, after object, passesDown bool) {
		for _, at := range values.Differences(before, after, rendered.MaxValues) {
			was, _ := values.Lookup(before, at)
			is, _ := values.Lookup(after, at)
			shown.AddName(at.String())
			shown.AddChange(was, is)
			if passesDown {
				for _, v := range marker.Values(values.Plain(object{"before": was, "after": is})) {
					shown.AddPart(v)
				}
			}
		}
	}
	c.PairCharts(func(before, after *rendered.Release) {
		isParent := len(before.Of.Children)+len(after.Of.Children) > 0
		addDifferences(before.Listed(), after.Listed(), isParent)
	})
	isValid := func(n *graph.Node) bool { return n != nil && n.Err == nil }
	if isValid(c.Pair.Before) && isValid(c.Pair.After) {
		addDifferences(graph.Settings(c.Pair.Before), graph.Settings(c.Pair.After), false)
	}
	for _, d := range c.Differences {
		shown.AddName(d.Object.String() + " " + d.Path.String())
		if !d.Secret && !isInline(d) {
			shown.AddChange(d.Before, d.After)
			shown.AddContext(d.Before, d.After)
		}
	}
	addRelations(shown, c.synced)
	for _, e := range c.synced.Edits {
		addProblems(shown, e.Answer)
		if c.showsManifest(e) {
			shown.AddValue(e.After.Tree)
		}
	}
	if c.Before.Node != nil && c.After.Node != nil && !values.Equal(c.Before.Destination(), c.After.Destination()) {
		for id := range syncrisk.IndexObjects(c.After.Texts, nil, true) { // The report names each object that moves.
			shown.AddName(id.String())
		}
	}
	shown.AddName(c.Pair.LongName())
	for _, err := range []error{c.Before.Failed, c.After.Failed} {
		if err != nil {
			shown.AddName(err.Error())
		}
	}
}

func addProblems(shown *marker.Shown, answer dryrun.Answer) {
	for _, p := range answer.Problems() {
		shown.AddName(p.At.String())
	}
}

// addRelations adds the names in risks, notes and paths. They can be those of things that the change leaves alone.
func addRelations(shown *marker.Shown, synced syncrisk.Assessment) {
	addRisks := func(subject string, risks []syncrisk.Risk) {
		for _, r := range risks {
			if r.Paths != nil {
				shown.AddName(phrase.Join(" ", subject, r.Reason, r.Next.String(), r.Condition, r.Paths[0].String()))
			}
		}
	}
	addRisks("", synced.Risks)
	for _, o := range synced.Objects {
		addRisks(o.ID.String(), o.Risks)
		for _, f := range o.Fields {
			for _, name := range itemNames(f.Path, o.Before, o.After) {
				shown.AddName(name)
			}
		}
	}
	for _, note := range synced.Notes {
		shown.AddName(phrase.Join(" ", note.Message, note.Next.String(), note.At.String()))
	}
}

// search finds the secrets among the values of both sides that change or are shown.
func (c *subject) search(ctx context.Context, shown *marker.Shown) {
	c.probesBefore = newProbes(c.Pair.Before, c.Pair.After)
	c.probesAfter = newProbes(c.Pair.After, c.Pair.Before)
	probes := c.probes()
	for _, p := range probes {
		p.open(ctx)
	}
	counterparts := map[*probe]*probe{}
	c.PairCharts(func(before, after *rendered.Release) {
		a := c.probesBefore[slices.Index(c.Before.Inputs, before.In)]
		b := c.probesAfter[slices.Index(c.After.Inputs, after.In)]
		counterparts[a] = b
		counterparts[b] = a
		a.changed = values.Differences(before.Listed(), after.Listed(), rendered.MaxValues)
		if len(after.Defaults) > 0 && len(a.data)+len(b.data) > 0 && before.Chart != after.Chart {
			// The defaults of a subchart in this repo are never listed as a cause, but objects show them.
			a.coalesce()
			b.coalesce()
			a.changed = append(a.changed, values.Differences(a.Effective, b.Effective, math.MaxInt)...)
		}
		b.changed = a.changed
		for p, loaded := range map[*probe]*rendered.Release{a: before, b: after} {
			if !p.coalesced {
				p.Effective = values.Plain(loaded.Listed())
			}
		}
	})
	for _, p := range probes {
		p.inManifests = c.pathsInManifests(p)
		p.search(ctx, counterparts[p], shown, c.OnlyGenerated)
	}
}

// passedDown returns the values of parent apps that are a part of a secret. A parent writes them to the inline values
// of an Application, whose own render has shown where they end up.
func passedDown(probes []*probe, secrets []marker.Value) []marker.Value {
	var decoded []string
	for _, text := range marker.Texts(secrets) {
		decoded = append(decoded, mask.Decodings(text)...)
	}
	all := strings.Join(decoded, "\n")
	isPart := func(text string) bool { return strings.Contains(all, text) }
	var out []marker.Value
	for _, p := range probes {
		if len(p.of.Children) == 0 {
			continue
		}
		for _, v := range p.exposed {
			text := strings.TrimSpace(v.Text())
			if mask.Ordinary(text) {
				continue
			}
			if isPart(text) || slices.ContainsFunc(mask.Digests(v.Text()), isPart) {
				out = append(out, v)
			}
		}
	}
	return out
}

// newMasker returns the masker of an app, from the secrets of all apps.
func (c *subject) newMasker(ctx context.Context, contents mask.Contents, secrets []marker.Value) *Masker {
	var trees []object
	for _, loaded := range slices.Concat(c.Before.Releases, c.After.Releases) {
		trees = append(trees, loaded.Listed())
	}
	m := &Masker{Masker: marker.NewMasker(c.Detector, trees...), blind: !c.HasObjects(), showsManifests: c.ShowsManifests}
	m.Contents = contents

	// A secret too short for the contents is still the same secret where a second app has it at the same path.
	places := map[string]bool{}
	place := func(v marker.Value) string { return v.Path.String() + phrase.JSON(v.Content) }
	for _, v := range secrets {
		places[place(v)] = true
	}
	for _, p := range c.probes() {
		var followed []marker.Value
		changes := marker.ChangesAt(p.changed)
		for _, v := range p.exposed {
			// Following a block of lines would mask all that is made of it. The word itself is masked wherever it stands.
			isBlock := strings.Contains(strings.TrimSpace(v.Text()), "\n")
			isVersion := namesVersion(v.Path) && isPlainWord(v.Text())
			isEditedWord := !isBlock && !isVersion && changes.Touch(v) && contents.HasWord(v.Text())
			isSecret := places[place(v)] || contents.HasToken(v.Text()) || isEditedWord
			if !isSecret || v.IsKey {
				continue
			}
			if places[place(v)] {
				m.Fields[inValues] = append(m.Fields[inValues], v.Path)
			}
			if !slices.Contains(p.of.Names(), v.Text()) && v.Text() != p.of.App.DestinationNamespace() {
				followed = append(followed, v)
			}
		}
		if c.OnlyGenerated {
			followed = append(followed, detectedWords(p, m.Secrets)...)
		}
		if p.Rendered != nil && len(c.Differences) > 0 {
			m.Follow(ctx, p.Release, followed)
			p.parsed.Clear()
			m.followed = append(m.followed, marker.Texts(followed)...)
		}
	}
	return m
}

// detectedWords returns the values of a source that the detector takes for secrets, although they are plain words. Such
// a word is a part of many other texts, so only a render tells in which of them it is the secret.
func detectedWords(p *probe, detected mask.Secrets) (words []marker.Value) {
	for _, path := range detected.Paths {
		value, _ := values.Lookup(p.Effective, path)
		text, _ := value.(string)
		if isPlainWord(text) && detected.In(text) {
			words = append(words, marker.Value{Path: path, Content: text})
		}
	}
	return words
}
