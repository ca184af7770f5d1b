package plugin

import (
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

const (
	// quotation matches quoted text in a sentence, such as a value or a key. A command in there is not advice.
	quotation = `\B(?:'[^']*'|\\')+|"(?:\\.|[^"\\])*"|` + "`[^`]*`"
	// The first words of a command. One of kubectl itself needs an argument.
	pluginStart  = `\bkubectl apl\b`
	kubectlStart = `\bkubectl (?:annotate|apply -f|auth|create|delete|describe|get|logs|patch|scale|wait) `
	gitStart     = `\bgit (?:-C\b|(?:add|fetch|log|merge|mv|pull|push|rebase|remote|reset|revert|rm|status)\b)`
)

var (
	// commandStart matches a quotation, or else has the first words of a command as its group.
	commandStart = regexp.MustCompile(quotation + `|(` + pluginStart + `|` + kubectlStart + `|` + gitStart + `)`)
	// adviceStart matches a quotation, or else has the words that end the cause of an error as its group.
	adviceStart = regexp.MustCompile(quotation + `|(; |, then check with: |\(see )`)
	// otherPerson matches a quotation, or else has the words that leave a step to another person as its group.
	otherPerson = regexp.MustCompile(quotation + `|(\bask (?:an?|its|the) |\bsomeone with |\bhave it redone )`)
	// nextWord matches a word of a shell command. It stops at the punctuation of the sentence around the command.
	nextWord = regexp.MustCompile(`^ ?(?:([a-z]+): |((?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\$\([^)]*\)|,\S|[^\s;,()|&'"])+))`)
	// plainArgument matches a flag, an app, a path, a value or a placeholder. None of these is a word of a sentence.
	plainArgument = regexp.MustCompile(`^[-'"\d]|[/=]|^[A-Z]{2}`)
	// proseWord matches the words with which a sentence goes on after a command.
	proseWord = regexp.MustCompile(`^(?:after|again|alone|and|first|if|in|of|on|or|then|there|to|with)$`)
	// shellGoesOn matches what keeps a command from ending its line: a pipe, &&, or a closing parenthesis.
	shellGoesOn = regexp.MustCompile(`^(?: \|| &&|\))`)
)

// suggestion is a command in a piece of advice.
type suggestion struct {
	end   int            // the position after its last word
	words []string       // the words after "kubectl apl", "kubectl get" or "git push"
	cmd   *cobra.Command // nil unless it is a command of the plugin
	isGit bool
	// isMention is true if the sentence only names a flag, as in "split it with kubectl apl artifacts -f".
	isMention bool
	// isForOthers is true if another person is to run the command, as in "ask an admin to run kubectl apl collect".
	isForOthers bool
}

// findSuggestions returns the commands in a piece of advice, from left to right.
func findSuggestions(root *cobra.Command, advice string) (all []suggestion) {
	for at := 0; ; {
		start, end := findUnquoted(commandStart, advice[at:])
		if start < 0 {
			return all
		}
		found := readSuggestion(root, advice, at+start, at+end)
		found.isForOthers = namesOtherPerson(advice[:at+start])
		onlyNamesPlugin := found.cmd == root // as in "a newer kubectl apl may have written the file"
		if !onlyNamesPlugin {
			all = append(all, found)
		}
		at = found.end
	}
}

// namesOtherPerson reports whether the last step of some advice is left to another person. A semicolon or a line break
// ends a step.
func namesOtherPerson(advice string) bool {
	step := advice[strings.LastIndexAny(advice, ";\n")+1:]
	start, _ := findUnquoted(otherPerson, step)
	return start >= 0
}

// findUnquoted returns the position of the first match outside quotes, or -1, -1. The pattern must have the form
// "quotation|(wanted text)", as commandStart does.
func findUnquoted(pattern *regexp.Regexp, text string) (start, end int) {
	for _, match := range pattern.FindAllStringSubmatchIndex(text, -1) {
		groupStart, groupEnd := match[2], match[3]
		if groupStart >= 0 { // Otherwise, the match is a quotation.
			return groupStart, groupEnd
		}
	}
	return -1, -1
}

// readSuggestion reads the command whose first words are advice[start:end].
func readSuggestion(root *cobra.Command, advice string, start, end int) suggestion {
	s := suggestion{end: end, isGit: strings.HasPrefix(advice[start:], "git ")}
	words, ends := wordsFrom(advice, end)
	count := len(words)
	if advice[start:end] == "kubectl apl" {
		s.cmd, count = pluginCommand(root, words)
		// A last flag without its value means that the sentence only mentions the flag.
		s.isMention = count > 0 && takesValue(s.cmd, words[count-1])
	} else {
		firstProse := slices.IndexFunc(words, proseWord.MatchString)
		if s.isGit && firstProse >= 0 { // The command ends where the sentence goes on, as in "git pull first".
			count = firstProse
		}
	}
	s.words = words[:count]
	if count > 0 {
		s.end = ends[count-1]
	}
	return s
}

// wordsFrom returns the shell words in text[at:], and the position in text at which each word ends. It stops at the
// sentence's next punctuation mark, or where another kubectl command starts.
func wordsFrom(text string, at int) (words []string, ends []int) {
	for {
		match := nextWord.FindStringSubmatch(text[at:])
		if match == nil {
			return words, ends
		}
		word := match[1] + match[2] // Only one group matches: a word before a colon, or any other word.
		wordStart := at + strings.Index(match[0], word)
		if word == "kubectl" && startsWithCommand(text[wordStart:]) {
			return words, ends
		}
		at = wordStart + len(word)
		words = append(words, word)
		ends = append(ends, at)
		if endsWithColon := match[1] != ""; endsWithColon {
			return words, ends
		}
	}
}

func startsWithCommand(text string) bool {
	start, _ := findUnquoted(commandStart, text)
	return start == 0
}

// pluginCommand returns the subcommand of root that words start with, and the number of words that belong to its
// command line. The remaining words are prose. For "diff wiki --manifests again", it returns the diff command and 3.
func pluginCommand(root *cobra.Command, words []string) (cmd *cobra.Command, count int) {
	cmd = root
	for ; count < len(words); count++ {
		children := cmd.Commands()
		i := slices.IndexFunc(children, func(child *cobra.Command) bool { return child.Name() == words[count] })
		if i < 0 {
			break
		}
		cmd = children[i]
	}
	if count == 0 {
		return cmd, 0
	}
	if startsWithName(words[count:]) {
		count++
	}
	isArgument := func(i int) bool { return plainArgument.MatchString(words[i]) || takesValue(cmd, words[i-1]) }
	for count < len(words) && isArgument(count) {
		count++
	}
	return cmd, count
}

// startsWithName guesses whether the first word after a subcommand is a name, rather than the rest of a sentence.
// For example, "wiki" in "diff wiki --manifests" is a name, but "lists" in "history lists them" is not.
func startsWithName(words []string) bool {
	if len(words) == 0 || proseWord.MatchString(words[0]) {
		return false
	}
	return len(words) == 1 || plainArgument.MatchString(words[1])
}

// takesValue reports whether word is a flag of cmd that takes the next word as its value, as --path does. Any short
// flag, such as -f, is assumed to take a value.
func takesValue(cmd *cobra.Command, word string) bool {
	name, isLong := strings.CutPrefix(word, "--")
	if isLong {
		flag := cmd.Flag(name)
		return flag != nil && flag.NoOptDefVal == ""
	}
	return len(word) == 2 && word[0] == '-'
}

// sets reports whether the command sets a flag to any value. The flag is given as --name or --name=value.
func (s suggestion) sets(flag string) bool {
	return slices.ContainsFunc(s.words, func(word string) bool {
		return strings.HasPrefix(word, "--") && flagName(word) == flagName(flag)
	})
}

// setsMarked reports whether the suggested plugin command sets any flag that carries the given annotation.
func (s suggestion) setsMarked(annotation string) (found bool) {
	s.cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		if marked(flag, annotation) && s.sets("--"+flag.Name) {
			found = true
		}
	})
	return found
}

