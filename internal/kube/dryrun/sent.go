package dryrun

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// MaxAnnotations is the number of bytes that the API server allows for all annotations of an object.
const MaxAnnotations = 256 << 10

// afterSecondTry leaves out the refusals of an update after which the sync deletes the object and creates it again.
func (c Change) afterSecondTry(request Request, result Result) Result {
	if request.Before == nil {
		return result
	}
	result.Problems = slices.Clone(result.Problems)
	if c.Sync.Rebinds(c.Object) {
		isRole := func(p Problem) bool { return IsImmutable(p) && p.At.HasPrefix(values.Path{}.Key("roleRef")) }
		result.Rebound = slices.ContainsFunc(result.Problems, isRole)
		result.Problems = slices.DeleteFunc(result.Problems, isRole)
	}
	if c.Sync.ForcesAway(c.Before, c.Object) {
		result.Forced = slices.ContainsFunc(result.Problems, IsImmutable)
		result.Problems = slices.DeleteFunc(result.Problems, IsImmutable)
	}
	return result
}

// withDiff adds what fails a server-side diff. That is a dry run of server-side apply, whichever way the sync takes, and
// it has no second try. The argument sent is the answer to the sync's own request.
func (c Change) withDiff(ctx context.Context, server Server, request Request, sent, result Result) Result {
	isSameRequest := request.ServerSide && (request.Before != nil) == (c.Before != nil)
	if !isSameRequest {
		request.ServerSide = true
		request.Replace = false
		request.Before = c.Before
		sent = c.send(ctx, server, request)
	}
	if !sent.Refused() {
		return result
	}
	if c.Sync.DiffIsAssumed && !c.Sync.ServerSide(c.Object) {
		result.Problems = append(result.Problems, failsImpliedDiff(sent)...)
		return result
	}
	result.Problems = slices.DeleteFunc(result.Problems, func(p Problem) bool { return p.Type == Suspect })
	for _, p := range sent.Problems {
		isSame := func(other Problem) bool { return other.Message == p.Message && slices.Equal(other.At, p.At) }
		if !slices.ContainsFunc(result.Problems, isSame) {
			result.Problems = append(result.Problems, p)
		}
	}
	result.Forced = false
	result.Rebound = false
	result.DiffFails = c.Before != nil // Argo CD creates a new object before it compares it.
	return result
}

// failsImpliedDiff turns the refusals of a server-side diff into doubts. An older Argo CD has no such diff and goes on to the
// sync, which may delete the object, so the result of the sync has to stand.
func failsImpliedDiff(diff Result) (problems []Problem) {
	for _, p := range diff.Problems {
		if p.Refuses() {
			problems = append(problems, Problem{
				Type: Suspect, At: p.At, Next: "give the app the compare option ServerSideDiff=false, or specify your version of Argo CD",
				Message: argoversion.ApplyImpliesServerSideDiff.Versions() + " cannot compare the object, because its server-side diff is refused: " + p.Message,
			})
		}
	}
	return problems
}

// isPartial reports whether an object lacks a required field that the live object may have. It has none that an earlier
// manifest set, since server-side apply removes such a field.
func (c Change) isPartial(result Result) bool {
	isLacking := func(p Problem) bool {
		_, has := values.Lookup(c.Object, p.At)
		_, had := values.Lookup(c.Before, p.At)
		return p.Type == Invalid && len(p.At) > 0 && !has && !had
	}
	return c.Sync.MayBePartial(c.Object) && slices.ContainsFunc(result.Problems, isLacking)
}

