package plugin_test

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// BenchmarkRecipes compares the CPU time of each recipe that edits one app, without --push, with two runs of helm template
// for that app.
//
//bench:bound
func BenchmarkRecipes(b *testing.B) {
	r, program := platformForRecipes(b)
	for _, one := range readRecipes(b) {
		if !strings.Contains(one.commands, " --push") {
			continue
		}
		id, err := app.Parse(recipePromises[one.title].app)
		fixture.Check(b, err)
		file := r.path(layout.ApplicationFile(id))
		b.Run(one.title, func(b *testing.B) {
			ours := func() time.Duration {
				_, took := timedInClone(b, r, program, strings.ReplaceAll(one.commands, " --push", ""))
				inClone(b, r, "git reset -q --hard origin/main") // The command edit commits.
				return took
			}
			speed.HoldToRatio(b, 4, "x-helm", ours, func() time.Duration { return helmOnce(b, r, r.charts, []string{file, file}) })
		})
		inClone(b, r, one.commands) // A later recipe takes it back.
	}
}

// BenchmarkSetAllApps compares the CPU time of a node selector for all apps with two runs of helm template for each.
//
//bench:bound
func BenchmarkSetAllApps(b *testing.B) {
	r, program := platformForRecipes(b)
	ours := func() time.Duration {
		out, took := timedInClone(b, r, program, "kubectl apl set node-selector --all pool=a --keep-going || [ $? = 1 ]")
		if !strings.Contains(out, "harbor/harbor") || !strings.Contains(out, "add --write") {
			b.Fatalf("want an edit that can be written:\n%.2000s", out)
		}
		return took
	}
	speed.HoldToRatio(b, 1.5, "x-helm", ours, func() time.Duration { return 2 * helmOnce(b, r, r.charts, applicationFiles(r)) })
}

// platformForRecipes returns the recorded platform with its real charts, and the path of the built plugin.
func platformForRecipes(b *testing.B) (*platformRepo, string) {
	b.Helper()
	r := migratedCorpus(b)
	r.charts = aplCore(b)
	prepareForRecipes(b, r)
	program, err := filepath.Abs("../bin/kubectl-apl")
	fixture.Check(b, err)
	return r, program
}
