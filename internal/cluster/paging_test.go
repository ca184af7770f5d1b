package cluster_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
)

// expired is what an API server says of a continue token that is too old. It offers another one, by which the list would
// go on with a later state of the cluster.
const expired = `{"kind":"Status","apiVersion":"v1","metadata":{"continue":"t2"},"status":"Failure","message":"The provided continue parameter is too old","reason":"Expired","code":410}`

// TestPaging is case F5: an expired token costs no Application, doubles none, and mixes no two states of the cluster; and
// where no whole list can be had, there is none.
func TestPaging(t *testing.T) {
	const page, total = 500, 1203
	for name, test := range map[string]struct {
		reason string
		// whole answers a request that has no limit.
		whole func(w http.ResponseWriter)
		fails bool
	}{
		"Whole": {"each try in chunks expires, so that one request asks for all", func(w http.ResponseWriter) { list(w, total, "") }, false},
		"Never": {"not even one request for all is answered: half a list is no list", func(w http.ResponseWriter) {
			w.WriteHeader(http.StatusGone)
			fmt.Fprint(w, expired)
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			var asked []string
			host := serve(t, func(w http.ResponseWriter, r *http.Request) {
				q := r.URL.Query()
				asked = append(asked, q.Get("continue"))
				w.Header().Set("Content-Type", "application/json")
				switch {
				case q.Get("limit") == "":
					test.whole(w)
				case q.Get("continue") == "":
					list(w, page, "t1")
				default:
					w.WriteHeader(http.StatusGone)
					fmt.Fprint(w, expired)
				}
			})
			apps, err := connect(t, &rest.Config{Host: host}).Applications(t.Context(), cluster.ListOptions{})
			if (err != nil) != test.fails {
				t.Fatalf("%s: the error is %v", test.reason, err)
			}
			want := total
			if test.fails {
				want = 0
			}
			if got := slices.Compact(names(apps)); len(got) != want || len(apps) != want {
				t.Errorf("%s: %d Applications, %d different ones; want %d", test.reason, len(apps), len(got), want)
			}
			if slices.Contains(asked, "t2") || len(asked) > 10 {
				t.Errorf("%s: asked for %q", test.reason, asked)
			}
		})
	}
}

func TestPagingOfTypedLists(t *testing.T) {
	for expiries, want := range []int{2, 2, 2, 1} { // After three expired tokens, one request asks for all.
		tries := 0
		host := serve(t, func(w http.ResponseWriter, r *http.Request) {
			const chunk = `{"kind":"ConfigMapList","metadata":{"continue":%q},"items":[{}]}`
			w.Header().Set("Content-Type", "application/json")
			switch q := r.URL.Query(); {
			case q.Get("labelSelector") != "a=b":
				t.Errorf("asked for %s", r.URL)
			case q.Get("limit") != "500":
				fmt.Fprintf(w, chunk, "")
			case q.Get("continue") == "":
				tries++
				fmt.Fprintf(w, chunk, "t1")
			case tries <= expiries:
				w.WriteHeader(http.StatusGone)
				fmt.Fprint(w, expired)
			default:
				fmt.Fprintf(w, chunk, "")
			}
		})
		got, err := connect(t, &rest.Config{Host: host}).ConfigMaps(t.Context(), "x", "a=b")
		if len(got) != want || err != nil {
			t.Errorf("%d expired tokens: %d ConfigMaps, want %d; error %v", expiries, len(got), want, err)
		}
	}
}

