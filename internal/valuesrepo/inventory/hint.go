package inventory

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// minPart is the length from which a part of a name says enough to suggest an app.
const minPart = 3

// NameHint returns the end of a message about an unknown name: the similar apps or, if there are none, the known ones.
func NameHint(name string, known []app.ID) string {
	if len(known) == 0 {
		return "; use namespace/releaseName"
	}
	return cmp.Or(SimilarNames(name, known), "; the known apps are "+list(known))
}

// SimilarNames is like Hint, but returns "" if no app is similar. The console has apps that are only a part of a release,
// such as grafana. For those, Similar names the release.
func SimilarNames(name string, known []app.ID) string {
	release := strings.ToLower(path.Base(name))
	target, _ := rawvalues.TargetOf(release, nil)
	if slices.Contains(known, target.Release) {
		hint := fmt.Sprintf("; %s is a part of %s", release, target.Release)
		if len(target.Below) > 0 {
			hint += ", below the key " + target.Below.String()
		}
		return hint
	}
	if !NeedsList(name) {
		return phrase.SuggestApp(name, known)
	}
	var similar []app.ID
	var shortNames []string
	for _, id := range sorted(known) {
		shortNames = append(shortNames, id.Release, id.Name())
		if id.Namespace == release || len(release) >= minPart && strings.Contains(id.Name(), release) {
			similar = append(similar, id)
		}
	}
	if len(similar) == 0 {
		similar = AppsNamed(phrase.Nearest(release, shortNames), known)
	}
	if len(similar) == 0 {
		return ""
	}
	return "; did you mean " + list(similar) + "?"
}

// CompleteName returns a name of the app that starts with the typed text and that no other app has, or "".
func CompleteName(typed string, id app.ID, known []app.ID) string {
	if strings.HasPrefix(id.String(), typed) {
		return id.String()
	}
	for _, name := range []string{id.Release, id.Name()} {
		if strings.HasPrefix(name, typed) && slices.Equal(AppsNamed(name, known), []app.ID{id}) {
			return name
		}
	}
	return ""
}
