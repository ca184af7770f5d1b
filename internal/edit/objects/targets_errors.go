package objects

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxChoices limits the objects that an error names.
const maxChoices = 8

// errNoObject is wrapped if no app renders an object of a name.
var errNoObject = errors.New("no app renders")

// SeveralAppsError means that several apps render an object of a name.
type SeveralAppsError struct {
	object, advice string
	apps           []string
}

func (e SeveralAppsError) Error() string {
	return fmt.Sprintf("%d apps render %s; %s one of %s", len(e.apps), e.object, e.advice, phrase.List(e.apps, maxChoices))
}

// ambiguous returns the error for a name that fits several objects.
func ambiguous(text string, found []Target) error {
	var choices []string
	hasArgoApp := slices.ContainsFunc(found, func(t Target) bool { return t.app.Argo != nil })
	if apps := group.By(found, func(t Target) string { return t.app.Name }); hasArgoApp && len(apps) > 1 {
		for _, same := range apps {
			choices = append(choices, finding.ShellQuote(same[0].app.Name))
		}
		return SeveralAppsError{object: text, apps: choices, advice: "add --app with"}
	}
	for _, t := range found {
		name := t.Name()
		if t.part() != "" {
			name = "deployment/" + t.part()
		}
		choices = append(choices, fmt.Sprintf("%s -n %s (%s)", name, t.namespace(), t.app.Name))
	}
	return fmt.Errorf("%s matches %d objects; use one of %s", text, len(found), phrase.List(choices, maxChoices))
}

// notFound returns the error for a name that fits none of the known objects. It suggests a similar object or app, unless the
// object is more likely in an app that could not be searched.
func (f *finder) notFound(text string, known []Target) error {
	wanted := text
	if f.namespace != "" {
		wanted += " in namespace " + f.namespace
	}
	if kindOf(text).HasBuiltInKind() {
		return fmt.Errorf("%w %s; that is a kind, so name an object of it, as in %s/NAME", errNoObject, wanted, text)
	}
	name := workload.ParseName(text)
	similar := phrase.List(similarObjects(name, known), maxChoices)
	if err := whyUnsearched(f.unsearched(), name.Stem(), wanted, similar); err != nil {
		return err
	}
	if f.repo.IsNarrowed { // Another app may well have the object.
		wanted += " (--app limits the search)"
	}
	hint := cmp.Or(finding.Prose(f.repo.Similar(text)), "; print the objects of an app with "+finding.Command("kubectl apl render APP"))
	if similar != "" {
		hint = finding.Prose("; did you mean " + similar + "?")
	}
	return finding.Errorf("%w %s%s", errNoObject, wanted, cmp.Or(f.unmovedCollector(name, known), hint))
}

// similarObjects returns suggestions for a name that was not found, each as KIND/NAME. The known objects with the closest
// spelling come first, and then the objects whose names contain the name's stem.
func similarObjects(name workload.Name, known []Target) (similar []string) {
	var names []string
	for _, t := range known {
		names = append(names, t.Object.ID.Name)
	}
	nearest := []string{phrase.Nearest(name.Name, names), phrase.Nearest(name.Stem(), names)}
	for _, t := range known {
		switch {
		case slices.Contains(nearest, t.Object.ID.Name):
			similar = slices.Insert(similar, 0, t.Name())
		case name.Name != "" && strings.Contains(t.Object.ID.Name, name.Stem()):
			similar = append(similar, t.Name())
		}
	}
	return slices.Compact(similar)
}
