package objecthistory

import (
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// A run of commits has to end where its newer commits can have taken back an older one.
func TestTakeBack(t *testing.T) {
	for name, tc := range map[string]struct {
		versions []string
		want     bool
	}{
		"releases":                   {[]string{"a: 1\n", "a: 2\n", "a: 3\n"}, false},
		"a revert":                   {[]string{"a: 1\n", "a: 2\n", "a: 1\n"}, true},
		"a way back over two":        {[]string{"a: 1\n", "a: 2\n", "a: 3\n", "a: 1\n"}, true},
		"a line that comes and goes": {[]string{"a: 1\n", "a: 1\nb: 1\n", "a: 1\nb: 2\n", "a: 1\n"}, true},
		"a line that goes and comes": {[]string{"a: 1\nb: 1\n", "a: 1\n", "a: 1\nb: 1\n"}, true},
		"other lines":                {[]string{"a: 1\n", "a: 1\nb: 1\n", "a: 1\nb: 1\nc: 1\n"}, false},
	} {
		newer := changedLines{}
		for i := 2; i < len(tc.versions); i++ {
			newer.add(hunksBetween("file", tc.versions[i-1], tc.versions[i]))
		}
		fixture.Same(t, name, slices.ContainsFunc(hunksBetween("file", tc.versions[0], tc.versions[1]), newer.takeBack), tc.want)
	}
}