func (s suggestion) hasFlags() bool {
	return slices.ContainsFunc(s.words, func(word string) bool { return strings.HasPrefix(word, "-") })
}

// splitAfter breaks advice into lines, with a break after each of the commands. It drops the punctuation at a break. It
// adds no break where the shell command continues, as with a pipe.
func splitAfter(advice string, commands []suggestion) (lines []string) {
	start := 0
	for _, command := range commands {
		after := advice[command.end:]
		prose := strings.TrimLeft(after, ",;: ")
		if prose != "" && !shellGoesOn.MatchString(after) {
			lines = append(lines, advice[start:command.end])
			start = len(advice) - len(prose)
		}
	}
	return append(lines, advice[start:])
}

// cutCause splits a message of the form "cause; advice". It never splits inside a quotation. typed holds the user's
// command-line arguments, which the message may repeat.
func cutCause(line string, typed []string) (cause, advice string) {
	// A command that the user has typed is not advice. Blank it out, and keep the positions the same.
	searched := line
	for _, argument := range typed {
		parts := strings.Split(argument, "=") // An error can repeat only the value of --set=key=value.
		wholeAndParts := append([]string{argument}, parts...)
		for _, text := range wholeAndParts {
			if strings.Contains(text, "kubectl ") {
				searched = strings.ReplaceAll(searched, text, strings.Repeat("_", len(text)))
			}
		}
	}
	_, end := findUnquoted(adviceStart, searched)
	if end < 0 {
		return line, ""
	}
	return line[:end], line[end:]
}
