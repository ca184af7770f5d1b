package settingschange

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// namesInNote limits the releases that one note names.
const namesInNote = 5

// applier turns the releases of two rounds into files and Applications, as the operator and apl-controller would.
type applier struct {
	*Result
	before, after *round
	repos         repos
	config        *config.Config      // nil if .apl.yaml is invalid
	noted         map[string][]string // the releases, by the text of their note
}

func (r *Result) applyRounds(before, after *round, repos repos) {
	a := &applier{Result: r, before: before, after: after, repos: repos, noted: map[string][]string{}}
	text, _ := fs.ReadFile(after.fs, layout.ConfigFile) // The file is optional.
	a.config, _ = config.Parse(layout.ConfigFile, text)
	r.Base.Files = map[string][]byte{}
	r.Work.Files = map[string][]byte{}
	r.computed = map[string]valuePair{}
	byFlags := r.Deleted
	r.Deleted = nil
	all := maps.Clone(before.releases)
	maps.Copy(all, after.releases)
	for _, id := range sortedIDs(all) {
		now, isListed := after.releases[id]
		if before.releases[id].installed && isListed && !now.installed {
			r.Deleted = append(r.Deleted, a.deletion(id, byFlags))
		}
		a.apply(id)
	}
	for _, text := range slices.Sorted(maps.Keys(a.noted)) {
		r.Notes = append(r.Notes, text+": "+phrase.List(a.noted[text], namesInNote)+".")
	}
}

func (a *applier) note(id app.ID, text string) { a.noted[text] = append(a.noted[text], id.String()) }

// deletion describes a release that helmfile no longer installs, by its flag if that is known.
func (a *applier) deletion(id app.ID, byFlags []Deletion) Deletion {
	i := slices.IndexFunc(byFlags, func(d Deletion) bool { return d.ID == id })
	if i < 0 {
		return Deletion{ID: id, Why: "helmfile no longer installs it"}
	}
	d := byFlags[i]
	d.Condition = ""
	return d
}

func (a *applier) apply(id app.ID) {
	was := a.before.releases[id]
	now, isListed := a.after.releases[id]
	a.computed[id.Name()] = valuePair{before: was.values, after: now.values}
	_, wasInGit := a.before.inGit[id.Name()]
	_, isInGit := a.after.inGit[id.Name()]
	if was.installed && !isListed {
		a.note(id, "helmfile no longer lists these apps, so apl-operator neither updates nor deletes them")
	}
	switch {
	case isInGit && now.installed:
		a.update(id)
	case wasInGit || isInGit:
	case !was.installed && now.installed && a.restore(id):
	default:
		a.addInline(id)
	}
}

// addInline adds the Applications of a release that is not in git.
func (a *applier) addInline(id app.ID) {
	now, isListed := a.after.releases[id]
	if a.before.releases[id].installed {
		application := a.before.inlineApplication(id, a.repos.charts)
		a.Base.Applications = append(a.Base.Applications, application)
		if !isListed {
			a.Work.Applications = append(a.Work.Applications, application)
		}
	}
	if now.installed {
		a.Work.Applications = append(a.Work.Applications, a.after.inlineApplication(id, a.repos.charts))
	}
}

// restore gives an app that is enabled again its Application file back. It returns false if git has no custom file.
func (a *applier) restore(id app.ID) bool {
	if _, err := fs.Stat(a.after.fs, layout.CustomFile(id)); err != nil || a.isExcluded(id) {
		return false
	}
	now := a.after.releases[id]
	form := argocd.Form{ID: id, ValuesRepoURL: a.repos.values.url, ValuesRevision: a.repos.values.revision}
	object, _, err := argocd.Made(id, a.repos.charts, now.chart, a.after.version).Build(form)
	if err != nil {
		return false
	}
	text, err := values.Marshal(object)
	if err != nil {
		return false
	}
	a.Work.Files[layout.ApplicationFile(id)] = text
	a.Work.Files[layout.ManagedFile(id)] = a.after.managedText(id)
	a.follow(id)
	return true
}

