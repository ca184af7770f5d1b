// Package testcluster gives tests a real API server with Argo CD's CRDs. It uses envtest to start the kube-apiserver
// and etcd that `make controlplane` builds. Only tests import it.
//
// The server exists only with the build tag apiserver or e2e. So a test that needs one and lacks the tag does not
// compile, even on a machine that has the binaries.
package testcluster
