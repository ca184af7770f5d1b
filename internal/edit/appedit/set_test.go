package appedit_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// setRequest returns the request of kubectl apl set with some words.
func setRequest(t *testing.T, words string, flags workload.Flags) objects.SetRequest {
	t.Helper()
	name, arguments, _ := strings.Cut(words, " ")
	subcommands := workload.Subcommands()
	subcommand := subcommands[slices.IndexFunc(subcommands, func(s workload.Subcommand) bool { return s.Name == name })]
	targets, change, err := subcommand.Parse(strings.Fields(arguments), flags)
	fixture.Check(t, err)
	return objects.SetRequest{Subcommand: subcommand, Change: change, Targets: targets}
}

func TestSet(t *testing.T) {
	t.Parallel()
	const (
		withAgent  = "agent: {enabled: true}\n"
		autoscaled = "autoscaling: {enabled: true}\n"
	)
	for name, tc := range map[string]struct {
		// web and pages are the managed values of shop/web and blog/pages.
		web, pages string
		words      string
		flags      workload.Flags
		namespace  string
		keepGoing  bool

		commands, missed, unchanged, passedOver []string
		wantError                               string
	}{
		"a workload by its kind and name": {words: "replicas deploy/web 3", commands: []string{"shop/web --set replicas=3"}},
		"a workload by a pod":             {words: "replicas pages-6d5f7c9b8-x2x4q 3", commands: []string{"blog/pages --set replicas=3"}},
		"all apps":                        {words: "replicas 3", commands: []string{"blog/pages --set replicas=3", "shop/web --set replicas=3"}},
		"all apps of a namespace":         {words: "replicas 3", namespace: "shop", commands: []string{"shop/web --set replicas=3"}},
		"an item of a list":               {words: "env web A=b", commands: []string{`shop/web --append-json 'env={"name":"A","value":"b"}'`}},
		"the field is there already":      {words: "replicas deploy/web web 1", unchanged: []string{"deployment/web"}},

		"a kind and a name as two words": {web: withAgent, words: "node-selector deployment web a=b", commands: []string{"shop/web --set nodeSelector.a=b"}},
		"several names after a kind":     {words: "replicas deploy web pages 3", commands: []string{"shop/web --set replicas=3", "blog/pages --set replicas=3"}},
		"two apps are no kind and name":  {words: "replicas web pages 3", commands: []string{"shop/web --set replicas=3", "blog/pages --set replicas=3"}},
		"nor are a workload and an app":  {web: withAgent, words: "node-selector agent pages a=b", commands: []string{"shop/web --set agent.nodeSelector.a=b", "blog/pages --set nodeSelector.a=b"}},
		"a typo after a kind":            {words: "replicas deploy wbe 3", wantError: "no app renders deploy/wbe; did you mean deployment/web?"},
		"a kind without a name":          {words: "replicas deploy 3", wantError: "as in deploy/NAME"},
		"a secret in --env":              {words: "env web", flags: workload.Flags{Arguments: []string{"DB_PASSWORD=" + appedit.Generated}}, missed: []string{"use --from-secret"}},

		"an app passes over its DaemonSet": {web: withAgent, words: "node-selector web pool=a", commands: []string{"shop/web --set nodeSelector.pool=a"}, passedOver: []string{"daemonset/agent"}},
		"a named DaemonSet is changed":     {web: withAgent, words: "node-selector ds/agent pool=a", commands: []string{"shop/web --set agent.nodeSelector.pool=a"}},

		"a switch is named":              {web: autoscaled, words: "replicas web 3", missed: []string{"no key controls this field while autoscaling.enabled is true"}},
		"one miss stops all":             {web: autoscaled, words: "replicas 3", missed: []string{"while autoscaling.enabled"}},
		"unless the run keeps going":     {web: autoscaled, words: "replicas 3", keepGoing: true, commands: []string{"blog/pages --set replicas=3"}, missed: []string{"while autoscaling.enabled"}},
		"an app that does not render":    {web: "image: {tag: ''}\n", words: "replicas 3", missed: []string{"the tag is needed"}},
		"no key is found":                {words: "pod-annotation web a=b", missed: []string{"no chart value was found that sets this field; see the template web/templates/deployment.yaml:12"}},
		"the keys of the line are named": {words: "image deploy/web web=other:1", missed: []string{"web/templates/deployment.yaml:18 reads image.tag there"}},
		"the schema refuses the key":     {web: "env: [{name: A}, {name: B}, {name: C}]\n", words: "env web D=d", missed: []string{"the chart's schema refuses env"}},
		"a secret stays out of git":      {words: "env web DB_PASSWORD=" + appedit.Generated, missed: []string{"use --from-secret DB_PASSWORD=SECRET/KEY"}},
		"a secret is not replaced":       {web: "env: [{name: DB_PASSWORD, value: " + appedit.Generated + "}]\n", words: "env web DB_PASSWORD=", missed: []string{"this field contains a secret"}},
		"a refused app is left out": {
			web: "resources: {limits: {memory: 1Gi}}\n", words: "resources", flags: workload.Flags{Requests: []string{"memory=2Gi"}}, keepGoing: true,
			commands: []string{"blog/pages --set resources.requests.memory=2Gi"}, missed: []string{"the app's edit is refused"},
		},

		"a name of two objects":    {web: withAgent, pages: withAgent, words: "env ds/agent A=b", wantError: "use one of daemonset/agent -n blog (blog/pages), daemonset/agent -n shop (shop/web)"},
		"the namespace decides":    {web: withAgent, pages: withAgent, words: "node-selector ds/agent a=b", namespace: "blog", commands: []string{"blog/pages --set agent.nodeSelector.a=b"}},
		"a typo gets a suggestion": {words: "replicas deploy/wbe 3", wantError: "did you mean deployment/web?"},
		"too many variables":       {words: "env web" + strings.Repeat(" A=b", keysearch.MaxFields+1), wantError: "change at most 200 at once"},
		"a missing container":      {words: "env deploy/web A=b", flags: workload.Flags{Container: "side"}, wantError: "no container is named side"},
	} {
		t.Run(name, func(t *testing.T) {
			repo := appedit.NewFolder(t, appedit.PlatformFiles("shop/web", tc.web, ""), appedit.PlatformFiles("blog/pages", tc.pages, ""))
			request := setRequest(t, tc.words, tc.flags)
			request.Namespace = tc.namespace
			request.KeepGoing = tc.keepGoing
			edits, err := objects.Set(t.Context(), repo.Repo, request)
			if fixture.FailsAs(t, err, tc.wantError) {
				return
			}
			var commands []string
			for _, command := range edits.Objects.Commands {
				commands = append(commands, strings.TrimPrefix(command.String(), "kubectl apl values "))
			}
			fixture.Same(t, "the commands", commands, tc.commands)
			fixture.Same(t, "the number of changed apps", len(edits.Changed()), len(tc.commands))
			fixture.Same(t, "unchanged", objectsNamed(edits.Objects.Unchanged), tc.unchanged)
			fixture.Same(t, "passed over", objectsNamed(edits.Objects.PassedOver), tc.passedOver)
			hasReason := func(missed appedit.MissedField, words string) bool { return strings.Contains(missed.Reason, words) }
			if !slices.EqualFunc(edits.Objects.Missed, tc.missed, hasReason) {
				t.Errorf("the misses are %+v, want reasons with %q", edits.Objects.Missed, tc.missed)
			}
			fixture.Conceals(t, edits, appedit.Generated)
		})
	}
}

