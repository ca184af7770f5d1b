package objects

import (
	"context"
	"errors"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
)

// kindWord matches what can be a kind, with or without its API group. Unlike the names of most workloads, it has no dash.
var kindWord = regexp.MustCompile(`^[A-Za-z0-9]+(\.[a-z0-9.-]+)?$`)

// kindOf reads a word as a kind. The result has no kind if the word cannot be one.
func kindOf(word string) workload.Name {
	if !kindWord.MatchString(word) {
		return workload.Name{}
	}
	return workload.ParseName(word + "/")
}

// withKind reads kubectl's form "KIND NAME...", and returns each name as KIND/NAME. It reports whether the words have
// that form, and otherwise returns them as they are.
func (f *finder) withKind(ctx context.Context, words []string) (names []string, hasKind bool, err error) {
	hasKind, err = f.beginsWithKind(ctx, words)
	if err != nil || !hasKind {
		return words, false, err
	}
	for _, name := range words[1:] {
		if !strings.Contains(name, "/") {
			name = words[0] + "/" + name
		}
		names = append(names, name)
	}
	return names, true, nil
}

// beginsWithKind reports whether the first word is the kind of the next ones. The name of an app is never a kind.
func (f *finder) beginsWithKind(ctx context.Context, words []string) (bool, error) {
	if len(words) < 2 || strings.Contains(words[1], "/") {
		return false, nil
	}
	kind := kindOf(words[0])
	if kind.Kind == "" || f.repo.IsApp(words[0]) {
		return false, nil
	}
	if _, err := f.object(ctx, words[0]+"/"+words[1]); !errors.Is(err, errNoObject) {
		return true, err
	}
	// All apps are rendered now. Either the first word is the bare name of a workload, or one of the words has a typo.
	if _, err := f.object(ctx, words[0]); !errors.Is(err, errNoObject) {
		return false, err
	}
	return kind.HasBuiltInKind() || f.objects(f.repo.Deployed(), kind.HasKindOf) != nil, nil
}
