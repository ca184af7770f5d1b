package plugin_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// drawnContainer is a container as the test knows it. The program is its image without a registry.
type drawnContainer struct {
	kind, workload, name, program, tag string
	isInit                             bool
}

func (c drawnContainer) runsOnce() bool { return c.isInit || c.kind == "Job" }

// drawApp returns the containers of one app. Workloads share images and the names of containers. Its tags begin with a number.
func drawApp(random *rand.Rand, major int) (containers []drawnContainer) {
	oneOf := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	exporter := oneOf("redis-exporter", "redis-exporter", "redis-exporter", "redis-exporter", "node-exporter")
	for _, workload := range [][]drawnContainer{
		{{kind: "Deployment", workload: oneOf("web", "web", "web", "front"), name: "app", program: "shop"}, {name: "wait", program: "postgres", isInit: true}},
		{{kind: "Deployment", workload: "worker", name: "app", program: "shop"}, {name: "metrics", program: exporter}},
		{{kind: "Deployment", workload: oneOf("api", "search"), name: "app", program: oneOf("billing/api", "billing/api", "search/api")}},
		{{kind: "StatefulSet", workload: "db", name: "postgres", program: "postgres"}, {name: "metrics", program: "postgres-exporter"}},
		{{kind: "Job", workload: "seed", name: "postgres", program: "postgres"}},
		{{kind: "Job", workload: "report", name: "app", program: "shop"}},
		{{kind: "Deployment", workload: "rest", name: "postgres", program: "postgrest"}},
	} {
		if len(containers) > 0 && random.IntN(2) == 0 {
			continue
		}
		for _, c := range workload[:1+random.IntN(len(workload))] {
			c.kind, c.workload = workload[0].kind, workload[0].workload
			c.tag = fmt.Sprintf("%d.%d", major, len(c.program)) // Most containers of a program have its release.
			if random.IntN(3) == 0 {
				c.tag += fmt.Sprint(".", len(containers))
			}
			containers = append(containers, c)
		}
	}
	return containers
}

// manifestsOf returns the workloads of some containers, which are in the order of imagesIn. The format has the place of a name.
func manifestsOf(containers []drawnContainer, format, registry string) (text string) {
	for _, same := range group.By(containers, func(c drawnContainer) string { return c.workload }) {
		lists := map[bool][]string{}
		for _, c := range same {
			lists[c.isInit] = append(lists[c.isInit], fmt.Sprintf("{name: %s, image: %q}", c.name, registry+c.program+":"+c.tag))
		}
		version, selector, policy := "apps/v1", "selector: {matchLabels: {a: b}}", "Always"
		if same[0].kind == "Job" { // Without the annotation, its image could not change.
			version, selector, policy = "batch/v1", "backoffLimit: 1", "Never"
		}
		hook := map[string]string{"Job": ", annotations: {argocd.argoproj.io/hook: PostSync}"}[same[0].kind]
		text += fmt.Sprintf("---\napiVersion: %s\nkind: %s\nmetadata: {name: "+format+"%s}\nspec:\n  %s\n  template:\n    metadata: {labels: {a: b}}\n",
			version, same[0].kind, same[0].workload, hook, selector)
		text += fmt.Sprintf("    spec: {restartPolicy: %s, containers: [%s], initContainers: [%s]}\n", policy, strings.Join(lists[false], ", "), strings.Join(lists[true], ", "))
	}
	return text
}

// tagsAllowedFor returns the tags that a container of production may have after a promotion that has succeeded.
func tagsAllowedFor(target drawnContainer, staging []drawnContainer) []string {
	ofProgram := group.Where(staging, func(c drawnContainer) bool { return c.program == target.program })
	for _, c := range staging {
		isSame := c.workload == target.workload && c.name == target.name
		if isSame && c.program == target.program {
			return []string{c.tag}
		}
		if isSame { // The promotion had to stop.
			return nil
		}
	}
	hasOtherTag := func(c drawnContainer) bool { return c.tag != ofProgram[0].tag }
	mayGiveTag := func(c drawnContainer) bool {
		mayKeepData := c.kind == "StatefulSet" || target.kind == "StatefulSet"
		return !mayKeepData && (!c.runsOnce() || target.runsOnce())
	}
	if slices.ContainsFunc(ofProgram, hasOtherTag) || !slices.ContainsFunc(ofProgram, mayGiveTag) {
		return []string{target.tag}
	}
	return []string{target.tag, ofProgram[0].tag}
}

// No container gets the tag of another image, or of another workload's. A promotion is whole, or it writes nothing.
// HIDDEN_SEEDS is the number of repositories, and JUDGE_PLUGIN another build of the plugin.
//
//test:seeds
func TestPromotionOfDrawnApps(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	seeds := drawnSeeds(t, 40, 5)
	written := 0
	for _, seed := range seeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(132, uint64(seed)))
			staging, prod := drawApp(random, 2), drawApp(random, 1)
			formats := [][2]string{{"%s", "%s"}, {"staging-%s", "%s"}, {"shop-stg-%s", "shop-prd-%s"}, {"%s-staging", "%s-prod"}}[random.IntN(4)]
			before := manifestsOf(prod, formats[1], []string{"", "mirror.test/", "mirror.test/prod/"}[random.IntN(3)])
			r, _ := newRepoWithAuthor(t, map[string]string{
				"apps/staging.yaml": teamApplication("staging", folderSource("staging")), "staging/all.yaml": manifestsOf(staging, formats[0], "registry.test/"),
				"apps/prod.yaml": teamApplication("prod", folderSource("prod")), "prod/all.yaml": before,
			})
			code, out := r.runAnyBuild(t, "set", "image", "--from", "staging", "--app", "prod", "--write", "--yes")
			after := r.read(t, "prod/all.yaml")
			if code != plugin.ExitDone {
				fixture.Same(t, "the exit code of\n"+out, code, plugin.ExitFinding)
				fixture.Same(t, "production after a refusal", after, before)
				return
			}
			written++
			for i, image := range strings.Fields(imagesIn(after)) {
				if allowed := tagsAllowedFor(prod[i], staging); !slices.Contains(allowed, image[strings.LastIndex(image, ":")+1:]) {
					t.Errorf("%+v has got %s, want one of %v. Staging has\n%s\n%s", prod[i], image, allowed, r.read(t, "staging/all.yaml"), out)
				}
			}
		})
	}
	t.Logf("%d of %d promotions were written", written, len(seeds))
	if !testing.Short() && 3*written < len(seeds) {
		t.Error("too few promotions were written to show anything")
	}
}
