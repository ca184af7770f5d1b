//go:build apiserver

package apicheck_test

import (
	"encoding/json"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	kinds "github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// podFrom returns a pod as the controller of a workload makes it. It leaves out what no level looks at, and what the
// server would refuse first: the class, and the resources, which one recorded app has wrong.
func podFrom(t *testing.T, o manifest.Object, template map[string]any) *corev1.Pod {
	var pod corev1.Pod
	if err := json.Unmarshal([]byte(phrase.JSON(template)), &pod); err != nil {
		t.Logf("%s: a field is left out: %v", kubefields.NestedString(o.Tree, "metadata", "name"), err)
	}
	pod.ObjectMeta = metav1.ObjectMeta{Name: "pod", Annotations: pod.Annotations}
	pod.Spec.PriorityClassName = ""
	for i := range pod.Spec.Containers {
		pod.Spec.Containers[i].Resources = corev1.ResourceRequirements{}
	}
	for _, claim := range kubefields.Nested[[]any](o.Tree, "spec", "volumeClaimTemplates") {
		name := kubefields.NestedString(claim, "metadata", "name")
		source := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: name}}
		pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: name, VolumeSource: source})
	}
	return &pod
}

// The pods of all rendered workloads go to a real API server, which must refuse the same ones in the same words. This test
// is here for the charts that this package renders.
func TestPodSecurityAgreesWithAdmission(t *testing.T) {
	server := testcluster.Start(t)
	version, err := server.Client.Discovery().ServerVersion()
	if err != nil {
		t.Fatal(err)
	}
	charts := renderCharts(t, version.GitVersion)
	const head = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a, ports: [{containerPort: 80}]}], "
	for _, rest := range []string{"hostNetwork: true", "volumes: [{name: bare}]", "volumes: [{name: a, nfs: {server: a, path: /}}]"} {
		charts.add(t, "by hand", "", head+rest+"}}")
	}
	for _, level := range []podsecurity.Level{{Name: "baseline"}, {Name: "restricted"}, {Name: "restricted", Version: "v1.21"}} {
		labels := map[string]string{podsecurity.Label: level.Name}
		if level.Version != "" {
			labels[podsecurity.Label+"-version"] = level.Version
		}
		namespace := &corev1.Namespace{GenerateName: "pods-", Labels: labels}
		namespace, err := server.Client.CoreV1().Namespaces().Create(t.Context(), namespace, metav1.CreateOptions{})
		if err != nil {
			t.Fatal(err)
		}
		var workloads, forbidden int
		for _, rendered := range charts.objects {
			o := manifest.Object{ID: manifest.ID{Group: rendered.group(), Kind: rendered.kind()}, Tree: rendered.object}
			pod, hasPods := kinds.PodOf(o)
			if !hasPods || kinds.IsOperated(o.ID) {
				continue
			}
			delete(kubefields.NestedMap(o.Tree, "spec"), "replicas")
			_, err := server.Client.CoreV1().Pods(namespace.Name).Create(t.Context(), podFrom(t, o, pod.Template), metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
			want := ""
			if err != nil {
				_, want, _ = strings.Cut(err.Error(), `violates PodSecurity "`)
				_, want, _ = strings.Cut(want, `": `)
				forbidden++
			}
			workloads++
			got := strings.Join(phrase.Strings(level.Violations(o, version.GitVersion)), ", ")
			if got != want || (err != nil && want == "") {
				t.Errorf("%s under %v: got %q, but the API server answers: %v", rendered, level, got, err)
			}
		}
		t.Logf("%v forbids %d of %d workloads", level, forbidden, workloads)
		if forbidden == 0 || forbidden == workloads {
			t.Errorf("%v has only one verdict", level)
		}
	}
}
