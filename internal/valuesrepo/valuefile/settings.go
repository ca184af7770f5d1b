package valuefile

import (
	"fmt"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Files reads the work tree of the values repo.
type Files interface {
	List(folder string) ([]string, error)
	ReadFile(path string) (data []byte, found bool, err error)
}

// Settings returns a digest of the settings files that determine the managed values, or "" if there are none. It skips
// secret files, because a short secret can be guessed from its digest. It also skips apps.yaml while env/apps exists:
// the file is then generated from env/apps, and is not an input. And it skips a file that cannot be read: the digest
// only explains a change, so one app's settings must not stop the others.
func Settings(files Files) (string, error) {
	var texts [][]byte
	apps, err := files.List(layout.AppsDir)
	if err != nil {
		return "", fmt.Errorf("read settings: %w", err)
	}
	for _, folder := range []string{path.Dir(layout.SettingsFile), layout.AppsDir} {
		paths, err := files.List(folder)
		if err != nil {
			return "", fmt.Errorf("read settings: %w", err)
		}
		for _, file := range paths {
			if name := path.Base(file); strings.HasPrefix(name, "secrets.") || !strings.HasSuffix(name, ".yaml") || file == layout.AppsFile && len(apps) > 0 {
				continue
			}
			data, found, err := files.ReadFile(file)
			if found && err == nil {
				texts = append(texts, []byte(file), yamltext.LF(data)) // git may check out CRLF
			}
		}
	}
	return Digest(texts...), nil
}
