package apps

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitmatch"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// ignoredPaths returns a function that reports whether preview.ignore covers a path. It reads each .apl.yaml from the
// top of the clone down to --repo, in the base alone: a change must not be able to hide its own files. A command
// that checks no change reads those of the work tree, as it does for all other settings.
func (o *diffOptions) ignoredPaths(repo *source.Repo) func(path string) bool {
	side, where := repo.Work, "the work tree"
	checksChange := o.Has("base") || o.Has("staged") || o.Has("changed-since")
	if checksChange && repo.Commit != "" {
		side, where = repo.Base, "the base revision"
	}
	var rules []gitmatch.Rule
	for _, folder := range foldersDownTo(repo.Root, cmp.Or(o.Repo.Dir, ".")) {
		name := folder + layout.ConfigFile
		file, err := readConfigOf(side, name)
		if err != nil {
			// An error would also stop the preview of the change that repairs the file.
			o.Warn("preview.ignore is not applied, because %s is invalid in %s: %v", name, where, err)
			continue
		}
		patterns := strings.Join(file.PreviewIgnore, "\n")
		rules = append(rules, gitmatch.Syntax{}.Parse(name, folder, []byte(patterns))...)
	}
	return func(path string) bool {
		_, ignored := gitmatch.Ignored(rules, path)
		return ignored
	}
}

// hiddenInBase returns the entries of preview.hide, from the same files as ignoredPaths.
func (o *diffOptions) hiddenInBase(repo *source.Repo) (hidden []config.HiddenChange) {
	for _, folder := range foldersDownTo(repo.Root, cmp.Or(o.Repo.Dir, ".")) {
		if file, err := readConfigOf(repo.Base, folder+layout.ConfigFile); err == nil { // ignoredPaths warns about an invalid file.
			hidden = append(hidden, file.PreviewHide...)
		}
	}
	return hidden
}

// acceptedChanges returns the entries of preview.dataLoss and preview.accept that the change adds. So a reviewer sees each, and an old
// one accepts nothing. It also returns the rules that the base has lowered.
func (o *diffOptions) acceptedChanges(repo *source.Repo) (added []config.Acceptance, lowered config.Severities) {
	lowered = config.Severities{}
	for _, folder := range foldersDownTo(repo.Root, cmp.Or(o.Repo.Dir, ".")) {
		before, errBefore := readConfigOf(repo.Base, folder+layout.ConfigFile)
		after, errAfter := readConfigOf(repo.Work, folder+layout.ConfigFile)
		if errBefore != nil || errAfter != nil { // Both have been reported.
			continue
		}
		isNew := func(entry config.Acceptance) bool { return !slices.Contains(before.PreviewAccepted, entry) }
		added = append(added, group.Where(after.PreviewAccepted, isNew)...)
		maps.Copy(lowered, config.SeveritiesBelowError(before))
	}
	return added, lowered
}

// secretChecks returns the checks with the exceptions of the work tree's .apl.yaml, since the change that adds a secret adds its
// exception too. An invalid file has none. The severities are those of the base.
func (o *diffOptions) secretChecks(repo *source.Repo, request preview.Request) *check.Custom {
	settings := o.mergedSettings(repo, repo.Work)
	settings.Rules = o.mergedSettings(repo, repo.Base).Rules
	return check.NewCustom(settings, request.Detector, request.Schemas)
}

// newExceptions returns a sentence for each secret that the change accepts in .apl.yaml, so that a reviewer sees it.
func (o *diffOptions) newExceptions(repo *source.Repo, detector *secret.Detector) (notes []string) {
	earlier := o.mergedSettings(repo, repo.Base).Secrets
	for _, e := range o.mergedSettings(repo, repo.Work).Secrets {
		isSame := func(old config.Exception) bool {
			return old.App == e.App && old.File == e.File && old.Path == e.Path && old.Rule == e.Rule
		}
		if e.Rule != scan.RuleLeftOut && !slices.ContainsFunc(earlier, isSame) {
			note := fmt.Sprintf(`The change adds an exception, so that the secret %s of %s can be committed. The reason given is "%s".`, e.Path, cmp.Or(e.File, e.App.String()), e.Reason)
			notes = append(notes, phrase.Printable(detector.Mask(note)))
		}
	}
	return notes
}

// mergedSettings returns the accepted secrets and the rules of each valid .apl.yaml of one side, from the top of the clone down to --repo.
func (o *diffOptions) mergedSettings(repo *source.Repo, side *source.Side) *config.Config {
	settings := &config.Config{}
	for _, folder := range foldersDownTo(repo.Root, cmp.Or(o.Repo.Dir, ".")) {
		if file, err := readConfigOf(side, folder+layout.ConfigFile); err == nil {
			settings.Secrets = append(settings.Secrets, file.Secrets...)
			settings.Rules = append(settings.Rules, file.Rules...)
		}
	}
	return settings
}

// recordingInBase returns the recording that the nearest .apl.yaml of the base names. It is read from the base too, so
// that a change cannot alter the facts by which it is judged. If the base lacks it, the change may be the one that adds it.
func (o *diffOptions) recordingInBase(repo *source.Repo) cli.NamedRecording {
	for _, folder := range slices.Backward(foldersDownTo(repo.Root, cmp.Or(o.Repo.Dir, "."))) {
		file, err := readConfigOf(repo.Base, folder+layout.ConfigFile)
		if err == nil && file.Recording != "" { // ignoredPaths warns about an invalid file.
			return cli.NamedRecording{Dir: path.Join(folder, file.Recording), Read: repo.Base.Tree.ReadFile, IsOptional: true}
		}
	}
	return cli.NamedRecording{}
}

// argoCDInBase returns the version of Argo CD in the nearest .apl.yaml of the base that has one, or "".
func (o *diffOptions) argoCDInBase(repo *source.Repo) string {
	for _, folder := range slices.Backward(foldersDownTo(repo.Root, cmp.Or(o.Repo.Dir, "."))) {
		file, err := readConfigOf(repo.Base, folder+layout.ConfigFile)
		if err == nil && file.ArgoCD != "" { // ignoredPaths warns about an invalid file.
			return file.ArgoCD
		}
	}
	return ""
}

// readConfigOf parses a .apl.yaml of one side. A missing file equals an empty one.
func readConfigOf(side *source.Side, name string) (*config.Config, error) {
	text, err := side.Tree.ReadFile(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return config.Parse(name, text)
}

// foldersDownTo returns the folders from root down to dir, as prefixes of git's paths: "", "a/", "a/b/".
func foldersDownTo(root, dir string) []string {
	folders := []string{""}
	below, err := pathInClone(root, dir)
	if err != nil || below == "." {
		return folders
	}
	prefix := ""
	for name := range strings.SplitSeq(below, "/") {
		prefix = path.Join(prefix, name)
		folders = append(folders, prefix+"/")
	}
	return folders
}

// pathInClone returns git's path of a folder in the work tree at root.
func pathInClone(root, dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	dir, err = filepath.EvalSymlinks(dir)
	if err != nil {
		return "", err
	}
	below, err := filepath.Rel(root, dir)
	if err != nil || !filepath.IsLocal(below) {
		return "", fmt.Errorf("%s is not in %s", dir, root)
	}
	return filepath.ToSlash(below), nil
}
