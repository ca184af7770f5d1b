package inventory

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// AppsWithValues returns the apps that have a managed file among the files, divided by whether their Application file is among
// them too. An app keeps its value files and loses its Application file when it is disabled.
func AppsWithValues(files []string) (withApplication, withoutApplication []app.ID) {
	for _, file := range files {
		place, _ := layout.Parse(file)
		valueFile, ok := place.(layout.Values)
		switch {
		case !ok || valueFile.Layer != layout.Managed:
		case slices.Contains(files, layout.ApplicationFile(valueFile.ID)):
			withApplication = append(withApplication, valueFile.ID)
		default:
			withoutApplication = append(withoutApplication, valueFile.ID)
		}
	}
	return withApplication, withoutApplication
}
