package helmfileinput

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The operator's defaults for otomi.git.
const (
	builtInURL = "http://git-server.git-server.svc.cluster.local/otomi/values.git"
	builtInRef = "main"
)

// derivedKey holds what the operator reads from the cluster, other than otomi.git.
const derivedKey = "_derived"

// Cluster holds what the operator adds to the settings from the cluster. Each field can be zero.
type Cluster struct {
	// URL and Branch override those fields of otomi.git.
	URL, Branch string
	APIServer   release.APIServer
}

// Write prepares an empty folder as helmfile's ENV_DIR. It writes values-repo.yaml and a copy of env/, which helmfile
// also reads.
func Write(dir string, repo fs.FS, cluster Cluster, warn func(string, ...any)) error {
	tree, err := Assemble(repo)
	if err != nil {
		return err
	}
	if cluster.URL+kubefields.NestedString(tree, "otomi", "git", "repoUrl") == "" {
		warn("helmfile assumes the built-in git server; pass --values-repo-url and --values-revision, or set them under inputs: in .apl.yaml")
	}
	values.Put(tree, values.Path{}.Key("otomi").Key("git"), Git(tree, cluster.URL, cluster.Branch))
	AddAPIServer(tree, cluster.APIServer)
	data, err := values.Marshal(tree)
	if err != nil {
		return err
	}
	env, _ := fs.Sub(repo, "env") // the name is valid
	return errors.Join(os.WriteFile(filepath.Join(dir, File), data, 0o600), os.CopyFS(filepath.Join(dir, "env"), env))
}

// AddAPIServer adds the addresses of the API server to the settings, if they are known.
func AddAPIServer(tree map[string]any, server release.APIServer) {
	if !server.IsKnown() {
		return
	}
	var addresses []any
	for _, address := range server.IPs {
		addresses = append(addresses, address)
	}
	tree[derivedKey] = map[string]any{"kubeApiIps": addresses, "kubeApiPort": server.Port}
}

// Git returns otomi.git: that of the settings on top of the operator's defaults. A non-empty url or branch wins.
func Git(tree map[string]any, url, branch string) map[string]any {
	git := map[string]any{"repoUrl": builtInURL, "branch": builtInRef, "username": "otomi-admin", "email": "pipeline@cluster.local"}
	merge(git, kubefields.NestedMap(tree, "otomi", "git"))
	for key, given := range map[string]string{"repoUrl": url, "branch": branch} {
		if given != "" {
			git[key] = given
		}
	}
	return git
}

// CheckCurrent returns an error if the values-repo.yaml in dir differs from the repo's values. It ignores what the operator
// takes from the cluster.
func CheckCurrent(dir string, repo fs.FS) error {
	have, errHave := Read(os.DirFS(dir), File)
	want, err := Assemble(repo)
	if err := errors.Join(errHave, err); err != nil {
		return fmt.Errorf("cannot tell whether it is stale: %w", err)
	}
	for _, tree := range []map[string]any{have, want} {
		delete(tree, derivedKey)
		delete(kubefields.NestedMap(tree, "otomi"), "git")
		if len(kubefields.NestedMap(tree, "otomi")) == 0 {
			delete(tree, "otomi")
		}
	}
	var keys []string
	for _, key := range values.Differences(have, want, 100) {
		if at := timeAt(have, key); at.IsZero() || !at.Equal(timeAt(want, key)) {
			keys = append(keys, key.String())
		}
	}
	if keys != nil {
		return fmt.Errorf("it is stale: env/ differs in %s; remove the file, or unset ENV_DIR", phrase.List(keys, 3))
	}
	return nil
}

// timeAt parses the string at key as a time, or returns zero. The operator writes 2025-12-18 as
// 2025-12-18T00:00:00.000Z.
func timeAt(tree map[string]any, key values.Path) (at time.Time) {
	value, _ := values.Lookup(tree, key)
	text, _ := value.(string)
	_ = (&yaml.Node{Kind: yaml.ScalarNode, Value: text}).Decode(&at) // most strings are not times
	return at
}