// asPatchOfMetadata turns the missing fields of an object that has only metadata into one doubt. Such a manifest is the usual
// way to label or annotate an object that something else has created, and an apply then leaves the other fields alone.
func (c Change) asPatchOfMetadata(result Result) Result {
	keepsOtherFields := hasOnlyMetadata(c.Before) && !c.Sync.Replaces(c.Object) && !syncrules.IsHook(c.Object)
	if !hasOnlyMetadata(c.Object) || !keepsOtherFields {
		return result
	}
	isLacking := func(p Problem) bool { return p.Type == Invalid && (len(p.At) == 0 || !isInHeader(p.At[0].Key)) }
	if !slices.ContainsFunc(result.Problems, isLacking) {
		return result
	}
	result.Unchecked = OnlyMetadata
	result.Problems = append(slices.DeleteFunc(slices.Clone(result.Problems), isLacking), Problem{
		Type: Suspect, At: values.Path{}.Key("metadata"), Message: "the manifest has only metadata, so the sync fails unless the object exists",
		Next: "add its other fields; if the object exists, set the sync options ServerSideApply=true,Validate=false",
	})
	return result
}

// hasOnlyMetadata reports true for a nil object too.
func hasOnlyMetadata(object map[string]any) bool {
	for key := range object {
		if !isInHeader(key) {
			return false
		}
	}
	return true
}

func isInHeader(key string) bool { return key == "apiVersion" || key == "kind" || key == "metadata" }

// unsendable returns the problems that the repo server or kubectl apply has, or adds, before the API server gets the object.
func (c Change) unsendable(result Result) (problems []Problem) {
	metadata := values.Path{}.Key("metadata")
	isNameless := kubefields.NestedString(c.Object, "metadata", "name") == "" && kubefields.NestedString(c.Object, "metadata", "generateName") != ""
	if isNameless && !syncrules.IsHook(c.Object) && !c.Sync.Replaces(c.Object) {
		problems = append(problems, Problem{
			At: metadata.Key("generateName"), Message: "an object cannot be applied without a name", Next: "set metadata.name, or make the object a hook",
		})
	}
	at := metadata.Key("annotations")
	if key, isInvalid := syncrules.InvalidAnnotation(c.Object); isInvalid && kubefields.NestedMap(c.Object, "metadata", "annotations")[key] == nil {
		// The API server refuses any other type itself.
		problems = append(problems, Problem{
			At: at.Key(key), Message: "an annotation is null, which fails the app in Argo CD",
			Next: `set a text such as ""; a null removes only a default of the chart`,
		})
	}
	if c.Sync.RefusesForce && c.Sync.ForcesServerSide(c.Object) {
		problems = append(problems, c.forcedServerSide(at.Key(argocd.SyncOptionsAnnotation)))
	}
	isReported := slices.ContainsFunc(result.Problems, func(p Problem) bool { return slices.Equal(p.At, at) })
	if c.Sync.ClientSide(c.Object) && !isReported && annotatedSize(c.Object) > MaxAnnotations {
		problems = append(problems, Problem{
			Code: apitypes.TooLongToApply, At: at, Next: "use the sync option ServerSideApply=true",
			Message: "too long: client-side apply copies the object into an annotation, which is limited to 256 KiB",
		})
	}
	return problems
}

// forcedServerSide returns the problem of an object for which Argo CD passes both --force and --server-side to kubectl.
func (c Change) forcedServerSide(at values.Path) Problem {
	problem := Problem{
		At: at, Message: "Force=true fails a server-side apply, except in " + argoversion.ServerSideIgnoresForce.Versions(),
		Next: "remove Force=true, or add Replace=true to delete the object and create it again",
	}
	if !syncrules.HasOption(c.Object, syncrules.ForceOption) {
		problem.Message = "the live object's " + problem.Message
		problem.Next = "first remove Force=true from the object in the cluster"
	}
	return problem
}

// annotatedSize returns the size of an object's annotations once kubectl has added its copy.
func annotatedSize(object map[string]any) int {
	const lastApplied = "kubectl.kubernetes.io/last-applied-configuration"
	annotations := kubefields.NestedMap(object, "metadata", "annotations")
	if annotations[lastApplied] != nil { // It is a live object, which has been applied.
		return 0
	}
	text, _ := json.Marshal(object) // A decoded manifest always encodes.
	size := len(lastApplied) + len(text)
	for key, value := range annotations {
		size += len(key) + len(kubefields.NestedString(value))
	}
	return size
}
