// Command krew packages kubectl-apl binaries for krew. It writes an archive per platform, checksums.txt and the plugin
// manifest. Usage, from the root of the repository: go run ./hack/krew BINARIES DIR
//
// BINARIES holds <os>/<arch>/kubectl-apl[.exe]. The version, the commit time and the download URL come from the build
// info of the binaries, so the output for a commit is reproducible.
package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"text/template"
)

// manifest is the template of the plugin manifest. krew requires the file to be named after the plugin.
const manifest = "krew/apl.yaml"

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: krew BINARIES DIR")
		os.Exit(2)
	}
	if err := pack(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(2)
	}
}

// archive holds the manifest template's data for one archive.
type archive struct {
	binary
	Name   string
	SHA256 string
}

func pack(from, dir string) error {
	binaries, err := readBinaries(from)
	if err != nil {
		return err
	}
	license, err := os.ReadFile("LICENSE")
	if err != nil {
		return fmt.Errorf("read the license: %w", err)
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("make the folder for archives: %w", err)
	}
	data := struct {
		Version, Home string
		Archives      []archive
	}{Version: binaries[0].version, Home: "https://" + binaries[0].module}
	var sums strings.Builder
	for _, b := range binaries {
		if b.release != binaries[0].release {
			return fmt.Errorf("%s is of %s, and %s of %s: build them all from one commit", b.path, b.release, binaries[0].path, binaries[0].release)
		}
		program, err := os.ReadFile(b.path)
		if err != nil {
			return fmt.Errorf("read a binary: %w", err)
		}
		packed, err := tarball(b.time, file{"LICENSE", 0o644, license}, file{b.Binary, 0o755, program})
		if err != nil {
			return fmt.Errorf("pack %s: %w", b.path, err)
		}
		a := archive{binary: b, Name: fmt.Sprintf("kubectl-apl_%s_%s_%s.tar.gz", b.version, b.OS, b.Arch), SHA256: fmt.Sprintf("%x", sha256.Sum256(packed))}
		if err := os.WriteFile(filepath.Join(dir, a.Name), packed, 0o644); err != nil {
			return fmt.Errorf("write an archive: %w", err)
		}
		fmt.Fprintf(&sums, "%s  %s\n", a.SHA256, a.Name)
		data.Archives = append(data.Archives, a)
	}
	if err := os.WriteFile(filepath.Join(dir, "checksums.txt"), []byte(sums.String()), 0o644); err != nil {
		return fmt.Errorf("write the checksums: %w", err)
	}
	return writeManifest(filepath.Join(dir, filepath.Base(manifest)), data)
}

func writeManifest(path string, data any) error {
	text, err := template.ParseFiles(manifest)
	if err != nil {
		return fmt.Errorf("read the template of the manifest: %w", err)
	}
	f, err := os.Create(path)
	if err != nil {
		return fmt.Errorf("write the manifest: %w", err)
	}
	if err := errors.Join(text.Option("missingkey=error").Execute(f, data), f.Close()); err != nil {
		return fmt.Errorf("write the manifest: %w", err)
	}
	return nil
}
