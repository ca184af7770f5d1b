package filesecrets

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/baseline"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Leak is a secret that a commit adds. It does not hold the secret's value.
type Leak struct {
	Commit string
	// Place is the file and the line in that commit, and the key if there is one.
	Place string
	// Rule is the detector's rule, such as secret-named-key.
	Rule string
}

// FirstOutgoing returns the first secret that a push of HEAD would publish, or nil. It scans each commit by itself, because a secret
// that a later commit removes is published too. The exceptions are those of HEAD, and the severities those that the remote has.
func FirstOutgoing(ctx context.Context, repo *gitrepo.Repo) (*Leak, error) {
	commits, err := repo.Outgoing(ctx)
	if err != nil || len(commits) == 0 {
		return nil, err
	}
	return FirstIn(ctx, repo, commits)
}

// FirstIn is like FirstOutgoing for some commits, of which the oldest comes first.
func FirstIn(ctx context.Context, repo *gitrepo.Repo, commits []gitrepo.Outgoing) (*Leak, error) {
	s := outgoingScan{repo: repo, detector: secret.New()}
	s.settings = s.settingsAt(ctx, commits[len(commits)-1].ID)
	if published := commits[0].Parents[0]; published != "" {
		s.settings, _ = s.settings.NoWeakerThan(s.settingsAt(ctx, published))
	}
	s.checks = check.NewCustom(s.settings, s.detector, nil)
	for _, commit := range commits {
		if leak, err := s.firstIn(ctx, commit); leak != nil || err != nil {
			return leak, err
		}
	}
	return nil, ctx.Err()
}

type outgoingScan struct {
	repo     *gitrepo.Repo
	detector *secret.Detector
	settings *config.Config
	checks   *check.Custom
}

// settingsAt returns the .apl.yaml of a commit. A missing or invalid file has no exceptions.
func (s outgoingScan) settingsAt(ctx context.Context, commit string) *config.Config {
	text, _ := s.reader(ctx, commit)(layout.ConfigFile)
	settings, err := config.Parse(layout.ConfigFile, text)
	if err != nil {
		return &config.Config{}
	}
	return settings
}

// reader returns the files of a commit. The commit "" has none.
func (s outgoingScan) reader(ctx context.Context, commit string) baseline.Read {
	return func(name string) ([]byte, error) {
		if commit == "" {
			return nil, fs.ErrNotExist
		}
		text, isFound, err := s.repo.FileAt(ctx, commit, name)
		if err == nil && !isFound {
			err = fs.ErrNotExist
		}
		return text, err
	}
}

// firstIn returns the first secret of a commit that none of its parents has in that file.
func (s outgoingScan) firstIn(ctx context.Context, commit gitrepo.Outgoing) (*Leak, error) {
	read := s.reader(ctx, commit.ID)
	var paths []string
	var changes []*baseline.Change
	for _, parent := range commit.Parents {
		var err error
		paths, err = s.repo.ChangedFiles(ctx, parent, commit.ID)
		if err != nil {
			return nil, fmt.Errorf("read commit %.10s: %w", commit.ID, err)
		}
		changes = append(changes, baseline.New(s.reader(ctx, parent), read, paths, s.detector))
	}
	for _, name := range paths {
		if slices.ContainsFunc(changes, func(c *baseline.Change) bool { return !c.Has(name) }) {
			continue
		}
		text, _ := read(name) // A deleted file and a submodule have no text.
		for _, f := range s.secretsIn(render.File{Name: name, Text: text}) {
			if !slices.ContainsFunc(changes, func(c *baseline.Change) bool { return !c.AddsSecret(f) }) {
				return leakOf(commit, f), nil
			}
		}
	}
	for _, entry := range generatedEntries(read, paths) {
		isOld := slices.ContainsFunc(changes, func(c *baseline.Change) bool { return !c.AddsEntry(entry) })
		if found := group.Where(InEntry(s.checks, entry), s.counts); !isOld && len(found) > 0 && !s.hasException(entry) {
			return leakOf(commit, found[0]), nil
		}
	}
	return nil, nil
}

