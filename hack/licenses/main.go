// Command licenses writes the licenses and notices of Go itself and of all modules that some programs link, on any of
// the systems that are released. It fails if a module has no license.
//
// Usage: go run ./hack/licenses FILE PACKAGE...
package main

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: licenses FILE PACKAGE...")
		os.Exit(2)
	}
	if err := write(context.Background(), os.Args[1], os.Args[2:]); err != nil {
		fmt.Fprintln(os.Stderr, "licenses:", err)
		os.Exit(1)
	}
}

func write(ctx context.Context, file string, programs []string) error {
	modules, err := linked(ctx, programs)
	if err != nil {
		return err
	}
	text, err := collect(modules)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return os.WriteFile(file, text, 0o644)
}

// module is the folder of a module, and the folders in it that hold or lead to a linked package.
type module struct {
	root    string
	folders map[string]bool
}

// linked returns the modules by name and version.
func linked(ctx context.Context, programs []string) (map[string]module, error) {
	const format = `{{if .Standard}}Go	{{.Root}}	{{.Root}}{{else if not .Module.Main}}{{.Module}}	{{.Module.Dir}}	{{.Dir}}{{end}}`
	modules := map[string]module{}
	for _, system := range []string{"linux", "darwin", "windows"} {
		list := exec.CommandContext(ctx, "go", append([]string{"list", "-deps", "-f", format}, programs...)...)
		list.Env = append(os.Environ(), "GOOS="+system, "CGO_ENABLED=0")
		list.Stderr = os.Stderr
		out, err := list.Output()
		if err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		for line := range strings.Lines(string(out)) {
			fields := strings.Split(strings.TrimSpace(line), "\t")
			name, root := fields[0], fields[1]
			if _, known := modules[name]; !known {
				modules[name] = module{root, map[string]bool{root: true}}
			}
			for dir := fields[2]; len(dir) > len(root); dir = filepath.Dir(dir) {
				modules[name].folders[dir] = true
			}
		}
	}
	return modules, nil
}

var (
	legalFile = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|patents)([-_.][\w.-]*)?$`)
	notice    = regexp.MustCompile(`(?i)^(notice|patents)`)
)

// collect returns the legal files of the modules as one text, sorted, and without paths of this machine.
func collect(modules map[string]module) ([]byte, error) {
	var out bytes.Buffer
	for _, name := range slices.Sorted(maps.Keys(modules)) {
		hasLicense := false
		for _, dir := range slices.Sorted(maps.Keys(modules[name].folders)) {
			entries, err := os.ReadDir(dir)
			if err != nil {
				return nil, err
			}
			for _, entry := range entries {
				if entry.IsDir() || !legalFile.MatchString(entry.Name()) || filepath.Ext(entry.Name()) == ".go" {
					continue
				}
				file := filepath.Join(dir, entry.Name())
				text, err := os.ReadFile(file)
				if err != nil {
					return nil, err
				}
				hasLicense = hasLicense || !notice.MatchString(entry.Name())
				fmt.Fprintf(&out, "==== %s: %s\n\n%s\n\n", name, filepath.ToSlash(file[len(modules[name].root)+1:]), bytes.TrimSpace(text))
			}
		}
		if !hasLicense {
			return nil, fmt.Errorf("%s has no license file, so it cannot be shipped", name)
		}
	}
	return out.Bytes(), nil
}
