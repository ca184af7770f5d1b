package render

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
)

// summaryVersion is part of the name of each stored summary, so that releases with other rules can share a cache.
const summaryVersion = "v1"

// stored returns the summary of the package with a digest, which it computes only if the chart cache lacks it. Without a
// digest, it always computes it. A summary has nothing of the user's values.
func (l *Loader) stored(digest string, compute func() summary) summary {
	if digest == "" || l.CacheDir == "" {
		return compute()
	}
	return l.packages.Get(digest, func() (s summary) {
		file := filepath.Join(l.CacheDir, "summaries", digest+"."+summaryVersion+".json")
		if data, err := os.ReadFile(file); err == nil && json.Unmarshal(data, &s) == nil {
			return s
		}
		s = compute()
		_ = saveSummary(file, s) // A cache that is read-only still serves.
		return s
	})
}

func saveSummary(file string, s summary) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	temp, err := os.CreateTemp(filepath.Dir(file), ".tmp-")
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name()) //nolint:errcheck // It is gone after the rename.
	if err := errors.Join(json.NewEncoder(temp).Encode(s), temp.Close()); err != nil {
		return err
	}
	return os.Rename(temp.Name(), file)
}
