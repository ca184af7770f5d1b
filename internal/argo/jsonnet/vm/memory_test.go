//go:build long

package vm

import (
	"errors"
	"testing"
)

func TestMemory(t *testing.T) {
	for name, code := range map[string]string{
		"many arrays":          "std.foldl(function(all, _) std.reverse([all, std.range(1, 1e4)]), std.range(1, 1e4), [])",
		"shared parts":         "local s = std.repeat('a', 1e4); std.foldl(function(a, _) [a, a], std.range(1, 60), s)",
		"shared parts as YAML": "std.manifestYamlDoc(" + shared + ")",
	} {
		t.Run(name, func(t *testing.T) {
			e := &Evaluator{time: maxTime, memory: 8 << 20}
			if _, err := e.Evaluate(t.Context(), program(t, code)); !errors.Is(err, errMemory) {
				t.Errorf("got %v", err)
			}
		})
	}
}
