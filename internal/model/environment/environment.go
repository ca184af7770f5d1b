// Package environment finds the words of a name or a path that name an environment, such as prod.
package environment

import (
	"regexp"
	"slices"
	"strings"
)

// nameOf returns the environment that a word names, or "". Its short forms count as one environment.
func nameOf(word string) string {
	switch word {
	case "prod", "prd", "production":
		return "prod"
	case "preprod", "preprd", "preproduction":
		return "preprod"
	case "staging", "stage", "stag", "stg":
		return "staging"
	case "dev", "devel", "develop", "development":
		return "dev"
	case "test", "tst", "testing":
		return "test"
	case "sandbox", "sbx":
		return "sandbox"
	case "acceptance", "qa", "uat", "canary", "preview", "demo":
		return word
	}
	return ""
}

var (
	word = regexp.MustCompile(`[\pL\pN]+`)
	// twoWords matches what only looks like production, as pre-prod and non_prod do.
	twoWords = regexp.MustCompile(`(^|[^\pL\pN])(pre|non)[-_.](prod|prd)`)
)

// Words returns the whole words of a text in lower case. An environment has one spelling, so values-PRD.yaml has the words
// values, prod and yaml.
func Words(text string) []string {
	words := word.FindAllString(twoWords.ReplaceAllString(strings.ToLower(text), "$1$2$3"), -1)
	for i, w := range words {
		stem := strings.TrimRight(w, "0123456789")
		if name := nameOf(stem); name != "" {
			words[i] = name + w[len(stem):]
		}
	}
	return words
}

// Is reports whether a word names an environment. It can end in a number, as dev2 does.
func Is(word string) bool { return nameOf(strings.TrimRight(word, "0123456789")) != "" }

// In returns the environments that a text names. One with a number counts without it too, so prod2 is a part of prod.
func In(text string) (names []string) {
	for _, w := range Words(text) {
		if Is(w) {
			names = append(names, w, strings.TrimRight(w, "0123456789"))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// NamesAll reports whether a text names each environment that another text names.
func NamesAll(text, other string) bool {
	named := In(text)
	return !slices.ContainsFunc(In(other), func(name string) bool { return !slices.Contains(named, name) })
}

// Marks returns the words of a path that name an environment, or that the name of an Application has, sorted. For shop-prod,
// envs/prd/shop.yaml has the marks prod and shop.
func Marks(application, path string) []string {
	inName := Words(application)
	marks := In(path)
	for _, word := range Words(strings.TrimSuffix(strings.TrimSuffix(path, ".yaml"), ".yml")) {
		if slices.Contains(inName, word) {
			marks = append(marks, word)
		}
	}
	slices.Sort(marks)
	return slices.Compact(marks)
}
