package settingschange

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// apl-core prints settings into its helmfiles without quotes, and helmfile can run hooks, read files and resolve
// references such as ref+file://. Its switch against that also turns off readFile, which apl-core needs. So helmfile
// gets no new setting that could be more than a value.
var (
	// plainFile matches the name of a settings file. A dot in it would move its content to another key.
	plainFile = regexp.MustCompile(`^(secrets\.)?[\w-]+\.yaml(\.dec)?$`)
	// teamFile matches the name of a file in a team's folder, which is no key.
	teamFile = regexp.MustCompile(`^[\w.-]+$`)
	// pemBlocks matches certificates and keys, whose lines can form neither a YAML key nor an item of a list.
	pemBlocks = regexp.MustCompile(`^(-----BEGIN [A-Z0-9 ]+-----\n([A-Za-z0-9+/=]+\n)+-----END [A-Z0-9 ]+-----\n*)+$`)
	// loosePlus matches a plus sign that a template could join with other text to a reference. That of a mail address
	// is followed by an @, which no scheme has.
	loosePlus = regexp.MustCompile(`\+[^@]*(:|$)`)
)

// screen returns a refusal if the change has a name or a setting that helmfile could take for an instruction.
func screen(base, work *side) error {
	for _, team := range work.teams {
		if !slices.Contains(base.teams, team) && len(validation.IsDNS1123Label(team)) > 0 {
			return notRun(fmt.Sprintf("%q", teamsDir+"/"+team), "a team's name must be a DNS label")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(work.files)) {
		if sameSettings(base, work, name) {
			continue
		}
		if base.files[name] == nil && !hasPlainName(work, name) {
			return notRun(fmt.Sprintf("%q", name), "the name must have only letters, digits and hyphens")
		}
		before, _ := base.document(name) // The caller has assembled both sides.
		after, _ := work.document(name)
		at, problem := screenValue(name, nil, before, after)
		if problem != "" {
			return notRun(fmt.Sprintf("%s:%d", name, work.lines(name)(at)), problem)
		}
	}
	return nil
}

func notRun(place, problem string) error {
	return refusal("for safety, helmfile was not run. At " + place + ", " + problem)
}

// hasPlainName reports whether the path of a new file gives only plain keys. A team's folder can also be a link.
func hasPlainName(work *side, name string) bool {
	if !isTeamFile(name) {
		return plainFile.MatchString(path.Base(name))
	}
	team := strings.Split(name, "/")[2]
	return slices.Contains(work.teams, team) && teamFile.MatchString(path.Base(name))
}

// screenValue returns the first problem at or below a key of a file, and its place. It skips what the base has too.
func screenValue(file string, at values.Path, before, after any) (values.Path, string) {
	if values.Equal(before, after) {
		return nil, ""
	}
	isRaw := edit{file: file, path: at}.isRaw()
	if _, isMap := after.(map[string]any); isRaw && len(at) == len(rawValuesPath()) && !isMap && after != nil {
		return at, "_rawValues must be a map" // Helmfile takes a string for the name of a file.
	}
	switch after := after.(type) {
	case nil, bool, int, int64, uint64, float64:
	case string:
		return at, screenText(after, isRaw)
	case []any:
		old, _ := before.([]any)
		for i, item := range after {
			if slices.ContainsFunc(old, func(o any) bool { return values.Equal(o, item) }) {
				continue
			}
			if place, problem := screenValue(file, at.Index(i), nil, item); problem != "" {
				return place, problem
			}
		}
	case map[string]any:
		old, _ := before.(map[string]any)
		for _, key := range slices.Sorted(maps.Keys(after)) {
			_, known := old[key]
			if problem := screenText(key, isRaw); problem != "" && !known {
				return at.Key(key), problem
			}
			if place, problem := screenValue(file, at.Key(key), old[key], after[key]); problem != "" {
				return place, problem
			}
		}
	default:
		return at, "a key is not a string"
	}
	return nil, ""
}

// screenText returns the problem of a key or a string, or "". Raw values pass only through toYaml, which quotes them.
func screenText(text string, isRaw bool) string {
	switch {
	case pemBlocks.MatchString(text):
		return ""
	case strings.Contains(text, "ref+"):
		return "the value has a secret reference (ref+), which helmfile would fetch"
	case isRaw:
		return ""
	case strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsGraphic(r) }):
		return "the text has a line break or a control character"
	case strings.Contains(text, "{{"):
		return "the text has a template ({{)"
	case strings.Contains(text, `\`), strings.Contains(text, "!!"), strings.Contains(text, "!<"):
		return "the text has a backslash or a YAML tag"
	case loosePlus.MatchString(text):
		return "the text has a plus sign outside a mail address"
	}
	return ""
}
