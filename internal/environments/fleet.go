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

	"github.com/kubectl-apl/kubectl-apl/internal/text/suggest"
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
type Inputs struct{ Apps, Tenants, Defaults string }

// Environment is one Helm release of an app.
type Environment struct {
	App     string `json:"app"`
	Name    string `json:"environment"`
	Tier    string `json:"tier"`
	Cluster string `json:"cluster"`
	Resolved
	// Pending is a chart that cicd.yaml or the request file asks for, but that identity.yaml does not have yet.
	Pending *Resolved `json:"pending,omitempty"`
	// Live is the chart of the environment's Application, if a cluster was read.
	Live Reference `json:"live,omitempty"`

	declared, request, identity *block // chart blocks of cicd.yaml, the request and identity.yaml; may be nil
}

// ID returns app/environment.
func (e *Environment) ID() string { return e.App + "/" + e.Name }

// Application returns the name of the environment's Application, which is also its Helm release name.
func (e *Environment) Application() string { return e.App + "-" + e.Name }

func (e *Environment) exists() bool { return e.Tier == ground || e.identity != nil }

// editable returns the block in which users set the chart. It is nil for a Flight environment without a request.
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
	cluster        string
	identityValues bool
	apps           map[string]*block // deploy.chart of each app
	byID           map[string]*Environment
	all            []*Environment    // sorted; includes Flight environments that do not exist yet
	texts          sync.Map          // file contents by name, for excerpts
	edited         map[string][]byte // read in place of the files on disk
}

// Read reads the inputs. Mistakes in files become findings; a missing input is an error.
func Read(in Inputs) (*Fleet, error) { return read(in, nil) }

// With reads the inputs again. For each file in the texts map, it uses the given content instead of the file on disk.
func (f *Fleet) With(texts map[string][]byte) (*Fleet, error) { return read(f.Inputs, texts) }

func read(in Inputs, edited map[string][]byte) (*Fleet, error) {
	f := &Fleet{Inputs: in, apps: map[string]*block{}, byID: map[string]*Environment{}, edited: edited}
	root, ok := f.open(filepath.Dir(in.Defaults), filepath.Base(in.Defaults))
	if !ok && !root.file.broken {
		return nil, fmt.Errorf("--defaults %s: file not found", in.Defaults)
	}
	if ok {
		root.file.doc.Name = in.Defaults
		f.defaults, f.validator = readBlock(root.key("defaultChart"), levelDefault, Resolved{}), root.key("valuesValidatorImage")
		f.cluster, f.identityValues = root.key("clusterName").text(), root.key("identityValues").value() == true
		f.validator.text()
	}
	if root.file.broken { // every environment depends on the defaults file
		return f, nil
	}
	if err := cmp.Or(f.readApps(), f.readTenants()); err != nil {
		return nil, err
	}
	applications := map[string]string{}
	for _, id := range slices.Sorted(maps.Keys(f.byID)) {
		e := f.byID[id]
		if other, taken := applications[e.Application()]; taken {
			cmp.Or(e.declared, e.identity, e.request).fail(id+" and "+other+" would share one Application", "rename one of them")
		}
		applications[e.Application()] = id
		if !slices.ContainsFunc([]*block{e.declared, e.request, e.identity}, func(b *block) bool { return b != nil && b.file.broken }) {
			f.resolve(e)
			f.all = append(f.all, e)
		}
	}
	slices.SortFunc(f.Findings, finding.Compare)
	f.Findings = slices.CompactFunc(f.Findings, func(a, b finding.Finding) bool { return finding.Compare(a, b) == 0 })
	return f, nil
}

func (f *Fleet) resolve(e *Environment) {
	e.Cluster, e.Resolved = cmp.Or(e.Cluster, f.cluster), cmp.Or(e.identity, e.request, e.declared).Resolved
	if e.identity == nil {
		return
	}
	asked := cmp.Or(e.request, e.identity)
	if maps.Equal(asked.Chart, e.Chart) && !maps.Equal(e.wanted(asked.own, false), asked.own) { // request is stale
		asked = e.declared
	}
	if !maps.Equal(asked.Chart, e.Chart) {
		e.Pending = &asked.Resolved
	}
}

// wanted returns the chart fields that the environment's request file should have according to cicd.yaml. An override
// that is only in the request file is kept, unless prune is true.
func (e *Environment) wanted(have Reference, prune bool) Reference {
	if e.declared == nil {
		return have
	}
	switch want := e.declared.Overrides(); {
	case prune:
		return want
	case len(want) == 0:
		return have
	case want[RepoURL] == have[RepoURL]:
		return want.over(have)
	default:
		return want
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
		next := cmp.Or(suggest.Word(id, slices.Sorted(maps.Keys(f.byID))), "; kubectl apl chart list shows each APP/ENV")
		return nil, fmt.Errorf("environment %q not found%s", id, next)
	case e.editable() == nil:
		return nil, fmt.Errorf("%s is a Flight environment, and its ApplicationEnvironment was not found in "+
			"tenants/%s/xr-requests; pass the repo that has it as --tenants", id, e.App)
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
