package plugin

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/project"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow/recording"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// outsideGit is what a command without a cluster knows apart from its repo.
type outsideGit struct {
	facts.Cluster
	// apps holds Applications by the file or recording that has them.
	apps map[string][]*argocd.Application
}

// namedRecording is a recording in the repo, with a function that reads a file of the repo.
type namedRecording struct {
	dir  string
	read recording.Files
}

// readOutsideGit reads the inputs of -f: a recording, Applications, cluster Secrets, CRDs and AppProjects. If they have no
// recording, it reads the one that .apl.yaml names, unless the folder of that is empty.
func (c *command) readOutsideGit(ctx context.Context, filenames []string, named namedRecording) (*outsideGit, error) {
	out := &outsideGit{apps: map[string][]*argocd.Application{}}
	isPlain := func(name string) bool {
		_, err := os.Stat(filepath.Join(name, facts.FactsFile))
		return err != nil
	}
	var err error
	switch recordings := slices.DeleteFunc(slices.Clone(filenames), isPlain); {
	case len(recordings) > 1:
		err = fmt.Errorf("-f names the recordings %s and %s; pass only one", recordings[0], recordings[1])
	case len(recordings) == 1:
		err = out.addRecording(recordings[0], recording.FilesIn(recordings[0]))
	case named.dir != "":
		err = out.addRecording(named.dir, func(name string) ([]byte, error) { return named.read(path.Join(named.dir, name)) })
	}
	for _, file := range filenames {
		if err == nil && isPlain(file) {
			err = c.addPlainFacts(ctx, out, file)
		}
	}
	return out, err
}

func (o *outsideGit) addRecording(name string, files recording.Files) error {
	recorded, text, err := recording.ReadWith(name, files)
	if err != nil {
		return err
	}
	o.Cluster = recorded.Known(name, files)
	var apps []*argocd.Application
	keep := func(a *argocd.Application) error {
		apps = append(apps, a)
		return nil
	}
	if _, err := argocd.Read(filepath.Join(name, recording.ApplicationsFile), bytes.NewReader(text), keep); err != nil {
		return err
	}
	o.apps[name] = recording.OutsideGit(apps)
	return nil
}

// addPlainFacts reads one input of -f that is no recording. It need not have an Application.
func (c *command) addPlainFacts(ctx context.Context, out *outsideGit, file string) (err error) {
	hasFacts := false
	read := func(name string, r io.Reader, each func(*argocd.Application) error) (argocd.Summary, error) {
		var text bytes.Buffer
		summary, err := argocd.Read(name, io.TeeReader(r, &text), each)
		if err != nil {
			return summary, err
		}
		for i, other := range summary.Others {
			used, err := out.addKind(other.Kind, name, text.Bytes())
			if err != nil {
				return summary, err
			}
			summary.Others[i].Count -= used
			hasFacts = hasFacts || used > 0
		}
		summary.Others = slices.DeleteFunc(summary.Others, func(o argocd.OtherKind) bool { return o.Count <= 0 })
		return summary, nil
	}
	out.apps[file], err = c.readApplicationsWith(ctx, []string{file}, read, func() bool { return hasFacts })
	return err
}

// addKind takes the objects of one kind from a file, and returns how many of them are facts.
func (o *outsideGit) addKind(kind, name string, text []byte) (int, error) {
	switch kind {
	case "Secret":
		found := appset.ReadClusters(text)
		isReplaced := func(old appset.Cluster) bool {
			return o.Recording != "" && slices.ContainsFunc(found, func(c appset.Cluster) bool { return c.Name == old.Name })
		}
		o.Clusters = append(slices.DeleteFunc(o.Clusters, isReplaced), found...)
		return len(found), nil
	case dryrun.DefinitionKind, project.Kind:
		objects, err := manifest.Objects([]manifest.Text{{Source: name, Content: string(render.AsUTF8(text))}})
		objects = slices.DeleteFunc(objects, func(object manifest.Object) bool { return object.ID.Kind != kind })
		o.Add(objects)
		return len(objects), err
	}
	return 0, nil
}

// target returns the version and the APIs of the flags, or else those of the recording.
func (o *outsideGit) target(flags workflow.Target) workflow.Target {
	if flags.KubeVersion == "" && o.KubeVersion != "" {
		flags.KubeVersion = argo.KubeVersion(o.ArgoCD, o.KubeVersion)
	}
	if len(flags.APIVersions) == 0 {
		flags.APIVersions = o.APIVersions
	}
	return flags
}

// age returns a sentence about the recording, or "" without one.
func (o *outsideGit) age(now time.Time) string {
	if o.Recording == "" {
		return ""
	}
	age := "of unknown age, and without CRDs, projects and namespaces"
	if !o.Time.IsZero() {
		const day = 24 * time.Hour
		age = fmt.Sprintf("made on %s, %s ago", o.Time.Format(time.DateOnly), finding.Count(int(max(now.Sub(o.Time), 0)/day), "day"))
	}
	return fmt.Sprintf("Facts about the cluster are from the recording %s, %s.", o.Recording, age)
}
