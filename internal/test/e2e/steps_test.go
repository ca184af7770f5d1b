//go:build e2e && long

package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// printedCommand matches a command that stands on a line of its own in a report.
var printedCommand = regexp.MustCompile(`(?m)^  (kubectl .*)$`)

// TestPrintedSteps types the steps for a volume's size as they are printed, at once after the push. The app "cache" has the
// platform's options. The app "queue" has no server-side diff, so its sync starts, fails and is retried.
func TestPrintedSteps(t *testing.T) {
	inParallel(t)
	p := startStatefulApps(t)
	const edit = " --allow-immutable --push --yes --repo values"

	p.stage("a larger volume", func(p *platform) {
		p.typeSteps("cache", "2Gi", "2Gi", func() string {
			p.patch("cache-cache", `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"normal"}}}`)
			p.waitUntilSynced() // The next poll is now far away, as it is for most pushes.
			return p.run("kubectl-apl values cache --set size=2Gi" + edit)
		})
	})
	p.stage("someone else pushes too", func(p *platform) {
		p.typeSteps("cache", "3Gi", "3Gi", func() string {
			report := p.run("kubectl-apl values cache --set size=3072Mi" + edit)
			p.run("git clone -q values.git other; git -C other commit -q --allow-empty -m Other; git -C other push -q")
			return report
		})
	})
	p.stage("the steps of diff, for an app without a server-side diff", func(p *platform) {
		p.typeSteps("queue", "2Gi", "2Gi", func() string {
			p.run("kubectl-apl values queue --set size=2Gi" + edit)
			return p.run("kubectl-apl diff --base HEAD~ --repo values || test $? = 1")
		})
	})
	p.stage("after the last retry", func(p *platform) {
		before := p.podsAndClaims("queue")
		report := p.run("kubectl-apl values queue --set size=3Gi" + edit)
		p.eventually(func() error {
			return contains(field(p.app("queue-queue"), "status", "operationState", "phase"), "Failed")
		})
		steps, retry := printedSteps(report)
		failed := slices.IndexFunc(steps, func(step string) bool { return p.command(withKubectl(step)).Run() != nil })
		if failed < 0 || !strings.Contains(steps[failed], "--for=create") {
			p.t.Fatalf("step %d fails, want the check that the StatefulSet exists", failed)
		}
		p.run(withKubectl(slices.Concat(retry, steps[failed:])...))
		p.isReplaced("queue", "3Gi", "3Gi", before)
	})
	p.stage("a rollback to a smaller volume", func(p *platform) {
		p.typeSteps("cache", "1Gi", "3Gi", func() string {
			return p.run("kubectl-apl rollback cache/cache --push --yes --repo values || test $? = 1")
		})
	})
}

// startStatefulApps deploys and moves two apps with two StatefulSets each, which the StatefulSet controller runs.
func startStatefulApps(t *testing.T) *platform {
	t.Helper()
	if os.Getenv("KUBECTL") == "" {
		t.Fatal("KUBECTL is not set; run make test-e2e")
	}
	p := &platform{argoCD: startArgoCD(t)}
	p.apps = p.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	p.serve(`kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0` +
		" --controllers statefulset-controller,serviceaccount-controller,persistentvolumeclaim-protection-controller")
	p.check(os.CopyFS(filepath.Join(p.dir, "platform"), os.DirFS("testdata/stateful")))
	p.run(`sed "s|SCRATCH|file://$PWD|" platform/applications.yaml >live.yaml
		mkdir -p values/env/manifests/namespaces/argocd; touch values/env/manifests/namespaces/argocd/.keep
		echo 'inputs: {charts: ../platform}' >values/.apl.yaml; git init -q --bare -b main values.git`)
	p.commit()
	p.Namespace(t, "cache")
	p.Namespace(t, "queue")
	p.run(withKubectl("kubectl apply -f platform/class.yaml", "kubectl apply --server-side --field-manager apl-operator -f live.yaml"))
	p.waitUntilSynced()
	p.run(`kubectl-apl migrate --repo values --values-repo-url "file://$PWD/values.git" --values-revision main --backup none --push --wait --fix-root-app`)
	p.waitUntilSynced()
	p.bindClaims("cache")
	p.bindClaims("queue")
	return p
}

