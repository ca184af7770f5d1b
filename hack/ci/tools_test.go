package ci

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"testing"
)

// GitHub's runners come with Helm 3, which must not stand in for the pinned Helm.
func TestToolsChecksTheMajorVersion(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the script needs sh and symbolic links")
	}
	script, err := os.ReadFile("../tools.sh")
	if err != nil {
		t.Fatal(err)
	}
	pinned := regexp.MustCompile(`\thelm\) echo kubernetes-helm=((\d+)\.\S+)`).FindStringSubmatch(string(script))
	for onPath, wantsLink := range map[string]bool{"v3.19.0": true, "v" + pinned[2] + ".99.0": false} {
		dir := t.TempDir()
		for name, text := range map[string]string{
			"tools.sh":    string(script),
			"runner/helm": "#!/bin/sh\necho 'version.BuildInfo{Version:\"" + onPath + "\", KubeClientVersion:\"v1.35\"}'\n",
			".cache/programs/kubernetes-helm-" + pinned[1] + "/.complete": "",
		} {
			path := filepath.Join(dir, name)
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
				t.Fatal(err)
			}
		}
		cmd := exec.CommandContext(t.Context(), "sh", "tools.sh", "helm")
		cmd.Dir = dir
		cmd.Env = []string{"PATH=" + filepath.Join(dir, "runner") + ":" + os.Getenv("PATH")}
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		if _, err := os.Lstat(filepath.Join(dir, "bin/tools/helm")); (err == nil) != wantsLink {
			t.Errorf("with Helm %s on the PATH, the pinned one is linked: %t, want %t", onPath, err == nil, wantsLink)
		}
	}
}
