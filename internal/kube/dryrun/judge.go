package dryrun

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Change is an object that a sync applies.
type Change struct {
	ID     manifest.ID
	Object map[string]any
	// Before is the manifest that the cluster has of the object, or nil. Judge decides whether the sync updates it.
	Before map[string]any
	// Sync holds the options of the Application. It is nil if no sync sends the object, as for a generated app.
	Sync *syncrules.Options
	// KubeVersion and Definitions are as in a Request.
	KubeVersion string
	Definitions Definitions
	// EarlierSync and EarlierDefinitions hold for the earlier object of Ask. If one is nil, it has not changed.
	EarlierSync        *syncrules.Options
	EarlierDefinitions Definitions
	// Kept holds the rules for the fields whose live values a sync keeps, as with RespectIgnoreDifferences=true.
	Kept []*manifest.Ignore
}

// refusesUnknownFields reports whether a server-side apply gets the object, in the sync or in the diff before it.
func (c Change) refusesUnknownFields() bool {
	return c.Sync != nil && (c.Sync.ServerSide(c.Object) || (c.Sync.DiffsOnServer(c.Object) && !c.Sync.DiffIsAssumed))
}

// Judge returns all that Argo CD's way of sending an object, and then an API server, have against a change. Every
// command that predicts a refusal calls it.
func Judge(ctx context.Context, server Server, c Change) Result {
	request := Request{Object: c.Object, KubeVersion: c.KubeVersion, Definitions: c.Definitions}
	if c.Sync == nil {
		return c.send(ctx, server, request)
	}
	request.ServerSide = c.Sync.ServerSide(c.Object)
	request.Replace = c.Sync.Replaces(c.Object)
	request.NoNamespace = c.Sync.NoNamespace
	request.MayLackKind = c.Sync.MayLackKind(c.Object)
	if c.Before != nil && c.Sync.TriesUpdate(c.Before, c.Object) {
		request.Before = c.Before
	}
	sent := c.send(ctx, server, request)
	if c.isPartial(sent) {
		return Result{Unchecked: "Validate=false"}
	}
	sent = c.asPatchOfMetadata(sent)
	result := c.afterSecondTry(request, sent)
	result.Problems = append(result.Problems, c.unsendable(result)...)
	if c.Sync.DiffsOnServer(c.Object) {
		result = c.withDiff(ctx, server, request, sent, result)
	}
	return result
}

// send returns the answer to one request.
func (c Change) send(ctx context.Context, server Server, request Request) Result {
	result := server.DryRun(ctx, request)
	result.Problems = slices.Concat(result.Problems, behindUndecoded(ctx, server, request, result))
	if request.Before == nil {
		return result
	}
	mayHaveStopped := result.Unchecked != "" || result.Refused() // The dry run may not have reached the rules for updates.
	if mayHaveStopped && !slices.ContainsFunc(result.Problems, IsImmutable) {
		result.Problems = append(result.Problems, listedAsImmutable(c)...)
	}
	result.Problems = append(result.Problems, shrunkVolumes(c)...)
	result.Problems = c.withoutKept(result.Problems)
	return result
}

// IsImmutable reports whether a problem is the change of an immutable field.
func IsImmutable(p Problem) bool { return p.Type == Immutable }

// behindUndecoded returns the problems that an API server does not reach, because a field does not decode. It validates
// the object without such fields, and keeps the problems of the parts that this leaves as they are.
func behindUndecoded(ctx context.Context, server Server, request Request, first Result) (problems []Problem) {
	whole := request.Object
	if !first.Refused() || len(apitypes.Object(whole)) == 0 {
		return nil
	}
	isFound := func(path values.Path) bool {
		return slices.ContainsFunc(first.Problems, func(p Problem) bool { return slices.Equal(p.At, path) })
	}
	request.Object = values.Rewrite(whole, func(path values.Path, v any) (any, bool) {
		return v, path[len(path)-1].IsIndex || !isFound(path) // Removing a list item would move the others.
	})
	for _, p := range server.DryRun(ctx, request).Problems {
		_, isPresent := values.Lookup(request.Object, p.At)
		if !isPresent || len(p.At) == 0 || isFound(p.At) {
			continue
		}
		if !values.Differs(whole, request.Object, p.At[:len(p.At)-1]) {
			problems = append(problems, p)
		}
	}
	return problems
}

// listedAsImmutable returns a problem for each changed field that package manifest lists as immutable.
func listedAsImmutable(c Change) (problems []Problem) {
	// Without hooks and sync options, only the API server's rules apply.
	before := values.Merge(c.Before, map[string]any{"metadata": nil})
	after := values.Merge(c.Object, map[string]any{"metadata": nil})
	asText := func(object map[string]any) []manifest.Text {
		named := values.Merge(object, map[string]any{"metadata": map[string]any{"name": "same"}})
		return []manifest.Text{{Content: phrase.JSON(named)}}
	}
	differences, _ := manifest.Compare(asText(before), asText(after)) // The dry run reports why objects cannot be compared.
	for _, d := range differences {
		if manifest.Immutable(c.ID, before, after, d.Path) {
			problems = append(problems, ImmutableField(d.Path))
		}
	}
	return slices.CompactFunc(problems, func(a, b Problem) bool { return a.At.Compare(b.At) == 0 })
}

// ImmutableField returns the problem of a field that package manifest lists as immutable.
func ImmutableField(at values.Path) Problem {
	return Problem{Type: Immutable, At: at[:min(2, len(at))], Message: "field is immutable"}
}
