package render

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// readValueFiles returns the value files in order. It also reads the files of fileParameters.
func (s *loading) readValueFiles(ctx context.Context) (files []File) {
	options := s.options.Helm
	for i, entry := range options.ValueFiles {
		if slices.Contains(options.ValueFiles[:i], entry) {
			s.fail(Unsupported("helm.valueFiles names a file twice, so its precedence depends on the version of Argo CD"))
		}
		file, err := s.readValueFile(ctx, entry)
		if errors.Is(err, errMissing) && options.IgnoreMissingValueFiles {
			continue
		}
		s.fail(err)
		files = append(files, file)
	}
	for _, p := range options.FileParameters {
		_, err := s.readValueFile(ctx, p.Path)
		s.fail(err)
		s.fail(Unsupported("helm.fileParameters are not supported"))
	}
	return files
}

var errMissing = errors.New("does not exist")

// readValueFile reads an entry of helm.valueFiles. The error wraps errMissing if the repo lacks the file.
func (s *loading) readValueFile(ctx context.Context, entry string) (File, error) {
	checkout := s.checkout
	if strings.HasPrefix(entry, "$") && s.app.HasSources() {
		ref, rest, _ := strings.Cut(entry[1:], "/")
		referred, err := s.refer(ctx, ref)
		if err != nil {
			return File{}, err
		}
		checkout = referred
		entry = "/" + rest
	}
	entry = s.substitute(entry)
	if address, err := url.Parse(entry); err == nil && address.Scheme != "" {
		return File{}, s.refuseURL(entry, address.Scheme)
	}
	if checkout.Files == nil {
		return File{}, s.Err
	}
	name := argo.ValueFilePath(checkout.Dir, entry)
	switch {
	case !fs.ValidPath(name) || name == ".":
		return File{}, fmt.Errorf("the value file %s is not a file inside its repo", phrase.Printable(entry))
	case strings.ContainsAny(name, "*?["):
		s.ReadsAnything = true
		return File{}, Unsupported("helm.valueFiles has a glob pattern, whose meaning depends on the version of Argo CD")
	case strings.ContainsAny(name, ",\"\r\n"):
		return File{}, fmt.Errorf("the value file %s has a comma, quote or line break, at which Helm splits it", phrase.Printable(entry))
	}
	text, err := fs.ReadFile(checkout.Files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return File{}, fmt.Errorf("the value file %s %w", phrase.Printable(name), errMissing)
	}
	return File{name, text}, err
}

// refuseURL returns the error for a value file that is a URL. A Helm plugin such as helm-secrets takes a path there,
// perhaps after a key and a question mark, so that file counts as read.
func (s *loading) refuseURL(entry, scheme string) error {
	if scheme == "http" || scheme == "https" {
		return Unsupported("a value file is a URL outside the Application's sources")
	}
	_, name, _ := strings.Cut(entry, "://")
	name = argo.ValueFilePath(s.checkout.Dir, name[strings.LastIndex(name, "?")+1:])
	if s.has(name) {
		_, err := fs.ReadFile(s.checkout.Files, name)
		s.fail(err)
	}
	return refusalError{ErrPlugin, "a value file with the scheme " + scheme + " needs a Helm plugin, and plugins are not run"}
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
	if s.Chart == "" && s.checkout.Files != nil && referred.SameRepo(s.Source.Source) && checkout.Revision != s.checkout.Revision {
		s.fail(Unsupported("%s and %s name two revisions of one repo, which Argo CD refuses unless they are the same commit", s.At, referred.At))
	}
	return checkout, nil
}
