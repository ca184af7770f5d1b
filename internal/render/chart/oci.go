package chart

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync/atomic"

	"github.com/Masterminds/semver/v3"
	oci "github.com/opencontainers/image-spec/specs-go/v1"
	helmregistry "helm.sh/helm/v4/pkg/registry"
	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"

	"github.com/kubectl-apl/kubectl-apl/internal/render/registry"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const maxTags = 100_000

// fromRegistry resolves and pulls a chart or an artifact from an OCI registry. As in Argo CD, the oras library resolves
// the revision, because Helm's client skips tags such as v1.2.3. Helm's client does the pull.
func (s *Store) fromRegistry(ctx context.Context, source reference) (resolved, error) {
	const login = "helm registry login"
	plain, user := withoutUser(ociScheme + strings.TrimPrefix(source.RepoURL, ociScheme))
	name := strings.TrimPrefix(plain, ociScheme)
	if source.kind() == kindOCI {
		name += "/" + source.Chart
	}
	repository, err := remote.NewRepository(name)
	if err != nil {
		return resolved{}, finding.WithNext(fmt.Errorf("%w: invalid registry address", ErrUnreachable),
			"write HOST/PATH in lower case, without a final slash")
	}
	client := &auth.Client{Client: &http.Client{Transport: bounded(ctx, source.trust, s.http, maxDownload)}, Cache: auth.NewCache()}
	if client.Credential, err = s.helm.registryLogin(source.trust, repository.Reference.Registry, user); err != nil {
		return resolved{}, err
	}
	repository.Client = client
	options := []helmregistry.ClientOption{helmregistry.ClientOptAuthorizer(*client), helmregistry.ClientOptCredentialsFile(os.DevNull)}
	if registry.IsLocal(repository.Reference.Registry) {
		repository.PlainHTTP, options = true, append(options, helmregistry.ClientOptPlainHTTP())
	}
	manifest, err := findTag(ctx, repository, source)
	if err != nil {
		return resolved{}, downloadError(err, login)
	}
	digest := manifest.Digest.String()
	answer := resolved{
		Tree: "files-" + digestOf([]byte(digest)), Origin: fmt.Sprintf("%s, %.19s", name, digest),
		Fixed: source.Revision == digest,
	}
	if s.cache.hasIntact(answer.Tree) {
		return answer, nil
	}
	data, isChart, err := pull(name+"@"+digest, options)
	if err == nil {
		err = source.checkFolder(data)
	}
	if err != nil {
		return resolved{}, downloadError(err, login)
	}
	return answer, s.cache.unpack(data, answer.Tree, isChart)
}

// pull returns the single content layer, and reports whether it is a Helm chart package.
func pull(address string, options []helmregistry.ClientOption) (data []byte, isChart bool, err error) {
	client, err := helmregistry.NewClient(options...)
	if err != nil {
		return nil, false, err
	}
	var size atomic.Int64
	limit := func(_ context.Context, d oci.Descriptor) error {
		switch {
		case !strings.HasSuffix(d.MediaType, "tar") && !strings.HasSuffix(d.MediaType, "tar+gzip"):
			return oras.SkipNode
		case d.Size < 0 || d.Size > maxDownload || size.Add(d.Size) > maxDownload:
			return &http.MaxBytesError{Limit: maxDownload}
		}
		return nil
	}
	pulled, err := client.Generic().PullGeneric(address, helmregistry.GenericPullOptions{PreCopy: limit})
	if err != nil {
		return nil, false, err
	}
	if n := len(pulled.Descriptors); n != 1 {
		return nil, false, fmt.Errorf("%w: the manifest has %d content layers, expected 1", ErrUnfit, n)
	}
	layer := pulled.Descriptors[0]
	isChart = layer.MediaType == helmregistry.ChartLayerMediaType || layer.MediaType == helmregistry.LegacyChartLayerMediaType
	data, err = client.Generic().GetDescriptorData(pulled.MemoryStore, layer)
	return data, isChart, err
}

// findTag resolves a revision like Argo CD's ResolveRevision. A chart's revision is a version or a range. An artifact's
// revision is tried as a tag or digest first, then as a range. Tags use "_" in place of "+".
func findTag(ctx context.Context, repository *remote.Repository, source reference) (oci.Descriptor, error) {
	resolve := func(revision string) (oci.Descriptor, error) {
		return repository.Resolve(ctx, strings.ReplaceAll(revision, "+", "_"))
	}
	_, notVersion := semver.NewVersion(source.Revision)
	_, notRange := semver.NewConstraint(source.Revision)
	if source.kind() == kindArtifact || notVersion == nil {
		found, err := resolve(source.Revision)
		if err == nil || notVersion == nil || notRange != nil || !isNotFound(err) {
			return found, err
		}
	}
	var tags []string
	err := repository.Tags(ctx, "", func(page []string) error {
		for _, tag := range page {
			version := strings.ReplaceAll(tag, "_", "+")
			if _, err := semver.StrictNewVersion(version); err == nil || !source.byHelm { // Helm skips tags such as v1.2.3
				tags = append(tags, version)
			}
		}
		if len(tags) > maxTags {
			return fmt.Errorf("%w: more than %d tags", ErrUnfit, maxTags)
		}
		return nil
	})
	if err != nil {
		return oci.Descriptor{}, err
	}
	best, err := highest(source.Revision, tags)
	if err != nil {
		return oci.Descriptor{}, err
	}
	return resolve(best)
}

// highest returns the highest version in a range, like Argo CD's MaxVersion.
func highest(wanted string, tags []string) (string, error) {
	constraint, err := semver.NewConstraint(wanted)
	if err != nil {
		return "", fmt.Errorf("%w: invalid version or range %q", ErrNotFound, wanted)
	}
	var best *semver.Version
	for _, tag := range tags {
		v, err := semver.NewVersion(tag)
		if err == nil && constraint.Check(v) && (best == nil || v.GreaterThan(best)) {
			best = v
		}
	}
	if best == nil {
		return "", fmt.Errorf("%w: none of %d tags is in range %q", ErrNotFound, len(tags), wanted)
	}
	return best.Original(), nil
}
