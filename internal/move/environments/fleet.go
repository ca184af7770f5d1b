// Package environments resolves the chart of each environment of an app. It reads and checks the cluster's defaults,
// the app repos and the tenants repo, and plans edits to them. It does not commit, and does not contact a cluster.
package environments

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The tiers. A Ground environment is changed by a push to the app's repo. A Flight environment is changed by a pull
// request that edits its request: an ApplicationEnvironment in the tenants repo.
const (
	ground = "ground"
	flight = "flight"
)

// An app's repo is recognized by AppFile, and a tenants repo by TenantsDir.
const (
	AppFile    = "cicd.yaml"
	TenantsDir = "tenants"
)

// Inputs are paths as the user gave them. Apps is one app repo or a folder of repos. Apps or Tenants may be empty.
type Inputs struct {
	Apps, Defaults string
	Tenants        []string
}

// Empty reports whether no path is set.
func (in Inputs) Empty() bool { return in.Apps+in.Defaults == "" && len(in.Tenants) == 0 }

// Environment is one Helm release of an app.
type Environment struct {
	// App is the name of the app.
	App string `json:"app"`
	// Name is the name of the environment.
	Name string `json:"environment"`
	// Tier is `ground` or `flight`.
	Tier string `json:"tier"`
	// Cluster is the cluster that the environment runs in.
	Cluster string `json:"cluster"`
	Resolved
	// Pending is a chart that `cicd.yaml` or the ApplicationEnvironment file requests, but that `identity.yaml` does not have yet.
	Pending *Resolved `json:"pending,omitempty"`
	// Live is the chart of the environment's Application, if the command has read a cluster.
	Live Reference `json:"live,omitempty"`

	declared, request, identity *block // chart blocks of cicd.yaml, the request and identity.yaml; may be nil
	tenantsRepo                 string // the one that has identity.yaml
	isOnSeveralClusters         bool   // its files name more than one cluster
}

// ID returns app/environment.
func (e *Environment) ID() string { return e.App + "/" + e.Name }

// Application returns the name of the environment's Application, which is also its Helm release name.
func (e *Environment) Application() string { return e.App + "-" + e.Name }

// exists reports whether the environment is deployed. A Ground environment always is. A Flight environment is deployed
// once it has an identity.yaml.
func (e *Environment) exists() bool { return e.Tier == ground || e.identity != nil }

// blocks returns the chart blocks of cicd.yaml, the request and identity.yaml. Each can be nil.
func (e *Environment) blocks() []*block { return []*block{e.declared, e.request, e.identity} }

// identityValue returns the value of a top-level key in the environment's identity.yaml, or nil.
func (e *Environment) identityValue(key string) any {
	if e.identity == nil {
		return nil
	}
	return e.identity.file.doc.Values[key]
}

// editable returns the YAML block in which users set the environment's chart. For the Ground tier, it is in cicd.yaml. For
// the Flight tier, it is in the request file, and is nil if there is no such file.
func (e *Environment) editable() *block {
	if e.Tier == ground {
		return e.declared
	}
	return e.request
}

// Fleet holds the environments of all inputs. Environments with an error in one of their files are left out.
type Fleet struct {
	Inputs
	Findings []finding.Finding
	Files    []string // the files that were read

	defaults       *block
	validator      node
	cluster        string   // clusterName
	clusters       []string // the result of ownClusters
	project        string   // applications.project, in which {app} stands for an app's name
	identityValues bool
	apps           map[string]*block // deploy.chart of each app
	appIdentities  map[string]node   // platformIdentity of tenants/APP/identity.yaml, by APP
	warnings       []finding.Finding // only Validate reports these
	byID           map[string]*Environment
	all            []*Environment    // sorted; includes Flight environments that do not exist yet
	texts          sync.Map          // file contents by name, for excerpts
	edited         map[string][]byte // read in place of the files on disk
}

// Read reads the inputs. Mistakes in files become findings; a missing input is an error.
func Read(in Inputs) (*Fleet, error) { return read(in, nil) }

// With reads the inputs again. For each file in the texts map, it uses the given content instead of the file on disk.
func (f *Fleet) With(texts map[string][]byte) (*Fleet, error) { return read(f.Inputs, texts) }