// TestPagingOfAnyKind holds the same of objects of other kinds, whose resource is found by discovery, and that each says what it is.
func TestPagingOfAnyKind(t *testing.T) {
	const page, total = 500, 1203
	tries := 0
	host := serve(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		items := func(n int, next string) {
			list := make([]string, n)
			for i := range list {
				list[i] = fmt.Sprintf(`{"metadata":{"name":"w-%04d"},"spec":{"id":9007199254740993,"none":null}}`, i)
			}
			fmt.Fprintf(w, `{"apiVersion":"acme.test/v2","kind":"WidgetList","metadata":{"continue":%q},"items":[%s]}`, next, strings.Join(list, ","))
		}
		switch q := r.URL.Query(); {
		case r.URL.Path == "/api":
			fmt.Fprint(w, `{"kind":"APIVersions","versions":["v1"]}`)
		case r.URL.Path == "/api/v1":
			fmt.Fprint(w, `{"kind":"APIResourceList","groupVersion":"v1","resources":[]}`)
		case r.URL.Path == "/apis":
			fmt.Fprint(w, `{"kind":"APIGroupList","groups":[{"name":"acme.test","versions":[{"groupVersion":"acme.test/v2","version":"v2"}],"preferredVersion":{"groupVersion":"acme.test/v2","version":"v2"}}]}`)
		case r.URL.Path == "/apis/acme.test/v2":
			fmt.Fprint(w, `{"kind":"APIResourceList","groupVersion":"acme.test/v2","resources":[{"name":"widgets","kind":"Widget","namespaced":true,"verbs":["list"]}]}`)
		case r.URL.Path != "/apis/acme.test/v2/namespaces/x/widgets":
			t.Errorf("asked for %s", r.URL.Path)
		case q.Get("continue") == "":
			tries++
			items(page, "t1")
		case tries == 1:
			w.WriteHeader(http.StatusGone)
			fmt.Fprint(w, expired)
		default:
			items(total-page, "")
		}
	})
	c := connect(t, &rest.Config{Host: host})
	objects, err := c.Objects(t.Context(), "acme.test", "Widget", cluster.ListOptions{Namespace: "x"})
	if err != nil || len(objects) != total || tries != 2 {
		t.Fatalf("%d objects after %d tries; want %d after 2: %v", len(objects), tries, total, err)
	}
	want := map[string]any{"apiVersion": "acme.test/v2", "kind": "Widget", "metadata": map[string]any{"name": "w-0000"},
		"spec": map[string]any{"id": json.Number("9007199254740993"), "none": nil}}
	if diff := cmp.Diff(want, objects[0]); diff != "" {
		t.Errorf("an item of a list says no kind, and every digit counts (-want +got)\n%s", diff)
	}
	if _, err := c.Objects(t.Context(), "acme.test", "Gadget", cluster.ListOptions{}); !errors.Is(err, cluster.ErrUnserved) {
		t.Errorf("a kind that is not served: %v", err)
	}
}

// TestNoList holds that an answer which is no list is never taken for an empty one, and that what a proxy says of it is not passed on.
func TestNoList(t *testing.T) {
	for name, test := range map[string]struct {
		code       int
		body, want string
	}{
		"Empty":   {http.StatusOK, `{}`, "the response is not a resource list; check that "},
		"Null":    {http.StatusOK, `null`, "the response is not a resource list; check that "},
		"Status":  {http.StatusOK, `{"kind":"Status","apiVersion":"v1","status":"Failure","code":500}`, "the response is not a resource list; check that "},
		"Table":   {http.StatusOK, `{"kind":"Table","apiVersion":"meta.k8s.io/v1","metadata":{},"rows":[]}`, "the response is not a resource list; check that "},
		"Endless": {http.StatusOK, `{"apiVersion":"argoproj.io/v1alpha1","kind":"ApplicationList","metadata":{"continue":"same"},"items":[]}`, "the list is incomplete: "},
		"Page":    {http.StatusBadGateway, `<html>hunter2</html>`, " returned 502 Bad Gateway; retry"},
		"NoItems": {http.StatusOK, `{"kind":"ApplicationList","metadata":{},"items":null}`, "<nil>"},
	} {
		t.Run(name, func(t *testing.T) {
			host := serve(t, func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				w.WriteHeader(test.code)
				fmt.Fprint(w, test.body)
			})
			_, err := connect(t, &rest.Config{Host: host}).Applications(t.Context(), cluster.ListOptions{})
			if got := fmt.Sprint(err); !strings.Contains(got, test.want) || strings.Contains(got, "hunter2") {
				t.Errorf("%s; want %q", got, test.want)
			}
		})
	}
}

// list writes the first n Applications.
func list(w http.ResponseWriter, n int, next string) {
	items := make([]string, n)
	for i := range items {
		items[i] = fmt.Sprintf(`{"apiVersion":"argoproj.io/v1alpha1","kind":"Application","metadata":{"name":"app-%04d","namespace":"argocd"},"spec":{}}`, i)
	}
	fmt.Fprintf(w, `{"apiVersion":"argoproj.io/v1alpha1","kind":"ApplicationList","metadata":{"continue":%q},"items":[%s]}`, next, strings.Join(items, ","))
}
