package argoapps

import (
	"path"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
)

// This file finds the templates of a chart in this repository.

// TemplateFile returns the file of a template that Helm names with its chart, as in web/templates/service.yaml. It returns "" if
// the work tree does not have that file in the folder of the app's chart.
func (a *App) TemplateFile(name string) string {
	if !a.IsChart() {
		return ""
	}
	_, inChart, _ := strings.Cut(name, "/")
	if file := path.Join(a.chart.Folder, inChart); a.HasTemplate(file) {
		return file
	}
	return ""
}

// HasTemplate reports whether a file of the work tree is a template of the app's chart, or of a subchart in its folder.
func (a *App) HasTemplate(file string) bool {
	if file == "" || !a.IsChart() {
		return false
	}
	c := a.inWorkTree()
	if c.DefaultsFile() == "" || !isInFolder(file, path.Clean(c.Folder)) {
		return false
	}
	inChart := strings.TrimPrefix(file, path.Clean(c.Folder)+"/")
	return templatePath.MatchString(inChart) && changeset.Has(c.Of.Side.Tree, file)
}

// templatePath matches the path of a template from the folder of its chart.
var templatePath = regexp.MustCompile(`^(?:charts/[^/]+/)*templates/.`)

// ObstacleOfTemplate says why one of the app's templates is never written, or returns "".
func (a *App) ObstacleOfTemplate(file string) string {
	isBehindLink := a.Pair.After.Side.Tree.RealPath(path.Dir(file)) != path.Dir(file)
	return obstacleOf(a.Pair.After, a.Input, file, !isBehindLink)
}