func (a *applier) isExcluded(id app.ID) bool {
	if a.config == nil {
		return false
	}
	_, excluded := a.config.Excluded(id)
	return excluded
}

// update gives an app in git the values and the chart of each side. If those are equal, the files of git stay.
func (a *applier) update(id app.ID) {
	was, now := a.before.releases[id], a.after.releases[id]
	newChart := was.chart != now.chart || a.before.version != a.after.version
	if !newChart && values.Equal(was.values, now.values) {
		return
	}
	file := a.after.inGit[id.Name()]
	switch {
	case a.isExcluded(id):
		a.note(id, layout.ConfigFile+" excludes these apps, so they keep their values and charts")
		return
	case !file.readsManaged(id):
		a.skip(file.path, "apl-operator computes different values or a different chart, but the Application does not read its managed file")
		return
	}
	a.overlayManaged(id)
	a.removeStaleCopies(id)
	a.follow(id)
	if !newChart {
		return
	}
	a.overlayChart(id, a.after, a.Work.Files)
	if was.installed {
		a.overlayChart(id, a.before, a.Base.Files)
	}
}

func (a *applier) skip(file, reason string) {
	a.NotCompared = append(a.NotCompared, File{Path: file, Reason: reason})
}

func (a *applier) overlayManaged(id app.ID) {
	was, now := a.before.releases[id], a.after.releases[id]
	was.text = a.before.managedText(id)
	now.text = a.after.managedText(id)
	name := layout.ManagedFile(id)
	textBefore, _ := fs.ReadFile(a.before.fs, name) // A missing file differs from any computed values.
	textAfter, _ := fs.ReadFile(a.after.fs, name)
	if !bytes.Equal(textBefore, textAfter) && !valuesinput.SameMeaning(textAfter, now.text) {
		a.skip(name, "the changed values in this file differ from what helmfile computes, and Argo CD syncs them until the next reconcile")
	}
	a.Work.Files[name] = now.text
	if _, wasInGit := a.before.inGit[id.Name()]; !wasInGit || !was.installed {
		return
	}
	a.Base.Files[name] = was.text
	if !valuesinput.SameMeaning(textBefore, was.text) {
		a.note(id, "The comparison starts from what helmfile computes, because the base's managed files of these apps differ")
	}
}

// overlayChart sets the chart in the Application file of one side. A chart from another repo is the user's choice.
func (a *applier) overlayChart(id app.ID, r *round, files map[string][]byte) {
	file, inGit := r.inGit[id.Name()]
	if !inGit {
		return
	}
	chart, err := file.application.ChartSource()
	if err != nil || chart.Path == "" || !argocd.SameRepo(chart.RepoURL, a.repos.charts) {
		return
	}
	text, _, err := argocd.WithChart(file.text, r.releases[id].chart, r.version)
	if err != nil {
		a.skip(file.path, fmt.Sprintf("the chart of %s cannot be set: %v", r.version, err))
		return
	}
	files[file.path] = text
}

// removeStaleCopies removes from the custom file the copies that migrate made of raw values which the change edits.
func (a *applier) removeStaleCopies(id app.ID) {
	name := layout.CustomFile(id)
	text, _ := fs.ReadFile(a.after.fs, name) // A missing file has no copies.
	custom, err := values.Parse(name, text)
	if err != nil {
		return
	}
	stale := rawvalues.Outdated(id, values.Leaves(custom.Values, nil), a.before.readFile, a.after.readFile)
	choices, _ := overridestate.Read(id, func(name string) ([]byte, error) { return fs.ReadFile(a.after.fs, name) }) // The comparison reports it.
	for _, leaf := range stale {
		if choices.Decides(leaf.Path) {
			continue
		}
		edited, err := rawvalues.Remove(custom, text, leaf.Path)
		if err != nil {
			continue // The controller leaves such a copy too.
		}
		custom, err = values.Parse(name, edited)
		if err != nil {
			return
		}
		text = edited
		a.Work.Files[name] = text
	}
	if _, removed := a.Work.Files[name]; removed {
		a.note(id, "The custom files of these apps have an outdated copy of a raw value that was edited. The preview removes the copy, as reconcile and apl-controller do")
	}
}
