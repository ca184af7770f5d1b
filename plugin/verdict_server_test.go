//go:build apiserver

package plugin_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// testVerdictsOnServer sends the changes of TestOneVerdict with kubectl's own code, which Argo CD runs too, in the way of
// each app. What the commands accept has to be accepted, and what they refuse has to be refused.
func testVerdictsOnServer(t *testing.T, c *testcluster.Cluster) {
	kubeconfig, cache := c.Kubeconfig(t), t.TempDir()
	for _, change := range objectChanges() {
		if !change.onServer {
			continue
		}
		c.Namespace(t, change.name)
		send := func(objects string, args ...string) (string, error) {
			list := decodeYAML(t, "{apiVersion: v1, kind: List, items: ["+objects+"]}")
			cmd := exec.CommandContext(t.Context(), "kubectl", append(args, "--kubeconfig", kubeconfig, "--cache-dir", cache, "-n", change.name, "-f", "-")...)
			cmd.Stdin = strings.NewReader(phrase.JSON(list))
			out, err := cmd.CombinedOutput()
			return phrase.Cut(string(out), 500), err
		}
		applyOnServer := []string{"apply", "--server-side", "--force-conflicts", "--validate=false"}
		applyOnClient := []string{"apply", "--validate=false"}
		create, update := applyOnClient, applyOnClient
		switch {
		case change.way == serverSide:
			create, update = applyOnServer, applyOnServer
		case change.way == replacing:
			update = []string{"replace", "--validate=false"}
		case strings.Contains(change.after, serverSide):
			update = applyOnServer
		case strings.Contains(change.after, forceOption):
			update = []string{"apply", "--validate=false", "--force", "--cascade=background"}
		}
		if out, err := send(change.before, create...); err != nil {
			t.Fatalf("%s: the earlier objects: %v: %s", change.name, err, out)
		}
		var out string
		var err error
		if change.way == serverDiff {
			out, err = send(change.after, append(applyOnServer, "--dry-run=server")...)
		}
		if err == nil {
			out, err = send(change.after, update...)
		}
		if isRefused := policies[change.want].edit == blocks; isRefused != (err != nil) {
			t.Errorf("%s: %s, but the API server answers: %v: %s", change.name, change.want, err, out)
		}
	}
}
