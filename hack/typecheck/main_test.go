package main

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

func TestCheck(t *testing.T) {
	part.LeaveToGate(t)
	const helper = "//go:build unix\n\npackage a\n\nfunc helper() {}\n"
	const caller = "package a\n\nfunc caller() { helper() }\n"
	for name, tc := range map[string]struct {
		reason, system string
		files          map[string]string
		want           []string
	}{
		"TestWithoutTag": {
			reason: "A test cannot call a helper that the system lacks.",
			system: "windows",
			files:  map[string]string{"helper_test.go": helper, "caller_test.go": caller},
			want:   []string{"caller_test.go:3:17: undefined: helper"},
		},
		"TestWithTag": {
			reason: "A file with the helper's tag is left out too.",
			system: "windows",
			files:  map[string]string{"helper_test.go": helper, "caller_test.go": "//go:build unix\n\n" + caller, "a_test.go": "package a\n"},
		},
		"SystemWithHelper": {
			reason: "macOS is a Unix.",
			system: "darwin",
			files:  map[string]string{"helper_test.go": helper, "caller_test.go": caller},
		},
		"FunctionOfLinux": {
			reason: "A dependency has the declarations of the other system, and an error is named once.",
			system: "darwin",
			files:  map[string]string{"b.go": "package a\n\nimport \"syscall\"\n\nvar _ = syscall.Gettid\n", "a_test.go": "package a\n"},
			want:   []string{"b.go:5:17: undefined: syscall.Gettid"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			module := fstest.MapFS{"go.mod": {Data: []byte("module a\n\ngo 1.27\n")}, "a.go": {Data: []byte("package a\n")}}
			for file, text := range tc.files {
				module[file] = &fstest.MapFile{Data: []byte(text)}
			}
			root := fixture.Must(filepath.EvalSymlinks(t.TempDir()))
			fixture.Check(t, os.CopyFS(root, module))
			got, err := check(root, tc.system)
			fixture.Check(t, err)
			fixture.Same(t, tc.reason, got, tc.want)
		})
	}
}