func objectsNamed(objects []appedit.ObjectName) (names []string) {
	for _, o := range objects {
		names = append(names, o.Object)
	}
	return names
}

func TestNames(t *testing.T) {
	t.Parallel()
	repo := appedit.NewFolder(t, appedit.PlatformFiles("shop/web", "agent: {enabled: true}\n", ""), appedit.PlatformFiles("blog/pages", "", ""))
	apps, err := objects.AppsOf(t.Context(), repo.Repo, "", []string{"web", "deployment/pages", "agent-x2x4q", "wbe"})
	fixture.Check(t, err)
	fixture.Same(t, "the apps", apps, []string{"web", "blog/pages", "shop/web", "wbe"})
	_, err = objects.AppsOf(t.Context(), repo.Repo, "", []string{"deployment/gone"})
	fixture.FailsAs(t, err, "no app renders deployment/gone")
	fixture.Same(t, "the completion of a kind", objects.CompleteObjects(t.Context(), repo.Repo, "", "deploy/"), []string{"deploy/pages", "deploy/web"})
	fixture.Same(t, "the completion of a name", objects.CompleteObjects(t.Context(), repo.Repo, "", "deploy/w"), []string{"deploy/web"})

	// The time runs out when the second app is read.
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	repo.Charts = &cancelingCharts{left: 2, cancel: cancel}
	fixture.Same(t, "the completion that ends early", objects.CompleteObjects(ctx, repo.Repo, "", "deploy/"), nil)
}

// cancelingCharts cancels a context when it has loaded a number of charts.
type cancelingCharts struct {
	left   int
	cancel context.CancelFunc
}

func (c *cancelingCharts) Chart(context.Context, chart.Source) (*chart.Chart, error) {
	c.left--
	if c.left == 0 {
		c.cancel()
	}
	return appedit.WebChart(), nil
}
