package secrets

import (
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
)

var (
	// commitID matches the ID of a commit, whole or short, also as git describe prints it.
	commitID = regexp.MustCompile(`\bg?(?:[0-9a-f]{40}|[0-9a-f]{7,12})\b`)
	// imageTag matches a field image of a manifest, and captures the tag.
	imageTag = regexp.MustCompile(`image"?: *["']?[\w./:-]+:([\w.-]+)`)
)

// withoutImageTags removes from the texts of Secrets the commits that the apps' images are tagged with. A Secret often has
// that version as a setting, and would otherwise mask the image.
func withoutImageTags(texts []string, apps []*rendered.Comparison) []string {
	if !slices.ContainsFunc(texts, commitID.MatchString) {
		return texts
	}
	isTagged := map[string]bool{}
	for _, c := range apps {
		for _, document := range slices.Concat(c.Before.Texts, c.After.Texts) {
			for _, commit := range taggedCommits(document.Content) {
				isTagged[commit] = true
			}
		}
	}
	dropTagged := func(commit string) string {
		if isTagged[commit] {
			return ""
		}
		return commit
	}
	var kept []string
	for _, text := range texts {
		kept = append(kept, commitID.ReplaceAllStringFunc(text, dropTagged))
	}
	return kept
}

// taggedCommits returns the commits in the tags of a document's images.
func taggedCommits(document string) (commits []string) {
	for _, match := range imageTag.FindAllStringSubmatch(document, -1) {
		commits = append(commits, commitID.FindAllString(match[1], -1)...)
	}
	return commits
}
