// Package jsonnet finds the files of a Jsonnet program in a repo, as the importer of Argo CD's repo server does. It
// evaluates nothing: package vm does, so that only the programs that need go-jsonnet link it.
package jsonnet

import (
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"maps"
	"path"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// Options is directory.jsonnet of a source.
type Options struct {
	ExtVars []Variable `json:"extVars,omitempty"`
	TLAs    []Variable `json:"tlas,omitempty"`
	Libs    []string   `json:"libs,omitempty"`
}

// Variable is an external variable or a top-level argument.
type Variable struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	Code  bool   `json:"code,omitempty"`
}

// ErrOutside is wrapped by the error of an import that Argo CD would look for on the disk of its repo server.
var ErrOutside = errors.New("leads out of the repo")

// Program is the Jsonnet files of a source, with all that they can import.
type Program struct {
	Options
	// Main holds the files that are evaluated, each by itself.
	Main []string

	search  []string          // the folders that are tried after that of the importing file
	texts   map[string][]byte // by file name
	imports map[site]target
	// refused has an entry for each file that was scanned as code. It is nil if the file is fit for the parser.
	refused map[string]error
}

// site is an import in a file. The file is empty for the code of a variable.
type site struct{ file, path string }

type target struct {
	file string
	err  error
}

// Load reads the main files of the source in dir, and every file that they name in an import. Jsonnet is lazy, so an
// import that fails is no error until it is evaluated.
func Load(files fs.FS, dir string, main []string, options Options) (*Program, error) {
	p := &Program{
		Options: options, Main: main, search: []string{dir},
		texts: map[string][]byte{}, imports: map[site]target{}, refused: map[string]error{},
	}
	for _, lib := range options.Libs {
		folder, err := library(files, lib)
		if err != nil {
			return nil, err
		}
		p.search = slices.Insert(p.search, 0, folder) // The last one wins, also over the folder of the source.
	}
	queue := slices.Clone(main)
	for _, v := range slices.Concat(options.ExtVars, options.TLAs) {
		if !v.Code {
			continue
		}
		imported, err := p.follow(files, "", []byte(v.Value))
		if err != nil {
			return nil, fmt.Errorf("the code of the Jsonnet variable %s: %w", phrase.Printable(v.Name), err)
		}
		queue = append(queue, imported...)
	}
	for ; len(queue) > 0; queue = queue[1:] {
		name := queue[0]
		if _, scanned := p.refused[name]; scanned {
			continue
		}
		if err := p.read(files, name); err != nil {
			return nil, err
		}
		imported, err := p.follow(files, name, p.texts[name])
		p.refused[name] = err
		queue = append(queue, imported...)
	}
	return p, nil
}

// library returns the folder of an entry of libs. That is relative to the root of the repo, even with a leading slash.
// If it is a symbolic link, Argo CD takes its target, which matters to an import that starts with "..".
func library(files fs.FS, lib string) (string, error) {
	const maxLinks = 10
	folder := path.Join(".", lib)
	for range maxLinks + 1 {
		if !fs.ValidPath(folder) {
			break
		}
		link, err := fs.ReadLink(files, folder)
		if err != nil {
			return folder, nil //nolint:nilerr // The folder is not a link, or is missing. Argo CD accepts both.
		}
		if path.IsAbs(link) {
			break
		}
		folder = path.Join(path.Dir(folder), link)
	}
	return "", fmt.Errorf("the Jsonnet library %s is not a folder inside the repo", phrase.Printable(lib))
}

// follow resolves the imports of a text, and returns the files that it imports as code.
func (p *Program) follow(files fs.FS, name string, text []byte) (code []string, err error) {
	imports, err := scan(string(text))
	for _, i := range imports {
		at := site{name, i.path}
		found, known := p.imports[at]
		if !known {
			found.file, found.err = p.find(files, at)
			p.imports[at] = found
		}
		if found.err == nil && i.isCode {
			code = append(code, found.file)
		}
	}
	return code, err
}

// find reads the first file that an import can mean.
func (p *Program) find(files fs.FS, at site) (string, error) {
	outside := fmt.Errorf("the import of %s %w", phrase.Printable(at.path), ErrOutside)
	if path.IsAbs(at.path) {
		return "", outside
	}
	folders := p.search
	if at.file != "" {
		folders = append([]string{path.Dir(at.file)}, folders...)
	}
	missing := fmt.Errorf("the import of %s finds no file, neither beside this one nor in the source's folder or libs", phrase.Printable(at.path))
	for _, folder := range folders {
		name := path.Join(folder, at.path)
		if !fs.ValidPath(name) {
			missing = outside
			continue
		}
		if err := p.read(files, name); !errors.Is(err, fs.ErrNotExist) {
			return name, err
		}
	}
	return "", missing
}

func (p *Program) read(files fs.FS, name string) error {
	if _, known := p.texts[name]; known {
		return nil
	}
	text, err := fs.ReadFile(files, name)
	if err != nil {
		return err
	}
	p.texts[name] = text
	return nil
}

// Resolve returns the file that an import means. The importing file is empty for the code of a variable.
func (p *Program) Resolve(from, imported string) (string, error) {
	found, known := p.imports[site{from, imported}]
	if !known {
		return "", fmt.Errorf("the path of an import has an escape sequence: %w", errors.ErrUnsupported)
	}
	return found.file, found.err
}

// Text returns the content of a file, and reports whether the program has it.
func (p *Program) Text(name string) ([]byte, bool) {
	text, ok := p.texts[name]
	return text, ok
}

// Code is like Text, but returns an error if the file is too large or too deep for the parser.
func (p *Program) Code(name string) ([]byte, error) {
	if err := p.refused[name]; err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return p.texts[name], nil
}

// Texts yields the content of all files, in no order.
func (p *Program) Texts() iter.Seq[[]byte] { return maps.Values(p.texts) }

var externalVariable = regexp.MustCompile(`std\.extVar\(\s*["']([\w.-]+)["']\s*\)`)

// ExternalVariables returns the sorted names that the files pass to std.extVar. It misses a name that is computed.
func (p *Program) ExternalVariables() (names []string) {
	for text := range p.Texts() {
		for _, call := range externalVariable.FindAllSubmatch(text, -1) {
			names = append(names, string(call[1]))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