func leakOf(commit gitrepo.Outgoing, f finding.Finding) *Leak {
	return &Leak{Commit: commit.ID, Place: phrase.Join(", ", f.Place(), f.Path), Rule: f.Secret.Rule}
}

// generatedEntries returns what the generators of Secrets read, for the kustomizations in the folders of some files and above them.
func generatedEntries(read baseline.Read, paths []string) (entries []render.SecretEntry) {
	isSeen := map[string]bool{}
	for _, name := range paths {
		for dir := path.Dir(name); !isSeen[dir]; dir = path.Dir(dir) {
			isSeen[dir] = true
			entries = append(entries, render.SecretEntriesIn(dir, read)...)
		}
	}
	return entries
}

// hasException reports whether the scan of an entry's own file has been told to accept its line, which has another rule there.
func (s outgoingScan) hasException(entry render.SecretEntry) bool {
	return slices.ContainsFunc(s.settings.Secrets, func(e config.Exception) bool {
		return e.Path == entry.Key || strings.HasPrefix(e.Path, "secretGenerator[")
	})
}

// secretsIn returns the secrets of a file that no exception accepts.
func (s outgoingScan) secretsIn(file render.File) (found []finding.Finding) {
	place, _ := layout.Parse(file.Name)
	switch valueFile, isValueFile := place.(layout.Values); {
	case file.Name == layout.ConfigFile, bytes.IndexByte(file.Text, 0) >= 0 && !inventory.IsManifest(file.Name):
		return nil
	case isValueFile: // Its path names its app, so the checks have applied exactly its exceptions.
		return group.Where(slices.Concat(InText(s.checks, valueFile.ID, file.Name, file.Text), InTemplate(s.checks, file)), isError)
	case IsEnvFile(file.Name):
		found = s.secretsInDocuments(render.File{Name: file.Name, Text: VariablesAsYAML(file)})
	case inventory.IsManifest(file.Name):
		found = append(s.secretsInDocuments(file), InTemplate(s.checks, file)...)
	default:
		found = inFreeText(s.checks, file)
	}
	if isBesideApps(file) {
		found = onlyCertain(found, file)
	}
	return group.Where(found, s.counts)
}

func isError(f finding.Finding) bool { return f.Severity == finding.Error }

// counts reports whether a secret stops a push.
func (s outgoingScan) counts(f finding.Finding) bool { return isError(f) && !s.isExcepted(f) }

func (s outgoingScan) secretsInDocuments(file render.File) (found []finding.Finding) {
	for doc := range file.Documents() {
		found = append(found, InDocument(s.checks, file.Name, doc)...)
	}
	return found
}

// otherToolsFile matches a file in a hidden folder, such as a workflow, and an example of a file of variables.
var otherToolsFile = regexp.MustCompile(`(^|/)\.[^/]+/|\.(example|sample|template|dist)$`)

// isBesideApps reports whether a file is none that an app is likely to read, such as package.json or a translation.
func isBesideApps(file render.File) bool {
	isOtherJSON := path.Ext(file.Name) == ".json" && !bytes.Contains(file.Text, []byte(`"apiVersion"`))
	return isOtherJSON || otherToolsFile.MatchString(file.Name)
}

// isExcepted reports whether an exception names the rule and the key of a secret. Only a render tells which app reads a file, so the
// exception of any app counts. One of the two paths can have a prefix, such as the object or the field for inline values.
func (s outgoingScan) isExcepted(f finding.Finding) bool {
	key := cmp.Or(f.Path, ".")
	return slices.ContainsFunc(s.settings.Secrets, func(e config.Exception) bool {
		return e.Rule == f.Secret.Rule && (strings.HasSuffix(e.Path, key) || strings.HasSuffix(key, e.Path))
	})
}
