package filesecrets

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io/fs"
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
				return &Leak{Commit: commit.ID, Place: phrase.Join(", ", f.Place(), f.Path), Rule: f.Secret.Rule}, nil
			}
		}
	}
	return nil, nil
}

// secretsIn returns the secrets of a file that no exception accepts.
func (s outgoingScan) secretsIn(file render.File) (found []finding.Finding) {
	place, _ := layout.Parse(file.Name)
	switch valueFile, isValueFile := place.(layout.Values); {
	case file.Name == layout.ConfigFile, bytes.IndexByte(file.Text, 0) >= 0 && !inventory.IsManifest(file.Name):
		return nil
	case isValueFile:
		found = InText(s.checks, valueFile.ID, file.Name, file.Text)
	case IsEnvFile(file.Name):
		found = s.secretsInDocuments(render.File{Name: file.Name, Text: VariablesAsYAML(file)})
	case inventory.IsManifest(file.Name):
		found = s.secretsInDocuments(file)
	default:
		found = s.credentialsIn(file)
	}
	return group.Where(found, func(f finding.Finding) bool { return f.Severity == finding.Error && !s.isExcepted(f) })
}

// secretsInDocuments scans each document of a file. If one is no YAML, as in the template of a chart, the file counts as a text too.
func (s outgoingScan) secretsInDocuments(file render.File) (found []finding.Finding) {
	isText := false
	for doc := range file.Documents() {
		_, err := doc.Decode()
		isText = isText || err != nil
		found = append(found, InDocument(s.checks, file.Name, doc)...)
	}
	if isText {
		found = append(found, s.credentialsIn(file)...)
	}
	return found
}

// credentialsIn scans a file as a text. Only a known form counts there, such as a private key,
// because programs and documents are full of lines like password = input.
func (s outgoingScan) credentialsIn(file render.File) (found []finding.Finding) {
	for _, hit := range s.detector.ScanComment(string(file.Text)) {
		if hit.Rule != secret.RuleAssignment && hit.Rule != RuleGenericKey {
			found = append(found, finding.Finding{
				Rule: check.RuleSecret, Severity: hit.Finding().Severity, File: file.Name, Line: hit.Line, Secret: finding.Secret{Rule: hit.Rule},
			})
		}
	}
	return config.SeveritiesOf(s.settings).Apply(found)
}

// isExcepted reports whether an exception names the rule and the key of a secret. Only a render tells which app reads a file, so the
// exception of any app counts. One of the two paths can have a prefix, such as the object or the field for inline values.
func (s outgoingScan) isExcepted(f finding.Finding) bool {
	path := cmp.Or(f.Path, ".")
	return slices.ContainsFunc(s.settings.Secrets, func(e config.Exception) bool {
		return e.Rule == f.Secret.Rule && (strings.HasSuffix(e.Path, path) || strings.HasSuffix(path, e.Path))
	})
}
