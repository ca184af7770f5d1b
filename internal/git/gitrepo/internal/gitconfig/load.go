package gitconfig

import (
	"cmp"
	"fmt"
	"os/user"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitmatch"
)

// Env looks up an environment variable, like os.LookupEnv.
type Env func(name string) (string, bool)

// Or returns the value of a variable, or the fallback if the variable is not set.
func (env Env) Or(name, fallback string) string {
	if value, ok := env(name); ok {
		return value
	}
	return fallback
}

// UserFile returns the XDG path of the user's config, ignore or attributes file.
func (env Env) UserFile(name string) string {
	return cmp.Or(env.Or("XDG_CONFIG_HOME", ""), "~/.config") + "/git/" + name
}

// Path resolves a path setting. It expands a leading "~" and joins a relative path to dir. An empty path returns "".
func (env Env) Path(dir, path string) string {
	if rest, ok := strings.CutPrefix(path, "~"); ok {
		var name string
		name, path, _ = strings.Cut(rest, "/")
		dir = cmp.Or(env.Or("HOME", ""), env.Or("USERPROFILE", ""))
		if account, err := user.Lookup(name); err == nil {
			dir = account.HomeDir
		}
	}
	if filepath.IsAbs(path) {
		return path
	} else if path == "" || dir == "" {
		return ""
	}
	return filepath.Join(dir, path)
}

// Load reads the system config, the user config, repoFiles and the environment, in that order. gitDir and branch are
// used to evaluate includeIf conditions.
func Load(env Env, gitDir, branch string, repoFiles ...string) (Config, error) {
	files := []string{env.UserFile("config"), "~/.gitconfig"}
	if global, ok := env("GIT_CONFIG_GLOBAL"); ok {
		files = []string{global}
	}
	if !IsTrue(env.Or("GIT_CONFIG_NOSYSTEM", "")) {
		files = slices.Insert(files, 0, env.Or("GIT_CONFIG_SYSTEM", "/etc/gitconfig"))
	}
	variables, err := env.settings()
	l := loader{env: env, gitDir: filepath.ToSlash(gitDir), branch: branch}
	for range 2 { // two passes, because includeIf.hasconfig also matches remote URLs from later files
		l.previous, l.all = l.all, nil
		for _, file := range append(files, repoFiles...) {
			err = cmp.Or(err, l.file(env.Path(".", file), 0))
		}
		err = cmp.Or(err, l.add(variables, "", 0))
	}
	return l.all, err
}

type loader struct {
	env            Env
	gitDir, branch string
	previous, all  Config
}

func (l *loader) file(path string, depth int) error {
	entries, err := ReadFile(path)
	return cmp.Or(err, l.add(entries, filepath.Dir(path), depth))
}

func (l *loader) add(entries Config, dir string, depth int) error {
	const maxDepth = 10 // git's limit for nested includes
	for _, e := range entries {
		l.all = append(l.all, e)
		if key, ok := strings.CutSuffix(e.Key, ".path"); !ok || !l.includes(key, dir) {
			continue
		}
		path := l.env.Path(dir, e.Value)
		if path == "" || depth == maxDepth {
			return fmt.Errorf("%w: %s: the include is circular or cannot be resolved", ErrSyntax, e.Origin)
		}
		if err := l.file(path, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// includes reports whether git follows an include or includeIf section (git-config(1), "Conditional includes").
func (l *loader) includes(section, dir string) bool {
	kind, pattern, _ := strings.Cut(section, ":")
	if strings.HasSuffix(pattern, "/") {
		pattern += "**"
	}
	switch kind {
	case "includeif.gitdir", "includeif.gitdir/i":
		if start, rest, _ := strings.Cut(pattern, "/"); start == "." || strings.HasPrefix(start, "~") {
			base, _ := filepath.EvalSymlinks(l.env.Path(dir, start+"/.")) // a missing folder matches nothing
			pattern = filepath.ToSlash(filepath.Join(base, rest))
		} else if !filepath.IsAbs(pattern) {
			pattern = "**/" + pattern
		}
		return gitmatch.Compile(pattern, strings.HasSuffix(kind, "/i")).MatchString(l.gitDir)
	case "includeif.onbranch":
		return l.branch != "" && gitmatch.Compile(pattern, false).MatchString(l.branch)
	case "includeif.hasconfig":
		for _, e := range l.previous.Each("remote", "url") {
			if gitmatch.Compile(strings.TrimPrefix(pattern, "remote.*.url:"), false).MatchString(e.Value) {
				return true
			}
		}
	}
	return kind == "include"
}

var (
	// parameter matches one git -c setting in GIT_CONFIG_PARAMETERS: 'key'='value', 'key'= or 'key=value'.
	parameter = regexp.MustCompile(`'([^'=]+)(?:('='|=)((?:[^']|'\\['!]')*))?'=?\s*`)
	// caseless matches the case-insensitive parts of a key: its section and its name.
	caseless = regexp.MustCompile(`^[^.]*|[^.]*$`)
)

// settings returns the entries from GIT_CONFIG_COUNT and GIT_CONFIG_PARAMETERS.
func (env Env) settings() (entries Config, err error) {
	add := func(key, value string) {
		entries = append(entries, Entry{caseless.ReplaceAllStringFunc(key, strings.ToLower), value, "the environment"})
	}
	count, err := strconv.ParseUint(cmp.Or(env.Or("GIT_CONFIG_COUNT", ""), "0"), 10, 16)
	parameters := strings.TrimSpace(env.Or("GIT_CONFIG_PARAMETERS", ""))
	if err != nil || parameter.ReplaceAllString(parameters, "") != "" {
		return nil, fmt.Errorf("%w: invalid GIT_CONFIG_COUNT or GIT_CONFIG_PARAMETERS", ErrSyntax)
	}
	for i := range count {
		key, ok := env(fmt.Sprint("GIT_CONFIG_KEY_", i))
		if !ok {
			return nil, fmt.Errorf("%w: GIT_CONFIG_KEY_%d is not set", ErrSyntax, i)
		}
		add(key, env.Or(fmt.Sprint("GIT_CONFIG_VALUE_", i), ""))
	}
	for _, m := range parameter.FindAllStringSubmatch(parameters, -1) {
		if m[2] == "" {
			m[3] = "true"
		}
		add(m[1], strings.NewReplacer(`'\''`, "'", `'\!'`, "!").Replace(m[3]))
	}
	return entries, nil
}
