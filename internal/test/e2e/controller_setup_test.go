//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

const gitPassword = "blue-lantern-47"

// probe is added to every chart. It shows which chart and which values an app has synced together.
const probe = `apiVersion: v1
kind: ConfigMap
metadata: {name: "{{ .Release.Name }}-probe", namespace: "{{ .Release.Namespace }}", labels: {probe: ""}}
data: {chart: ` + firstVersion + `, values: '{{ (.Values.global).platformVersion | default "` + firstVersion + `" }}'}
`

// unattended is a platform that has moved to git, with apl-webhook and apl-controller running.
type unattended struct {
	*platform
	git, charts *gitserver.Server
	nextGit     *gitserver.Server // empty, until the values repo moves there
	metrics     string            // the controller's address
	controller  *os.Process
	webhook     *webhookPod
	beforeMove  map[string]*unstructured.Unstructured
}

// startUnattended deploys a platform from git servers, and follows docs/guide/move.md to its end.
func startUnattended(t *testing.T) *unattended {
	t.Helper()
	u := &unattended{
		git:     gitserver.Start(t, gitserver.Options{User: "otomi-admin", Password: gitPassword}),
		nextGit: gitserver.Start(t, gitserver.Options{User: "otomi-admin", Password: gitPassword}),
		charts:  gitserver.Start(t, gitserver.Options{}),
	}
	u.platform = newPlatform(t)
	u.showVersion()
	u.run("rm -r values.git; ln -s " + u.git.Dir + " values.git")
	u.Namespace(t, "apl-secrets")
	u.createSecret("apl-secrets", "apl-git-config", nil, u.git.Secret())
	u.registerRepo("values-repo")

	u.write("probe.yaml", probe)
	u.write("values/.apl.yaml", "exclude: [{app: mail/mailer, reason: its values hold a password}]\n")
	u.write("values/env/apps/edge-router.yaml", appSettings("edge-router", "_rawValues: {config: {worker-processes: two}}"))
	u.run("for chart in platform/charts/*; do cp probe.yaml $chart/templates; done")
	u.commit()
	u.run("git -C platform push -q --tags " + u.charts.Dir + " main")

	// With the real interval, no extra round of the operator makes up for something that the controller has missed.
	u.operator.url, u.operator.roundEvery, u.operator.optional = u.git.URL, 5*time.Minute, []string{newApp, newApp + "-artifacts"}
	u.deploy(u.charts.URL)
	u.installArtifacts()
	u.beforeMove = u.objects()
	inClone := func(command string) { u.run("cd values; " + command) }
	inClone("kubectl-apl migrate --with-artifacts --dry-run")
	inClone("kubectl-apl migrate --with-artifacts --push --wait" + u.againstStall())
	u.unchanged(u.beforeMove)
	u.installWebhook()
	u.installController()
	return u
}

// registerRepo gives Argo CD the login for the values repo.
func (u *unattended) registerRepo(name string) {
	u.createSecret("argocd", name, map[string]string{"argocd.argoproj.io/secret-type": "repository"},
		map[string][]byte{"url": []byte(u.git.URL), "username": []byte("otomi-admin"), "password": []byte(gitPassword)})
}

func (u *unattended) installWebhook() {
	u.run("kubectl-apl webhook manifests >webhook.yaml")
	manifests := u.read(filepath.Join(u.dir, "webhook.yaml"))
	u.webhook = u.newWebhookPod()
	u.Install(u.t, manifests)
	u.Webhooks(u.t, manifests, "https://127.0.0.1:"+u.webhook.port, nil)
	u.webhook.start()
}

func (u *unattended) installController() {
	u.run("kubectl-apl controller manifests --image registry.example.test/apl:v1 --move-new --webhook >controller.yaml")
	u.Install(u.t, u.read(filepath.Join(u.dir, "controller.yaml")))
	u.run("mkdir work tmp")
	u.startController("")
}

