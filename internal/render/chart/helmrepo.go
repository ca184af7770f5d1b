package chart

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/repo"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

// maxIndex is the size limit of a Helm repository's index in bytes. Large indexes have about 20 MB.
const maxIndex = 64 << 20

// fromHelm resolves and downloads a chart from a Helm repository. It picks the version as Helm does under Argo CD: an
// exact match if there is one, or else the highest version in the range. So "1.2" can be a version or a range.
func (s *Store) fromHelm(ctx context.Context, source reference) (resolved, error) {
	plain, login := withoutUser(source.RepoURL)
	if !strings.HasPrefix(plain, "https://") && !strings.HasPrefix(plain, "http://") {
		return resolved{}, fmt.Errorf("%w: a Helm repository URL must use https, http or oci", ErrUnreachable)
	}
	if source.Revision == "" {
		return resolved{}, fmt.Errorf("%w: targetRevision is required for a Helm repository chart", ErrNotFound)
	}
	trusted := source.trust.Allows(source.RepoURL)
	entry, err := s.helm.find(func(e *repo.Entry) bool {
		return trusted && strings.TrimSuffix(e.URL, "/") == strings.TrimSuffix(plain, "/")
	})
	if err != nil {
		return resolved{}, err
	}
	if entry.URL = source.RepoURL; login != nil {
		entry.Username = login.Username()
		entry.Password, _ = login.Password()
	}
	index, err := s.readIndex(ctx, source, entry)
	if err != nil {
		return resolved{}, err
	}
	if source.byHelm { // the dependency manager skips versions without a package
		withoutURL := func(v *repo.ChartVersion) bool { return len(v.URLs) == 0 }
		usable := slices.DeleteFunc(slices.Clone(index.Entries[source.Chart]), withoutURL)
		index = &repo.IndexFile{Entries: map[string]repo.ChartVersions{source.Chart: usable}}
	}
	version, err := index.Get(source.Chart, source.Revision)
	if err != nil {
		return resolved{}, notFound("the repository's index has no such chart or version")
	}
	if len(version.URLs) == 0 {
		return resolved{}, notFound("the repository's index has no URL for version %s", version.Version)
	}
	if address := version.URLs[0]; strings.HasPrefix(address, ociScheme) {
		registry, tagged := path.Split(address)
		name, tag, _ := strings.Cut(tagged, ":")
		pulled := Source{RepoURL: strings.TrimSuffix(registry, "/"), Chart: name, Revision: cmp.Or(tag, version.Version)}
		return s.fromRegistry(ctx, reference{Source: pulled, byHelm: true, trust: source.trust})
	}
	answer := func(digest string) resolved {
		return resolved{Tree: packageTree(digest), Origin: fmt.Sprintf("%s-%s of %s, sha256:%.12s", source.Chart, version.Version, redacted(plain), digest)}
	}
	// Helm does not check the index's digest, so it may be wrong. It saves the download only if the last one matched it.
	listed := answer(strings.ToLower(strings.TrimPrefix(version.Digest, "sha256:")))
	if last, _, _ := s.cache.loadRef(s.key(source)); last == listed && s.cache.hasIntact(last.Tree) {
		return last, nil
	}
	address, err := repo.ResolveReferenceURL(entry.URL, version.URLs[0])
	if err != nil {
		return resolved{}, fmt.Errorf("%w: the index has an invalid URL for version %s", ErrUnreachable, version.Version)
	}
	data, err := s.get(ctx, source.trust, entry, address, "application/gzip,application/octet-stream", maxDownload)
	if err == nil {
		err = source.checkFolder(data)
	}
	if err != nil {
		return resolved{}, err
	}
	digest := digestOf(data)
	return answer(digest), s.cache.unpack(data, packageTree(digest), true)
}

// readIndex returns a part of a repository's index that decides the version of a source.
func (s *Store) readIndex(ctx context.Context, source reference, entry *repo.Entry) (*repo.IndexFile, error) {
	address, err := repo.ResolveReferenceURL(entry.URL, "index.yaml")
	if err != nil {
		return nil, fmt.Errorf("%w: invalid repository URL", ErrUnreachable)
	}
	download := func() ([]byte, error) { return s.get(ctx, source.trust, entry, address, "", maxIndex) }
	parse := func(data []byte) (index *repo.IndexFile, err error) {
		err = s.cache.withFile(data, func(file string) error { // Helm reads an index only from a file
			if index, err = repo.LoadIndexFile(file); err != nil {
				return fmt.Errorf("%w: %s is not a Helm repository index", ErrUnreachable, redacted(address))
			}
			return nil
		})
		return index, err
	}
	// The entry has a name only if the URL gets the credentials of helm repo add.
	index, err := fetch.LoadIndex(ctx, address+" "+entry.Name, download, parse)
	if err != nil {
		return nil, err
	}
	return index.With(source.Chart, source.Revision)
}
