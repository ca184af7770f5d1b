package chart

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"
)

const (
	maxUnpacked = 100 << 20 // bytes, the limit of the Helm that Argo CD 3.4 runs
	maxFiles    = 20_000
)

func packageTree(digest string) string { return "sha256-" + digest }

// unpack extracts an archive into the cache as a tree. It strips the top folder of a chart package.
func (c cache) unpack(data []byte, tree string, isChart bool) error {
	if c.hasIntact(tree) {
		return nil
	}
	return c.fill(func(dir string) (string, error) {
		if zipped, err := gzip.NewReader(bytes.NewReader(data)); err == nil {
			return tree, untar(zipped, dir, isChart)
		} else if isChart {
			return "", fmt.Errorf("%w: not a gzip archive", ErrUnfit)
		}
		return tree, untar(bytes.NewReader(data), dir, false)
	})
}

// checkFolder refuses a package whose folder is not named after the chart, because Argo CD looks for it there.
func (r reference) checkFolder(data []byte) error {
	zipped, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil || r.byHelm || r.kind() == kindArtifact {
		return nil //nolint:nilerr // unpack reports it
	}
	archive, want := tar.NewReader(io.LimitReader(zipped, maxUnpacked)), path.Base(r.Chart)
	for header, err := archive.Next(); err == nil; header, err = archive.Next() {
		if folder, file, _ := strings.Cut(path.Clean(header.Name), "/"); file == "Chart.yaml" && folder != want {
			return fmt.Errorf("%w: the package holds the folder %q, but Argo CD expects %q", ErrUnfit, folder, want)
		} else if file == "Chart.yaml" {
			break
		}
	}
	return nil
}

// untar extracts an archive. It returns ErrUnfit for a path or link that escapes the folder, a device, or too many
// or too large files. Helm's reader checks only paths and sizes, and cannot read OCI artifacts. As in Argo CD, the last
// of several entries with one path wins.
func untar(from io.Reader, to string, strip bool) error {
	root, err := os.OpenRoot(to)
	if err != nil {
		return fmt.Errorf("create a folder in the chart cache: %w", err)
	}
	defer root.Close() //nolint:errcheck // only its files were written, and those are closed
	archive := tar.NewReader(from)
	links := map[string]string{}
	left := int64(maxUnpacked)
	for files := 0; ; files++ {
		header, err := archive.Next()
		switch {
		case errors.Is(err, io.EOF):
			return createLinks(root, links)
		case err != nil:
			return fmt.Errorf("%w: invalid or truncated tar archive", ErrUnfit)
		case files == maxFiles:
			return fmt.Errorf("%w: more than %d files", ErrUnfit, maxFiles)
		case header.Typeflag == tar.TypeXGlobalHeader || header.Typeflag == tar.TypeDir:
			continue // empty folders do not matter in a chart
		case strip && strings.HasPrefix(path.Base(header.Name), "._") && path.Dir(header.Name) == ".":
			continue // metadata from tar on macOS
		}
		name, err := entryPath(header.Name, strip)
		if err != nil {
			return err
		}
		switch header.Typeflag {
		case tar.TypeReg:
			n, err := writeFile(root, name, archive, left)
			if err != nil {
				return err
			}
			left -= n
		case tar.TypeSymlink:
			links[name] = header.Linkname
		default:
			return fmt.Errorf("%w: entry %s is not a regular file", ErrUnfit, header.Name)
		}
	}
}

// entryPath returns the validated, relative path of an archive entry.
func entryPath(text string, strip bool) (string, error) {
	name := strings.ReplaceAll(text, `\`, "/") // an archive packed on Windows can have backslashes
	name = strings.TrimPrefix(name, "./")
	if strip {
		_, rest, ok := strings.Cut(name, "/")
		if !ok {
			return "", fmt.Errorf("%w: entry %q is outside the chart's folder", ErrUnfit, text)
		}
		name = rest
	}
	if clean := path.Clean(name); clean != "." && filepath.IsLocal(filepath.FromSlash(clean)) && !strings.HasPrefix(clean[1:], ":/") {
		return clean, nil
	}
	return "", fmt.Errorf("%w: entry %q escapes the chart's folder", ErrUnfit, text)
}

func writeFile(root *os.Root, name string, from io.Reader, left int64) (int64, error) {
	if dir := path.Dir(name); dir != "." {
		if err := root.MkdirAll(filepath.FromSlash(dir), 0o700); err != nil {
			return 0, fmt.Errorf("%w: cannot create a folder for %q", ErrUnfit, name)
		}
	}
	file, err := root.OpenFile(filepath.FromSlash(name), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return 0, fmt.Errorf("write %q to the chart cache: %w", name, err)
	}
	n, err := io.Copy(file, io.LimitReader(from, left+1))
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, gzip.ErrChecksum) || errors.Is(err, gzip.ErrHeader) {
		err = fmt.Errorf("%w: truncated archive", ErrUnfit)
	}
	if err := errors.Join(err, file.Close()); err != nil {
		return n, fmt.Errorf("write %q to the chart cache: %w", name, err)
	}
	if n > left {
		return n, fmt.Errorf("%w: larger than %d MiB when unpacked", ErrUnfit, maxUnpacked>>20)
	}
	return n, nil
}

// createLinks creates the symlinks and checks their targets. It runs last, so that no file is written through a link.
func createLinks(root *os.Root, links map[string]string) error {
	for name, target := range links {
		if err := root.MkdirAll(filepath.FromSlash(path.Dir(name)), 0o700); err != nil {
			return fmt.Errorf("%w: cannot create a folder for %q", ErrUnfit, name)
		}
		if err := root.Symlink(filepath.FromSlash(target), filepath.FromSlash(name)); err != nil {
			return fmt.Errorf("%w: cannot create symbolic link %q", ErrUnfit, name)
		}
	}
	for name := range links {
		if _, err := root.Stat(filepath.FromSlash(name)); err != nil {
			return fmt.Errorf("%w: symbolic link %q is broken or points outside the chart", ErrUnfit, name)
		}
	}
	return nil
}
