//go:build apiserver

package main

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// TestFaults runs one scenario without a fault, and then with each fault. The git server fails it on any force push,
// and every process is checked for secrets in its log, its metrics and its writes to the cluster.
func TestFaults(t *testing.T) {
	t.Parallel() // It has its own API server, and mostly waits.
	base := newPlatform(t)
	var want outcome
	var writes []string
	if !t.Run("None", func(t *testing.T) { want, writes = testNoFault(base.scenario(t)) }) {
		return
	}
	for _, fault := range []struct {
		name string
		test func(platform, outcome)
	}{
		{"KilledAtEachWrite", func(p platform, want outcome) { testKilled(p, want, writes) }},
		{"GitIsDown", testGitIsDown},
		{"ChartsAreDown", testChartsAreDown},
		{"RefreshFails", testRefreshFails},
		{"PasswordChanges", testPasswordChanges},
		{"SomeonePushes", testSomeonePushes},
		{"SomeoneEditsTheSubmittedFile", testSomeoneEdits},
		{"LeaderDies", testLeaderDies},
		{"TwoLeaders", testTwoLeaders},
		{"NoChange", testNoChange},
		{"DryRun", testDryRun},
	} {
		t.Run(fault.name, func(t *testing.T) { fault.test(base.scenario(t), want) })
	}
}

func testNoFault(p platform) (outcome, []string) {
	controller := p.run(nil)
	p.awaitSuccess(controller)
	if behind, blocked := controller.metric("apps_behind"), controller.metric("apps_blocked"); behind != 4 || blocked != 1 {
		p.t.Errorf("%v apps are behind and %v blocked; want all behind, because no Argo CD runs, and vault blocked", behind, blocked)
	}
	controller.stop()
	got := p.outcome()
	for app, want := range map[string]string{"web": "replicas: 2", "cache": "replicas: 3", "vault": "replicas: 1", "queue": "replicas: 4"} {
		if text := got.Files[layout.ValuesDir+"/shop/"+app+"/values.managed.yaml"]; !strings.Contains(text, want) {
			p.t.Errorf("the managed values of %s lack %q:\n%s", app, want, text)
		}
	}
	if len(got.Messages) != 3 || slices.ContainsFunc(got.Messages, func(m string) bool { return !strings.Contains(m, "[ci skip]") }) {
		p.t.Errorf("want three commits with [ci skip], got %q", got.Messages)
	}
	if got.Files[layout.CustomFile(web)] != submitted || p.submission().Collected == "" {
		p.t.Error("the submission is not collected")
	}
	if !slices.Contains(got.Events, "Held shop-vault") || !slices.Contains(got.Events, "Committed "+argocd.RootApp) {
		p.t.Errorf("Events: %q", got.Events)
	}
	p.t.Logf("writes: %q", controller.written())
	return got, controller.written()
}

// testKilled kills each new process at the first point, before or after a write, at which none was killed yet.
func testKilled(p platform, want outcome, writes []string) {
	var killed sync.Map
	kill := func(controller *process, write string, done bool) {
		if _, seen := killed.LoadOrStore(fmt.Sprint(write, done), true); !seen {
			controller.kill()
		}
	}
	workDir := "--work-dir=" + p.t.TempDir() // an emptyDir outlasts its container
	for {
		controller := p.run(kill, workDir)
		await.Until(p.t, "a kill or a successful round", func() bool { return controller.dead() || p.succeeded(controller) })
		if !controller.dead() {
			p.finish(controller, want)
			break
		}
		if controller.cmd.ProcessState.Exited() {
			p.t.Fatal("the controller exited by itself")
		}
	}
	for _, write := range writes {
		if _, ok := killed.Load(fmt.Sprint(write, true)); !ok {
			p.t.Errorf("no process got as far as the write %s", write)
		}
	}
}

// afterFirstPush returns a hook that causes a fault once, when git has taken the first push.
func afterFirstPush(fault func()) hook {
	once := sync.OnceFunc(fault)
	return func(_ *process, write string, done bool) {
		if write == "push 1" && done {
			once()
		}
	}
}

func testGitIsDown(p platform, want outcome) {
	p.git.Down()
	down := make(chan struct{})
	controller := p.run(func(_ *process, write string, _ bool) {
		if write == "push 3" && !isClosed(down) {
			go func() { p.git.Down(); close(down) }()
			panic(http.ErrAbortHandler)
		}
	})
	p.awaitError("connection refused")
	p.git.Up(p.t)

	// The server may go down before or after the controller has looked for its commit.
	failedPush := regexp.MustCompile("not pushed|the remote may have commit")
	await.Until(p.t, "an outage during a push", func() bool { return isClosed(down) && failedPush.MatchString(controller.log()) })
	if p.submission().Collected != "" || controller.lastSuccess() != 0 {
		p.t.Error("a submission or a round counts as done without its push")
	}
	p.git.Up(p.t)
	p.finish(controller, want)
}

// testChartsAreDown ends the outage after the last change, so that no event starts another round.
func testChartsAreDown(p platform, want outcome) {
	p.finish(p.run(nil), want)
	check(p.t, p.cluster.Client.CoreV1().ConfigMaps(catalog.Namespace).DeleteCollection(p.t.Context(), metav1.DeleteOptions{}, metav1.ListOptions{}))
	p.charts.Down()
	controller := p.run(nil)
	await.Until(p.t, "a round without the chart", func() bool { return strings.Contains(controller.log(), "not published") })
	controller.awaitIdle()
	p.charts.Up(p.t)
	p.awaitSuccess(controller)
}

