package webhook

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
)

func TestAccessAsksOnceForEachUserAndMoment(t *testing.T) {
	now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	var asked []authorizationv1.SubjectAccessReviewSpec
	var broken error
	a := newAccess(func() time.Time { return now }, func(_ context.Context, review *authorizationv1.SubjectAccessReview) error {
		asked = append(asked, review.Spec)
		review.Status.Allowed = review.Spec.User == "admin"
		return broken
	})
	admin := authenticationv1.UserInfo{Username: "admin", UID: "u", Groups: []string{"g"}, Extra: map[string]authenticationv1.ExtraValue{"scopes": {"all"}}}
	steps := []struct {
		reason  string
		user    authenticationv1.UserInfo
		app     string
		later   time.Duration
		allowed bool
		asked   int
	}{
		{"the first time", admin, "a", 0, true, 1},
		{"it is known", admin, "a", allowedTTL - time.Second, true, 1},
		{"another app", admin, "b", 0, true, 2},
		{"the same name with other groups is somebody else", authenticationv1.UserInfo{Username: "admin"}, "a", 0, true, 3},
		{"a permission may have been taken away", admin, "a", 2 * time.Second, true, 4},
		{"somebody who may not", authenticationv1.UserInfo{Username: "guest"}, "a", 0, false, 5},
		{"and still may not", authenticationv1.UserInfo{Username: "guest"}, "a", time.Second, false, 5},
		{"may have been given it", authenticationv1.UserInfo{Username: "guest"}, "a", 2 * time.Second, false, 6},
	}
	for _, step := range steps {
		now = now.Add(step.later)
		allowed, err := a.mayPatch(t.Context(), step.user, step.app)
		if err != nil || allowed != step.allowed || len(asked) != step.asked {
			t.Errorf("%s: allowed %t, asked %d times, %v", step.reason, allowed, len(asked), err)
		}
	}
	first := asked[0]
	if first.User != "admin" || first.UID != "u" || len(first.Groups) != 1 || len(first.Extra["scopes"]) != 1 || first.ResourceAttributes.Verb != "patch" ||
		first.ResourceAttributes.Namespace != "argocd" || first.ResourceAttributes.Name != "a" || first.ResourceAttributes.Resource != "applications" {
		t.Errorf("the question leaves something out: %+v", first)
	}
	for _, key := range a.cache.Keys() {
		if size := len(fmt.Sprintf("%s", key)); size > 64 {
			t.Errorf("%d bytes are kept of a question, which can be as large as a request", size)
		}
	}
	broken = errors.New("unreachable")
	if allowed, err := a.mayPatch(t.Context(), authenticationv1.UserInfo{Username: "admin", UID: "other"}, "a"); allowed || !errors.Is(err, broken) {
		t.Errorf("without an answer: %t, %v", allowed, err)
	}
}
