package webhook

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/util/cache"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// Access decisions are cached briefly, so that a burst of submissions does not cause a burst of reviews. A revoked
// permission lasts for up to allowedTTL, and a new one takes effect within deniedTTL.
const (
	allowedTTL    = 10 * time.Second
	deniedTTL     = 2 * time.Second
	accessEntries = 4096
)

// access checks a user's permissions with cached SubjectAccessReviews.
type access struct {
	create func(context.Context, *authorizationv1.SubjectAccessReview) error
	cache  *cache.LRUExpireCache
}

type clock func() time.Time

// Now implements the cache's Clock interface.
func (c clock) Now() time.Time { return c() }

func newAccess(now func() time.Time, ask func(context.Context, *authorizationv1.SubjectAccessReview) error) *access {
	return &access{create: ask, cache: cache.NewLRUExpireCacheWithClock(accessEntries, clock(now))}
}

// mayPatch reports whether user may patch the named Application.
func (a *access) mayPatch(ctx context.Context, user authenticationv1.UserInfo, name string) (bool, error) {
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: argocd.Namespace, Verb: "patch", Group: "argoproj.io", Version: "v1alpha1", Resource: "applications", Name: name,
		},
		User: user.Username, Groups: user.Groups, UID: user.UID, Extra: make(map[string]authorizationv1.ExtraValue, len(user.Extra)),
	}}
	for key, value := range user.Extra {
		review.Spec.Extra[key] = authorizationv1.ExtraValue(value)
	}
	question, err := json.Marshal(review.Spec) // deterministic: map keys are sorted
	if err != nil {
		return false, fmt.Errorf("encode the access review: %w", err)
	}
	key := sha256.Sum256(question) // hashed, because a crafted list of groups can take megabytes
	if allowed, ok := a.cache.Get(key); ok {
		return allowed == true, nil
	}
	if err := a.create(ctx, review); err != nil {
		return false, fmt.Errorf("create the access review: %w", err)
	}
	keep := deniedTTL
	if review.Status.Allowed {
		keep = allowedTTL
	}
	a.cache.Add(key, review.Status.Allowed, keep)
	return review.Status.Allowed, nil
}
