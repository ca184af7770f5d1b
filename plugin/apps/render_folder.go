package apps

import (
	"fmt"
	"io/fs"
	"os"
	"path"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// writeFiles writes one file for each object into --output-dir. As helm template does, it removes nothing there.
func (o *renderOptions) writeFiles(apps []output.App, hasAllApps bool) error {
	target := cli.Folder{Flag: "--output-dir", Dir: o.outputDir, IsPrivate: o.showSecrets}
	var changes []gitrepo.Change
	written := map[string]bool{}
	for _, file := range output.Files(apps) {
		changes = append(changes, gitrepo.Change{Path: file.Path, Data: []byte(file.Text)})
		written[file.Path] = true
	}
	if err := target.Write(changes); err != nil {
		return err
	}
	fmt.Fprintf(o.Streams.Out, "Wrote %s to %s.\n", finding.Count(len(changes), "file"), finding.OneLine(o.outputDir))
	folders := []string{"."}
	if !hasAllApps {
		folders = report.Distinct(apps, output.App.Folder)
	}
	if others := otherYAML(os.DirFS(o.outputDir), folders, written); others != nil {
		o.Warn("%s also has %s; remove what is left from an earlier run", o.outputDir, phrase.List(others, report.Few))
	}
	return nil
}

// otherYAML returns the YAML files below some folders that were not written.
func otherYAML(files fs.FS, folders []string, written map[string]bool) (others []string) {
	for _, dir := range folders {
		_ = fs.WalkDir(files, dir, func(name string, _ fs.DirEntry, _ error) error { // It never fails.
			if path.Ext(name) == ".yaml" && !written[name] {
				others = append(others, name)
			}
			return nil
		})
	}
	return others
}
