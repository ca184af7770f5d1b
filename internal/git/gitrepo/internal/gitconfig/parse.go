package gitconfig

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ErrSyntax means that git would reject a setting. The wrapping error gives its location.
var ErrSyntax = errors.New("bad git config")

// The grammar of git-config(1), "Syntax".
const (
	header  = `\[([[:alnum:].-]+)(?:[ \t]+"((?:[^"\\\n]|\\.)*)")?\]`
	escape  = `\\[tbn\\"\n]`
	quoted  = `"(?:[^"\\\n]|` + escape + `)*"`
	comment = `(?:[#;].*)?\n`
	setting = `([[:alpha:]][[:alnum:]-]*)[ \t]*(?:\n|(=)[ \t]*((?:[^"\\\n#;]|` + escape + `|` + quoted + `)*?)[ \t]*` +
		comment + `)`
)

var (
	statement = regexp.MustCompile(`^(?:[ \t\r]+|` + comment + `|` + header + `|` + setting + `)`)
	escaped   = regexp.MustCompile(`\\(.)`)
)

// ReadFile returns the settings of one file without following includes. A missing file is not an error.
func ReadFile(path string) (Config, error) {
	data, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("read git config: %w", err)
	}
	return parse(path, data)
}

func parse(name string, data []byte) (entries Config, err error) {
	unquote := strings.NewReplacer(`\t`, "\t", `\b`, "\b", `\n`, "\n", `\\`, `\`, `\"`, `"`, "\\\n", "", `"`, "")
	text := strings.TrimPrefix(string(yamltext.LF(data)), "\ufeff") + "\n\n"
	for section, line := "", 1; text != ""; {
		origin := fmt.Sprintf("%s:%d", name, line)
		m := statement.FindStringSubmatch(text)
		switch {
		case m == nil:
			return nil, fmt.Errorf("%w: %s", ErrSyntax, origin)
		case m[2] != "":
			section = strings.ToLower(m[1]) + "." + escaped.ReplaceAllString(m[2], "$1")
		case m[1] != "":
			section = strings.ToLower(m[1])
		case m[4] != "":
			entries = append(entries, Entry{section + "." + strings.ToLower(m[3]), unquote.Replace(m[5]), origin})
		case m[3] != "":
			entries = append(entries, Entry{section + "." + strings.ToLower(m[3]), "true", origin})
		}
		text, line = text[len(m[0]):], line+strings.Count(m[0], "\n")
	}
	return entries, nil
}
