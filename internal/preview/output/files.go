package output

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// AppLine starts the comment that names the app of a document.
const AppLine = "# App: "

// YAML returns each object of a document with a separator, and with comments that name its origin and its digest.
func (a App) YAML(document Document) string {
	var out strings.Builder
	for _, d := range OneObjectEach([]Document{document}) {
		fmt.Fprintf(&out, "---\n%s%s\n%s%s\n", AppLine, finding.OneLine(a.Name), DigestLine, d.Digest())
		fmt.Fprintf(&out, "# Source: %s\n", finding.OneLine(d.Source))
		if d.StandIns != nil {
			fmt.Fprintf(&out, "# Stand-ins for random values, not to be applied: %s\n", finding.OneLine(strings.Join(d.StandIns, ", ")))
		}
		out.WriteString(d.Text)
	}
	return out.String()
}

// File is one object as YAML. Its path is relative, and has slashes.
type File struct{ Path, Text string }

// Files returns a file APP/NAMESPACE/KIND-NAME.yaml for each object, without NAMESPACE if its manifest has none. Paths that
// would differ only in case, or not at all, get a number.
func Files(apps []App) (files []File) {
	uses := map[string]int{}
	for _, a := range apps {
		for _, d := range OneObjectEach(a.Documents) {
			stem := path.Join(a.Folder(), d.stem)
			key := strings.ToLower(stem)
			uses[key]++
			if uses[key] > 1 {
				stem += fmt.Sprint("~", uses[key])
			}
			files = append(files, File{stem + ".yaml", a.YAML(d)})
		}
	}
	return files
}

// Folder returns the folder of the app's files.
func (a App) Folder() string {
	var names []string
	for name := range strings.SplitSeq(a.Name, "/") {
		names = append(names, fileName(name))
	}
	return path.Join(names...)
}

// definitionName matches the name of a CRD, in a text that is too large to parse.
var definitionName = regexp.MustCompile(`(?m)^metadata:.*\n(?:[ #].*\n)*? {1,4}name: *["']?([\w.-]+)`)

// OneObjectEach splits the documents that hold several CRDs.
func OneObjectEach(documents []Document) (split []Document) {
	for _, d := range documents {
		if d.stem != "" {
			split = append(split, d)
			continue
		}
		for _, text := range yamltext.Split(d.Text) {
			if !strings.Contains(text, dryrun.DefinitionKind) {
				continue // It has only comments.
			}
			name := ""
			if match := definitionName.FindStringSubmatch(text); match != nil {
				name = match[1]
			}
			split = append(split, Document{Source: d.Source, Text: text, stem: stemOf(dryrun.DefinitionKind, "", name)})
		}
	}
	return split
}

// stemOfTree returns the path of an object's file below that of its app, without the extension.
func stemOfTree(tree map[string]any) string {
	metadata := kubefields.NestedMap(tree, "metadata")
	name := cmp.Or(kubefields.NestedString(metadata, "name"), kubefields.NestedString(metadata, "generateName"))
	return stemOf(kubefields.NestedString(tree, "kind"), kubefields.NestedString(metadata, "namespace"), name)
}

func stemOf(kind, namespace, name string) string {
	file := fileName(strings.ToLower(kind) + "-" + name)
	if namespace == "" {
		return file
	}
	return fileName(namespace) + "/" + file
}

// notInFileName matches what some file system refuses, and the dots of a hidden file or a parent folder.
var notInFileName = regexp.MustCompile(`[^\w.-]|^\.+|\.+$`)

func fileName(text string) string {
	const longest = 200
	name := cmp.Or(notInFileName.ReplaceAllString(text, "_"), "_")
	return name[:min(len(name), longest)]
}
