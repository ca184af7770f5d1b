package render

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// parameterFile is an entry of helm.fileParameters, with its file.
type parameterFile struct {
	File
	parameter string
}

// readParameterFiles reads helm.fileParameters. Of those with the same name, the last wins.
func (s *loading) readParameterFiles(ctx context.Context) (files []parameterFile) {
	paths := map[string]string{}
	for _, p := range s.options.Helm.FileParameters {
		paths[p.Name] = p.Path
	}
	for _, name := range slices.Sorted(maps.Keys(paths)) {
		file, err := s.readParameterFile(ctx, paths[name])
		s.fail(err)
		files = append(files, parameterFile{file, name})
	}
	return files
}

func (s *loading) readParameterFile(ctx context.Context, entry string) (File, error) {
	checkout, entry, err := s.checkoutOf(ctx, entry)
	if err != nil {
		return File{}, err
	}
	if address, err := url.Parse(entry); err == nil && address.Scheme != "" {
		return File{}, Unsupported("a path in helm.fileParameters is a URL")
	}
	if checkout.Files == nil {
		return File{}, s.Err
	}
	name := argocd.ValueFilePath(checkout.Dir, entry)
	if !fs.ValidPath(name) {
		return File{}, fmt.Errorf("the path %s of helm.fileParameters leads out of its repo", phrase.Printable(entry))
	}
	text, err := fs.ReadFile(checkout.Files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return File{}, fmt.Errorf("the file %s of helm.fileParameters does not exist", phrase.Printable(name))
	}
	if !utf8.Valid(text) {
		return File{}, Unsupported("the file %s of helm.fileParameters is not UTF-8", phrase.Printable(name))
	}
	return File{name, text}, err
}

// assignment returns the --set-string that has the effect of --set-file.
func (f parameterFile) assignment() values.Assignment {
	escaped := strings.NewReplacer(`\`, `\\`, `,`, `\,`, `{`, `\{`).Replace(string(f.Text))
	return values.Assignment{Name: f.parameter, Value: escaped, String: true}
}

// layer returns the value that the file sets, under the name of the file.
func (f parameterFile) layer() (Layer, error) {
	doc, err := (&values.Document{Name: f.Name}).Set([]values.Assignment{f.assignment()})
	return Layer{Document: doc}, err
}
