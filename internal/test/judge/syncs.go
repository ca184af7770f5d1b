package judge

import (
	"maps"
	"strings"
)

// The edits of this file are about whether a sync fails. Each first adds a parent with the apps that it needs, so that the
// base works, and then draws a change that Argo CD refuses or a similar one that it takes.

// stagedEdit is a kind of edit that adds to the base, and returns the change.
type stagedEdit struct {
	name  string
	stage func(r *repo) (apply func())
}

// stagedEdits returns them in the order of their seeds. Those with many variants come more often.
func stagedEdits() []stagedEdit {
	way, project := stagedEdit{"change a way of applying", changeWayOfApplying}, stagedEdit{"change a project", changeProject}
	return []stagedEdit{
		way, project, way, {"share an object", shareObject}, way, {"use a new namespace", useNewNamespace}, project, way, {"change a CRD", changeDefinition},
	}
}

// generateStaged returns the change of a seed for one of those edits.
func generateStaged(r *repo, e stagedEdit) *Change {
	r.populate()
	apply := e.stage(r)
	c := r.begin()
	apply()
	c.Edits = []string{e.name}
	c.After = r.files()
	c.First = r.first
	r.addRegistry(c)
	return c
}

// literal is an item with a fixed body, which the other edits leave alone.
type literal struct {
	metadata
	apiVersion, kind, namespace string
	body                        tree
}

func newLiteral(apiVersion, kind, name string, body tree) *literal {
	return &literal{name: name, file: strings.ToLower(kind) + "-" + name + ".yaml", apiVersion: apiVersion, kind: kind, body: body}
}

func (l *literal) manifest(r *repo) tree {
	meta := tree{}
	if l.namespace != "" {
		meta["namespace"] = l.namespace
	}
	m := l.header(r, l.apiVersion, l.kind, meta)
	maps.Copy(m, l.body)
	return m
}

func (r *repo) newSettings() *literal {
	return newLiteral("v1", kindConfigMap, r.unique("settings"), tree{"data": tree{"level": firstValue}})
}

// addScene gives the root a parent for some apps and other items. The apps give up soon after a failed sync.
func (r *repo) addScene(items ...item) *app {
	parent := r.newApp("scene", items...)
	for _, it := range items {
		if a, isApp := it.(*app); isApp && a.retries == 0 {
			a.retries = 1
		}
	}
	r.root.items = append(r.root.items, parent)
	return parent
}

const rbacAPI = "rbac.authorization.k8s.io/v1"

func changeProject(r *repo) (apply func()) {
	settings := r.newSettings()
	a := r.newApp("app", settings, r.newObject(kindClaim))
	rules := tree{"sourceRepos": []any{"*"}, "destinations": []any{tree{"server": "*", "namespace": r.name}}}
	project := newLiteral(argoAPI, "AppProject", r.unique(r.name+"-team"), tree{"spec": rules})
	project.namespace = argoNamespace
	a.project = project.name
	r.addScene(project, a)
	return func() {
		settings.body = tree{"data": tree{"level": r.newValue()}}
		if r.chance(40) { // The claim must not go unless the sync starts.
			a.items = a.items[:1]
		}
		other := r.name + "-b"
		isPermitted := r.chance(35)
		switch r.random.IntN(5) {
		case 0:
			a.items = append(a.items, newLiteral(rbacAPI, "ClusterRole", r.unique(r.name+"-reader"), nil))
			rules["clusterResourceWhitelist"] = []any{tree{"group": "rbac.*", "kind": either(isPermitted, "ClusterRole", "Role")}}
		case 1:
			elsewhere := r.newSettings()
			elsewhere.namespace = other
			a.items = append(a.items, elsewhere)
			rules["destinations"] = []any{tree{"server": "*", "namespace": either(isPermitted, r.name+"*", r.name)}}
		case 2:
			rules["destinations"] = []any{tree{"server": "*", "namespace": "!" + either(isPermitted, other, r.name)}}
		case 3:
			rules["sourceRepos"] = []any{either(isPermitted, "file://**", "https://**")}
		case 4:
			rules["namespaceResourceBlacklist"] = []any{tree{"group": "", "kind": either(isPermitted, kindSecret, kindConfigMap)}}
		}
	}
}

func either(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}

// The ways of applying. The last one is a compare option.
const clientSide, serverSide, replace, serverSideDiff = "", "ServerSideApply=true", "Replace=true", "ServerSideDiff=true"

func (a *app) useWay(way string) {
	a.syncOption, a.annotations = way, nil
	if way == serverSideDiff {
		a.syncOption, a.annotations = "", tree{"argocd.argoproj.io/compare-options": way}
	}
}

