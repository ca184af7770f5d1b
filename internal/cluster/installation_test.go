package cluster

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestImageVersion(t *testing.T) {
	for containers, want := range map[string]string{
		"main=example.test/argocd:v3.2.11@sha256:1":                "v3.2.11",
		"main=example.test:5000/argo-cd:3.5.1-debian-12-r0":        "v3.5.1-debian-12-r0",
		"main=example.test/argocd@sha256:1":                        "",
		"main=argocd.example.test:5000/redis:7.2":                  "",
		"main=argocd-with-tools:1.4.0":                             "",
		"main=argocd:latest":                                       "",
		"cmp=argocd-lovely-plugin:v1.2.0 repo-server=argocd:3.5.1": "v3.5.1",
		"argocd-repo-server=argocd@sha256:1 cmp=argocd-cmp:v4.0.0": "",
	} {
		var list []corev1.Container
		for container := range strings.FieldsSeq(containers) {
			name, image, _ := strings.Cut(container, "=")
			list = append(list, corev1.Container{Name: name, Image: image})
		}
		if got := imageVersion(list); got != want {
			t.Errorf("%s: got %q, want %q", containers, got, want)
		}
	}
}
