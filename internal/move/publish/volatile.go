package publish

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// volatileCall matches a template action whose result can change between renders. Comparing two renderings would miss
// some of these, such as a date, which stays the same until midnight.
var volatileCall = regexp.MustCompile(`\{\{(?:[^}]*[-\s(|])?(?:now|ago|rand[A-Z]\w+|uuidv4|shuffle|htpasswd|bcrypt|encryptAES|` +
	`gen(?:CA|PrivateKey|SelfSignedCert|SignedCert)\w*)\b`)

// volatileInputs returns a digest of a release's chart and values, or "" if no template matches volatileCall.
func (r Renderer) volatileInputs(folder string, user map[string]any) (string, error) {
	dir, err := r.Charts.Find(folder)
	if err != nil {
		return "", err
	}
	// The chart named raw executes only its "templates" value. Its "resources" value can contain templates meant for other
	// tools, such as ExternalSecrets.
	files, sources := os.DirFS(dir), fmt.Append(nil, user["templates"])
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || path.Ext(name) == ".md" {
			return err
		}
		text, err := fs.ReadFile(files, name)
		sources = append(sources, yamltext.LF(text)...)
		return err
	})
	if err != nil || !volatileCall.Match(sources) {
		return "", err
	}
	if bytes.Contains(sources, []byte(".Capabilities")) {
		sources = fmt.Append(sources, r.KubeVersion, r.APIVersions)
	}
	encoded, err := json.Marshal(user)
	return valuefile.Digest(sources, encoded), err
}

// keepRendered handles releases that render differently every time. It keeps an object's existing file if the inputs
// are unchanged and the file was not edited. The file's first line holds a digest of the inputs and the content.
func (p *planner) keepRendered(i *artifact.Item) {
	inputs := p.in.Sources[i.From].inputs
	if inputs == "" {
		return
	}
	stamped := func(body []byte) []byte {
		digest := valuefile.Digest([]byte(inputs), []byte(p.options.Protect), body)
		return fmt.Appendf(nil, "# Rendered again only when its inputs change: %s\n%s", digest, body)
	}
	i.Object.Text = stamped(i.Object.Text)
	for _, at := range inventory.PossibleFiles(i.Object.ID) {
		text, _, _ := p.in.Repo.ReadFile(at.Path()) // planner.compare reports read errors
		text = yamltext.LF(text)
		if _, body, _ := bytes.Cut(text, []byte("\n")); bytes.Equal(text, stamped(body)) {
			i.Object.Text = text
		}
	}
}
