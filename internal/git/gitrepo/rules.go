package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitmatch"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo/internal/gitconfig"
)

const (
	attributesFile = ".gitattributes"
	ignoreFile     = ".gitignore"
)

// ignored returns the paths that git ignores, each mapped to the matching rule and the rule's location.
func (r *Repo) ignored(ctx context.Context, paths []string) (map[string]string, error) {
	found := map[string]string{}
	if !r.git.Found() {
		rules := r.newRuleReader(ignoreFile, nil)
		general := append(rules.user("core.excludesfile", "ignore"), rules.file(r.commonDir+"/info/exclude")...)
		for _, path := range paths {
			if rule, ok := gitmatch.Ignored(slices.Concat(general, rules.folder(parent(path))), path); ok {
				found[path] = fmt.Sprintf("%s (%s)", rule.Origin, rule.Pattern)
			}
		}
		return found, rules.err
	}
	var literal []string
	for _, path := range paths {
		literal = append(literal, "./"+path) // a leading colon would be pathspec magic
	}
	out, err := r.git.Records(ctx, literal, "check-ignore", "--no-index", "-v", "-z", "--stdin")
	if err != nil && gitcmd.ExitCode(err) != 1 {
		return nil, err
	}
	for ; len(out) >= 4; out = out[4:] { // file, line, pattern, path
		if !strings.HasPrefix(out[2], "!") {
			found[strings.TrimPrefix(out[3], "./")] = fmt.Sprintf("%s:%s (%s)", out[0], out[1], out[2])
		}
	}
	return found, nil
}

// conversion describes how git converts a file between the work tree and a commit.
type conversion struct {
	why      string // the attribute or setting that causes the conversion; "" if there is no conversion
	onlyCRLF bool   // only content with CRLF is changed
	filtered bool   // the conversion changes more than line endings
	driver   string // the filter's name
	encoding string // working-tree-encoding, which git converts to UTF-8
}

var asciiSuperset = regexp.MustCompile(`(?i)^(latin.*|iso.?8859.*|(cp|windows-)125\d)$`)

// garbles reports whether git would corrupt the UTF-8 data by decoding it as c.encoding.
func (c conversion) garbles(data []byte) bool {
	if c.encoding == "" {
		return false
	}
	return !asciiSuperset.MatchString(c.encoding) || slices.ContainsFunc(data, func(b byte) bool { return b >= utf8.RuneSelf })
}

func (r *Repo) conversions(ctx context.Context, paths []string, staged listing) (map[string]conversion, error) {
	attributes := map[string]map[string]gitmatch.Attribute{}
	out, err := r.git.Records(ctx, paths, "check-attr", "--all", "-z", "--stdin")
	for ; len(out) >= 3; out = out[3:] { // path, name, value
		if attributes[out[0]] == nil {
			attributes[out[0]] = map[string]gitmatch.Attribute{}
		}
		attributes[out[0]][out[1]] = gitmatch.Attribute{Value: out[2]}
	}
	if !r.git.Found() {
		rules := r.newRuleReader(attributesFile, staged)
		general, info := rules.user("core.attributesfile", "attributes"), rules.file(r.commonDir+"/info/attributes")
		if !gitconfig.IsTrue(r.env.Or("GIT_ATTR_NOSYSTEM", "")) {
			general = append(rules.file("/etc/gitattributes"), general...)
		}
		for _, path := range paths {
			attributes[path] = gitmatch.Attributes(slices.Concat(general, rules.folder(parent(path)), info), path)
		}
		err = rules.err
	}
	if err != nil {
		return nil, fmt.Errorf("read attributes: %w", err)
	}
	found := make(map[string]conversion, len(paths))
	autoCRLF, eol := r.config.Get("core.autocrlf"), r.config.Get("core.eol")
	for _, path := range paths {
		found[path] = conversionOf(attributes[path], autoCRLF, eol)
	}
	return found, nil
}

