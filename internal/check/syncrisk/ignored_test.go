package syncrisk

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// assessFor returns the assessment of one changed object, for an app with a spec. The version is "" if it is not known.
func assessFor(t *testing.T, version, spec, before, after string) Assessment {
	t.Helper()
	change := Change{Before: stateOf(t, spec, documents{before}), After: stateOf(t, spec, documents{after})}
	var err error
	change.Differences, err = manifest.Compare(change.Before.Texts, change.After.Texts)
	if err != nil {
		t.Fatal(err)
	}
	judge := NewJudge(facts.Cluster{}, &apicheck.Server{})
	judge.ArgoCD, _ = argoversion.Parse(version) // The empty text is no version.
	return judge.Objects(t.Context(), change)
}

func TestIgnoreAnnotation(t *testing.T) {
	const (
		annotation = "argocd.argoproj.io/ignore-differences: "
		respects   = "syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}"
	)
	annotated := strings.Replace(configMap, note, annotation+"'jsonPointers: [/data/level]'", 1)
	invalid := strings.Replace(configMap, note, annotation+"'[/data/level'", 1)
	type result struct{ ignored, notSynced bool }
	for name, c := range map[string]struct {
		version, spec, before, after string
		want                         result
	}{
		"the field starts no sync":         {"3.6", "", annotated, annotated, result{ignored: true}},
		"a sync can keep it":               {"3.6", respects, annotated, annotated, result{ignored: true, notSynced: true}},
		"a new annotation counts":          {"3.6", respects, configMap, annotated, result{ignored: true, notSynced: true}},
		"a removed one does not":           {"3.6", "", annotated, configMap, result{}},
		"nor does an invalid one":          {"3.6", "", invalid, invalid, result{}},
		"an older version does not see it": {"3.5", "", annotated, annotated, result{}},
		"an unknown one is 3.6":            {"", "", annotated, annotated, result{ignored: true}},
	} {
		assessed := assessFor(t, c.version, c.spec, c.before, strings.Replace(c.after, "info", "debug", 1))
		fields := assessed.Objects[0].Fields
		level := fields[slices.IndexFunc(fields, func(f Field) bool { return f.Path.String() == "data.level" })]
		if got := (result{level.Ignored, level.NotSynced}); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
