package environments

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const (
	identityFile = "identity.yaml"
	requestKind  = "ApplicationEnvironment"
)

// tenantFolder is a folder below tenants/ in a tenants repo.
type tenantFolder struct {
	repo, dir string
	names     []string // APP, ENV and so on
	linked    bool     // a symbolic link, which Argo CD does not follow when it lists files
}

// tenantFolders lists the folders and symbolic links below tenants/ in each tenants repo. It includes every depth and
// hidden folders, because the pattern of an ApplicationSet's git files generator matches them too.
func (f *Fleet) tenantFolders() (list []tenantFolder, err error) {
	for _, repo := range f.Tenants {
		err := fs.WalkDir(os.DirFS(filepath.Join(repo, TenantsDir)), ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			if name != "." && !entry.Type().IsRegular() {
				dir := filepath.Join(TenantsDir, name)
				list = append(list, tenantFolder{repo: repo, dir: dir, names: strings.Split(name, "/"), linked: !entry.IsDir()})
			}
			return nil
		})
		if err != nil {
			return nil, fmt.Errorf("--tenants: cannot list %s: %w; pass the root of a tenants repo", filepath.Join(repo, TenantsDir), err)
		}
	}
	return list, nil
}

// readAppIdentities reads each tenants/APP/identity.yaml. If several repos have an app's file, the first counts.
func (f *Fleet) readAppIdentities(folders []tenantFolder) {
	for _, folder := range folders {
		if len(folder.names) > 1 || folder.linked {
			continue
		}
		if root, ok := f.open(folder.repo, filepath.Join(folder.dir, identityFile)); ok {
			root.refuse("this key does not belong in an app's identity", "set deploy.chart in "+AppFile, "deploy", "chart")
			refuseClusterKeys(root)
			identity := readPlatformIdentity(root)
			checkFolderName(identity.key("appName"), folder.names[0])
			if _, has := f.appIdentities[folder.names[0]]; !has {
				f.appIdentities[folder.names[0]] = identity
			}
		}
	}
}

// readPlatformIdentity returns the platformIdentity block of a file, and adds a finding for each mistake in it.
func readPlatformIdentity(root node) node {
	identity := root.key("platformIdentity")
	identity.key("appRepoUrl").text() // This only checks the type.
	identity.checkURLs()
	identity.refuse("a chart is not read here", "set deploy.chart in "+AppFile, "chart")
	return identity
}

func checkFolderName(at node, folder string) {
	if at.value() != nil && at.value() != folder {
		at.warn("this differs from the folder "+folder+", which names the Flight Applications", "rename the folder, or correct this")
	}
}

// readFlight reads the identity.yaml and the request of each Flight environment.
func (f *Fleet) readFlight(folders []tenantFolder) {
	for _, folder := range folders {
		name := filepath.Join(folder.dir, identityFile)
		const environmentDepth = 2 // tenants/APP/ENV
		depth := len(folder.names)
		switch {
		case depth > environmentDepth || folder.linked:
			f.warnIfNotDeployed(filepath.Join(folder.repo, name))
		case depth == environmentDepth:
			if root, ok := f.open(folder.repo, name); ok || root.file.broken {
				f.readIdentity(root, folder)
			}
		}
		if depth == environmentDepth && folder.names[1] == "xr-requests" {
			f.readRequestFolder(folder)
		}
	}
}

// warnIfNotDeployed warns if an identity file exists at a path where the flight chart does not look for it.
func (f *Fleet) warnIfNotDeployed(name string) {
	if _, err := os.Lstat(name); err != nil {
		return
	}
	at := node{file: &file{fleet: f, doc: &values.Document{Name: name}}}
	at.warn("this file is not deployed, because its folder is nested too deeply or is a symbolic link",
		"move the file to tenants/APP/ENV/identity.yaml, or move it out of tenants/ so that no other ApplicationSet deploys it")
}

func (f *Fleet) readRequestFolder(folder tenantFolder) {
	entries, _ := os.ReadDir(filepath.Join(folder.repo, folder.dir)) // a link may lead nowhere
	for _, entry := range entries {
		if ext := filepath.Ext(entry.Name()); ext == ".yaml" || ext == ".yml" {
			f.readRequests(folder.repo, filepath.Join(folder.dir, entry.Name()))
		}
	}
}

