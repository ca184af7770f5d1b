//go:build e2e && long

package e2e

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestOverrides has an owner add a variable and change a field of an artifact. After that, the only commands that write
// are the two that answer conflicts.
func TestOverrides(t *testing.T) {
	inParallel(t)
	u := startUnattended(t)
	defer u.logControllerIfFailed()
	edit := func(arguments string) {
		u.run("cd values; git pull -q; kubectl-apl values " + arguments + " --charts ../platform --push --wait")
	}
	u.platformSets("apl.example.test", "console:80", "LEVEL=info")
	u.collectorHas("HOST=apl.example.test LEVEL=info")
	edit(`telemetry --append-json 'collector.env={"name":"MINE","value":"yes"}' --set 'collector.env[name=LEVEL].value=debug'`)
	edit("edge-router-artifacts --set 'resources[kind=Route,name=console].spec.service=platform/console:8080'")

	edited := u.git.Head(t)
	u.platformSets("new.example.test", "console:80", "LEVEL=info")
	u.collectorHas("HOST=new.example.test LEVEL=debug MINE=yes")
	u.routeIs("console.new.example.test platform/console:8080")
	u.onlyCommit(edited, "Update")

	u.operator.change(func() { u.setReleases("new.example.test", "console:80", "LEVEL=info", "TRACING=on") })
	if mixtures := u.upgradeTo(firstVersion, "v7.0.0").mixtures; len(mixtures) > 0 {
		t.Errorf("new values on an old chart:\n%s", strings.Join(mixtures, "\n"))
	}
	u.collectorHas("HOST=new.example.test LEVEL=debug TRACING=on MINE=yes")
	u.routeIs("console.new.example.test platform/console:8080")
	u.conflictsAre(0)

	u.platformSets("third.example.test", "console:81", "LEVEL=warn", "TRACING=on")
	u.conflictsAre(2)
	events, err := u.Client.CoreV1().Events("argocd").List(t.Context(), metav1.ListOptions{FieldSelector: "reason=OverrideConflict"})
	u.check(errors.Join(err, contains(fmt.Sprint(events), "collector.env[name=LEVEL].value")))
	u.collectorHas("HOST=third.example.test LEVEL=debug TRACING=on MINE=yes")
	edit("edge-router-artifacts --keep resources")
	u.conflictsAre(1)
	edit("telemetry --set 'collector.env[name=LEVEL].value=error'")
	u.conflictsAre(0)
	u.collectorHas("HOST=third.example.test LEVEL=error TRACING=on MINE=yes")
	u.routeIs("console.third.example.test platform/console:8080")
}

// platformSets has the operator compute other values, in a round of its own.
func (u *unattended) platformSets(domain, service string, variables ...string) {
	u.operator.change(func() {
		u.setReleases(domain, service, variables...)
		u.operator.lastRound = time.Time{}
	})
}

// editRelease changes the values that the operator computes for a release.
func (u *unattended) editRelease(name string, change func(map[string]any)) {
	helm := kubefields.NestedMap(u.operator.release(name).Object, "spec", "source", "helm")
	tree, err := values.DecodeObject(name, []byte(kubefields.NestedString(helm, "values")))
	u.check(err)
	change(tree)
	text, err := values.Marshal(tree)
	u.check(err)
	helm["values"] = string(text)
}

func (u *unattended) setReleases(domain, service string, variables ...string) {
	var env []any
	for _, variable := range append([]string{"HOST=" + domain}, variables...) {
		name, value, _ := strings.Cut(variable, "=")
		env = append(env, map[string]any{"name": name, "value": value})
	}
	u.editRelease("observe-telemetry", func(tree map[string]any) { values.Put(tree, values.Path{}.Key("collector").Key("env"), env) })
	u.editRelease(routerArtifacts, func(tree map[string]any) {
		route := kubefields.NestedMap(kubefields.Nested[[]any](tree, "resources")[1], "spec")
		route["host"] = "console." + domain
		route["service"] = "platform/" + service
	})
}

func (u *unattended) collectorHas(want string) {
	u.t.Helper()
	u.eventually(func() error {
		list, err := u.Client.AppsV1().Deployments("observe").List(u.t.Context(), metav1.ListOptions{})
		if err != nil {
			return err
		}
		var variables []string
		for _, deployment := range list.Items {
			for _, variable := range deployment.Spec.Template.Spec.Containers[0].Env {
				variables = append(variables, variable.Name+"="+variable.Value)
			}
		}
		return contains(strings.Join(variables, " "), want)
	})
}

