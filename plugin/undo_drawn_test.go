package plugin_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// drawnHistory is a repository whose app web-prod gets drawn commits.
type drawnHistory struct {
	hiddenLayout
	*remoteRepo
	git gittest.Repo
	// folder has the app's own files, and file its tag and its level.
	folder, file string
	// fresh counts the values that have been used, so that each commit brings a new one.
	fresh int
	// renders holds the objects of web-prod after each commit that has changed them, oldest first.
	renders []string
}

// newDrawnHistory draws one of four layouts: plain manifests, an overlay, a value file, or the values of a parent chart.
func newDrawnHistory(t *testing.T, seed int) *drawnHistory {
	t.Helper()
	h := &drawnHistory{Rand: rand.New(rand.NewPCG(144, uint64(seed))), files: map[string]string{}, folder: "envs/prod", fresh: 10}
	for _, name := range []string{"staging", "prod"} {
		folder := "envs/" + name
		application := teamApplication("web-"+name, folderSource(folder))
		switch seed % 4 {
		case 0:
			h.file = "web.yaml"
			h.hiddenLayout.files[folder+"/web.yaml"] = plainWeb
		case 1:
			h.file = "kustomization.yaml"
			h.hiddenLayout.files["base/web.yaml"] = plainWeb
			h.hiddenLayout.files["base/kustomization.yaml"] = "resources: [web.yaml]\n"
			h.hiddenLayout.files[folder+"/kustomization.yaml"] = "resources: [../../base]\nimages:\n- name: shop\n  newTag: v2\nreplicas:\n- name: web\n  count: 2\n"
		case 2:
			h.file = "values.yaml"
			h.addChart()
			h.hiddenLayout.files[folder+"/values.yaml"] = "image: shop:v2\nreplicas: 2\n"
			application = teamApplication("web-"+name, folderSource(webChart+", helm: {valueFiles: [/"+folder+"/values.yaml]}"))
		default:
			h.file = "values.yaml"
			h.addChart()
			h.hiddenLayout.files["parent/Chart.yaml"] = "apiVersion: v2\nname: parent\nversion: 1.0.0\n"
			h.hiddenLayout.files["parent/templates/apps.yaml"] = "{{- range $name, $values := .Values.apps }}\n---\n" +
				teamApplication("{{ $name }}", folderSource(webChart+", helm: {valuesObject: {{ toJson $values }} }")) + "{{- end }}\n"
			h.hiddenLayout.files[folder+"/values.yaml"] = fmt.Sprintf("apps:\n  web-%s:\n    image: shop:v2\n    replicas: 2\n\n  other-%[1]s:\n    host: other2\n", name)
			application = teamApplication("root-"+name, folderSource("parent, helm: {valueFiles: [/"+folder+"/values.yaml]}"))
		}
		h.hiddenLayout.files["argo/"+name+".yaml"] = application
	}
	h.remoteRepo, h.git = newRepoWithAuthor(t, h.hiddenLayout.files)
	h.note(t)
	return h
}

// note records the objects of HEAD if they differ from the last ones.
func (h *drawnHistory) note(t *testing.T) {
	t.Helper()
	if objects := h.render(t, "web-prod"); len(h.renders) == 0 || objects != h.renders[len(h.renders)-1] {
		h.renders = append(h.renders, objects)
	}
}

func (h *drawnHistory) render(t *testing.T, app string) string {
	t.Helper()
	code, out := h.runAnyBuild(t, "render", app, "-o", "json")
	fixture.Same(t, "the exit code of render:\n"+out, code, plugin.ExitDone)
	return out
}

// change commits a new number after the first of some words that the app's file has.
func (h *drawnHistory) change(t *testing.T, words string) {
	t.Helper()
	h.fresh++
	file := path.Join(h.folder, h.file)
	text := regexp.MustCompile(`(`+words+`)\d+`).ReplaceAllString(h.read(t, file), fmt.Sprintf("${1}%d", h.fresh))
	h.write(t, h.path(file), text)
	h.git.Git(t, "commit", "--allow-empty", "-qam", "Change")
}

// The words before a tag, and before a number of replicas.
const tagWords, replicaWords = "shop:v|newTag: v", "replicas: |count: "

// draw adds a commit, or a merge.
func (h *drawnHistory) draw(t *testing.T) {
	t.Helper()
	switch h.IntN(8) {
	case 0, 1:
		h.change(t, tagWords)
	case 2:
		h.change(t, replicaWords)
	case 3:
		h.change(t, "host: other")
	case 4:
		h.git.Git(t, "switch", "-qC", "topic")
		h.change(t, tagWords)
		h.change(t, replicaWords)
		h.git.Git(t, "switch", "-q", "-")
		h.git.Git(t, "merge", "-q", "--no-ff", "-m", "Merge", "topic")
	case 5:
		h.change(t, h.oneOf(tagWords, replicaWords))
		h.note(t)
		h.git.Git(t, "revert", "--no-commit", "HEAD")
		h.git.Git(t, "commit", "-qm", h.oneOf("Fix", `Revert "Change"`))
	case 6:
		h.fresh++
		moved := fmt.Sprintf("envs%d/prod", h.fresh)
		fixture.Check(t, os.Mkdir(h.path(path.Dir(moved)), 0o700))
		h.git.Git(t, "mv", h.folder, moved)
		h.write(t, h.path("argo/prod.yaml"), strings.ReplaceAll(h.read(t, "argo/prod.yaml"), h.folder, moved))
		h.git.Git(t, "commit", "-qam", "Move")
		h.folder = moved
	default:
		h.fresh++
		h.git.Commit(t, map[string]string{"README.md": strconv.Itoa(h.fresh)})
	}
	h.note(t)
}

// wayBack matches the command with which history takes the last change back.
var wayBack = regexp.MustCompile(`(?m)^Next .*: (?:kubectl apl|(git)) (.*(?:--write|revert).*)$`)

// history lists each change of a drawn history, and its way back leads to the objects before the last one. It has none if that
// change has gone back itself. HIDDEN_SEEDS is the number of histories, and JUDGE_PLUGIN another build of the plugin.
//
//test:seeds
func TestWayBackOfDrawnHistories(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	for _, seed := range drawnSeeds(t, 24, 4) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			h := newDrawnHistory(t, seed)
			h.change(t, tagWords)
			h.note(t)
			for range h.IntN(9) {
				h.draw(t)
			}
			last := len(h.renders) - 1
			staging := h.render(t, "web-staging")
			_, out := h.runAnyBuild(t, "history", "web-prod", "--limit", "50")
			fixture.Same(t, "the number of entries in\n"+out, strings.Count(out, " (edit)\n"), len(h.renders))
			command := wayBack.FindStringSubmatch(out)
			hasGoneBack := slices.Contains(h.renders[:last], h.renders[last])
			fixture.Same(t, "whether there is a way back in\n"+out, command != nil, !hasGoneBack)
			if command == nil {
				return
			}
			fixture.Same(t, "the program of the way back in\n"+out, command[1], "")
			code, out := h.runAnyBuild(t, strings.Fields(command[2])...)
			fixture.Same(t, "the exit code of\n"+out, code, plugin.ExitDone)
			fixture.Same(t, "the objects after\n"+out, h.render(t, "web-prod"), h.renders[last-1])
			fixture.Same(t, "the other environment", h.render(t, "web-staging"), staging)
			if _, out = h.runAnyBuild(t, "history", "web-prod"); wayBack.MatchString(out) {
				t.Errorf("a second way back leads to what the first has withdrawn:\n%s", out)
			}
		})
	}
}
