package plugin_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"path"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// teamLayout is a repository with two environments. The first is edited, and a file of its own has its tag.
type teamLayout struct {
	hiddenLayout
	names   []string
	tagFile string
	// hasAssumedReader is true if something that no known app deploys could read the tag's file too.
	hasAssumedReader bool
}

func newTeamLayout(seed int) *teamLayout {
	l := &teamLayout{Rand: rand.New(rand.NewPCG(143, uint64(seed))), files: map[string]string{}}
	l.names = []string{"staging", "prod", "dev", "live", "accept"}
	l.Shuffle(len(l.names), func(i, j int) { l.names[i], l.names[j] = l.names[j], l.names[i] })
	l.names = l.names[:2]
	if l.IntN(4) > 0 { // An Application that a known app applies could take the edit too.
		l.files["root.yaml"] = teamApplication("root", folderSource("argo"))
	}
	if seed%2 == 0 {
		l.addValueFilesWithSpare()
	} else {
		l.addOverlaysWithDraft()
	}
	return l
}

// addValueFilesWithSpare gives each environment a file with its tag, and a later file. Nothing reads the spare one beside that.
func (l *teamLayout) addValueFilesWithSpare() {
	l.addChart()
	l.files["values/common.yaml"] = "host: all\n"
	patterns := [][3]string{
		{"envs/%s/values.yaml", "envs/%s/expand.yaml", "envs/%s/contract.yaml"},
		{"values/%s/web.yaml", "overrides/%s-day.yaml", "overrides/%s-night.yaml"},
		{"values/%s.yaml", "regions/eu.yaml%.0s", "regions/us.yaml%.0s"},
	}[l.IntN(3)]
	optional := l.oneOf("", "/values/canary-off.yaml, ")
	for _, name := range l.names {
		own, later, spare := fmt.Sprintf(patterns[0], name), fmt.Sprintf(patterns[1], name), fmt.Sprintf(patterns[2], name)
		l.files[own] = "image: shop:v3\n"
		l.files[later] = "replicas: 3\n"
		if l.IntN(4) > 0 {
			l.files[spare] = "replicas: 0\n"
		}
		helm := fmt.Sprintf(", helm: {ignoreMissingValueFiles: true, valueFiles: [/values/common.yaml, %s/%s, /%s]}", optional, own, later)
		l.files["argo/"+name+".yaml"] = teamApplication("web-"+name, folderSource(webChart+helm))
		l.tagFile = cmp.Or(l.tagFile, own)
	}
}

// addOverlaysWithDraft gives each environment an overlay. The tag is in that folder, in one below it, or in one elsewhere.
func (l *teamLayout) addOverlaysWithDraft() {
	const draft = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: draft, namespace: argocd}
spec:
  generators: [{clusters: {selector: {matchLabels: {fleet: a}}}}]
  template:
    metadata: {name: 'web-on-{{name}}'}
    spec: {project: default, destination: {server: '{{server}}', namespace: web}, source: %s}
`
	l.files["base/web.yaml"] = plainWeb
	l.files["base/kustomization.yaml"] = "resources: [web.yaml]\n"
	pattern := l.oneOf("overlays/%s", "overlays/%s/web", "services/web/%s", "releases/%s")
	for _, name := range l.names {
		overlay, withTag := "overlays/"+name, fmt.Sprintf(pattern, name)
		l.files[overlay+"/kustomization.yaml"] = "resources: [" + leadTo(overlay, withTag) + "]\n"
		l.files[withTag+"/kustomization.yaml"] = "resources: [" + leadTo(withTag, "base") + "]\nimages:\n- name: shop\n  newTag: v3\n"
		l.files["argo/"+name+".yaml"] = teamApplication("web-"+name, folderSource(overlay))
		l.tagFile = cmp.Or(l.tagFile, path.Join(withTag, "kustomization.yaml"))
	}
	switch l.IntN(4) {
	case 0:
		l.files["drafts/set.yaml"] = fmt.Sprintf(draft, folderSource("'overlays/{{metadata.labels.env}}'"))
		l.hasAssumedReader = true
	case 1:
		l.files["laptop/kustomization.yaml"] = "resources: [../overlays/" + l.names[0] + "]\n"
		l.hasAssumedReader = true
	}
}

// After an edit, a change of the line that had the tag still arrives. Only an assumed reader of that file is a reason to refuse.
// HIDDEN_SEEDS is the number of repositories, and JUDGE_PLUGIN another build of the plugin.
//
//test:seeds
func TestTeamsLineStaysAlive(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	for _, seed := range drawnSeeds(t, 30, 6) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			l := newTeamLayout(seed)
			r, _ := newRepoWithAuthor(t, l.files)
			app := "web-" + l.names[0]
			code, out := r.runAnyBuild(t, "set", "image", "deployment/web", "main=shop:v4", "--app", app, "--write")
			if code != plugin.ExitDone {
				isRightRefusal := l.hasAssumedReader && code == plugin.ExitFinding && strings.Contains(out, "--file "+l.tagFile)
				fixture.Same(t, "whether this is a right refusal:\n"+out, isRightRefusal, true)
				fixture.Same(t, "the tag after a refusal", r.read(t, l.tagFile), l.files[l.tagFile])
				fixture.Same(t, "the uncommitted changes", gittest.Repo{Dir: r.dir}.Git(t, "status", "--porcelain"), "")
				return
			}
			r.write(t, r.path(l.tagFile), regexp.MustCompile(`v[34]`).ReplaceAllString(r.read(t, l.tagFile), "next"))
			if _, rendered := r.runAnyBuild(t, "render", app); !strings.Contains(rendered, "shop:next") {
				t.Errorf("the next release in %s does not arrive after\n%s", l.tagFile, out)
			}
		})
	}
}
