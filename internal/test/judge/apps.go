package judge

import (
	"cmp"
	"maps"
	"strings"
)

const (
	argoAPI            = "argoproj.io/v1alpha1"
	argoNamespace      = "argocd"
	resourcesFinalizer = "resources-finalizer.argocd.argoproj.io"
)

// source is how one tool stores the items of an app. A new tool implements it, and gets a line in randomSource.
type source interface {
	// fields returns the tool's part of the Application's source, and whether that refers to the source "$values".
	fields(a *app) (fields tree, usesRef bool)
	write(r *repo, a *app, files Files)
	// editOption changes one of the tool's settings, and editOverride does so in an .argocd-source file.
	editOption(r *repo, a *app)
	editOverride(r *repo, a *app)
}

func (r *repo) randomSource(a *app) source {
	return oneOf(r, randomFolder, randomFolder, randomFolder, randomChart, randomChart, randomKustomization, randomKustomization, randomProgram)(r, a)
}

// app is an Application. None has selfHeal: with an object that it may not prune, it would sync for ever.
type app struct {
	metadata
	dir    string
	source source
	items  []item
	parent bool // it is meant for Applications and sets
	inSet  bool // a set generates it, so the fields of its source are not used

	namespace         string
	revision          string
	foreign           bool // its source is in another repository
	finalizer         string
	prune, allowEmpty bool
	syncOption        string
	project           string // empty for the default one
	retries           int    // 0 for Argo CD's own five, which take minutes
}

// newApp returns an Application that deploys a folder, prunes, and deletes its objects when it is deleted.
func (r *repo) newApp(prefix string, items ...item) *app {
	a := &app{source: &folder{}, items: items, namespace: r.name, revision: "HEAD", finalizer: resourcesFinalizer, prune: true}
	a.name = r.unique(r.name + "-" + prefix)
	a.file = a.name + ".yaml"
	a.dir = "deploy/" + a.name
	return a
}

func (r *repo) randomApp(prefix string, items ...item) *app {
	a := r.newApp(prefix, items...)
	a.file = r.randomFile(a.name)
	a.revision = oneOf(r, "HEAD", "main")
	a.finalizer = r.randomFinalizer()
	a.prune = r.chance(85)
	a.allowEmpty = r.chance(65)
	if r.chance(10) {
		a.annotations = r.randomOptions(kindApplication)
	}
	a.source = r.randomSource(a)
	return a
}

func (r *repo) randomFinalizer() string {
	return oneOf(r, resourcesFinalizer, resourcesFinalizer, resourcesFinalizer, resourcesFinalizer+"/background", "", "")
}

func (r *repo) randomLeaf() *app {
	items := []item{r.randomObject()}
	if r.chance(65) {
		items = append(items, r.randomObject())
	}
	a := r.randomApp("app", items...)
	if r.chance(12) {
		a.syncOption = oneOf(r, "Replace=true", "ApplyOutOfSyncOnly=true", "PruneLast=true")
	}
	if r.chance(10) {
		a.revision = OtherBranch
		a.foreign = r.chance(30)
	}
	return a
}

func (r *repo) randomParent(prefix string) *app {
	items := []item{r.randomChild()}
	if r.chance(25) {
		items = append(items, r.randomChild())
	}
	if r.chance(10) {
		items = append(items, r.randomObject())
	}
	a := r.randomApp(prefix, items...)
	a.parent = true
	return a
}

func (r *repo) randomChild() item {
	switch {
	case r.chance(15) && r.serial < 12:
		return r.randomParent("parent")
	case r.chance(25):
		return r.randomSet()
	}
	return r.randomLeaf()
}

// populate draws the root and all that is below it.
func (r *repo) populate() {
	r.root = r.randomParent("root")
	r.root.annotations = nil
	switch oneOf(r, "self-managed", "self-managed", "in git", "passed", "passed", "unknown", "unknown") {
	case "self-managed":
		r.root.source = oneOf(r, randomFolder, randomFolder, randomKustomization)(r, r.root)
		r.root.file = rootFile
		r.root.items = append(r.root.items, r.root)
	case "in git":
		// No edit touches this file, because Argo CD would not notice.
		r.loose["bootstrap/"+rootFile] = toYAML(r.root.manifest(r))
	case "passed":
		r.passRoot = true
	}
}

// rootFile is the name of the file of a root that is in git.
const rootFile = "root.yaml"

func (a *app) manifest(r *repo) tree {
	meta := tree{"namespace": argoNamespace}
	if a.finalizer != "" {
		meta["finalizers"] = []any{a.finalizer}
	}
	m := a.header(r, argoAPI, kindApplication, meta)
	m["spec"] = a.spec(r)
	return m
}

// spec has no field with a zero value, because Argo CD would remove it and the parent would be out of sync.
func (a *app) spec(r *repo) tree {
	automated := tree{}
	if a.prune {
		automated["prune"] = true
	}
	if a.allowEmpty {
		automated["allowEmpty"] = true
	}
	// Without validation a sync does not parse the cluster's schemas, which is much of its cost.
	options := []any{"Validate=false"}
	if a.syncOption != "" {
		options = append(options, a.syncOption)
	}
	policy := tree{"automated": automated, "syncOptions": options}
	if a.retries > 0 {
		policy["retry"] = tree{"limit": a.retries, "backoff": tree{"duration": "2s", "maxDuration": "2s"}}
	}
	spec := tree{"project": cmp.Or(a.project, "default"), "destination": tree{"server": "https://kubernetes.default.svc", "namespace": a.namespace}, "syncPolicy": policy}

	url := r.url
	if a.foreign {
		url += ForeignSuffix
	}
	src := tree{"repoURL": url, "targetRevision": a.revision, "path": a.dir}
	fields, usesRef := a.source.fields(a)
	maps.Copy(src, fields)
	if usesRef {
		spec["sources"] = []any{src, tree{"repoURL": url, "targetRevision": a.revision, "ref": "values"}}
	} else {
		spec["source"] = src
	}
	return spec
}

// commonDir holds the files that any app can read.
const commonDir = "common"

// sharedDir returns the folder for what an app reads outside its own, such as a base or a library.
func (a *app) sharedDir() string { return sharedDir(a.dir) }

func sharedDir(dir string) string { return "shared/" + dir }

// relative returns a path of the repository as seen from the app's folder.
func (a *app) relative(name string) string {
	return strings.Repeat("../", strings.Count(a.dir, "/")+1) + name
}

// overrideFile returns the path of the override file for all apps of a folder, or for this app alone.
func (a *app) overrideFile(forThisApp bool) string {
	if forThisApp {
		return a.dir + "/.argocd-source-" + a.name + ".yaml"
	}
	return a.dir + "/.argocd-source.yaml"
}
