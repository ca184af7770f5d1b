package main

import (
	"crypto/x509"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/client-go/util/cert"
)

func newCertificate(t *testing.T) []byte {
	certificate, _, err := cert.GenerateSelfSignedCertKey("git.test", nil, nil)
	check(t, err)
	return certificate
}

func TestCADirAddsToTheRoots(t *testing.T) {
	// This is how the kubelet lays out a ConfigMap.
	dir := t.TempDir()
	own := newCertificate(t)
	check(t, os.Mkdir(filepath.Join(dir, "..1"), 0o700))
	check(t, os.WriteFile(filepath.Join(dir, "..1", "ca.crt"), own, 0o600))
	check(t, os.Symlink("..1", filepath.Join(dir, "..data")))
	check(t, os.Symlink("..data/ca.crt", filepath.Join(dir, "ca.crt")))

	builtIn, err := builtInRoots()
	check(t, err)
	if builtIn.Equal(x509.NewCertPool()) {
		t.Fatal("there are no built-in roots")
	}
	system := x509.NewCertPool()
	system.AppendCertsFromPEM(newCertificate(t))
	for name, test := range map[string]struct{ system, base *x509.CertPool }{
		"the image":           {x509.NewCertPool(), builtIn},
		"a system with roots": {system, system.Clone()},
	} {
		got, err := rootPool(test.system, dir)
		check(t, err)
		test.base.AppendCertsFromPEM(own)
		if !got.Equal(test.base) {
			t.Errorf("%s: the pool is not its roots and the CA", name)
		}
	}
}

func TestCADirWithoutCertificates(t *testing.T) {
	dir := t.TempDir()
	check(t, os.WriteFile(filepath.Join(dir, "ca.crt"), []byte("ca.crt"), 0o600))
	for dir, want := range map[string]string{dir: "holds no CA certificate; put one", filepath.Join(dir, "missing"): "check --ca-dir"} {
		if _, err := rootPool(nil, dir); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
