package main

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// The API server's validation and Jsonnet would add to the webhook's size, memory and start-up, and the webhook renders nothing.
func TestLinksNoAPIServerValidation(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "go", "list", "-deps", ".").Output()
	if err != nil || !strings.Contains(string(out), "/internal/check\n") {
		t.Fatalf("go list does not list package check: %v", err)
	}
	heavy := regexp.MustCompile(`(?m)^(.*/internal/kube/apicheck|github\.com/google/(cel-go|go-jsonnet)/.*|k8s\.io/kubernetes/.*/validation)$`)
	if linked := heavy.FindAllString(string(out), -1); len(linked) > 0 {
		t.Errorf("the webhook links %q", linked)
	}
}
