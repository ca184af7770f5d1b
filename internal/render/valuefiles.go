package render

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// readValueFiles returns the value files in order.
func (s *loading) readValueFiles(ctx context.Context) (files []File) {
	options := s.options.Helm
	found := make([][]File, len(options.ValueFiles))
	var named []File
	missing := map[int]string{}
	for i, entry := range options.ValueFiles {
		if slices.Contains(options.ValueFiles[:i], entry) {
			s.fail(Unsupported("helm.valueFiles names a file twice, so its precedence depends on the version of Argo CD"))
		}
		var err error
		if s.expands(entry) {
			found[i], err = s.readMatches(ctx, entry)
		} else {
			var file File
			file, err = s.readValueFile(ctx, entry)
			found[i] = []File{file}
			named = append(named, file)
		}
		if errors.Is(err, errMissing) && options.IgnoreMissingValueFiles {
			if cause, isPlain := errors.AsType[missingFileError](err); isPlain && !strings.Contains(entry, "://") {
				missing[i] = string(cause)
			}
			found[i] = nil
			s.MissingValueFiles = append(s.MissingValueFiles, entry)
			continue
		}
		s.fail(err)
	}
	for i, entry := range options.ValueFiles {
		if name, isMissing := missing[i]; isMissing {
			s.skippedFiles = append(s.skippedFiles, skippedFile{name: name, after: len(files)})
		}
		if s.expands(entry) {
			files = withMatches(files, found[i], named)
		} else {
			files = append(files, found[i]...)
		}
	}
	return files
}

var errMissing = errors.New("does not exist")

// missingFileError is the path of a value file that its repo lacks.
type missingFileError string

func (e missingFileError) Error() string {
	return fmt.Sprintf("the value file %s %v", phrase.Printable(string(e)), errMissing)
}

func (missingFileError) Unwrap() error { return errMissing }

// checkoutOf returns the repo that a path in the Helm options means, and the path without its ref and variables.
func (s *loading) checkoutOf(ctx context.Context, entry string) (Checkout, string, error) {
	if !strings.HasPrefix(entry, "$") || !s.app.HasSources() {
		return s.checkout, s.substitute(entry), nil
	}
	ref, rest, _ := strings.Cut(entry[1:], "/")
	referred, err := s.refer(ctx, ref)
	return referred, s.substitute("/" + rest), err
}

// readValueFile reads an entry of helm.valueFiles. The error wraps errMissing if the repo lacks the file.
func (s *loading) readValueFile(ctx context.Context, entry string) (File, error) {
	checkout, entry, err := s.checkoutOf(ctx, entry)
	if err != nil {
		return File{}, err
	}
	if address, err := url.Parse(entry); err == nil && address.Scheme != "" {
		if address.Scheme == "http" || address.Scheme == "https" {
			return File{}, Unsupported("a value file is a URL outside the Application's sources")
		}
		return s.readSecretsFile(entry, address.Scheme)
	}
	if checkout.Files == nil {
		return File{}, s.Err
	}
	name := argocd.ValueFilePath(checkout.Dir, entry)
	switch {
	case !fs.ValidPath(name) || name == ".":
		return File{}, fmt.Errorf("the value file %s is not a file inside its repo", phrase.Printable(entry))
	case s.expands(name): // The folder of the source, or a variable, has made it one.
		s.ReadsAnything = true
		return File{}, Unsupported("the path of a value file has *, ? or [, whose meaning depends on the version of Argo CD")
	}
	return readForHelm(checkout.Files, name)
}

// readForHelm reads a file that Helm gets as --values.
func readForHelm(files fs.FS, name string) (File, error) {
	if strings.ContainsAny(name, ",\"\r\n") {
		return File{}, fmt.Errorf("the value file %s has a comma, quote or line break, at which Helm splits it", phrase.Printable(name))
	}
	text, err := fs.ReadFile(files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return File{}, missingFileError(name)
	}
	return File{name, text}, err
}

// refer returns the repo of the source with a ref. An Application needs two sources for that.
func (s *loading) refer(ctx context.Context, ref string) (Checkout, error) {
	all, _, err := s.app.Sources()
	if err != nil {
		return Checkout{}, err
	}
	i := slices.IndexFunc(all, func(other argocd.Source) bool { return other.Ref == ref })
	if i < 0 || ref == "" || len(all) == 1 {
		return Checkout{}, fmt.Errorf("%s reads a file of $%s, but no other source has that ref", s.At, phrase.Printable(ref))
	}
	referred := all[i]
	if referred.Chart != "" {
		return Checkout{}, fmt.Errorf("%s is a chart, so Argo CD reads no value file from its ref", referred.At)
	}
	checkout, err := s.repos.Repo(ctx, referred.RepoURL, referred.TargetRevision)
	if err != nil {
		return Checkout{}, err
	}
	s.fail(s.addReferred(referred))
	isInSameRepo := s.checkout.Files != nil && referred.SameRepo(s.Source.Source)
	if isInSameRepo && checkout.Revision != s.checkout.Revision {
		s.fail(s.checkSameCommit(referred))
	}
	return checkout, nil
}

// addReferred records a source whose ref is read. It returns an error if an earlier ref has another targetRevision of the same
// repo. Argo CD compares the two as texts, so HEAD and main differ.
func (s *loading) addReferred(referred argocd.Source) error {
	for _, earlier := range s.referred {
		if earlier.SameRepo(referred) && earlier.TargetRevision != referred.TargetRevision {
			return fmt.Errorf("the value files of %s come from one repo at two revisions, which Argo CD refuses; give %s and %s the same targetRevision",
				s.At, earlier.At, referred.At)
		}
	}
	s.referred = append(s.referred, referred)
	return nil
}

// checkSameCommit returns an error unless a ref to the repo of the source is known to name the commit of the source.
func (s *loading) checkSameCommit(referred argocd.Source) error {
	var isSame, isKnown bool
	if s.checkout.IsSameCommit != nil {
		isSame, isKnown = s.checkout.IsSameCommit(referred.TargetRevision)
	}
	switch {
	case !isKnown:
		return Unsupported("%s and %s name two revisions of one repo, which Argo CD refuses unless they are the same commit", s.At, referred.At)
	case !isSame:
		cause := fmt.Errorf("%s and %s name different commits of one repo, which Argo CD refuses", withRevision(s.Source.Source), withRevision(referred))
		return finding.WithNext(cause, "give both the same targetRevision")
	}
	return nil
}

// withRevision names a source with its revision, as in "spec.sources[0] (main)".
func withRevision(source argocd.Source) string {
	return source.At + " (" + phrase.Printable(cmp.Or(source.TargetRevision, "HEAD")) + ")"
}
