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

// WithoutChart narrows the result of MayLeak if no chart can tell which values reach a Secret.
func (l Leaks) WithoutChart() Leaks {
	return Leaks{Managed: group.Where(l.Managed, mayBeSecret), Custom: group.Where(l.Custom, mayBeSecret)}
}

// percentEscape matches an encoded character of a URL. Without it, https%3A%2F%2Fconsole has no part that looks generated.
var percentEscape = regexp.MustCompile(`%[0-9A-F]{2}`)

// severalNumbers matches a word with two or more numbers. The name of a setting has at most one.
var severalNumbers = regexp.MustCompile(`\d\D+\d`)

// mayBeSecret reports whether a generated-looking value can be a secret, judged by its form alone. That is false for a duration such
// as 8760h0m0s, a checksum, an image with a digest, and the name of a setting such as s3ForcePathStyle.
func mayBeSecret(v marker.Value) bool {
	text := v.Text()
	tokens := tokensOf(percentEscape.ReplaceAllString(text, " "))
	if v.IsKey {
		return slices.ContainsFunc(tokens, severalNumbers.MatchString)
	}
	_, err := time.ParseDuration(text)
	isDuration := err == nil
	isChecksum := strings.Contains(v.Path[len(v.Path)-1].Key, "checksum")
	isImage := strings.Contains(text, "@sha256:") && len(strings.Fields(text)) == 1
	return len(tokens) > 0 && !isDuration && !isChecksum && !isImage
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
