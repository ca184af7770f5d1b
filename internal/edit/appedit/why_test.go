package appedit_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestWhy(t *testing.T) {
	t.Parallel()
	const container = "spec.template.spec.containers[0]"
	repo := appedit.NewClone(t, appedit.PlatformFiles("shop/web", "replicas: 2\nseed: "+appedit.Generated+"\n", "nodeSelector: {pool: a}\n"))
	repo.Git().Write(t, appedit.CustomFile, "nodeSelector: {pool: a}\nimage: {tag: v2}\n")
	for name, tc := range map[string]struct {
		object, field string
		// keys has "KEY=VALUE LAYER STATE COMMAND" for each key.
		keys            []string
		hint, wantError string
	}{
		"a managed value":         {field: "spec.replicas", keys: []string{"replicas=2 managed committed --set replicas=VALUE"}},
		"an override in a map":    {field: "spec.template.spec.nodeSelector", keys: []string{`nodeSelector.pool="a" custom committed --set-string nodeSelector.pool=VALUE`}},
		"an uncommitted override": {field: container + ".image", keys: []string{`image.tag="v2" custom uncommitted --set-string image.tag=VALUE`}},
		"an empty list":           {field: container + ".env", keys: []string{"env=[] default --append-json env=ITEM"}},
		"a secret is masked":      {field: container + ".args", keys: []string{`seed="***" managed committed --set-string seed=VALUE`}},
		"a constant has no key":   {field: "spec.selector"},
		"a typo gets a hint":      {field: "spec.tempalte", hint: "template"},
		"a Secret is not shown":   {object: "secret/web", field: "stringData", wantError: "the fields of a Secret are not shown"},
	} {
		t.Run(name, func(t *testing.T) {
			request := objects.WhyRequest{Object: "deploy/web", Field: fixture.Must(itempath.Parse(tc.field))}
			if tc.object != "" {
				request.Object = tc.object
			}
			found, err := objects.Why(t.Context(), repo.Repo, request)
			if fixture.FailsAs(t, err, tc.wantError) {
				return
			}
			var described []string
			for _, key := range found.Keys {
				described = append(described, describeKey(key))
			}
			fixture.Same(t, "the keys", described, tc.keys)
			fixture.Same(t, "the hint fits", strings.Contains(found.Hint, tc.hint), true)
			fixture.Conceals(t, found, appedit.Generated)
		})
	}
}

func describeKey(key objects.FieldKey) string {
	var layer, committed string
	if key.Origin != nil {
		layer = string(key.Origin.Layer)
	}
	switch {
	case key.Uncommitted:
		committed = "uncommitted"
	case key.LastChange != nil:
		committed = "committed"
	}
	return phrase.Join(" ", key.Key+"="+phrase.JSON(key.Value), layer, committed, strings.TrimPrefix(key.Command.String(), "kubectl apl values shop/web "))
}
