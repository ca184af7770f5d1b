package kustomize_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

func TestParseRemote(t *testing.T) {
	for reference, want := range map[string]kustomize.Remote{
		"github.com/o/r/deploy?ref=v1":              {URL: "https://github.com/o/r", Dir: "deploy", Ref: "v1", Certain: true},
		"https://github.com/o/r//a/b/?version=v1":   {URL: "https://github.com/o/r", Dir: "a/b", Ref: "v1", Certain: true},
		"ssh://git@github.com/o/r.git/a":            {URL: "git@github.com:o/r.git", Dir: "a", Certain: true},
		"git@example.com:o/r":                       {URL: "git@example.com:o/r", Dir: ".", Certain: true},
		"git::https://example.com/g/s/r.git/a":      {URL: "https://example.com/g/s/r.git", Dir: "a", Certain: true},
		"https://example.com/o/p/_git/r/a?ref=main": {URL: "https://example.com/o/p/_git/r", Dir: "a", Ref: "main", Certain: true},
		"https://example.com/o/r/a":                 {URL: "https://example.com/o/r", Dir: "a"},
	} {
		if got, ok := kustomize.ParseRemote(reference); !ok || got != want {
			t.Errorf("%s: got %+v, %v", reference, got, ok)
		}
	}
	for _, reference := range []string{"../base", "example.com/o/r", "https://example.com/install", "https://github.com/o/r/releases/download/v1/a.yaml"} {
		if got, ok := kustomize.ParseRemote(reference); ok {
			t.Errorf("%s: got %+v", reference, got)
		}
	}
}

func TestFindFlags(t *testing.T) {
	const both = kustomize.EnableHelm + " " + kustomize.Unrestricted
	for text, want := range map[string]string{
		`  kustomize.buildOptions: "--enable-alpha-plugins --enable-helm --load-restrictor LoadRestrictionsNone"`: both,
		"kustomize.buildOptions: >-\n  --enable-helm\n  --load-restrictor\n  LoadRestrictionsNone\nother: a":      both,
		"kustomizeBuildOptions: --enable-helm --load_restrictor=none # a comment":                                 both,
		"- kustomize.buildOptions=--enable-helm\n- a=b":                                                           kustomize.EnableHelm,
		"  path: /data/kustomize.buildOptions\n  value: --enable-helm":                                            kustomize.EnableHelm,
		"kustomize.buildOptions: --enable-helm=false":                                                             "",
		"# kustomize.buildOptions: --enable-helm":                                                                 "unknown",
		"kustomize.buildOptions: --enable-exec {{ .Values.more }}":                                                "unknown",
		"kustomize.buildOptions: ''":                                                                              "unknown",
	} {
		var flags kustomize.Flags
		flags.Find("cm.yaml", []byte(text))
		got := strings.Join(flags.On, " ")
		if flags.From == "" {
			got = "unknown"
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
