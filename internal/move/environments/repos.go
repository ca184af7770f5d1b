package environments

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	rolloutTarget   = "k8s-rollout"
	environmentForm = "write environments: [{name: dev, tier: ground}, {name: prod, tier: flight}]"
)

func folders(dir string) (names []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if info, err := os.Stat(filepath.Join(dir, e.Name())); err == nil && info.IsDir() && e.Name()[0] != '.' {
			names = append(names, e.Name())
		}
	}
	return names, err
}

func (f *Fleet) readApps() error {
	if f.Apps == "" {
		return nil
	}
	repos, err := folders(f.Apps)
	if err != nil {
		return fmt.Errorf("--apps: %w", err)
	}
	if misnamed(f.Apps, AppFile) != "" {
		repos = []string{"."}
	}
	earlier := len(f.Findings)
	for _, repo := range repos {
		if root, ok := f.open(filepath.Join(f.Apps, repo), AppFile); ok {
			f.readApp(root)
		}
	}
	if len(f.apps) == 0 && len(f.Findings) == earlier {
		return fmt.Errorf("--apps %s: no %s here or one folder below; pass an app's repo, or a folder of them", f.Apps, AppFile)
	}
	return nil
}

// appName returns the name of the app whose cicd.yaml has the given place for it. If that is empty, the repo's folder
// selects a tenants/APP/identity.yaml, by APP or else by its appRepoUrl. Without one, the folder is the name.
func (f *Fleet) appName(at node) string {
	if at.value() != nil {
		return at.name()
	}
	dir, _ := filepath.Abs(filepath.Dir(at.file.doc.Name)) // on an error, the name is invalid
	app := filepath.Base(dir)
	if _, has := f.appIdentities[app]; !has {
		for _, tenant := range slices.Sorted(maps.Keys(f.appIdentities)) {
			if repoName(f.appIdentities[tenant].child("appRepoUrl").text()) == filepath.Base(dir) {
				app = tenant
			}
		}
	}
	if identity, has := f.appIdentities[app]; has && identity.child("appName").value() != nil {
		return identity.child("appName").name()
	}
	if !isName(app) {
		at.fail("the app is named after its folder, which is not a valid name",
			"clone it to a folder with the app's name, or pass the --tenants whose identity.yaml has its appRepoUrl")
	}
	return app
}

// checkIdentity warns of a key that no file gives the ground chart. The chart's Application may still set it.
func (f *Fleet) checkIdentity(app string, own node) {
	if own.value() == nil && len(f.Tenants) == 0 { // the identity is in a repo that was not passed
		return
	}
	other, has := f.appIdentities[app]
	for _, key := range []string{"appName", "appRepoUrl"} {
		if own.child(key).text() == "" && (!has || other.child(key).text() == "") {
			own.warn("platformIdentity."+key+" is missing, and the chart \"ground\" fails without it",
				finding.Prose("set "+key+" in tenants/"+app+"/identity.yaml or in "+AppFile))
			return
		}
	}
}

func (f *Fleet) readApp(root node) {
	identity, deploy := readPlatformIdentity(root), root.key("deploy")
	name := identity.key("appName")
	app := f.appName(name)
	if other := f.apps[app]; other != nil && app != "" {
		name.fail("the app is also in "+other.file.doc.Name, "keep one clone of each app in --apps")
		return
	}
	for _, key := range []string{"lowerEnvironments", "upperEnvironments"} {
		if at := deploy.key(key); deploy.has(key) {
			at.fail("this key is no longer read", environmentForm)
		}
	}
	for _, key := range []string{"chart", "environments"} {
		if root.has(key) && deploy.child(key).value() == nil {
			root.child(key).fail("this key is outside the deploy block, and is not read", "indent it under deploy:")
		}
	}
	root.refuse("this key is outside the chart block, and is not read", "indent it under deploy.chart", Revision)
	refuseClusterKeys(root)
	target := cmp.Or(deploy.key("target").text(), rolloutTarget)
	hasChart := target == rolloutTarget
	if !hasChart && (strings.EqualFold(target, rolloutTarget) || isTypo(target, rolloutTarget)) {
		deploy.child("target").fail("this would count as a cloud target", "write "+rolloutTarget)
	}
	chartAt := func(n node, level string, base Resolved) *block {
		if hasChart {
			return readBlock(n.chart(), level, base)
		}
		if n = n.key("chart"); n.value() != nil {
			n.fail("a cloud target has no chart", "remove chart, or set deploy.target: "+rolloutTarget)
		}
		return readBlock(n, level, base)
	}
	f.apps[app] = chartAt(deploy, levelApp, f.defaults.Resolved)

	list := deploy.key("environments")
	items, isList := list.value().([]any)
	if !isList && list.value() != nil {
		list.fail("expected a list", environmentForm)
	}
	seen := map[string]bool{}
	for i := range max(len(items), 1) {
		item := node{list.file, list.path.Index(i)}
		e := &Environment{App: app, Name: "dev", Tier: ground}
		if len(items) > 0 {
			if _, isMap := items[i].(map[string]any); !isMap {
				item.fail("expected a map", environmentForm)
				continue
			}
			e.Name, e.Tier, e.Cluster = item.key("name").name(), item.key("tier").text(), item.key("cluster").text()
		}
		checkEnvironment(item, e, seen[e.Name])
		if e.declared, seen[e.Name] = chartAt(item, levelEnvironment, f.apps[app].Resolved), true; hasChart {
			f.byID[e.ID()] = e
		}
		if hasChart && e.Tier == ground {
			f.checkIdentity(app, identity)
		}
	}
}

func checkLength(at node, e *Environment) {
	if len(e.Application()) > 53 {
		at.fail("APP-ENV is longer than the 53 characters of a Helm release name", "use a shorter name")
	}
}

func checkEnvironment(item node, e *Environment, twice bool) {
	if twice {
		item.child("name").fail("the environment is listed twice", "give each environment its own name")
	}
	checkLength(item.child("name"), e)
	switch production := item.key("production"); {
	case e.Tier != ground && e.Tier != flight:
		item.child("tier").fail("missing or unknown tier", "write tier: ground or tier: flight")
	case e.Tier == ground && production.value() != nil && production.value() != false:
		production.fail("a Ground environment cannot be production", "write tier: flight, or remove production")
	}
}