// flight finds or adds the Flight environment app/name. A clash with a Ground environment adds a finding.
func (f *Fleet) flight(at node, app, name string) *Environment {
	e := cmp.Or(f.byID[app+"/"+name], &Environment{App: app, Name: name, Tier: flight})
	f.byID[e.ID()] = e
	if e.Tier == ground {
		at.fail(e.ID()+" is a Ground environment in "+e.declared.file.doc.Name, "write tier: flight there, or rename it")
	}
	checkLength(at, e)
	return e
}

// readIdentity checks the file tenants/APP/ENV/identity.yaml, whose top node is root, and records its chart and cluster in
// the Flight environment APP/ENV.
func (f *Fleet) readIdentity(root node, folder tenantFolder) {
	isBroken := root.file.broken
	e := f.flight(root, folder.names[0], folder.names[1])
	if e.identity != nil {
		root.fail("the environment is also in "+e.identity.file.doc.Name, "check each cluster's tenants repo in a run of its own")
	}
	e.identity = &block{node: root} // A placeholder, so that even a broken file is recorded.
	e.tenantsRepo = folder.repo
	if isBroken {
		return
	}
	if !isName(e.App) || !isName(e.Name) {
		root.fail("the folders "+e.ID()+" give an invalid Application or namespace name", "rename them, with "+nameForm)
	}
	content := maps.Clone(root.file.doc.Values)
	delete(content, "path") // The ApplicationSet's git generator uses path and values as its own parameters.
	delete(content, "values")
	if len(content) == 0 {
		root.fail("the file is empty", "restore it from git; its controller writes appName and env")
	}
	checkFolderName(root.child("appName"), e.App)
	checkFolderName(root.child("env"), e.Name)
	root.checkURLs()
	e.identity = readBlock(root.chart(), levelEnvironment, f.defaults.Resolved)
	e.Cluster = cmp.Or(e.Cluster, root.key("cluster").text())
	url, generator := root.key("gitopsRepoUrl").text(), root.key("configMapGenerator")
	if generator.boolean() && url == "" {
		generator.warn("this key has no effect without gitopsRepoUrl", "give the app a gitops repo, or remove it from the request")
	}
}

// mentionsRequest matches the kind of a request outside a comment.
var mentionsRequest = regexp.MustCompile(`(?m)^[^#\n]*` + requestKind)

// readRequests reads the requests among the YAML documents of a file. Objects of other kinds are not checked.
func (f *Fleet) readRequests(repo, name string) {
	text, err := readFile(repo, name)
	// A text search skips other documents without parsing them. An unreadable or UTF-16 file goes on to openDocument,
	// which reports it.
	isSearchable := err == nil && yamltext.CheckUTF8(text) == nil
	for i, d := range documents(text) {
		if isSearchable && !mentionsRequest.Match(d.text) {
			continue
		}
		if root, ok := f.openDocument(repo, name, i); ok && root.key("kind").value() == requestKind {
			f.readRequest(root)
		}
	}
}

// readRequest records an ApplicationEnvironment, the object with which a user requests a Flight environment. An environment
// may have one request for each cluster. The request for the cluster that the defaults file names wins.
func (f *Fleet) readRequest(root node) {
	for _, n := range []node{root, root.child("metadata")} {
		n.refuse("this key is outside the spec block, and is not read", "write it in spec.chart", Fields()...)
	}
	spec := root.key("spec")
	spec.checkURLs()
	spec.key("configMapGenerator").boolean() // This only checks the type.
	e := f.flight(spec, spec.key("appName").name(), spec.key("env").name())
	cluster := spec.key("cluster").text()
	request := readBlock(spec.chart(), levelEnvironment, f.defaults.Resolved)
	// e.Cluster comes from a file that was read earlier: identity.yaml or another request.
	bothNameCluster := cluster != "" && e.Cluster != ""
	isForOtherCluster := bothNameCluster && cluster != e.Cluster
	if isForOtherCluster {
		e.isOnSeveralClusters = true
	}
	replacesEarlier := isForOtherCluster && cluster == f.cluster
	// Two requests clash unless they are for different clusters and the defaults file chooses a cluster.
	isAmbiguous := !isForOtherCluster || f.cluster == ""
	switch {
	case e.request == nil, replacesEarlier:
		e.request = request
		e.Cluster = cmp.Or(cluster, e.Cluster)
	case isAmbiguous:
		spec.child("env").fail("the environment is also requested in "+e.request.file.doc.Name,
			"keep one request for each cluster, and choose the cluster by clusterName in the defaults")
		e.request = request
	}
}

// repoName returns the folder that git clone makes for a URL.
func repoName(url string) string { return strings.TrimSuffix(path.Base(url), ".git") }
