package admission

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// handed is a ConfigMap as kubectl apl submit makes it, by ada.
func handed(text string, changes ...func(*corev1.ConfigMap)) *corev1.ConfigMap {
	out := (&submission.Submission{App: harbor(), Text: text, By: "ada"}).ConfigMap()
	for _, change := range changes {
		change(out)
	}
	return out
}

func deletedMap(c *corev1.ConfigMap) { c.DeletionTimestamp = &metav1.Time{} }

func annotated(key, value string) func(*corev1.ConfigMap) {
	return func(c *corev1.ConfigMap) {
		if c.Annotations[key] = value; value == "" {
			delete(c.Annotations, key)
		}
	}
}

func TestSubmission(t *testing.T) {
	const ok, bad = "replicas: 2\n", "replicas: x\n"
	plain := func(c *corev1.ConfigMap) { c.Labels = nil }
	for name, test := range map[string]struct {
		reason   string
		old, new *corev1.ConfigMap
		user     string // "" is ada
		live     map[string]any
		may      bool
		unasked  bool // nobody is asked anything
		denied   []string
	}{
		"good":         {reason: "what submit makes", new: handed(ok), may: true},
		"bad":          {reason: "the schema refuses it", new: handed(bad), may: true, denied: []string{"replicas: expected integer"}},
		"all":          {reason: "every violation in one answer", new: handed(bad, func(c *corev1.ConfigMap) { c.Data["more"] = "" }), may: true, denied: []string{`unexpected key "more"`, "replicas: expected integer"}},
		"no right":     {reason: "nothing is told of the app", new: handed(bad), live: map[string]any{}, denied: []string{`"ada" may not submit`}},
		"no app":       {reason: "there is nothing to ask for", new: handed(ok, annotated(submission.AppAnnotation, "")), unasked: true, denied: []string{"missing annotation"}},
		"team":         {reason: "out of scope", new: handed(ok, annotated(submission.AppAnnotation, "team-a/web")), unasked: true, denied: []string{"is a team app"}},
		"no key":       {reason: "there are no values", new: handed(ok, func(c *corev1.ConfigMap) { c.Data = nil }), may: true, denied: []string{"missing key values.custom.yaml"}},
		"namespace":    {reason: "one namespace takes submissions", new: handed(ok, func(c *corev1.ConfigMap) { c.Namespace = "default" }), may: true, denied: []string{"must be submitted in namespace apl-submissions"}},
		"unlabelled":   {reason: "it is none any more", old: handed(ok), new: handed(bad, plain), unasked: true},
		"none at all":  {reason: "it never was one", new: handed(bad, plain), unasked: true},
		"labelled":     {reason: "it becomes one", old: handed(bad, plain), new: handed(bad), may: true, denied: []string{"expected integer"}},
		"deleted":      {reason: "it has to be able to go", old: handed(ok, deletedMap), new: handed(bad, deletedMap), unasked: true},
		"born deleted": {reason: "whoever makes it can say so", new: handed(bad, deletedMap), may: true, denied: []string{"expected integer"}},
		"same": {reason: "what controllers write is nobody's business", old: handed(bad), user: "controller", unasked: true,
			new: handed(bad, annotated("x", "y"), func(c *corev1.ConfigMap) { c.Finalizers = []string{"a/b"} })},
		"collected":           {reason: "values that were judged are not judged again", old: handed(bad), new: handed(bad, annotated(submission.CollectedAnnotation, "c0ffee")), user: "ci", may: true},
		"collected, no right": {reason: "it would hide the submission", old: handed(ok), new: handed(ok, annotated(submission.CollectedAnnotation, "c0ffee")), user: "bob", denied: []string{`"bob" may not submit`}},
		"changed":             {reason: "new values are judged", old: handed(ok), new: handed(bad), may: true, denied: []string{"expected integer"}},
		"other app":           {reason: "the same values for another app", old: handed(ok, annotated(submission.AppAnnotation, "a/b")), new: handed(ok), may: true},
		"as somebody":         {reason: "the commit names who submitted", new: handed(ok), user: "bob", may: true, denied: []string{"does not match the submitting user"}},
		"under a name":        {reason: "ada did not write these", old: handed("replicas: 1\n"), new: handed(ok), user: "bob", may: true, denied: []string{"does not match the submitting user"}},
		"renamed":             {reason: "bob did not write these", old: handed(ok), new: handed(ok, annotated(submission.ByAnnotation, "bob")), user: "ada", may: true, denied: []string{"does not match the submitting user"}},
		"nameless":            {reason: "it may be left out", new: handed(ok, annotated(submission.ByAnnotation, "")), user: "bob", may: true},
		"no Application":      {reason: "the app is not there", new: handed(ok), live: map[string]any{}, may: true, denied: []string{"Application harbor-harbor not found"}},
		"a team's": {reason: "teams own their values", new: handed(ok), may: true, denied: []string{"not a platform app"},
			live: with(good(), func(_, s map[string]any) { s["destination"] = map[string]any{"namespace": "team-a"} })},
		"another's": {reason: "a name is never split", new: handed(ok), may: true, denied: []string{"does not deploy harbor/harbor"},
			live: with(good(), func(_, s map[string]any) { s["destination"] = map[string]any{"namespace": "harb"} })},
	} {
		t.Run(name, func(t *testing.T) {
			live, asked := test.live, 0
			if live == nil {
				live = good()
			}
			s := Submission{Old: test.old, New: test.new, User: test.user, Catalog: published(t, "replicas: 1\nhost: a\n", closed).catalog(t),
				Application: func(_ context.Context, name string) (*argocd.Application, error) {
					if asked == 0 || name != "harbor-harbor" {
						t.Errorf("%s is looked at, and who asks may not know of it", name)
					}
					if len(live) == 0 {
						return nil, nil
					}
					return application(t, live), nil
				},
				MayPatch: func(_ context.Context, name string) (bool, error) {
					if asked++; name != "harbor-harbor" {
						t.Errorf("asked for %s", name)
					}
					return test.may, nil
				}}
			if s.User == "" {
				s.User = "ada"
			}
			v, err := judge().Submission(t.Context(), s)
			if err != nil {
				t.Fatal(err)
			}
			message := v.Message(1 << 20)
			if len(v.Denied) != len(test.denied) || (asked == 0) != test.unasked {
				t.Errorf("%s: asked %d times, got %s", test.reason, asked, message)
			}
			for _, part := range test.denied {
				if !strings.Contains(message, part) {
					t.Errorf("%s: %q is not said: %s", test.reason, part, message)
				}
			}
		})
	}
}

