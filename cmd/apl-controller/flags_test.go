package main

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/controller"
)

func TestArguments(t *testing.T) {
	for argument, want := range map[string]struct {
		code int
		text string
	}{
		"--version":                      {0, "apl-controller "},
		"--help":                         {0, "--move-new"},
		"--git-secret=apl-git-config":    {2, "NAMESPACE/NAME"},
		"--poll=0":                       {2, "greater than 0"},
		"--lease-duration=1ms":           {2, "at least 1s"},
		"https://me:hunter2@example.com": {2, "unexpected argument"},
	} {
		var out bytes.Buffer
		code := run([]string{argument}, &out, &out, controller.DefaultTiming(time.Now))
		if code != want.code || !strings.Contains(out.String(), want.text) || strings.Contains(out.String(), "hunter2") {
			t.Errorf("%s: got %d: %s", argument, code, &out)
		}
	}
}
