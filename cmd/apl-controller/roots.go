package main

import (
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// setRoots sets the root certificates of this process: the system's, or the built-in ones where it has none, as in the
// image; and those in caDir, unless that is "". SSL_CERT_DIR cannot do this, because it would displace the built-in ones.
func setRoots(caDir string) error {
	var system *x509.CertPool
	if caDir != "" && runtime.GOOS == "linux" { // macOS and Windows do not list their roots.
		system, _ = x509.SystemCertPool() // Roots that cannot be read count as none.
	}
	roots, err := rootPool(system, caDir)
	if err != nil {
		return err
	}
	if caDir != "" {
		// Without this setting, Go ignores the pool on a system that has roots.
		if err := os.Setenv("GODEBUG", os.Getenv("GODEBUG")+",x509usefallbackroots=1"); err != nil {
			return err
		}
	}
	x509.SetFallbackRoots(roots)
	return nil
}

// rootPool returns the roots that setRoots describes. system can be nil.
func rootPool(system *x509.CertPool, caDir string) (*x509.CertPool, error) {
	roots := system
	if roots == nil || roots.Equal(x509.NewCertPool()) {
		var err error
		roots, err = builtInRoots()
		if err != nil {
			return nil, err
		}
	}
	if caDir == "" {
		return roots, nil
	}
	return roots, addCertificates(roots, caDir)
}

func builtInRoots() (*x509.CertPool, error) {
	roots := x509.NewCertPool()
	for root := range bundle.Roots() {
		certificate, err := x509.ParseCertificate(root.Certificate)
		if err != nil {
			return nil, fmt.Errorf("read the built-in root certificates: %w", err)
		}
		roots.AddCertWithConstraint(certificate, root.Constraint)
	}
	return roots, nil
}

// addCertificates adds the PEM certificates of all files in a folder. It returns an error if there is none.
func addCertificates(roots *x509.CertPool, dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("read the CA certificates: %w; check --ca-dir", err)
	}
	found := false
	for _, entry := range entries {
		file := filepath.Join(dir, entry.Name())
		info, err := os.Stat(file)
		if err == nil && info.IsDir() { // The kubelet keeps folders, and links to them, beside the files.
			continue
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return fmt.Errorf("read the CA certificates: %w; check --ca-dir", err)
		}
		if roots.AppendCertsFromPEM(text) {
			found = true
		}
	}
	if !found {
		return fmt.Errorf("%s holds no CA certificate; put one in PEM format there, or in controller.caCertificates of the chart", dir)
	}
	return nil
}
