//go:build apiserver

package config_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// testRecorded holds, for the Applications of recorded platforms, that a webhook which is down stops what the rules bind, and no other one.
func testRecorded(t *testing.T, c *testcluster.Cluster) {
	c.Webhooks(t, manifests(t, config.Options{}), nowhere, nil)
	for name, recording := range shared.Recordings() {
		t.Run(name, func(t *testing.T) {
			folder := filepath.Join(recording(t), "live")
			refused, allowed := 0, 0
			for _, file := range []string{"applications.yaml", "applications-other.yaml"} {
				text, err := os.ReadFile(filepath.Join(folder, file))
				if err != nil {
					t.Fatal(err)
				}
				_, err = argocd.Read(file, bytes.NewReader(text), func(a *argocd.Application) error {
					if a.Namespace() != argocd.Namespace {
						return nil
					}
					object := argocd.Copy(a.Object())
					delete(object["metadata"].(map[string]any), "resourceVersion")
					err := dryRun(c, object)
					if err != nil && !strings.Contains(err.Error(), "failed calling webhook") {
						return err
					}
					if (err != nil) != check.Binds(a) {
						t.Errorf("%s: %v", a.Name(), err)
					}
					if err != nil {
						refused++
					} else {
						allowed++
					}
					return nil
				})
				if err != nil {
					t.Fatal(err)
				}
			}
			if refused == 0 || allowed == 0 {
				t.Errorf("%d were refused and %d allowed", refused, allowed)
			}
			t.Logf("%d are judged, %d are not", refused, allowed)
		})
	}
}