// startController starts the program as its pod would: with the Deployment's arguments and service account, and without
// any other program. Only the folder and the ports differ, and the given flags.
func (u *unattended) startController(flags string) {
	t := u.t
	deployment, err := u.Client.AppsV1().Deployments("apl-controller").Get(t.Context(), "apl-controller", metav1.GetOptions{})
	u.check(err)
	pod := deployment.Spec.Template.Spec
	u.metrics = "127.0.0.1:" + u.freePort()
	u.controller = u.serve(fmt.Sprintf(`env -i PATH= TMPDIR="$PWD/tmp" KUBECONFIG=%s "$(command -v %s)" %s`,
		u.AccountKubeconfig(t, deployment.Namespace, pod.ServiceAccountName), filepath.Base(pod.Containers[0].Command[0]), strings.Join(pod.Containers[0].Args, " ")) +
		` --work-dir "$PWD/work" --metrics-address ` + u.metrics + " --health-address 127.0.0.1:" + u.freePort() + " " + flags + " 2>controller.log")
	t.Cleanup(func() { t.Logf("apl-controller:\n%s", u.log()) })
	u.eventually(func() error {
		if value := u.metric("last_success_timestamp_seconds"); value == "" || value == "0" {
			return errors.New("the controller has not finished a round")
		}
		return nil
	})
}

func (u *unattended) createSecret(namespace, name string, labels map[string]string, data map[string][]byte) {
	secret := &corev1.Secret{Name: name, Labels: labels, Data: data}
	_, err := u.Client.CoreV1().Secrets(namespace).Create(u.t.Context(), secret, metav1.CreateOptions{})
	u.check(err)
}

func (u *unattended) write(name, text string) {
	u.check(os.WriteFile(filepath.Join(u.dir, name), []byte(text), 0o600))
}

func (u *unattended) log() string { return string(u.read(filepath.Join(u.dir, "controller.log"))) }

// metric returns the value of one of the controller's metrics, or "" if it cannot be read.
func (u *unattended) metric(name string) string {
	all, _ := get(u.t.Context(), "http://"+u.metrics+"/metrics")
	_, rest, _ := strings.Cut(all, "\napl_controller_"+name+" ")
	value, _, _ := strings.Cut(rest, "\n")
	return value
}

// record watches objects until the current test ends. It returns a function that lists the events so far, starting with
// an ADDED event for each object that exists.
func (u *unattended) record(resource dynamic.ResourceInterface, options metav1.ListOptions) func() []watch.Event {
	t := u.t
	options.TimeoutSeconds = new(int64(3600))
	watcher, err := resource.Watch(t.Context(), options)
	u.check(err)
	var mu sync.Mutex
	var events []watch.Event
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		for event := range watcher.ResultChan() {
			if _, ok := event.Object.(*unstructured.Unstructured); ok {
				mu.Lock()
				events = append(events, event)
				mu.Unlock()
			}
		}
		if t.Context().Err() == nil {
			t.Error("a watch has ended early, so events are missing")
		}
	})
	return func() []watch.Event {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(events)
	}
}

// appSettings returns a file of env/apps, as the console writes it.
func appSettings(name, spec string) string {
	return "kind: AplApp\nmetadata: {name: " + name + "}\nspec: {" + spec + "}\n"
}

// apl runs kubectl apl in a current clone, and returns its exit code and output as one text.
func (u *unattended) apl(arguments string) string {
	command := u.command("cd values; git pull -q; kubectl-apl " + arguments)
	out, _ := command.CombinedOutput()
	return fmt.Sprintf("exit %d: %s", command.ProcessState.ExitCode(), out)
}

// aplSays waits until a command exits with a code, and prints the given texts.
func (u *unattended) aplSays(arguments string, code int, texts ...string) {
	u.t.Helper()
	var out string
	u.eventually(func() error {
		out = u.apl(arguments)
		err := contains(out, fmt.Sprintf("exit %d: ", code))
		for _, text := range texts {
			err = errors.Join(err, contains(out, text))
		}
		return err
	})
	u.t.Logf("$ kubectl-apl %s\n%s", arguments, out)
}
