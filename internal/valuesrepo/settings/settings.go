// Package settings reads and generates env/settings/apps.yaml, which enables and configures the platform's apps.
//
// Parse and Read load the settings, Settings.Evaluate reports whether they enable a release, and NewPlan migrates the
// per-app files in env/apps to apps.yaml. The caller provides file access and secret detection.
package settings

import (
	"fmt"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Settings holds everything that decides which releases are installed: the apps' settings and some other files.
type Settings struct {
	Apps  *Apps
	files map[string]*values.Document
	gates func() []Gate // those of the platform's version, computed on first use
}

// New returns Settings with the given apps, which may be nil. Flags in other files are Unknown until Add loads them.
func New(apps *Apps) *Settings {
	if apps == nil {
		apps = &Apps{}
	}
	s := &Settings{Apps: apps, files: map[string]*values.Document{}}
	s.gates = sync.OnceValue(func() []Gate { return GatesOf(s.version()) })
	return s
}

// version returns the platform's version, or "" if the settings name none.
func (s *Settings) version() string {
	doc := s.files[layout.SettingsFile]
	if doc == nil {
		return ""
	}
	version, _ := values.At(doc.Values, values.PathOf("spec", "version")).(string)
	return version
}

// Add loads a platform settings file, which has kind, metadata and the settings under spec. For invalid YAML, it
// returns an error with the position.
func (s *Settings) Add(path string, data []byte) error {
	doc, err := values.Parse(path, data)
	if err != nil {
		return fmt.Errorf("read settings: %w", err)
	}
	s.files[path] = doc
	return nil
}

// Read loads env/settings/apps.yaml and the other files that gates need, using a function such as gitrepo's ReadFile. A
// missing file is not an error, but the flags that it would set are Unknown.
func Read(read func(path string) (data []byte, found bool, err error)) (*Settings, error) {
	s := New(&Apps{})
	for _, path := range []string{layout.AppsFile, ClusterFile, layout.SettingsFile, layout.AlertsFile, layout.DNSFile} {
		data, found, err := read(path)
		switch {
		case err != nil:
			return nil, fmt.Errorf("read %s: %w", path, err)
		case !found:
			continue
		case path == layout.AppsFile:
			s.Apps, err = Parse(path, data)
		default:
			err = s.Add(path, data)
		}
		if err != nil {
			return nil, err
		}
	}
	return s, nil
}
