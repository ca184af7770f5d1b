// Package jsonnet finds the files of a Jsonnet program in a repo, as the importer of Argo CD's repo server does. It
// evaluates nothing: package runner does, so that only the programs that need go-jsonnet link it.
package jsonnet

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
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

	// Texts holds the content of all files by name, and Imports the file that each import means.
	Texts   map[string][]byte
	Imports map[Site]string

	search     []string // the folders that are tried after that of the importing file
	unresolved map[Site]error
}

// Site is an import in a file. The file is empty for the code of a variable.
type Site struct{ File, Path string }

// Load reads the main files of the source in dir, and every file that they name in an import. Jsonnet is lazy, so an
// import that fails is no error until it is evaluated.
func Load(files fs.FS, dir string, main []string, options Options) (*Program, error) {
	p := &Program{
		Options: options, Main: main, search: []string{dir},
		Texts: map[string][]byte{}, Imports: map[Site]string{}, unresolved: map[Site]error{},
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
		if v.Code {
			queue = append(queue, p.follow(files, "", []byte(v.Value))...)
		}
	}
	scanned := map[string]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		name := queue[0]
		if scanned[name] {
			continue
		}
		scanned[name] = true
		if err := p.read(files, name); err != nil {
			return nil, err
		}
		queue = append(queue, p.follow(files, name, p.Texts[name])...)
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
func (p *Program) follow(files fs.FS, name string, text []byte) (code []string) {
	for _, i := range scan(string(text)) {
		at := Site{name, i.path}
		if p.Imports[at] == "" && p.unresolved[at] == nil {
			p.resolve(files, at)
		}
		if file := p.Imports[at]; file != "" && i.isCode {
			code = append(code, file)
		}
	}
	return code
}

func (p *Program) resolve(files fs.FS, at Site) {
	file, err := p.find(files, at)
	if err != nil {
		p.unresolved[at] = err
		return
	}
	p.Imports[at] = file
}

// find reads the first file that an import can mean.
func (p *Program) find(files fs.FS, at Site) (string, error) {
	outside := fmt.Errorf("the import of %s %w", phrase.Printable(at.Path), ErrOutside)
	if path.IsAbs(at.Path) {
		return "", outside
	}
	folders := p.search
	if at.File != "" {
		folders = append([]string{path.Dir(at.File)}, folders...)
	}
	missing := fmt.Errorf("the import of %s matches no file next to this one, or in the source's folder or libs", phrase.Printable(at.Path))
	for _, folder := range folders {
		name := path.Join(folder, at.Path)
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
	if _, known := p.Texts[name]; known {
		return nil
	}
	text, err := fs.ReadFile(files, name)
	if err != nil {
		return err
	}
	p.Texts[name] = text
	return nil
}

// Unresolved returns why an import is not among the Imports.
func (p *Program) Unresolved(at Site) error {
	if err := p.unresolved[at]; err != nil {
		return err
	}
	return fmt.Errorf("the path of an import has an escape sequence: %w", errors.ErrUnsupported)
}

var externalVariable = regexp.MustCompile(`std\.extVar\(\s*["']([\w.-]+)["']\s*\)`)

// ExternalVariables returns the sorted names that the files pass to std.extVar. It misses a name that is computed.
func (p *Program) ExternalVariables() (names []string) {
	for _, text := range p.Texts {
		for _, call := range externalVariable.FindAllSubmatch(text, -1) {
			names = append(names, string(call[1]))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
