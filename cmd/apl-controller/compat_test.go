package main

import (
	"bytes"
	"os"
	"regexp"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/controller"
)

// helpLine matches a flag in the help, with its type and its default. A description that says "(default: " is prose.
var helpLine = regexp.MustCompile(`(?m)^ +(?:-\w, )?(--[a-z-]+)(?:\[=true\|false\])?( [a-zA-Z]+)?  .*?( \(default [^)]*\))?$`)

func flagsOfHelp(help string) map[string]bool {
	flags := map[string]bool{}
	for _, match := range helpLine.FindAllStringSubmatch(help, -1) {
		flags[match[1]+match[2]+match[3]] = true
	}
	return flags
}

// Every flag of each release is still there, with its type and its default.
func TestReleasedFlags(t *testing.T) {
	var help bytes.Buffer
	run([]string{"--help"}, &help, &help, controller.DefaultTiming(time.Now))
	have := flagsOfHelp(help.String())
	for release, count := range map[string]int{"6490506a": 17, "d6bc1794": 20, "ab18f23a": 20} {
		released, err := os.ReadFile("../../testdata/compat/" + release + "/controller/help.txt")
		check(t, err)
		want := flagsOfHelp(string(released))
		if len(want) != count || !want["--poll duration (default 5s)"] {
			t.Fatalf("misread the help of %s: %v", release, want)
		}
		for flag := range want {
			if !have[flag] {
				t.Errorf("gone or changed since %s: %s", release, flag)
			}
		}
	}
}
