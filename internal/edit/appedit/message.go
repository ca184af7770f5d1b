package appedit

import (
	"bytes"
	"cmp"
	"math"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// subjectWidth limits the subject of a commit, as far as its first key allows.
	subjectWidth = 72
	// maxSubjectKeys limits the keys for each verb in a subject that cannot name all.
	maxSubjectKeys = 10
)

var conventionalSubject = regexp.MustCompile(`^[A-Za-z]+(\([^()\n]+\))?!?: +\S`)

// IsConventional reports whether a message starts in the form of Conventional Commits, as "fix(shop): add memory" does.
func IsConventional(message string) bool { return conventionalSubject.MatchString(message) }

// overrideMessage returns the commit message for an edit. The subject names as many keys as fit, and the user's reason
// if there is room for it. The body has what the subject lacks. A reason in the form of Conventional Commits is the subject.
// The app that the values come from can be "", and so can the new tag of an image.
func overrideMessage(apps []string, clauses []valuesedit.Clause, from, tag, reason string) string {
	target, appList := apps[0], ""
	if len(apps) > 1 {
		target = finding.Count(len(apps), "app")
		appList = strings.Join(apps, "\n")
	}
	target = phrase.Join(" from ", phrase.Join(" to ", target, tag), from)
	subject := summarize(clauses, target, math.MaxInt)
	allKeys := ""
	if short := shortSummary(clauses, target); len(subject) > subjectWidth && short != subject {
		allKeys = subject
		subject = short
	}
	reason = strings.TrimSpace(reason)
	if IsConventional(reason) {
		own, body, _ := strings.Cut(reason, "\n")
		// commitlint limits the lines of a body too. The user's text comes last, since it can end in trailers.
		keysByLine := strings.NewReplacer(", ", ",\n", "; ", ";\n").Replace(allKeys)
		return phrase.Join("\n\n", strings.TrimSpace(own), cmp.Or(keysByLine, subject), appList, strings.TrimSpace(body))
	}
	withReason := phrase.Join(": ", subject, reason)
	if len(withReason) <= subjectWidth && !strings.Contains(reason, "\n") {
		return phrase.Join("\n\n", withReason, allKeys, appList)
	}
	return phrase.Join("\n\n", subject, reason, allKeys, appList)
}

// shortSummary returns the summary that names as many keys as fit in subjectWidth. It names at least one key for each
// verb, even if the summary is then too long.
func shortSummary(clauses []valuesedit.Clause, target string) string {
	most := 1
	for most < maxSubjectKeys && len(summarize(clauses, target, most+1)) <= subjectWidth {
		most++
	}
	return summarize(clauses, target, most)
}

// summarize says what an edit does, as in "Set a, b; unset c of docs/wiki". Each verb names at most the given number of keys.
func summarize(clauses []valuesedit.Clause, target string, most int) string {
	var parts []string
	for _, clause := range clauses {
		parts = append(parts, clause.Verb+" "+phrase.List(clause.Keys, most))
	}
	if len(parts) == 0 { // The edit only drops the choices for overrides that are gone.
		parts = []string{"update overrides.yaml"}
	}
	text := strings.Join(parts, "; ") + " of " + target
	return strings.ToUpper(text[:1]) + text[1:]
}

// newTag returns the version that the edit gives each image that it replaces. It returns "" unless there is exactly one, and that
// is no secret.
func (e *Edits) newTag() string {
	if e.Effect == nil {
		return ""
	}
	var tags []string
	for _, a := range e.Effect.Apps {
		for _, o := range a.Objects {
			for _, risk := range o.Risks {
				tag := risk.NewVersion
				isShown := tag != "" && strings.Contains(risk.Detail, tag)
				if isShown && (!e.hasEarlierCommits || e.writes(tag)) {
					tags = append(tags, tag)
				}
			}
		}
	}
	if len(group.Once(tags)) != 1 {
		return ""
	}
	return tags[0]
}

// writes reports whether the edit adds a text to one of its files.
func (e *Edits) writes(text string) bool {
	for _, edited := range e.Apps {
		for _, f := range edited.listed {
			if bytes.Count(f.after, []byte(text)) > bytes.Count(f.before, []byte(text)) {
				return true
			}
		}
	}
	return false
}
