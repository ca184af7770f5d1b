package finding

import "regexp"

// The webhook, apl-controller and collect leave advice in the cluster as plain text, and may be of another release.
// These patterns describe the commands that they write.
const (
	storedWord     = `(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s,;()'"])+`
	storedArgument = `(?:--(?:follow|keep|path|remove|set|unset) ` + storedWord + `|(?:-|[A-Z]{2}|[\w.-]+/)` + storedWord + `)`
	storedPlugin   = `apl (?:controller |schema |settings )?[a-z]+(?: ` + storedArgument + `)*`
	storedKubectl  = `(?:annotate|delete|describe|get|logs|patch|scale|wait)(?: ` + storedWord + `)+`
	storedGit      = `git (?:merge \w+|push|rm ` + storedWord + `)`
)

var (
	storedCommand = regexp.MustCompile(`\b(?:kubectl (?:` + storedPlugin + `|` + storedKubectl + `)|` + storedGit + `)`)
	// storedForOthers matches the text before a command that another person is to run.
	storedForOthers = regexp.MustCompile(`\b(?:ask an? |have it redone )[^;]*$`)
)

// StoredAdvice returns the advice that another program has left in the cluster as a text.
func StoredAdvice(text string) (advice Advice) {
	end := 0
	for _, found := range storedCommand.FindAllStringIndex(text, -1) {
		command := Command(text[found[0]:found[1]])
		if storedForOthers.MatchString(text[:found[0]]) {
			command = command.ForOthers()
		}
		advice += Prose(text[end:found[0]]) + command
		end = found[1]
	}
	return advice + Prose(text[end:])
}

// UnmarshalText reads advice as StoredAdvice does.
func (a *Advice) UnmarshalText(text []byte) error {
	*a = StoredAdvice(string(text))
	return nil
}
