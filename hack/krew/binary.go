package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"debug/buildinfo"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"
)

// release is the build metadata that all binaries of a release must share.
type release struct {
	module, version string
	time            time.Time // commit time
}

// String returns the version, for error messages.
func (r release) String() string { return r.version }

type binary struct {
	release
	path     string
	Binary   string // file name in the archive
	OS, Arch string
}

// readBinaries finds the binaries below dir, sorted by platform, and reads their build info.
func readBinaries(dir string) ([]binary, error) {
	paths, err := filepath.Glob(filepath.Join(dir, "*", "*", "kubectl-apl*"))
	if err != nil || len(paths) == 0 {
		return nil, errors.Join(err, fmt.Errorf("%s holds no <os>/<arch>/kubectl-apl", dir))
	}
	var found []binary
	for _, path := range paths {
		info, err := buildinfo.ReadFile(path)
		if err != nil {
			return nil, fmt.Errorf("read what %s was built from: %w", path, err)
		}
		settings := map[string]string{}
		for _, s := range info.Settings {
			settings[s.Key] = s.Value
		}
		b := binary{path: path, Binary: filepath.Base(path), OS: settings["GOOS"], Arch: settings["GOARCH"]}
		b.module, b.version = info.Main.Path, info.Main.Version
		if b.time, err = time.Parse(time.RFC3339, settings["vcs.time"]); err != nil || !strings.HasPrefix(b.version, "v") {
			return nil, fmt.Errorf("%s does not say of which commit it is: build it in a clone, with -buildvcs=true", path)
		}
		found = append(found, b)
	}
	return found, nil
}

type file struct {
	name string
	mode int64
	data []byte
}

// tarball returns a reproducible .tar.gz of the files: in the given order, with a fixed mtime and no owner.
func tarball(at time.Time, files ...file) ([]byte, error) {
	var packed bytes.Buffer
	zipped := gzip.NewWriter(&packed)
	tape := tar.NewWriter(zipped)
	for _, f := range files {
		header := &tar.Header{Name: f.name, Mode: f.mode, Size: int64(len(f.data)), ModTime: at, Typeflag: tar.TypeReg, Format: tar.FormatUSTAR}
		if err := tape.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := tape.Write(f.data); err != nil {
			return nil, err
		}
	}
	if err := errors.Join(tape.Close(), zipped.Close()); err != nil {
		return nil, err
	}
	return packed.Bytes(), nil
}
