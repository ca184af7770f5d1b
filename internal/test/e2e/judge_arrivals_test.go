//go:build e2e && long

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// TestJudgeArrivals merges three changes that are valid and do not arrive, each beside one that does. The preview must have a
// finding exactly for the first of each pair.
func TestJudgeArrivals(t *testing.T) {
	f := startSets(t, append(withGPG(t), "ARGOCD_APPLICATIONSET_CONTROLLER_ENABLE_PROGRESSIVE_SYNCS=true")...)
	url := "file://" + filepath.Join(f.dir, "deploy.git")
	dir := f.extract("arrivals.txtar", "deploy", "$URL", url)
	f.run("git init -q --bare -b main deploy.git; cd deploy; git init -q -b main; git add -A; git commit -qm Start; " +
		"git remote add origin " + url + "; git push -qu origin main")
	f.Install(t, f.read(filepath.Join(dir, "apps.yaml")))
	for _, name := range []string{"client-side", "server-side", "keeps-prod", "prunes-prod"} {
		f.eventually(func() error { return f.hasSynced(name) })
	}

	f.run("cd deploy; sed -i /UDP/d */service.yaml; rm */dev/old.yaml; sed -i s/release-1/release-2/ */*/release.yaml signed/release.yaml; git add -A")
	var report result.Report
	out, _ := f.command("cd deploy; kubectl-apl diff --base HEAD -o json --argocd-version " + f.version).Output() // It exits 1 for a difference.
	f.check(json.Unmarshal(out, &report))
	var found []string
	for _, app := range report.Apps {
		for _, one := range app.Findings {
			if one.Severity == finding.Warning || one.Rule == "signature-required" {
				found = append(found, app.Name+" "+one.Rule)
			}
		}
	}
	want := []string{"client-side object-suspect", "keeps-dev rolling-sync-stalls", "signed signature-required"}
	fixture.Same(t, "the findings", strings.Join(found, ", "), strings.Join(want, ", "))

	f.run("cd deploy; git commit -qm Change; git push -q")
	for _, name := range []string{"keeps-dev", "prunes-dev", "prunes-prod"} {
		f.eventually(func() error { return contains(f.live("configmaps", name), "release-2") })
	}
	f.awaitComparison("keeps-prod")
	f.check(contains(f.live("configmaps", "keeps-prod"), "release-1"))
	f.eventually(func() error { return contains(field(f.app("keeps-dev"), "status", "sync", "status"), "OutOfSync") })
	for name, keepsTCP := range map[string]bool{"client-side": false, "server-side": true} {
		f.eventually(func() error {
			if ports := f.live("services", name); strings.Contains(ports, "quic") || strings.Contains(ports, "https") != keepsTCP {
				return fmt.Errorf("%s has %s", name, ports)
			}
			return nil
		})
	}
	f.eventually(func() error { return contains(field(f.app("signed"), "status", "conditions"), "sign") })
	fixture.Same(t, "the release of the app signed", f.live("configmaps", "signed"), "")
}

// withGPG returns the variables with which Argo CD verifies signatures. It runs gpg and git through two scripts that its image has.
func withGPG(t *testing.T) []string {
	programs := t.TempDir()
	for name, line := range map[string]string{"gpg-wrapper.sh": `gpg "$@"`, "git-verify-wrapper.sh": `git verify-commit "$1"`} {
		fixture.Check(t, os.WriteFile(filepath.Join(programs, name), []byte("#!/bin/sh\n"+line+" 2>&1 || true\n"), 0o700))
	}
	keyring := t.TempDir()
	fixture.Check(t, os.Chmod(keyring, 0o700))
	path := strings.Join([]string{programs, os.Getenv("ARGOCD_ASSETS"), os.Getenv("PATH")}, string(os.PathListSeparator))
	return []string{"ARGOCD_GPG_ENABLED=true", "ARGOCD_GNUPGHOME=" + keyring, "ARGOCD_GPG_DATA_PATH=" + t.TempDir(), "PATH=" + path}
}

func (f *fleet) hasSynced(name string) error {
	app, err := f.apps.Get(f.t.Context(), name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	return errors.Join(contains(field(app, "status", "sync", "status"), "Synced"), contains(field(app, "status", "operationState", "phase"), "Succeeded"))
}

// live returns the data or the ports of an object in the namespace default, or "" if there is none.
func (f *fleet) live(resource, name string) string {
	objects := f.Dynamic.Resource(schema.GroupVersionResource{Version: "v1", Resource: resource}).Namespace("default")
	found, err := objects.Get(f.t.Context(), name, metav1.GetOptions{})
	if err != nil {
		return ""
	}
	return field(found, "data") + field(found, "spec", "ports")
}
