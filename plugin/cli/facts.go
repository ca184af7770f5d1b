package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/argoproject"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// NamedRecording is a recording in the repo, with a function that reads a file of the repo.
type NamedRecording struct {
	Dir  string
	Read recording.Files
	// IsOptional makes a missing recording a warning.
	IsOptional bool
}

// ReadRepoFacts is like readFacts, with the recording that the work tree names, and the Argo CD that it deploys.
func (c *Command) ReadRepoFacts(ctx context.Context, given facts.Cluster, filenames []string, tree *repotree.Tree) (facts.Cluster, error) {
	file, err := tree.Config()
	if err != nil {
		return given, err
	}
	deployed := func() string { return c.deployedArgoCD(ctx, tree) }
	return c.ReadFacts(ctx, given, filenames, NamedRecording{Dir: file.Recording, Read: tree.Read}, deployed)
}

// WarnWithoutFacts reports an error of readRepoFacts for a command that only lists values, and goes on without the recording.
func (c *Command) WarnWithoutFacts(tree *repotree.Tree, err error) {
	if _, errConfig := tree.Config(); errConfig == nil { // The commands that need .apl.yaml report that themselves.
		c.Warn("the charts are rendered without the cluster's version and APIs: %v", err)
	}
}

// ReadFacts completes the facts of flags or of the cluster by the inputs of -f: a recording, Applications and their sets, cluster
// Secrets, CRDs and AppProjects. If they have no recording, it reads the named one. If nothing else names the version of Argo CD,
// it calls deployed, which can be nil. It resolves --helm=auto by the result.
func (c *Command) ReadFacts(ctx context.Context, given facts.Cluster, filenames []string, named NamedRecording, deployed func() string) (facts.Cluster, error) {
	plain := slices.DeleteFunc(slices.Clone(filenames), recording.Is)
	recordings := slices.DeleteFunc(slices.Clone(filenames), func(name string) bool { return slices.Contains(plain, name) })
	if len(recordings) > 1 {
		return given, fmt.Errorf("-f names the recordings %s and %s; pass only one", recordings[0], recordings[1])
	}
	recorded, err := recording.Read(recordings...)
	if len(recordings) == 0 {
		recorded, err = recording.ReadNamed(named.Dir, named.Read)
	}
	if errors.Is(err, recording.ErrMissing) && named.IsOptional {
		c.Warn("at the base revision, %v", err)
	} else if err != nil {
		return given, err
	}
	known, err := recorded.KnownWithRoots()
	if err != nil {
		return given, err
	}
	known.Sets = map[string][]manifest.Object{}
	for _, file := range plain {
		if err := c.addPlainFacts(ctx, &known, file); err != nil {
			return given, err
		}
	}
	known = given.Or(known)
	if c.ArgoCDSetting != "" && !c.Has(ArgoVersionFlag) {
		c.warnOfOtherArgoCD(known.ArgoVersion())
		known.ArgoCD = c.ArgoCDSetting
	}
	known.ArgoCD = move.KnownOr(known.ArgoCD, deployed)
	if c.Helm == helmversion.OfArgoCD {
		c.IsHelmAssumed = !known.ArgoVersion().IsKnown()
	}
	c.Helm = move.HelmOf(c.Helm, known.ArgoCD)
	return known, nil
}

// warnOfOtherArgoCD warns if the cluster or its recording has another minor version than .apl.yaml, as after an upgrade.
func (c *Command) warnOfOtherArgoCD(found argoversion.Version) {
	if found.IsKnown() && !found.IsSameMinor(c.ArgoCDSetting) {
		c.Warn("%s has argocd: %s, which is used, but the cluster or its recording has %s; update the older one", layout.ConfigFile, c.ArgoCDSetting, found)
	}
}

// addPlainFacts reads one input of -f that is not a recording. It need not have an Application.
func (c *Command) addPlainFacts(ctx context.Context, out *facts.Cluster, file string) (err error) {
	hasFacts := false
	read := func(name string, r io.Reader, each func(*argocd.Application) error) (argocd.Summary, error) {
		var text bytes.Buffer
		summary, err := argocd.Read(name, io.TeeReader(r, &text), each)
		if err != nil {
			return summary, err
		}
		for i, other := range summary.Others {
			used, err := addKind(out, other.Kind, name, text.Bytes())
			if err != nil {
				return summary, err
			}
			summary.Others[i].Count -= used
			hasFacts = hasFacts || used > 0
		}
		summary.Others = slices.DeleteFunc(summary.Others, func(o argocd.OtherKind) bool { return o.Count <= 0 })
		return summary, nil
	}
	out.Applications[file], err = c.readApplicationsWith(ctx, []string{file}, read, func() bool { return hasFacts })
	return err
}

// addKind takes the objects of one kind from a file, and returns how many of them are facts.
func addKind(o *facts.Cluster, kind, name string, text []byte) (int, error) {
	switch kind {
	case "Secret":
		found := argocd.ReadClusters(text)
		isReplaced := func(old argocd.Cluster) bool {
			return o.Recording != "" && slices.ContainsFunc(found, func(c argocd.Cluster) bool { return c.Name == old.Name })
		}
		o.Clusters = append(slices.DeleteFunc(o.Clusters, isReplaced), found...)
		return len(found), nil
	case dryrun.DefinitionKind, argoproject.Kind:
		objects, err := objectsOfKind(kind, name, text)
		o.Add(objects)
		return len(objects), err
	case graph.KindSet:
		sets, err := objectsOfKind(kind, name, text)
		o.Sets[name] = group.Where(sets, func(set manifest.Object) bool { return set.ID.Group == graph.ArgoGroup })
		return len(o.Sets[name]), err
	}
	return 0, nil
}

func objectsOfKind(kind, name string, text []byte) ([]manifest.Object, error) {
	objects, err := manifest.Objects([]manifest.Text{{Source: name, Content: string(yamltext.AsUTF8(text))}})
	return group.Where(objects, func(o manifest.Object) bool { return o.ID.Kind == kind }), err
}