func TestSubmissionWithoutAnAnswer(t *testing.T) {
	down := errors.New("the API server is down")
	for name, s := range map[string]Submission{
		"who may patch":   {MayPatch: func(context.Context, string) (bool, error) { return true, down }},
		"the Application": {MayPatch: always(true), Application: func(context.Context, string) (*argocd.Application, error) { return nil, down }},
	} {
		s.New, s.User = handed("a: 1\n"), "ada"
		if _, err := judge().Submission(t.Context(), s); !errors.Is(err, down) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

// Two apps can have Applications of one name. Neither gets the other's values.
func TestOneNameOfTwoApps(t *testing.T) {
	live := with(good(), func(m, s map[string]any) {
		m["name"], s["destination"] = "a-b-c", map[string]any{"namespace": "a-b"}
		s["sources"].([]any)[0].(map[string]any)["helm"].(map[string]any)["releaseName"] = "c"
	})
	for id, denied := range map[app.ID]bool{{Namespace: "a-b", Release: "c"}: false, {Namespace: "a", Release: "b-c"}: true} {
		v, err := judge().Submission(t.Context(), Submission{New: (&submission.Submission{App: id}).ConfigMap(), User: "ada", MayPatch: always(true),
			Catalog:     published(t, "", closed).catalog(t),
			Application: func(context.Context, string) (*argocd.Application, error) { return application(t, live), nil }})
		if err != nil || (len(v.Denied) > 0) != denied {
			t.Error(id, fmt.Sprint(v), err)
		}
	}
}
