package promotion

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
)

// versionTag matches a tag such as 16, v1.2.3-rc.1 or 1.27-alpine. Its groups are the numbers, and the stage and the number of a
// prerelease. Any other suffix, such as a variant or a commit, has no order.
var versionTag = regexp.MustCompile(`^v?(\d+(?:\.\d+)*)(?:-(alpha|beta|rc)[.-]?(\d*))?(?:[-_].*)?$`)

// IsDowngrade reports whether both tags are versions, and the target's is newer. The pair must have a partner.
func (p Pair) IsDowngrade() bool {
	present := versionTag.FindStringSubmatch(p.Target.Image.Tag)
	promoted := versionTag.FindStringSubmatch(p.Promoted().Tag)
	if present == nil || promoted == nil {
		return false
	}
	a, b := numbersOf(present[1]), numbersOf(promoted[1])
	common := min(len(a), len(b)) // The tag 1.2 follows the newest 1.2.x, so it counts as equal to 1.2.3.
	if order := slices.Compare(a[:common], b[:common]); order != 0 {
		return order > 0
	}
	return slices.Compare(stageOf(present), stageOf(promoted)) > 0
}

// stageOf returns the position of a match of versionTag among the prereleases of its version. The release comes last.
func stageOf(version []string) []int {
	stage := slices.Index([]string{"alpha", "beta", "rc", ""}, version[2])
	return append([]int{stage}, numbersOf(version[3])...)
}

func numbersOf(dotted string) (numbers []int) {
	for digits := range strings.SplitSeq(dotted, ".") {
		number, _ := strconv.Atoi(digits) // No digits count as 0, and too many as the largest number.
		numbers = append(numbers, number)
	}
	return numbers
}

var (
	// looseTag matches a tag that names no one build: it has no digit, as main and PLACEHOLDER, or says that it moves, or is 0.0.0.
	looseTag = regexp.MustCompile(`(?i)^\D*$|(^|[-_.])(latest|snapshot|placeholder)([-_.]|$)|^v?0\.0\.0$`)
	// commitTag matches a commit that happens to have no digit.
	commitTag = regexp.MustCompile(`(^|[-_.])[a-f]{7,}$`)
)

// NeedsDigest reports whether the partners lack a digest that the target has to get: their tag can move or is a placeholder, or
// the target has a digest today, and does not go back to a time without one. The pair must have a partner.
func (p Pair) NeedsDigest() bool {
	promoted := p.Promoted()
	isPinned := p.Target.Image.Digest != "" && !p.Restores
	return CanMove(promoted) || (promoted.Digest == "" && isPinned)
}

// CanMove reports whether an image names no one build: it has no digest, and its tag can move or is a placeholder.
func CanMove(image workload.Image) bool {
	return image.Digest == "" && looseTag.MatchString(image.Tag) && !commitTag.MatchString(image.Tag)
}

// IsBesideVersion reports whether a text is a part of a tag that does not say which release that is, as eu is of 2.0-eu.
func IsBesideVersion(text, tag string) bool {
	isPart := text != "" && text != tag && strings.Contains(tag, text)
	return isPart && !releaseNumber.MatchString(text)
}

// releaseNumber matches a text with a number that stands alone or after a v, or with the start of a commit.
var releaseNumber = regexp.MustCompile(`(^|[-_.])(v?\d+|[0-9a-f]{7,})([-_.]|$)`)
