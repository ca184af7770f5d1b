// Command vulncheck reads the output of govulncheck -format json. It fails if the programs call vulnerable code, unless
// the report is accepted here with a reason.
package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
)

// acceptedReports returns the reports that stay, each with its reason. These two name the whole of k8s.io/kubernetes and
// no fixed version, so govulncheck counts each call of its validation.
func acceptedReports() map[string]string {
	return map[string]string{
		"GO-2025-3521": "the fault is in how the kubelet mounts a gitRepo volume, and we link no volume plugin",
		"GO-2025-3547": "the fault is in the order in which a cluster empties a deleted namespace, and we do not link that controller",
	}
}

// message is one entry of govulncheck's stream. It describes a report, or a place where one applies, or neither.
type message struct {
	OSV     struct{ ID, Summary string }
	Finding struct {
		OSV          string
		FixedVersion string `json:"fixed_version"`
		// Trace begins with the vulnerable code. That has a function only if the programs call it.
		Trace []struct{ Module, Version, Function string }
	}
}

func main() {
	if err := check(os.Stdin, os.Stdout, acceptedReports()); err != nil {
		fmt.Fprintln(os.Stderr, "vulncheck:", err)
		os.Exit(1)
	}
}

// check prints a line for each report whose code is called. An accepted report that is absent fails too, so an empty
// database or a scan of nothing cannot pass.
func check(in io.Reader, out io.Writer, accepted map[string]string) error {
	called, err := calledReports(in)
	if err != nil {
		return fmt.Errorf("read the output of govulncheck: %w", err)
	}
	var failure error
	for _, id := range slices.Sorted(maps.Keys(called)) {
		line := id + " is accepted: " + accepted[id]
		if accepted[id] == "" {
			line = id + " " + called[id]
			failure = errors.New("the programs call vulnerable code; upgrade the module (Go, for stdlib), or give a reason in hack/vulncheck/main.go")
		}
		if _, err := fmt.Fprintln(out, line); err != nil {
			return err
		}
	}
	for _, id := range slices.Sorted(maps.Keys(accepted)) {
		if called[id] == "" {
			return fmt.Errorf("%s is not reported; if the database is complete, remove it from hack/vulncheck/main.go", id)
		}
	}
	return failure
}

// calledReports describes the reports whose code is called, by their ids. The stream has each report before its findings.
func calledReports(in io.Reader) (map[string]string, error) {
	summaries := map[string]string{}
	called := map[string]string{}
	for decoder := json.NewDecoder(in); decoder.More(); {
		var m message
		if err := decoder.Decode(&m); err != nil {
			return nil, err
		}
		summaries[m.OSV.ID] = m.OSV.Summary
		found := m.Finding
		if len(found.Trace) == 0 || found.Trace[0].Function == "" {
			continue
		}
		code := found.Trace[0]
		called[found.OSV] = fmt.Sprintf("in %s %s, fixed in %s: %s", code.Module, code.Version, cmp.Or(found.FixedVersion, "no version"), summaries[found.OSV])
	}
	return called, nil
}