// read builds a Fleet from the inputs. For a file that the edited map has, it uses that content instead of the file on
// disk.
func read(in Inputs, edited map[string][]byte) (*Fleet, error) {
	f := &Fleet{Inputs: in, apps: map[string]*block{}, byID: map[string]*Environment{}, edited: edited}
	f.appIdentities = map[string]node{}
	root, ok := f.open(filepath.Dir(in.Defaults), filepath.Base(in.Defaults))
	if !ok && !root.file.broken {
		return nil, fmt.Errorf("--defaults %s: file not found", in.Defaults)
	}
	if ok {
		root.file.doc.Name = in.Defaults
		f.readDefaults(root)
	}
	defer f.sortFindings()
	if root.file.broken { // every environment depends on the defaults file
		return f, nil
	}
	folders, err := f.tenantFolders()
	if err != nil {
		return nil, err
	}
	f.readAppIdentities(folders)
	if err := f.readApps(); err != nil {
		return nil, err
	}
	f.readFlight(folders)
	applications := map[string]string{}
	for _, id := range slices.Sorted(maps.Keys(f.byID)) {
		e := f.byID[id]
		if other, taken := applications[e.Application()]; taken {
			reportAt := cmp.Or(e.declared, e.identity, e.request) // The first file that defines the environment.
			reportAt.fail(id+" and "+other+" would share one Application", "rename one of them")
		}
		applications[e.Application()] = id
		hasBrokenFile := slices.ContainsFunc(e.blocks(), func(b *block) bool { return b != nil && b.file.broken })
		if !hasBrokenFile {
			f.resolve(e)
			f.all = append(f.all, e)
		}
	}
	f.clusters = f.ownClusters()
	return f, nil
}

func (f *Fleet) sortFindings() {
	slices.SortFunc(f.Findings, finding.Compare)
	f.Findings = slices.CompactFunc(f.Findings, func(a, b finding.Finding) bool { return finding.Compare(a, b) == 0 })
}

// resolve sets the environment's cluster and its current chart. If the request file or cicd.yaml asks for a chart that
// identity.yaml does not have yet, resolve also sets e.Pending.
func (f *Fleet) resolve(e *Environment) {
	e.Cluster = cmp.Or(e.Cluster, f.cluster)
	// A chart travels from cicd.yaml (e.declared) to the request file, and on to identity.yaml, which is what gets deployed.
	e.Resolved = cmp.Or(e.identity, e.request, e.declared).Resolved
	if e.identity == nil {
		return
	}
	if f.identityValues && f.clusterOf(e) == "" {
		e.identity.warn("identityValues needs the cluster's name", finding.Prose("set clusterName in "+f.Defaults))
	}
	asked := cmp.Or(e.request, e.identity)
	requestIsDeployed := maps.Equal(asked.Chart, e.Chart)
	if requestIsDeployed {
		writtenFields := asked.own
		afterSync := e.wanted(writtenFields, false)
		if !maps.Equal(afterSync, writtenFields) { // cicd.yaml is ahead of the request.
			asked = e.declared
		}
	}
	if !maps.Equal(asked.Chart, e.Chart) {
		e.Pending = &asked.Resolved
	}
}

// wanted returns the chart fields that the request file should have, according to cicd.yaml. A field that only the request
// file has is kept, unless prune is true or the repo changes.
func (e *Environment) wanted(inRequest Reference, prune bool) Reference {
	if e.declared == nil { // cicd.yaml does not declare the environment.
		return inRequest
	}
	switch inCICD := e.declared.Overrides(); {
	case prune:
		return inCICD
	case len(inCICD) == 0:
		return inRequest
	case inCICD[RepoURL] == inRequest[RepoURL]:
		return inCICD.over(inRequest)
	default:
		return inCICD
	}
}

// Existing returns the environments that Argo CD renders.
func (f *Fleet) Existing() []*Environment {
	return slices.DeleteFunc(slices.Clone(f.all), func(e *Environment) bool { return !e.exists() })
}

// find returns the environment APP/ENV. It returns an error unless the environment has a file to edit.
func (f *Fleet) find(id string) (*Environment, error) {
	switch e := f.byID[id]; {
	case e == nil:
		next := cmp.Or(finding.Prose(phrase.Suggest(id, slices.Sorted(maps.Keys(f.byID)))), "; for each APP/ENV, run "+
			finding.Command("kubectl apl chart list"))
		return nil, finding.Errorf("environment %q not found%s", id, next)
	case e.editable() == nil:
		return nil, fmt.Errorf("%s is a Flight environment, and its ApplicationEnvironment was not found in "+
			"tenants/%s/xr-requests; add the repo that has it with --tenants", id, e.App)
	default:
		return e, nil
	}
}

// Text returns the content of an input file as it was read. The name is the File of a finding.
func (f *Fleet) Text(name string) ([]byte, bool) {
	stored, _ := f.texts.Load(name)
	text, ok := stored.([]byte)
	return text, ok
}