// bindClaims waits for the pods of an app, and marks their claims as bound, since only those can grow.
func (p *platform) bindClaims(namespace string) {
	p.eventually(func() error {
		pods, err := p.Client.CoreV1().Pods(namespace).List(p.t.Context(), metav1.ListOptions{})
		if err != nil {
			return err
		}
		return contains(fmt.Sprintf("%d pods", len(pods.Items)), "4 pods")
	})
	for _, claim := range p.claims(namespace) {
		_, err := p.Client.CoreV1().PersistentVolumeClaims(namespace).Patch(p.t.Context(), claim.Name, types.MergePatchType,
			[]byte(`{"status":{"phase":"Bound"}}`), metav1.PatchOptions{}, "status")
		p.check(err)
	}
}

// typeSteps makes a change, pastes the steps of its report, and expects the sizes of the claim templates and the claims.
func (p *platform) typeSteps(namespace, templateSize, claimSize string, change func() (report string)) {
	p.t.Helper()
	before := p.podsAndClaims(namespace)
	steps, _ := printedSteps(change())
	p.run(withKubectl(steps...))
	p.isReplaced(namespace, templateSize, claimSize, before)
}

// printedSteps returns the commands of a report: its steps, and those for a check that has failed.
func printedSteps(report string) (steps, retry []string) {
	commandsIn := func(text string) (commands []string) {
		for _, match := range printedCommand.FindAllStringSubmatch(text, -1) {
			commands = append(commands, match[1])
		}
		return commands
	}
	first, rest, _ := strings.Cut(report, "IF A CHECK FAILS")
	return commandsIn(first), commandsIn(rest)
}

// withKubectl returns a script whose commands run the kubectl that the Makefile has built.
func withKubectl(commands ...string) string {
	return "kubectl() { " + finding.ShellQuote(os.Getenv("KUBECTL")) + ` "$@"; }` + "\n" + strings.Join(commands, "\n")
}

// isReplaced checks that an app's StatefulSets have a size, and have taken over the pods and claims that were there before.
func (p *platform) isReplaced(namespace, templateSize, claimSize, before string) {
	p.t.Helper()
	sets := p.Client.AppsV1().StatefulSets(namespace)
	for _, name := range []string{"kept", "owning"} {
		var size string
		p.eventually(func() error {
			set, err := sets.Get(p.t.Context(), name, metav1.GetOptions{})
			if err != nil {
				return err
			}
			size = set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests.Storage().String()
			if set.Status.UpdatedReplicas != 2 {
				return errors.New(name + " has not taken its pods over")
			}
			return nil
		})
		p.check(contains(size, templateSize))
	}
	for _, claim := range p.claims(namespace) {
		p.check(contains(claim.Spec.Resources.Requests.Storage().String(), claimSize))
	}
	p.waitUntilSynced()
	p.check(contains(p.podsAndClaims(namespace), before))
}

// podsAndClaims returns a text that changes if a pod or a claim is deleted, or created again.
func (p *platform) podsAndClaims(namespace string) string {
	return p.run(withKubectl("kubectl get pods,pvc -n " + namespace + " -o custom-columns=NAME:.metadata.name,UID:.metadata.uid,DELETED:.metadata.deletionTimestamp"))
}

func (p *platform) claims(namespace string) []corev1.PersistentVolumeClaim {
	claims, err := p.Client.CoreV1().PersistentVolumeClaims(namespace).List(p.t.Context(), metav1.ListOptions{})
	p.check(err)
	return claims.Items
}
