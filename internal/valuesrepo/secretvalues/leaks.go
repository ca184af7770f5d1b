package secretvalues

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// publicPEM matches a certificate or a public key. Charts put those into Secrets, and anybody may read them.
var publicPEM = regexp.MustCompile(`-----BEGIN (CERTIFICATE|PUBLIC KEY)-----[\w\s+/=]+-----END`)

// InGit reports whether git has a generated-looking text already, so that a write cannot leak it.
type InGit func(token string) bool

// InTexts returns the InGit of the texts that read returns. It calls read at most once, and only for a question.
func InTexts(read func() []string) InGit {
	known := sync.OnceValue(func() map[string]bool {
		tokens := map[string]bool{}
		for _, text := range read() {
			for _, token := range tokensOf(text) {
				tokens[token] = true
			}
		}
		return tokens
	})
	return func(token string) bool { return known()[token] }
}

// InTrees is like InTexts, for parsed values.
func InTrees(trees ...map[string]any) InGit {
	return InTexts(func() (texts []string) {
		for _, tree := range trees {
			texts = append(texts, marker.Texts(marker.Generated(tree))...)
		}
		return texts
	})
}

// Or returns an InGit that asks the other one about the tokens that g lacks.
func (g InGit) Or(other InGit) InGit {
	return func(token string) bool { return g(token) || other(token) }
}

// Unseen returns those of some values of a tree that have a generated-looking part which is new to git. It leaves out the values
// that the detector finds, because the scan reports those.
func Unseen(detector *secret.Detector, tree map[string]any, candidates []marker.Value, inGit InGit) []marker.Value {
	scanned := sync.OnceValue(func() secret.Texts { return detector.Texts(tree) })
	isNew := func(token string) bool { return !inGit(token) }
	return group.Where(candidates, func(v marker.Value) bool {
		tokens := tokensOf(publicPEM.ReplaceAllString(v.Text(), " "))
		return slices.ContainsFunc(tokens, isNew) && !scanned().In(v.Text())
	})
}

// Places returns the paths of some values as findings and exceptions have them: with a mask for each key that looks generated.
func Places(found []marker.Value) (places []values.Path) {
	for _, v := range found {
		place := slices.Clone(v.Path)
		for i := range place {
			place[i].Key = HideSuspects(place[i].Key)
		}
		places = append(places, place)
	}
	return places
}

// Leaks holds the values that a write would bring into each value file of an app, although they may be secrets.
type Leaks struct{ Managed, Custom []marker.Value }

// IsEmpty reports whether neither file has such a value.
func (l Leaks) IsEmpty() bool { return len(l.Managed)+len(l.Custom) == 0 }

// MayLeak returns the values of an app that look generated, and are new to git. It renders nothing. The app must have both files.
func MayLeak(detector *secret.Detector, a inventory.App, inGit InGit) Leaks {
	return Leaks{
		Managed: Unseen(detector, a.Managed.Values, Suspects(a.Managed.Values), inGit),
		Custom:  Unseen(detector, a.Custom.Values, Suspects(a.Custom.Values), inGit),
	}
}

// WithoutChart narrows the result of MayLeak if no chart can tell which values reach a Secret. It leaves out only those that are
// known to be none: a duration, such as 8760h0m0s, and a checksum.
func (l Leaks) WithoutChart() Leaks {
	mayBeSecret := func(v marker.Value) bool {
		_, err := time.ParseDuration(v.Text())
		isDuration := err == nil
		isChecksum := strings.Contains(v.Path[len(v.Path)-1].Key, "checksum")
		return !isDuration && !isChecksum
	}
	return Leaks{Managed: group.Where(l.Managed, mayBeSecret), Custom: group.Where(l.Custom, mayBeSecret)}
}

// Confirm narrows the result of MayLeak to the values that reach a Secret. If the release does not render, all of them stay.
func (l Leaks) Confirm(ctx context.Context, a inventory.App, release helmtemplate.Input) Leaks {
	if l.IsEmpty() {
		return l
	}
	var paths []values.Path
	for _, v := range l.Managed {
		paths = append(paths, v.Path)
	}
	found, _ := findInFiles(ctx, a, release, paths)
	isFound := func(v marker.Value) bool {
		return slices.ContainsFunc(found, func(other marker.Value) bool { return slices.Equal(v.Path, other.Path) && v.Text() == other.Text() })
	}
	return Leaks{Managed: group.Where(l.Managed, isFound), Custom: group.Where(l.Custom, isFound)}
}
