// Package recording saves the cluster state that a plan needs to a folder, and reads it back. A recording holds the
// Applications as kubectl prints them, the cluster's CRDs, and facts about Kubernetes, Argo CD and the operator.
package recording

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const (
	// ApplicationsFile is the name of the file with the Applications.
	ApplicationsFile = facts.ApplicationsFile
	factsFile        = facts.FactsFile
)

// ErrMissing means that a folder does not have the files of a recording.
var ErrMissing = errors.New("is not a recording")

// Cluster is the content of a recording other than the Applications.
type Cluster struct {
	Facts        preflight.Facts
	Capabilities cluster.Capabilities
	Kinds        []cluster.Kind
	// Installation is nil in the recordings of older versions.
	Installation *Installation `json:",omitempty"`
	// Digest is the digest of ApplicationsFile. That file is written last, so a mismatch reveals an incomplete recording.
	Digest string

	// These are set in a recording that was read.
	name         string
	files        Files
	applications []byte
}

// Write saves a recording that only its owner can read. It returns the names of the Applications with masked secrets.
func Write(dir string, c Cluster, applications []*argocd.Application, withSecrets bool) (masked []string, err error) {
	if entries, _ := os.ReadDir(dir); len(entries) > 0 { // a read error shows up when the files are created
		return nil, fmt.Errorf("%s is not empty; name a new folder", dir)
	}
	var text bytes.Buffer
	detector := secret.New()
	encoder := json.NewEncoder(&text)
	encoder.SetIndent("", "  ")
	for _, a := range applications {
		object := withoutCopies(a)
		if !withSecrets {
			object = mask.Application(object, detector)
			if mask.In(object) {
				masked = append(masked, a.Name())
			}
		}
		if err := encoder.Encode(object); err != nil {
			return nil, fmt.Errorf("encode Application %s: %w", a.Name(), err)
		}
	}
	c.Digest = digest(text.Bytes())
	redact(c.Facts.ArgoCD.Repositories)
	for _, project := range c.Facts.Projects.List {
		redact(project.SourceRepos)
	}
	if err := backup.Create(filepath.Join(dir, ".gitignore"), ignoreFile(withSecrets)); err != nil {
		return nil, err
	}
	if err := c.Installation.writeDefinitions(dir); err != nil {
		return nil, err
	}
	encoded, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("encode %s: %w", factsFile, err)
	}
	if err := backup.Create(filepath.Join(dir, factsFile), encoded); err != nil {
		return nil, err
	}
	return masked, backup.Create(filepath.Join(dir, ApplicationsFile), text.Bytes())
}

// ignoreFile returns the .gitignore of a recording. That of the platform's values repo ignores all JSON files.
func ignoreFile(withSecrets bool) []byte {
	if withSecrets {
		return []byte("# This recording has secrets, so keep it out of git.\n*\n")
	}
	return []byte("# Commit this recording whole, even if the repo ignores JSON files.\n!*\n")
}

// withoutCopies returns an Application without the fields that repeat its current or past values: history, messages,
// and the annotations of tools that applied it.
func withoutCopies(a *argocd.Application) map[string]any {
	object := argocd.Copy(a.Object())
	child := func(parent map[string]any, key string, keep ...string) map[string]any {
		m, _ := parent[key].(map[string]any)
		maps.DeleteFunc(m, func(key string, _ any) bool { return len(keep) > 0 && !slices.Contains(keep, key) })
		return m
	}
	child(object, "operation", "initiatedBy")
	status := child(object, "status", "sync", "health", "resources", "operationState")
	child(status, "sync", "status", "revision", "revisions")
	child(status, "health", "status")
	child(status, "operationState", "phase")
	annotations := child(child(object, "metadata"), "annotations")
	for _, key := range a.Records() {
		if !slices.Contains(argocd.TrackingAnnotations(), key) {
			annotations[key] = "{}" // keep the key: it shows which tool applied the Application
		}
	}
	return object
}

func redact(urls []string) {
	for i := range urls {
		urls[i] = argocd.RedactURL(urls[i])
	}
}

// digest hashes text with LF line endings, because a checkout on Windows can convert them to CRLF.
func digest(text []byte) string {
	return valuefile.Digest(yamltext.LF(text))
}

// Read returns the Cluster of the first path that is a recording, or nil if no path is one.
func Read(paths ...string) (*Cluster, error) {
	for _, dir := range paths {
		if Is(dir) {
			return readWith(dir, func(name string) ([]byte, error) { return os.ReadFile(filepath.Join(dir, filepath.FromSlash(name))) })
		}
	}
	return nil, nil
}

// Is reports whether a path is the folder of a recording.
func Is(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, factsFile))
	return err == nil
}

// ReadNamed returns the recording that .apl.yaml names, from the files of its repo. It returns nil if the name is empty.
func ReadNamed(dir string, repo Files) (*Cluster, error) {
	if dir == "" {
		return nil, nil
	}
	return readWith(dir, func(name string) ([]byte, error) { return repo(path.Join(dir, name)) })
}

// Files returns a file by its slash-separated name.
type Files func(name string) ([]byte, error)

// readWith reads a recording. The name is that of its folder.
func readWith(name string, read Files) (*Cluster, error) {
	encoded, errFacts := read(factsFile)
	text, errText := read(ApplicationsFile)
	if errors.Is(errFacts, fs.ErrNotExist) {
		return nil, finding.Errorf("%s %w of a cluster, because it lacks %s. If .gitignore excludes that file, run git add -f %s. Otherwise, run %s",
			phrase.Named("the folder", name), ErrMissing, factsFile, name, finding.Command("kubectl apl record"))
	}
	if err := errors.Join(errFacts, errText); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("read the recording: %w", err)
	}
	c := Cluster{name: name, files: read, applications: text}
	if json.Unmarshal(encoded, &c) != nil || errText != nil || c.Digest != digest(text) {
		return nil, finding.Errorf("the cluster recording in %q is incomplete or was edited; run %s again", name, finding.Command("kubectl apl record"))
	}
	return &c, nil
}