// conversionOf derives a file's conversion as in gitattributes(5), "Checking-out and checking-in".
func conversionOf(a map[string]gitmatch.Attribute, autoCRLF, eol gitconfig.Entry) conversion {
	is := func(name string, values ...string) bool {
		return slices.Contains(values, strings.ToLower(a[name].Value))
	}
	attribute := func(name string) string {
		return strings.TrimSuffix(fmt.Sprintf("attribute %s=%s (%s)", name, a[name].Value, a[name].Origin), " ()")
	}
	setting := func(e gitconfig.Entry) string { return fmt.Sprintf("%s=%s (%s)", e.Key, e.Value, e.Origin) }
	text := "text"
	if !is(text, "set", "unset", "auto", "input") {
		text = "crlf" // the old name of the text attribute
	}
	switch {
	case !is("filter", "", "set", "unset"):
		return conversion{why: attribute("filter"), filtered: true, driver: a["filter"].Value}
	case !is("working-tree-encoding", "", "unset", "utf-8", "utf8"):
		return conversion{why: attribute("working-tree-encoding"), filtered: true, encoding: a["working-tree-encoding"].Value}
	case is("ident", "set"):
		return conversion{why: attribute("ident"), filtered: true}
	case is(text, "unset"):
		return conversion{}
	case is("eol", "lf", "crlf"):
		return conversion{why: attribute("eol"), onlyCRLF: is("eol", "lf")}
	case is(text, "input"):
		return conversion{why: attribute(text), onlyCRLF: true}
	case gitconfig.IsTrue(autoCRLF.Value):
		return conversion{why: setting(autoCRLF), onlyCRLF: strings.EqualFold(autoCRLF.Value, "input")}
	case !is(text, "set", "auto"):
		return conversion{}
	case strings.EqualFold(eol.Value, "crlf"):
		return conversion{why: setting(eol)}
	}
	return conversion{why: attribute(text), onlyCRLF: strings.EqualFold(eol.Value, "lf") || runtime.GOOS != "windows"}
}

// ruleReader reads ignore or attributes files when there is no git binary. It keeps its first error.
type ruleReader struct {
	gitmatch.Syntax
	repo    *Repo
	name    string
	staged  listing // the index, used if a rule file is missing from the work tree
	folders map[string][]gitmatch.Rule
	err     error
}

func (r *Repo) newRuleReader(name string, staged listing) *ruleReader {
	syntax := gitmatch.Syntax{Attributes: name == attributesFile, IgnoreCase: r.config.Bool("core.ignorecase")}
	return &ruleReader{Syntax: syntax, repo: r, name: name, staged: staged, folders: map[string][]gitmatch.Rule{}}
}

func (rr *ruleReader) file(path string) []gitmatch.Rule {
	data, err := os.ReadFile(path)
	rr.err = cmp.Or(rr.err, ignoreMissing(err))
	return rr.Parse(path, "", data)
}

func (rr *ruleReader) user(key, name string) []gitmatch.Rule {
	return rr.file(rr.repo.pathSetting(key, rr.repo.env.UserFile(name)))
}

// folder returns the rules that apply in dir. The rules of parent folders come first.
func (rr *ruleReader) folder(dir string) []gitmatch.Rule {
	rules, ok := rr.folders[dir]
	if ok {
		return rules
	}
	prefix := ""
	if dir != "." {
		rules, prefix = rr.folder(parent(dir)), dir+"/"
	}
	name := prefix + rr.name
	data, err := os.ReadFile(filepath.Join(rr.repo.root, name))
	if id := rr.staged[name].id; id != "" && errors.Is(err, fs.ErrNotExist) {
		data, err = rr.repo.objects.blob(id)
		name += " (staged)"
	}
	rr.err = cmp.Or(rr.err, ignoreMissing(err))
	rr.folders[dir] = append(slices.Clip(rules), rr.Parse(name, prefix, data)...)
	return rr.folders[dir]
}

// pathSetting resolves the path in a git setting, using fallback if the setting is absent.
func (r *Repo) pathSetting(key, fallback string) string {
	if e := r.config.Get(key); e.Key != "" {
		fallback = e.Value
	}
	return r.env.Path(r.root, fallback)
}
