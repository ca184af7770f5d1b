package helmsdk

import (
	"bytes"

	"helm.sh/helm/v3/pkg/chart/loader"
)

// FilesInPackage unpacks a chart's .tgz in memory, within Helm's size limits. It parses no file.
func FilesInPackage(data []byte) ([]*loader.BufferedFile, error) {
	return loader.LoadArchiveFiles(bytes.NewReader(data))
}
