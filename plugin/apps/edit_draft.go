package apps

import (
	"bytes"
	"fmt"
	"os"
	"strings"

	"k8s.io/kubectl/pkg/cmd/util/editor"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// headerMark begins the lines that a draft has above its text. The user's own comments begin with a plain #.
const headerMark = "#|"

// draft is a text in a temporary file, which only the user can read.
type draft struct {
	file, instructions string
	// original is the text before the first edit, and text the one that was saved last. Neither has the header.
	original, text []byte
}

func newDraft(instructions string, text []byte) (*draft, error) {
	file, err := os.CreateTemp("", "kubectl-apl-edit-*.yaml")
	if err != nil {
		return nil, fmt.Errorf("create a file for the editor: %w; set TMPDIR to a folder that you can write to", err)
	}
	return &draft{file: file.Name(), instructions: instructions, original: text, text: text}, file.Close()
}

// open shows the text in the user's editor, below the problem of the last try, and reads it back.
func (d *draft) open(problem string) error {
	if err := d.save(problem); err != nil {
		return err
	}
	errEditor := editor.NewDefaultEditor([]string{"KUBE_EDITOR", "EDITOR"}).Launch(d.file)
	saved, err := os.ReadFile(d.file) // An editor can save, and then fail.
	if err != nil {
		return fmt.Errorf("read the edited text: %w", err)
	}
	d.text = yamltext.LF(yamltext.AsUTF8(saved))
	for bytes.HasPrefix(d.text, []byte(headerMark)) {
		_, d.text, _ = bytes.Cut(d.text, []byte("\n"))
	}
	if errEditor != nil {
		return fmt.Errorf("%w, and nothing was written; name your editor in KUBE_EDITOR or EDITOR", errEditor)
	}
	return nil
}

func (d *draft) save(problem string) error {
	header := d.instructions
	if problem != "" {
		header += "\n\n" + strings.TrimSpace(problem)
	}
	var text bytes.Buffer
	for line := range strings.SplitSeq(header, "\n") {
		fmt.Fprintln(&text, strings.TrimSpace(headerMark+" "+line))
	}
	text.Write(d.text)
	if err := os.WriteFile(d.file, text.Bytes(), 0o600); err != nil {
		return fmt.Errorf("write the text for the editor: %w", err)
	}
	return nil
}

func (d *draft) isEdited() bool { return !bytes.Equal(d.text, d.original) }

func (d *draft) discard() { _ = os.Remove(d.file) } // The system cleans up what is left.
