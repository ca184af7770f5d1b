package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

const maxDownload = 32 << 20

// BuildOptions returns the options with which Argo CD runs Kustomize: those of the user, or else those that the files
// of the side set. A repo can hold several installations, so an option counts if one of them has it.
func (r *Reader) BuildOptions() kustomize.Flags {
	side := cmp.Or(r.side.original, r.side) // A trial edit is not worth reading all files again.
	return side.buildOptions.Get(struct{}{}, func() kustomize.Flags {
		flags := side.repo.options.Kustomize
		if flags.From != "" {
			return flags
		}
		for _, name := range side.Tree.paths {
			if ext := path.Ext(name); ext == ".yaml" || ext == ".yml" {
				flags.Find(name, side.Tree.Peek(name))
			}
		}
		return flags
	})
}

// Configure sets the recorded options of Kustomize, which may be nil, unless the user has given some. Call it before any source
// is loaded.
func (r *Repo) Configure(buildOptions *string) error {
	if buildOptions == nil || r.options.Kustomize.From != "" {
		return nil
	}
	return r.options.Kustomize.Add("the recording", *buildOptions)
}

// Download returns a file that a kustomization names by its URL. Both sides get the same text. Like Kustomize, it sends
// no credentials but those in the URL.
func (r *Reader) Download(ctx context.Context, address string) ([]byte, error) {
	repo := r.side.repo
	if !repo.fetches(r.mode) || !repo.mayContact(address) {
		return nil, needsFetch("remote files", fmt.Errorf("%s is %w", urlmask.URL(address), ErrUnavailable), "pass --fetch")
	}
	return repo.downloads.Try(address, func() ([]byte, error) {
		get := func(ctx context.Context) ([]byte, error) { return download(ctx, address) }
		text, err := fetch.From(ctx, audience(address), urlmask.URL(address), get)
		if failed, ok := errors.AsType[*url.Error](err); ok { // It quotes the URL, which can have a token.
			err = failed.Err
		}
		switch {
		case errors.Is(err, errNoFile):
			return nil, fmt.Errorf("%s: %w", urlmask.URL(address), err)
		case err != nil:
			return nil, fmt.Errorf("%s is %w: %w", urlmask.URL(address), ErrUnavailable, err)
		}
		return text, nil
	})
}

var errNoFile = errors.New("the server has no such file")

func download(ctx context.Context, address string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, errors.New("it is not a valid URL")
	}
	response, err := fetch.Do(ctx, &http.Client{CheckRedirect: fetch.CheckRedirect}, request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusNotFound {
		return nil, errNoFile
	}
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the server returned %d %s", response.StatusCode, http.StatusText(response.StatusCode))
	}
	text, err := io.ReadAll(io.LimitReader(response.Body, maxDownload+1))
	if len(text) > maxDownload {
		return nil, fmt.Errorf("it is larger than %d MiB", maxDownload>>20)
	}
	return text, err
}
