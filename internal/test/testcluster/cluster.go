//go:build apiserver || e2e

package testcluster

import (
	"context"
	"errors"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// Cluster is a running API server that serves one test. RBAC is on, and nothing but the server runs: no controller, no
// scheduler, no kubelet.
type Cluster struct {
	// Config connects as an administrator, with no limit on the rate of requests.
	Config  *rest.Config
	Client  kubernetes.Interface
	Dynamic dynamic.Interface

	env *envtest.Environment
}

// Applications returns the GroupVersionResource of Argo CD Applications.
func Applications() schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: "applications"}
}

// Start starts a server with Argo CD's CRDs and namespace, and stops it when the test ends. It takes several seconds,
// so subtests should share one. If the server cannot start, the test fails; it is never skipped.
func Start(t testing.TB) *Cluster {
	t.Helper()
	root, err := root()
	if err != nil {
		t.Fatal(err)
	}
	c := start(t, &envtest.Environment{
		CRDDirectoryPaths:     []string{filepath.Join(root, "testdata", "crds")},
		CRDInstallOptions:     envtest.CRDInstallOptions{MaxTime: 5 * time.Minute},
		ErrorIfCRDPathMissing: true,
	})
	c.Namespace(t, "argocd")
	return c
}

// StartWithoutCRDs is like Start, but the server has Argo CD's namespace and none of its kinds.
func StartWithoutCRDs(t testing.TB) *Cluster {
	t.Helper()
	c := start(t, &envtest.Environment{})
	c.Namespace(t, "argocd")
	return c
}

// StartBare starts a server without CRDs, and without the admission plugins that look at other objects. So an object
// needs no namespace, and a quota, a class or a webhook has no effect.
func StartBare(t testing.TB) *Cluster {
	t.Helper()
	env := &envtest.Environment{}
	// MutatingAdmissionPolicy stays on. If no plugin watches namespaces, the server often fails to create its own.
	env.ControlPlane.GetAPIServer().Configure().Append("disable-admission-plugins",
		"NamespaceLifecycle", "LimitRanger", "ResourceQuota", "PodSecurity", "Priority", "RuntimeClass",
		"DefaultIngressClass", "DefaultStorageClass", "PersistentVolumeClaimResize",
		"MutatingAdmissionWebhook", "ValidatingAdmissionWebhook", "ValidatingAdmissionPolicy")
	return start(t, env)
}

func start(t testing.TB, env *envtest.Environment) *Cluster {
	t.Helper()
	root, err := root()
	if err != nil {
		t.Fatal(err)
	}
	env.BinaryAssetsDirectory, err = binaries(root)
	if err != nil {
		t.Fatal(err)
	}
	env.UseExistingCluster = new(false) // With USE_EXISTING_CLUSTER, envtest would take the cluster of the user's kubeconfig.
	// Up to 16 servers start at once. envtest's own retries cannot succeed, because it does not start etcd again.
	env.ControlPlaneStartTimeout = 5 * time.Minute
	env.ControlPlaneStopTimeout = time.Minute
	env.ControlPlane.GetAPIServer().ListenAddr = envtest.ListenAddr{Address: "127.0.0.1", Port: strconv.Itoa(FreePort(t))}
	// envtest would pick ephemeral ports for etcd, which any connection can take before etcd has started.
	env.ControlPlane.Etcd = &envtest.Etcd{URL: &url.URL{Scheme: "http", Host: "127.0.0.1:" + strconv.Itoa(FreePort(t))}}
	env.ControlPlane.Etcd.Configure().Set("listen-peer-urls", "http://127.0.0.1:"+strconv.Itoa(FreePort(t)))
	config, err := env.Start()
	if err != nil {
		t.Fatalf("start the API server: %v", err)
	}
	t.Cleanup(func() {
		if err := env.Stop(); err != nil {
			t.Errorf("stop the API server: %v", err)
		}
	})
	config.QPS, config.Burst = -1, -1
	config.WarningHandler = rest.NoWarnings{}
	c := &Cluster{Config: config, env: env}
	if c.Client, err = kubernetes.NewForConfig(config); err != nil {
		t.Fatal(err)
	}
	if c.Dynamic, err = dynamic.NewForConfig(config); err != nil {
		t.Fatal(err)
	}
	return c
}

// Namespace creates a namespace.
func (c *Cluster) Namespace(t testing.TB, name string) {
	t.Helper()
	object := &corev1.Namespace{Name: name}
	if _, err := c.Client.CoreV1().Namespaces().Create(context.Background(), object, metav1.CreateOptions{}); err != nil {
		t.Fatalf("make namespace %s: %v", name, err)
	}
}

// root returns the root of the work tree that the test runs in.
func root() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir, nil
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", errors.New("no go.mod from the working directory upwards")
		}
		dir = parent
	}
}
