package plugin_test

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

// addLayeredValues adds a chart, and several value files for each environment, in any order: some that all environments share,
// one of a region, and the environment's own, which can be split by topic. Git shows the Application of the last environment,
// whose name need not have the environment.
func (l *hiddenLayout) addLayeredValues(names []string) {
	l.addChart()
	shared := []string{l.somewhere("common.yaml", "services/web/values.yaml"), l.somewhere("regions/eu.yaml"), l.somewhere("versions.yaml", "tiers/non-prod.yaml", "debug.yaml")}
	for _, file := range shared {
		l.files[file] = strings.Join(l.someValues("all"), "\n") + "\n"
	}
	folder := l.somewhere("envs", "clusters/ams")
	isByTopic := l.maybe()
	order := l.Perm(len(shared) + 3)
	for i, name := range names {
		isLast := i == len(names)-1
		files := l.files
		if !isLast && l.IntN(4) == 0 {
			files = l.outside
		}
		e := environment{name: name}
		lines := l.someValues(name)
		for n, topic := range []string{"release", "scaling", "network"} {
			if !isByTopic && n > 0 {
				break
			}
			file := path.Join(folder, name, topic+".yaml")
			if !isByTopic {
				file = path.Join(folder, "values-"+name+".yaml")
			}
			e.ownFiles = append(e.ownFiles, file)
			files[file] = "podAnnotations: {" + topic + ": a}\n"
		}
		for _, line := range lines {
			files[e.ownFiles[l.IntN(len(e.ownFiles))]] += line + "\n"
		}
		all := slices.Concat(shared, e.ownFiles)
		for _, n := range order {
			if n < len(all) {
				e.valueFiles = append(e.valueFiles, all[n])
			}
		}
		if !l.isOutside(e) && (isLast || l.IntN(3) == 0) {
			e.app = "web-" + name
			if isKnownWord := name != "edge" && name != "blue"; isLast && isKnownWord && l.maybe() {
				e.app = "web"
			}
			l.files["argo/"+name+".yaml"] = teamApplication(e.app, folderSource(webChart+", helm: {valueFiles: [/"+strings.Join(e.valueFiles, ", /")+"]}"))
		}
		l.environments = append(l.environments, e)
	}
}

// ownFileWithLine returns the own file whose line decides the key of an edit, or "".
func (r *remoteRepo) ownFileWithLine(t *testing.T, e environment, edit repeatedEdit) string {
	t.Helper()
	key := map[string]string{"main=shop:1.70": "image", "70": "replicas", "--limits=memory=70Gi": "resources", "LEVEL=70": "level"}[edit.first]
	for _, file := range slices.Backward(e.valueFiles) {
		switch hasLine := strings.Contains("\n"+r.read(t, file), "\n"+cmp.Or(key, "none")+":"); {
		case hasLine && slices.Contains(e.ownFiles, file):
			return file
		case hasLine:
			return ""
		}
	}
	return ""
}

// changedOnlyLine checks that the commits since one have replaced one line of a file, and nothing else.
func changedOnlyLine(t *testing.T, git gittest.Repo, since, file string) {
	t.Helper()
	if got := git.Git(t, "diff", "--numstat", since); got != "1\t1\t"+file+"\n" {
		t.Errorf("%s has the line, but the edit has changed\n%s", file, got)
	}
}
