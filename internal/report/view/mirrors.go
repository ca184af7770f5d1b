package view

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// stayingImages counts the images that do not move to their mirror. An image counts once for each app.
func stayingImages(c *appedit.ObjectChange) int {
	staying := map[string]bool{}
	for _, m := range c.Missed {
		for _, image := range m.Images {
			staying[m.App+" "+image] = true
		}
	}
	return len(staying)
}

// mirrorWarnings lists each moved image whose tag no longer follows its chart, and the names that may be images too.
func mirrorWarnings(c *appedit.ObjectChange) []report.Group {
	pinned := report.Group{Title: "THIS EDIT ALSO PINS THE TAG: each value below includes the image tag, so chart upgrades will no longer update the tag"}
	for _, image := range c.Moved {
		if image.PinnedBy != "" {
			pinned.Row(image.App, image.PinnedBy, image.To)
		}
	}
	untagged := report.Group{Title: "NOT CHANGED: these values have no tag, so they might not be images"}
	for _, name := range c.Untagged {
		untagged.Row(name.App, name.Object, name.Name)
	}
	return []report.Group{untagged, pinned}
}

// mirrorRemarks counts the images that move to a mirror, and names all registries that are still needed.
func mirrorRemarks(c *appedit.ObjectChange) (lines []string) {
	if len(c.Moved) > 0 {
		lines = append(lines, "The edit changes the registry of "+finding.Count(len(c.Moved), "image")+". It does not change images that a Kubernetes operator chooses at runtime.")
	}
	if len(c.RegistriesInUse) > 0 {
		lines = append(lines, "Registries that are still in use: "+strings.Join(c.RegistriesInUse, ", ")+".")
	}
	return lines
}