func (u *unattended) routeIs(want string) {
	u.t.Helper()
	routes := u.Dynamic.Resource(schema.GroupVersionResource{Group: "edge.example.test", Version: "v1", Resource: "routes"})
	u.eventually(func() error {
		route, err := routes.Namespace("edge-router").Get(u.t.Context(), "console", metav1.GetOptions{})
		if err != nil {
			return err
		}
		return contains(field(route, "spec", "host")+" "+field(route, "spec", "service"), want)
	})
}

// conflictsAre waits for the metric, and until status, without a clone, exits 1 exactly if there is a conflict.
func (u *unattended) conflictsAre(want int) {
	u.t.Helper()
	u.eventually(func() error {
		command := u.command("kubectl-apl status telemetry edge-router-artifacts -o json")
		out, _ := command.CombinedOutput()
		got := fmt.Sprintf("metric %s, apps %d, exit %d", u.metric("override_conflicts"), strings.Count(string(out), `"OverrideConflict"`), command.ProcessState.ExitCode())
		return contains(got, fmt.Sprintf("metric %d, apps %[1]d, exit %d", want, min(want, 1)))
	})
}

// TestRemovedKey has an owner remove a limit and edit a line of a text. The platform then changes both, and upgrades.
func TestRemovedKey(t *testing.T) {
	inParallel(t)
	u := startUnattended(t)
	defer u.logControllerIfFailed()
	edit := func(arguments string) {
		u.run("cd values; git pull -q; kubectl-apl values telemetry " + arguments + " --charts ../platform --push --wait")
	}
	u.platformSetsTelemetry("1", "apl.example.test")
	u.collectorConfigHas("allow: [apl.example.test]")
	edit("--remove agent.resources.limits.cpu")
	edit(`--set-json 'collector.extraConfig="allow: [mine.test, apl.example.test]\nissuer: apl.example.test\n"' --follow collector.extraConfig`)
	u.limitsAre("memory=256Mi")

	u.platformSetsTelemetry("2", "new.example.test")
	u.conflictsAre(1)
	edit("--follow collector.extraConfig")
	u.collectorConfigHas("allow: [mine.test, new.example.test]\nissuer: new.example.test")
	u.conflictsAre(0)
	u.limitsAre("memory=256Mi")

	u.upgradeTo(firstVersion, "v7.0.0")
	u.conflictsAre(0)
	u.eventually(func() error { return u.command("cd values; git pull -q; kubectl-apl status telemetry").Run() })
	u.limitsAre("memory=256Mi")
	edit("--unset agent.resources.limits.cpu")
	u.limitsAre("cpu=2 memory=256Mi")
}

// platformSetsTelemetry has the operator compute another CPU limit and another text, as after a change in the console.
func (u *unattended) platformSetsTelemetry(cpu, domain string) {
	u.operator.change(func() {
		u.editRelease("observe-telemetry", func(tree map[string]any) {
			kubefields.NestedMap(tree, "agent", "resources", "limits")["cpu"] = cpu
			kubefields.NestedMap(tree, "collector")["extraConfig"] = fmt.Sprintf("allow: [%s]\nissuer: %[1]s\n", domain)
		})
		u.operator.lastRound = time.Time{}
	})
}

func (u *unattended) collectorConfigHas(want string) {
	u.t.Helper()
	u.eventually(func() error {
		config, err := u.Client.CoreV1().ConfigMaps("observe").Get(u.t.Context(), "telemetry", metav1.GetOptions{})
		if err != nil {
			return err
		}
		return contains(config.Data["collector.yaml"], want)
	})
}

func (u *unattended) limitsAre(want string) {
	u.t.Helper()
	u.eventually(func() error {
		agents, err := u.Client.AppsV1().DaemonSets("observe").List(u.t.Context(), metav1.ListOptions{})
		if err != nil {
			return err
		}
		var limits []string
		for _, agent := range agents.Items {
			for name, amount := range agent.Spec.Template.Spec.Containers[0].Resources.Limits {
				limits = append(limits, string(name)+"="+amount.String())
			}
		}
		slices.Sort(limits)
		return contains("["+strings.Join(limits, " ")+"]", "["+want+"]")
	})
}
