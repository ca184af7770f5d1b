package syncrisk

import (
	"context"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleRandomSecret is the rule for a password that each render makes anew.
const RuleRandomSecret = "password-random"

// certificateKey matches the keys of a Secret that hold a certificate or its key. A chart makes those together with all that trusts them.
var certificateKey = regexp.MustCompile(`(?i)\.(crt|key|pem)$|^(ca|cert|key)$|cert`)

// randomSecrets returns a warning for each Secret among some edits that gets random data by the change. Argo CD's lookup finds no live
// object, so a chart that keeps its password under helm upgrade replaces it in each sync.
func (s *syncing) randomSecrets(ctx context.Context, edits []Edit) (notes []Note) {
	isSecret := func(e Edit) bool { return e.ID.Group == "" && e.ID.Kind == "Secret" }
	secrets := group.Where(edits, func(e Edit) bool { return isSecret(e) && e.Change != "" && e.IsSent() })
	isNoChange := s.Everything && len(s.Before.Texts) == 0 // The caller checks an app as it is.
	if len(secrets) == 0 || s.IsAssumed || isNoChange {
		return nil
	}
	before, after := s.Before.randomData(ctx), s.After.randomData(ctx)
	kept := findIgnoring(Change{Before: s.After, After: s.After})
	for _, e := range secrets {
		left, _ := dryrun.Ignore(e.ID, kept.rules, e.After.Tree, e.After.Tree).Left()
		var keys []string
		for _, d := range after[e.ID] {
			isOld := slices.ContainsFunc(before[e.ID], func(old manifest.Difference) bool { return slices.Equal(old.Path, d.Path) })
			isKept := kept.respected && kubefields.Nested[any](left, "data", d.Path[1].Key) == nil
			if !isOld && !isKept {
				keys = append(keys, d.Path[1].Key)
			}
		}
		if len(keys) > 0 {
			const few = 3
			message := "each render generates a new value for the " + phrase.AllNamed("key", keys, few) + ", so a sync replaces the value in use"
			next := "use an existing Secret, or keep its data with ignoreDifferences and RespectIgnoreDifferences=true"
			notes = append(notes, e.note(RuleRandomSecret, finding.Warning, message, finding.Prose(next)))
		}
	}
	return notes
}

// randomData returns the keys of Secrets that differ in each render, apart from certificates. After an error, none is known.
func (s State) randomData(ctx context.Context) map[manifest.ID][]manifest.Difference {
	if s.Reseeded == nil {
		return nil
	}
	other, err := s.Reseeded(ctx)
	if err != nil {
		return nil
	}
	noise, _ := manifest.Noise(s.Texts, other) // The comparison reports an invalid document.
	found := map[manifest.ID][]manifest.Difference{}
	for _, d := range noise {
		isData := len(d.Path) == 2 && (d.Path[0].Key == "data" || d.Path[0].Key == "stringData")
		if isData && !certificateKey.MatchString(d.Path[1].Key) {
			found[s.Place(d.Object)] = append(found[s.Place(d.Object)], d)
		}
	}
	return found
}
