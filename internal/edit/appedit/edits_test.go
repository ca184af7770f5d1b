package appedit

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// changedObjectsOf returns KIND/NAME of each object that the effect of an edit changes.
func changedObjectsOf(edits *Edits) (names []string) {
	if edits.Effect == nil {
		return nil
	}
	for _, a := range edits.Effect.Apps {
		for _, o := range a.Objects {
			names = append(names, o.Kind+"/"+o.Name)
		}
	}
	return names
}

func TestEditAppsJudgesObjects(t *testing.T) {
	t.Parallel()
	const withIndex = "index: {enabled: true}\n"
	remove := func(key string) valuesedit.Request { return valuesedit.Request{Remove: keys(key)} }
	for name, tc := range map[string]struct {
		managed, custom, config string
		request                 valuesedit.Request
		allowImmutable          bool

		want, objects              []string
		losesData, needsNewObjects bool
	}{
		"a field changes":                        {request: setting("replicas=3"), objects: []string{"Deployment/web"}},
		"an edit without a change has no effect": {custom: "replicas: 3\n", request: setting("replicas=3")},
		"the API server refuses a quantity":      {request: setting("resources.limits.memory=1GB"), want: []string{"error values-refused resources.limits.memory"}},
		"the chart does not render":              {request: setting("image.tag="), want: []string{"error values-render image.tag"}},
		"a key behind a switch is idle":          {request: setting("metrics.path=/m"), want: []string{"warning override-idle metrics.path"}},
		"also beside a key that has an effect":   {request: setting("metrics.path=/m", "replicas=3"), want: []string{"warning override-idle metrics.path"}, objects: []string{"Deployment/web"}},
		"a pruned claim loses its data":          {custom: withIndex, request: valuesedit.Request{Unset: keys("index")}, objects: []string{"PersistentVolumeClaim/web-index"}, losesData: true},
		"an immutable field is refused":          {custom: withIndex, request: setting("index.class=fast"), want: []string{"error values-refused index.class"}, needsNewObjects: true},
		"unless that is allowed":                 {custom: withIndex, request: setting("index.class=fast"), allowImmutable: true, objects: []string{"PersistentVolumeClaim/web-index"}},
		"a key of the platform can be removed":   {managed: "banner: hi\n", request: remove("banner"), objects: []string{"ConfigMap/web"}},
		"but not one that a template needs":      {request: remove("limit"), want: []string{"error override-null limit"}},
		".apl.yaml can lower a refusal": {
			config: "rules: [{rule: values-refused, severity: warning, reason: a test}]", request: setting("resources.limits.memory=1GB"),
			want: []string{"warning values-refused resources.limits.memory"}, objects: []string{"Deployment/web"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			repo := newFolder(t, platformFiles("shop/web", tc.managed, tc.custom), map[string]string{layout.ConfigFile: tc.config})
			edits, err := EditApps(t.Context(), repo.Repo, []string{"web"}, EditRequest{Request: tc.request, AllowImmutable: tc.allowImmutable})
			fixture.Check(t, err)
			fixture.Same(t, "the findings", remarks(edits.Single().Change.Findings), tc.want)
			fixture.Same(t, "refused", edits.Refused(), strings.HasPrefix(strings.Join(tc.want, ""), "error"))
			fixture.Same(t, "the objects", changedObjectsOf(edits), tc.objects)
			fixture.Same(t, "loses data", edits.Effect != nil && edits.Effect.LosesData(), tc.losesData)
			fixture.Same(t, "needs new objects", edits.NeedsNewObjects, tc.needsNewObjects)
		})
	}
}

func TestEditAppsOfSeveral(t *testing.T) {
	t.Parallel()
	repo := newFolder(t, platformFiles("shop/web", "spare: 1\n", ""), platformFiles("blog/pages", "autoscaling: {enabled: true}\n", ""))
	for name, tc := range map[string]struct {
		request            valuesedit.Request
		changed, leftAlone []string
		isRefused          bool
	}{
		"each app is edited once":                     {request: setting("limit=3"), changed: []string{"shop/web", "blog/pages"}},
		"an app that does not read the key is spared": {request: setting("spare=2"), changed: []string{"shop/web"}, leftAlone: []string{"blog/pages"}},
		"no app reads the key":                        {request: setting("replikas=2"), leftAlone: []string{"shop/web", "blog/pages"}, isRefused: true},
		"one refusal counts for all":                  {request: setting("replicas=-1"), changed: []string{"blog/pages"}, isRefused: true},
	} {
		t.Run(name, func(t *testing.T) {
			edits, err := EditApps(t.Context(), repo.Repo, []string{"web", "pages", "shop/web"}, EditRequest{Request: tc.request})
			fixture.Check(t, err)
			var leftAlone []string
			for _, key := range edits.LeftAlone {
				leftAlone = append(leftAlone, key.App)
			}
			fixture.Same(t, "the changed apps", edits.Changed(), tc.changed)
			fixture.Same(t, "the apps that are left alone", leftAlone, tc.leftAlone)
			fixture.Same(t, "refused", edits.Refused(), tc.isRefused)
		})
	}
}

// What is not compared is never called unchanged.
func TestEffectWithoutAChart(t *testing.T) {
	t.Parallel()
	repo := newFolder(t, platformFiles("shop/web", "", "index: {enabled: true}\n"))
	repo.Charts = nil
	edits, err := EditApps(t.Context(), repo.Repo, []string{"web"}, EditRequest{Unset: keys("index")})
	fixture.Check(t, err)
	fixture.Same(t, "uncertain", edits.Effect.Uncertain(), true)
}

func TestRenameForAnUpgrade(t *testing.T) {
	t.Parallel()
	settings := map[string]string{layout.SettingsFile: "spec: {version: v2}\n"}
	repo := newFolder(t, platformFiles("shop/web", "", "title: hi\n"), settings)
	rename := valuesedit.Request{Rename: []valuesedit.Rename{{From: keys("title")[0], To: keys("banner")[0]}}}
	edits, err := EditApps(t.Context(), repo.Repo, []string{"web"}, EditRequest{Request: rename})
	fixture.Check(t, err)
	fixture.Same(t, "checked against the awaited chart", edits.Single().isForUpgrade, true)
	fixture.Same(t, "the message", edits.Override.Message, "Rename title to banner of shop/web")
}