// testRefreshFails fails the first refresh of a controller that has nothing left to push.
func testRefreshFails(p platform, want outcome) {
	p.finish(p.run(nil), want)
	p.patch(argocd.RootApp, `{"metadata": {"annotations": null}}`)
	var failed atomic.Bool
	controller := p.run(func(_ *process, write string, _ bool) {
		if strings.HasSuffix(write, argocd.RootApp) && !failed.Swap(true) {
			panic(http.ErrAbortHandler)
		}
	})
	p.awaitSuccess(controller)
}

func testPasswordChanges(p platform, want outcome) {
	controller := p.run(afterFirstPush(func() { p.git.SetPassword(nextGitPassword) }))
	p.awaitError("refused the login")
	p.setSecret()
	p.finish(controller, want)
}

// testSomeonePushes has someone else win the race against the first attempt at each push.
func testSomeonePushes(p platform, want outcome) {
	var seen sync.Map
	controller := p.run(func(_ *process, write string, _ bool) {
		if _, again := seen.LoadOrStore(write, true); !again && strings.HasPrefix(write, "push") {
			p.git.Commit(p.t, "Add a note", map[string]string{"notes/" + write: ""})
		}
	})
	want.Files = maps.Clone(want.Files)
	maps.Copy(want.Files, map[string]string{"notes/push 1": "", "notes/push 2": "", "notes/push 3": ""})
	p.finish(controller, want)
}

func testSomeoneEdits(p platform, want outcome) {
	const theirs = "host: theirs.example.test\n"
	controller := p.run(func(_ *process, write string, done bool) {
		if write == "push 3" && !done {
			p.git.Commit(p.t, "Edit the host", map[string]string{layout.CustomFile(web): theirs})
		}
	})
	await.Until(p.t, "a successful round", func() bool { return controller.lastSuccess() > 0 })
	controller.stop()
	got := p.outcome()
	if got.Files[layout.CustomFile(web)] != theirs || p.submission().Collected != "" || !slices.Equal(got.Messages, want.Messages[:2]) {
		p.t.Errorf("the submission has replaced an edit that its owner never saw: %q", got.Messages)
	}
}

func testLeaderDies(p platform, want outcome) {
	flags := []string{"--leader-elect", "--lease-duration=6s"}
	pushed, resume := make(chan struct{}), make(chan struct{})
	leader := p.run(afterFirstPush(func() { close(pushed); <-resume }), flags...)
	release := sync.OnceFunc(func() { close(resume) })
	defer release()
	await.Until(p.t, "the leader's first push", func() bool { return isClosed(pushed) })
	follower := p.run(nil, flags...)
	await.Until(p.t, "the second replica", func() bool { return strings.Contains(follower.log(), "acquire") })
	if writes := follower.written(); len(writes) > 0 {
		p.t.Errorf("the second replica has written %q", writes)
	}
	leader.kill()
	release()
	p.finish(follower, want)
	if writes := follower.written(); !isLease(writes[0]) {
		p.t.Errorf("the second replica did not take the Lease first: %q", writes)
	}
}

// testTwoLeaders shows that git does not depend on the Lease, which a stalled leader can lose without noticing.
// A leader whose clone is behind publishes no copy of a custom file, so the copies can come a round later.
func testTwoLeaders(p platform, want outcome) {
	one, other := p.run(nil), p.run(nil)
	p.awaitSuccess(one)
	p.awaitSuccess(other)
	await.Until(p.t, "the ConfigMaps of the last commit", func() bool { return maps.Equal(p.outcome().ConfigMaps, want.ConfigMaps) })
	p.finish(other, want)
}

// testNoChange has the operator apply other text with the same meaning, because the API server drops an equal write.
func testNoChange(p platform, want outcome) {
	controller := p.run(nil, "--leader-elect")
	p.awaitSuccess(controller)
	head, before := p.git.Head(p.t), len(controller.written())
	status := func(text string) {
		p.apply("apl-operator", corev1.SchemeGroupVersion.WithResource("configmaps"), "otomi", "otomi-status",
			"{apiVersion: v1, kind: ConfigMap, data: {status: "+text+"}}")
	}
	for round := range 10 {
		status("deploying")
		p.operatorRound(fmt.Sprintf(" # round %d", round))
		last := controller.lastSuccess()
		status("deployed")
		await.Until(p.t, "the next round", func() bool { return controller.lastSuccess() > last })
	}
	if writes := slices.DeleteFunc(controller.written()[before:], isLease); len(writes) > 0 || p.git.Head(p.t) != head {
		p.t.Errorf("rounds without a change wrote %q", writes)
	}
	p.finish(controller, want)
}

func testDryRun(p platform, want outcome) {
	controller := p.run(nil, "--dry-run", "--leader-elect")
	await.Until(p.t, "a successful round", func() bool { return controller.lastSuccess() > 0 })
	controller.stop()
	if writes := controller.written(); len(writes) > 0 || p.git.Head(p.t) != p.start {
		p.t.Errorf("a dry run wrote %q", writes)
	}
	for _, message := range want.Messages {
		if subject, _, _ := strings.Cut(message, "\n"); !strings.Contains(controller.log(), `"would commit","subject":"`+subject) {
			p.t.Errorf("the log does not announce %q", subject)
		}
	}
}
