package main

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestReport(t *testing.T) {
	ended := func(action, output string) []event {
		return []event{
			{Action: "output", Test: "TestA", Output: "=== RUN TestA\n"},
			{Action: "output", Test: "TestA", Output: output},
			{Action: action, Test: "TestA"},
		}
	}
	for name, tc := range map[string]struct {
		events           []event
		printed, refused string
	}{
		"Passes":       {events: ended("pass", "a log\n")},
		"Fails":        {events: ended("fail", "got 1\n"), printed: "got 1\n"},
		"Skips":        {events: ended("skip", "no such file\n"), refused: "TestA of p must not skip here:\nno such file\n"},
		"NeedsProgram": {events: ended("skip", "helmfile is not on the PATH\n")},
		"NoTestFiles":  {events: []event{{Action: "output", Output: "? p\n"}, {Action: "skip"}}},
		"Package":      {events: []event{{Action: "output", Output: "PASS\n"}, {Action: "output", Output: "ok p\n"}, {Action: "pass"}}, printed: "ok p\n"},
		"NoBuild":      {events: []event{{Action: "build-output", Output: "undefined: a\n"}}, printed: "undefined: a\n"},
		"Timeout": {
			events:  []event{{Action: "output", Test: "TestA", Output: "panic\n"}, {Action: "output", Output: "FAIL p\n"}, {Action: "fail"}},
			printed: "panic\nFAIL p\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var events, out strings.Builder
			for _, e := range tc.events {
				e.Package = "p"
				if err := json.NewEncoder(&events).Encode(e); err != nil {
					t.Fatal(err)
				}
			}
			refused := ""
			if err := report(strings.NewReader(events.String()), &out); err != nil {
				refused = err.Error()
			}
			if out.String() != tc.printed || refused != tc.refused {
				t.Errorf("printed %q and refused %q, want %q and %q", out.String(), refused, tc.printed, tc.refused)
			}
		})
	}
}
