package appset

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

type gitGenerator struct {
	RepoURL             string            `json:"repoURL"`
	Revision            string            `json:"revision"`
	Directories         []pattern         `json:"directories"`
	Files               []pattern         `json:"files"`
	PathParamPrefix     string            `json:"pathParamPrefix"`
	Values              map[string]string `json:"values"`
	Template            object            `json:"template"`
	RequeueAfterSeconds int64             `json:"requeueAfterSeconds"`
}

type pattern struct {
	Path    string `json:"path"`
	Exclude bool   `json:"exclude"`
}

// repo is the listing of a git repository.
type repo struct {
	fs.FS
	files, dirs []string // dirs leaves out hidden folders, as Argo CD does by default
	submodules  []string
}

var submodulePath = regexp.MustCompile(`(?m)^\s*path\s*=\s*"?([^"\r\n]*[^"\s])`)

func (g *generation) open(url, revision string) (*repo, error) {
	key := [2]string{url, revision}
	if g.repos[key] != nil {
		return g.repos[key], nil
	}
	g.timer.Stop() // a fetch has its own timeout
	tree, err := g.files(g.ctx, url, revision)
	if err != nil {
		return nil, err
	}
	g.timer.Reset(maxTime)
	r := &repo{FS: tree}
	g.repos[key] = r
	modules, _ := fs.ReadFile(tree, ".gitmodules") // most repos have none
	for _, match := range submodulePath.FindAllSubmatch(modules, maxApplications) {
		r.submodules = append(r.submodules, string(match[1]))
	}
	return r, fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err = cmp.Or(err, g.spend(len(name))); err != nil {
			return err
		}
		if !entry.IsDir() {
			r.files = append(r.files, name)
			return nil
		}
		if !strings.Contains("/"+name, "/.") {
			r.dirs = append(r.dirs, name)
		}
		if name == ".git" || slices.Contains(r.submodules, name) {
			return fs.SkipDir
		}
		return nil
	})
}

func (g *generation) git(gen *gitGenerator) (list []object, err error) {
	r, err := g.open(gen.RepoURL, gen.Revision)
	if err != nil {
		return nil, err
	}
	names, patterns, match := r.files, gen.Files, matchFile
	if len(gen.Directories) > 0 {
		names, patterns, match = r.dirs, gen.Directories, matchDirectory
		if slices.ContainsFunc(patterns, r.inSubmodule) {
			return nil, fmt.Errorf("git.directories in submodules are %w", ErrUnsupported)
		}
	} else if len(patterns) == 0 {
		return nil, errors.New("a git generator needs directories or files")
	}
	for _, name := range names {
		matched := map[bool]bool{} // by Exclude
		for _, p := range patterns {
			if g.assumesUnknown {
				p.Path = UnknownPart.ReplaceAllString(p.Path, "*")
			}
			ok, err := match(p.Path, name)
			if err = cmp.Or(err, g.spend(0)); err != nil {
				return nil, err
			}
			matched[p.Exclude] = matched[p.Exclude] || ok
		}
		if !matched[false] || matched[true] {
			continue
		}
		found, err := g.gitParameters(gen, r, name)
		if err = cmp.Or(err, checkCount(len(list)+len(found))); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		list = append(list, found...)
	}
	return list, nil
}

func matchDirectory(pattern, name string) (bool, error) {
	ok, _ := path.Match(pattern, name) // the controller ignores a malformed pattern
	return ok, nil
}

// matchFile matches as "git ls-files" does, which Argo CD runs by default: a folder selects all files below it, and a
// wildcard also matches a slash.
func matchFile(pattern, name string) (bool, error) {
	clean := path.Clean(pattern)
	if clean == "." || strings.HasPrefix(name, clean+"/") {
		return true, nil
	}
	noSlash := func(text string) string { return strings.ReplaceAll(text, "/", "\x00") }
	ok, err := path.Match(noSlash(strings.ReplaceAll(clean, "[!", "[^")), noSlash(name))
	if err != nil || !fs.ValidPath(clean) || strings.ContainsAny(clean, `:\`) {
		return false, fmt.Errorf(`git.files: a malformed path, one outside the repo, or one with : or \ is %w`, ErrUnsupported)
	}
	return ok && !strings.HasSuffix(pattern, "/"), nil
}

// inSubmodule reports whether a pattern can match a folder inside a submodule, which only Argo CD checks out.
func (r *repo) inSubmodule(p pattern) bool {
	segments := strings.Split(p.Path, "/")
	return !p.Exclude && slices.ContainsFunc(r.submodules, func(module string) bool {
		depth := strings.Count(module, "/") + 1
		ok, _ := matchDirectory(strings.Join(segments[:min(depth, len(segments))], "/"), module)
		return ok && len(segments) > depth
	})
}

// gitParameters returns the parameters of one folder, or of each object in one file.
func (g *generation) gitParameters(gen *gitGenerator, r *repo, name string) ([]object, error) {
	list, dir, where := []object{{}}, name, object{}
	if len(gen.Directories) == 0 {
		text, err := fs.ReadFile(r.FS, name)
		if err != nil {
			return nil, err
		}
		if list[0], err = decode[object](string(text)); err != nil {
			if list, err = decode[[]object](string(text)); err != nil {
				return nil, err
			}
		}
		dir, where = path.Dir(name), object{"filename": path.Base(name), "filenameNormalized": normalize(path.Base(name))}
	}
	where["basename"], where["basenameNormalized"] = path.Base(dir), normalize(path.Base(dir))
	for i, content := range list {
		params := g.withPath(content, gen.PathParamPrefix, dir, maps.Clone(where))
		if err := g.addValues(params, gen.Values); err != nil {
			return nil, fmt.Errorf("git.%w", err)
		}
		if err := g.spend(size(params)); err != nil {
			return nil, err
		}
		list[i] = params
	}
	return list, nil
}

// withPath returns the content of a file with the path parameters: nested with goTemplate, and flat without.
func (g *generation) withPath(content object, prefix, dir string, where object) object {
	params, segments := object{}, strings.Split(dir, "/")
	if g.goTemplate {
		maps.Copy(params, content)
		where["path"], where["segments"] = dir, segments
		if prefix != "" {
			where = object{"path": where}
		}
		params[cmp.Or(prefix, "path")] = where
		return params
	}
	key := strings.TrimPrefix(prefix+".path", ".")
	flatten(flatten(params, "", content), key+".", where)[key] = dir
	for i, segment := range segments {
		params[fmt.Sprintf("%s[%d]", key, i)] = segment
	}
	return params
}