// hazard is an object with an edit that only some ways of applying take.
type hazard struct {
	object *literal
	edit   func()
	// worksWith is a way with which the edited object can be in the base. It is nil if the edit is about an update.
	worksWith []string
}

func (r *repo) randomHazard() hazard {
	container := tree{"name": "c", "image": "c:1", "env": []any{tree{"name": "A", "value": "a"}}}
	labels := tree{"app": "web"}
	spec := tree{"selector": tree{"matchLabels": labels}, "template": tree{"metadata": tree{"labels": labels}, "spec": tree{"containers": []any{container}}}}
	web := newLiteral("apps/v1", "Deployment", "web", tree{"spec": spec})
	role := tree{"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "reader"}
	binding := newLiteral(rbacAPI, "RoleBinding", "binding", tree{"roleRef": role})
	large := r.newSettings()
	job := newLiteral("batch/v1", "Job", "job", tree{"spec": tree{"template": tree{"spec": tree{"restartPolicy": "Never", "containers": []any{container}}}}})
	return oneOf(r,
		hazard{web, func() { container["env"] = []any{tree{"name": "A", "value": "a"}, tree{"name": "A", "value": "b"}} }, []string{clientSide}},
		hazard{web, func() { spec["replica"] = 2 }, nil},
		hazard{large, func() { large.body = tree{"data": tree{"text": strings.Repeat("panel ", 50_000)}} }, []string{serverSide}},
		hazard{web, func() {
			spec["strategy"] = oneOf(r, tree{"type": "Recreate"}, tree{"type": "Recreate", "rollingUpdate": nil})
		}, nil},
		hazard{web, func() { labels["app"], web.annotations = "other", tree{syncOptions: forceReplace} }, nil},
		hazard{binding, func() { role["name"] = "writer" }, nil},
		hazard{job, func() { job.annotations = tree{"note": "new"} }, nil},
	)
}

func changeWayOfApplying(r *repo) (apply func()) {
	h, settings := r.randomHazard(), r.newSettings()
	a := r.newApp("app", h.object, settings)
	r.addScene(a)
	ways := []string{clientSide, serverSide, replace, serverSideDiff}
	if h.worksWith == nil || r.chance(50) {
		a.useWay(pick(r, ways))
		return h.edit
	}
	h.edit()
	a.useWay(pick(r, h.worksWith))
	return func() {
		a.useWay(pick(r, ways))
		settings.body = tree{"data": tree{"level": r.newValue()}}
	}
}

func shareObject(r *repo) (apply func()) {
	shared := r.newSettings()
	first, second := r.newApp("app", shared), r.newApp("app", r.newSettings())
	second.syncOption = oneOf(r, "", "FailOnSharedResource=true", "FailOnSharedResource=true")
	r.addScene(first, second)
	return func() { second.items = append(second.items, oneOf(r, shared, shared, r.newSettings())) }
}

func useNewNamespace(r *repo) (apply func()) {
	a := r.newApp("app", r.newSettings())
	parent := r.addScene(a)
	return func() {
		namespace, settings := r.name+"-new", r.newSettings()
		if r.chance(50) {
			settings.namespace = namespace
			a.items = append(a.items, settings)
			if r.chance(40) {
				a.items = append(a.items, newLiteral("v1", kindNamespace, namespace, nil))
			}
			return
		}
		added := r.newApp("app", settings)
		added.namespace, added.retries, added.syncOption = namespace, 1, oneOf(r, "", "CreateNamespace=true")
		parent.items = append(parent.items, added)
	}
}

func changeDefinition(r *repo) (apply func()) {
	group := r.name + ".example.test"
	fields := tree{"size": tree{"type": "integer"}}
	schema := tree{"openAPIV3Schema": tree{"type": "object", "properties": tree{"spec": tree{"type": "object", "properties": fields}}}}
	definition := newLiteral("apiextensions.k8s.io/v1", kindCRD, "vaults."+group, tree{"spec": tree{
		"group": group, "scope": "Namespaced", "names": tree{"kind": "Vault", "plural": "vaults"},
		"versions": []any{tree{"name": "v1", "served": true, "storage": true, "schema": schema}},
	}})
	settings := r.newSettings()
	user := r.newApp("app", newLiteral(group+"/v1", "Vault", "main", tree{"spec": tree{"size": 1}}), settings)
	user.syncOption = oneOf(r, clientSide, serverSide, serverSide)
	user.retries = 15 // Its first sync can come before the CRD.
	owner := r.newApp("app", definition)
	r.addScene(owner, user)
	return func() {
		fields["capacity"] = fields["size"]
		if r.chance(65) {
			delete(fields, "size")
		}
		settings.body = tree{"data": tree{"level": r.newValue()}}
		r.first = owner.name
	}
}
