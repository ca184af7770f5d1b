package release

import (
	"fmt"
	"io"
	"io/fs"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Managed reads the values that the platform computes. They come from Helmfile.Read, or from a folder filled by
// `helmfile write-values --output-file-template 'DIR/{{ .Release.Namespace }}-{{ .Release.Name }}.yaml'`.
type Managed struct {
	files  fs.FS
	memory map[string][]byte // keyed by file name; used if the files field is nil
}

// NewManaged returns a reader of the managed values in a folder.
func NewManaged(folder fs.FS) Managed { return Managed{files: folder} }

// ManagedFile returns the name of an app's file in the folder. As with Application names, two apps can get the same
// name; layout.SharedApplications finds such collisions.
func ManagedFile(id app.ID) string { return id.Name() + ".yaml" }

// Read returns an app's managed values as helmfile wrote them, and the name of their file. The name is set even on
// error. The error wraps fs.ErrNotExist if the app has no file. Only regular files up to MaxSize are read.
func (m Managed) Read(id app.ID) (data []byte, name string, err error) {
	name = ManagedFile(id)
	if err := id.Validate(); err != nil {
		return nil, name, fmt.Errorf("read managed values: %w", err) // an invalid name could escape the folder
	}
	if m.files == nil {
		if data, ok := m.memory[name]; ok {
			return data, name, nil
		}
		return nil, name, fmt.Errorf("read managed values of %s: helmfile wrote no %s: %w", id, name, fs.ErrNotExist)
	}
	file, err := m.files.Open(name)
	if err != nil {
		return nil, name, fmt.Errorf("read managed values of %s: %w", id, err)
	}
	defer file.Close() // read-only, so the error does not matter

	info, err := file.Stat()
	switch {
	case err != nil:
		return nil, name, fmt.Errorf("read managed values of %s: %w", id, err)
	case !info.Mode().IsRegular():
		return nil, name, fmt.Errorf("read managed values of %s: %s is not a regular file", id, name)
	}
	// Limit the read, because the file can grow after Stat.
	data, err = io.ReadAll(io.LimitReader(file, MaxSize+1))
	switch {
	case err != nil:
		return nil, name, fmt.Errorf("read managed values of %s: %w", id, err)
	case len(data) > MaxSize:
		return nil, name, fmt.Errorf("read managed values of %s: %s is larger than %d MiB", id, name, MaxSize>>20)
	}
	return data, name, nil
}
