package environments

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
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
	for _, repo := range repos {
		if root, ok := f.open(filepath.Join(f.Apps, repo), AppFile); ok {
			f.readApp(root)
		}
	}
	if len(f.apps)+len(f.Findings) == 0 {
		return fmt.Errorf("--apps %s: no %s here or one folder below; pass an app's repo, or a folder of them", f.Apps, AppFile)
	}
	return nil
}

func (f *Fleet) readApp(root node) {
	name, deploy := root.key("platformIdentity").key("appName"), root.key("deploy")
	app := name.name()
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
	for _, key := range []string{"defaultChart", "clusterName", "identityValues", "applications", "deployRBAC"} {
		if root.has(key) { // in cicd.yaml, this key would override the cluster's defaults
			root.child(key).fail("this key belongs to the cluster's defaults", "remove it; deploy.chart sets an app's chart")
		}
	}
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
	}
}

func checkEnvironment(item node, e *Environment, twice bool) {
	if twice {
		item.child("name").fail("the environment is listed twice", "give each environment its own name")
	}
	if len(e.Application()) > 53 {
		item.child("name").fail("APP-ENV is longer than the 53 characters of a Helm release name", "use a shorter name")
	}
	switch production := item.key("production"); {
	case e.Tier != ground && e.Tier != flight:
		item.child("tier").fail("missing or unknown tier", "write tier: ground or tier: flight")
	case e.Tier == ground && production.value() != nil && production.value() != false:
		production.fail("a Ground environment cannot be production", "write tier: flight, or remove production")
	}
}

func (f *Fleet) readTenants() error {
	if f.Tenants == "" {
		return nil
	}
	apps, err := folders(filepath.Join(f.Tenants, TenantsDir))
	if err != nil {
		return fmt.Errorf("--tenants: %w; pass the root of the tenants repo", err)
	}
	for _, app := range apps {
		dir := filepath.Join(TenantsDir, app)
		names, err := folders(filepath.Join(f.Tenants, dir))
		if err != nil {
			return fmt.Errorf("--tenants: %w", err)
		}
		for _, name := range names {
			if root, ok := f.open(f.Tenants, filepath.Join(dir, name, "identity.yaml")); ok {
				f.readIdentity(root, f.flight(root, app, name))
			} else if root.file.broken {
				f.flight(root, app, name).identity = &block{node: root}
			}
		}
		requests, _ := os.ReadDir(filepath.Join(f.Tenants, dir, "xr-requests")) // the folder is optional
		for _, entry := range requests {
			if ext := filepath.Ext(entry.Name()); ext == ".yaml" || ext == ".yml" {
				f.readRequest(filepath.Join(dir, "xr-requests", entry.Name()))
			}
		}
	}
	return nil
}

// flight finds or adds the Flight environment app/name. A clash with a Ground environment adds a finding.
func (f *Fleet) flight(at node, app, name string) *Environment {
	e := cmp.Or(f.byID[app+"/"+name], &Environment{App: app, Name: name, Tier: flight})
	if f.byID[e.ID()] = e; e.Tier == ground {
		at.fail(e.ID()+" is a Ground environment in "+e.declared.file.doc.Name, "write tier: flight there, or rename it")
	}
	return e
}

func (f *Fleet) readIdentity(root node, e *Environment) {
	if len(root.file.doc.Values) == 0 {
		root.fail("the file is empty", "restore it from git; its controller writes appName and env")
	}
	e.identity = readBlock(root.key("chart"), levelEnvironment, f.defaults.Resolved)
	e.Cluster = cmp.Or(e.Cluster, root.key("cluster").text())
	root.key("gitopsRepoUrl").text()
}

func (f *Fleet) readRequest(name string) {
	const kind = "ApplicationEnvironment"
	text, err := readFile(f.Tenants, name)
	if err == nil && !charset.IsUTF16(text) && !bytes.Contains(text, []byte(kind)) {
		return // requests of other kinds are not checked
	}
	root, ok := f.open(f.Tenants, name)
	if !ok || root.key("kind").value() != kind {
		return
	}
	spec := root.key("spec")
	e := f.flight(spec, spec.key("appName").name(), spec.key("env").name())
	if e.request != nil {
		spec.child("env").fail("the environment is also requested in "+e.request.file.doc.Name, "keep one request")
	}
	e.request = readBlock(spec.chart(), levelEnvironment, f.defaults.Resolved)
	e.Cluster = cmp.Or(spec.key("cluster").text(), e.Cluster)
}
