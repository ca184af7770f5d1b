package preview

import (
	"context"
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// secretSearch holds the settings of the search for secrets.
type secretSearch struct {
	detector *secret.Detector
	// showsManifests is true if the report has the whole text of added objects.
	showsManifests bool
	answers        declarationAnswers
}

// subject is a compared app during the search.
type subject struct {
	*comparison
	secretSearch
	edits []edit
	// The probes have one item for each source of a side.
	probesBefore, probesAfter []*probe
}

func (c *subject) probes() []*probe { return slices.Concat(c.probesBefore, c.probesAfter) }

// findSecrets returns a masker for each app, and the secrets of all apps as far as the report could show them. It needs all
// apps at once, because any of them can make a value a secret. The other pairs are those that were not rendered.
func (s secretSearch) findSecrets(ctx context.Context, apps []*comparison, effects []syncEffect, others []*pair) ([]*masker, mask.Contents) {
	shown := &marker.Shown{}
	subjects := make([]*subject, len(apps))
	for i, c := range apps {
		subjects[i] = &subject{comparison: c, secretSearch: s, edits: effects[i].edits}
		subjects[i].addShown(shown)
	}
	_ = concurrent.Each(ctx, subjects, func(_ int, c *subject) { c.search(ctx, shown) })
	manifests, suspects := findSuspects(others, shown)
	_ = concurrent.Each(ctx, suspects, func(_ int, p *probe) {
		p.open(ctx)
		p.search(ctx, nil, shown)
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
		texts = append(texts, unknownInputs(c.comparison)...)
	}
	contents := mask.NewContents(texts)
	maskers := make([]*masker, len(apps))
	_ = concurrent.Each(ctx, subjects, func(i int, c *subject) { maskers[i] = c.newMasker(ctx, contents, secrets) })
	return maskers, contents
}

// addShown adds all that the entry of the app can show.
func (c *subject) addShown(shown *marker.Shown) {
	addProblems(shown, c.answers[c.pair])
	if c.pair.interest != selected && c.hasObjects() {
		return
	}
	addDifferences := func(before, after object, passesDown bool) {
		for _, at := range values.Differences(before, after, maxValues) {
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
	c.pairCharts(func(before, after *release) {
		isParent := len(before.of.children)+len(after.of.children) > 0
		addDifferences(before.listed(), after.listed(), isParent)
	})
	isValid := func(n *node) bool { return n != nil && n.err == nil }
	if isValid(c.pair.before) && isValid(c.pair.after) {
		addDifferences(settings(c.pair.before), settings(c.pair.after), false)
	}
	for _, d := range c.differences {
		shown.AddName(d.Object.String() + " " + d.Path.String())
		if !d.Secret && !isInline(d) {
			shown.AddChange(d.Before, d.After)
		}
	}
	for _, e := range c.edits {
		addProblems(shown, e.answer)
		if c.showsManifest(e) {
			shown.AddValue(e.after.Tree)
		}
	}
	if c.before.node != nil && c.after.node != nil && !values.Equal(c.before.destination(), c.after.destination()) {
		for id := range index(c.after.texts, nil, true) { // The report names each object that moves.
			shown.AddName(id.String())
		}
	}
	shown.AddName(c.pair.name())
	for _, err := range []error{c.before.failed, c.after.failed} {
		if err != nil {
			shown.AddName(err.Error())
		}
	}
}

func addProblems(shown *marker.Shown, answer dryrun.Answer) {
	for _, p := range slices.Concat(answer.Invalid, answer.Immutable, answer.Dropped, answer.Inherited) {
		shown.AddName(p.At.String())
	}
}

// search finds the secrets among the values of both sides that change or are shown.
func (c *subject) search(ctx context.Context, shown *marker.Shown) {
	c.probesBefore = newProbes(c.pair.before, c.pair.after)
	c.probesAfter = newProbes(c.pair.after, c.pair.before)
	probes := c.probes()
	for _, p := range probes {
		p.open(ctx)
	}
	counterparts := map[*probe]*probe{}
	c.pairCharts(func(before, after *release) {
		a := c.probesBefore[slices.Index(c.before.inputs, before.in)]
		b := c.probesAfter[slices.Index(c.after.inputs, after.in)]
		counterparts[a] = b
		counterparts[b] = a
		a.changed = values.Differences(before.listed(), after.listed(), maxValues)
		if len(after.defaults) > 0 && len(a.data)+len(b.data) > 0 && before.Chart != after.Chart {
			// The defaults of a subchart in this repo are never listed as a cause, but objects show them.
			a.coalesce()
			b.coalesce()
			a.changed = append(a.changed, values.Differences(a.Effective, b.Effective, math.MaxInt)...)
		}
		b.changed = a.changed
		for p, loaded := range map[*probe]*release{a: before, b: after} {
			if !p.coalesced {
				p.Effective = values.Plain(loaded.listed())
			}
		}
	})
	for _, p := range probes {
		p.inManifests = c.pathsInManifests(p)
		p.search(ctx, counterparts[p], shown)
	}
}

// passedDown returns the values of parent apps that are a part of a secret. A parent writes them to the inline values of
// an Application, whose own render has shown where they end up.
func passedDown(probes []*probe, secrets []marker.Value) []marker.Value {
	var decoded []string
	for _, text := range marker.Texts(secrets) {
		decoded = append(decoded, mask.Decodings(text)...)
	}
	all := strings.Join(decoded, "\n")
	isPart := func(text string) bool { return strings.Contains(all, text) }
	var out []marker.Value
	for _, p := range probes {
		if len(p.of.children) == 0 {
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
func (c *subject) newMasker(ctx context.Context, contents mask.Contents, secrets []marker.Value) *masker {
	var trees []object
	for _, loaded := range slices.Concat(c.before.releases, c.after.releases) {
		trees = append(trees, loaded.listed())
	}
	m := &masker{Masker: marker.NewMasker(c.detector, trees...), blind: !c.hasObjects(), showsManifests: c.showsManifests}
	m.Contents = contents

	// A secret too short for the contents is still the same secret where a second app has it at the same path.
	places := map[string]bool{}
	place := func(v marker.Value) string { return v.Path.String() + phrase.JSON(v.Content) }
	for _, v := range secrets {
		places[place(v)] = true
	}
	for _, p := range c.probes() {
		var followed []marker.Value
		for _, v := range p.exposed {
			isEditedWord := marker.Changes(p.changed, v) && contents.HasWord(v.Text())
			isSecret := places[place(v)] || contents.HasToken(v.Text()) || isEditedWord
			if !isSecret || v.IsKey {
				continue
			}
			if places[place(v)] {
				m.Fields[inValues] = append(m.Fields[inValues], v.Path)
			}
			if !slices.Contains(p.of.names(), v.Text()) && v.Text() != p.of.app.DestinationNamespace() {
				followed = append(followed, v)
			}
		}
		if p.Rendered != nil && len(c.differences) > 0 {
			m.Fields.Add(p.Fields(ctx, followed))
			m.followed = append(m.followed, marker.Texts(followed)...)
		}
	}
	return m
}
