package judge

import (
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// registryDir holds the cluster Secrets. An Application of its own applies them.
const registryDir = "registry"

// clustersGenerator has a cluster Secret for each member, with the member's folder in an annotation. The apps are
// deployed to the local cluster all the same. Each selector names the change, because all changes share one Argo CD.
type clustersGenerator struct {
	// byValues is true if the folder reaches the template through the generator's values.
	byValues bool
	// retired holds the members whose Secret has a label that the selector leaves out.
	retired []string
}

func (r *repo) randomClusters() generator { return &clustersGenerator{byValues: r.chance(50)} }

func (g *clustersGenerator) spec(r *repo, s *set) (tree, parameterNames) {
	selector := tree{"matchLabels": tree{Label: r.name, "fleet": path.Base(s.dir)}, "matchExpressions": []any{notIn("stage", "retired")}}
	clusters := tree{"selector": selector}
	names := parameterNames{name: "name", dir: "metadata.annotations.dir"}
	if g.byValues {
		clusters["values"] = tree{"dir": s.parameter(names.dir)}
		names.dir = "values.dir"
	}
	return tree{"clusters": clusters}, names
}

func (*clustersGenerator) admit(_ *set, member *app) { member.dir = "deploy/" + member.name }

func (g *clustersGenerator) write(r *repo, s *set, files Files) {
	for _, member := range s.members {
		labels := tree{Label: r.name, "argocd.argoproj.io/secret-type": "cluster", "fleet": path.Base(s.dir), "stage": "live"}
		if slices.Contains(g.retired, member.name) {
			labels["stage"] = "retired"
		}
		meta := metadata{name: member.name, annotations: tree{"dir": member.dir}}
		secret := meta.header(r, "v1", kindSecret, tree{"namespace": argoNamespace, "labels": labels})
		// No app has this destination, so Argo CD never connects to it.
		secret["stringData"] = tree{"name": member.name, "server": r.url + "/" + member.name}
		files[registryDir+"/"+member.name+".yaml"] = toYAML(secret)
	}
}

func (g *clustersGenerator) tune(_ *repo, member *app) { g.retired = toggle(g.retired, member.name) }

// clusterSecrets returns the files of the registry.
func (f Files) clusterSecrets() []string {
	return group.Where(sortedKeys(f), func(name string) bool { return isIn(name, registryDir) && path.Ext(name) == ".yaml" })
}

// keepClusters leaves the present Secrets in git. A set that switches to another generator would otherwise lose its apps
// for a moment.
func (r *repo) keepClusters(s *set) {
	files := Files{}
	s.generator.write(r, s, files)
	for _, name := range files.clusterSecrets() {
		r.loose[name] = files[name]
	}
}

// addRegistry adds the Application that applies the cluster Secrets, if any commit has some.
func (r *repo) addRegistry(c *Change) {
	if len(c.Before.clusterSecrets())+len(c.After.clusterSecrets()) == 0 {
		return
	}
	a := r.newApp("registry")
	a.name = c.RegistryName()
	a.dir = registryDir
	a.namespace = argoNamespace
	a.allowEmpty = true
	c.Registry = toYAML(a.manifest(r))
	for _, files := range []Files{c.Other, c.Before, c.After} {
		files["bootstrap/registry.yaml"] = c.Registry
		files[registryDir+"/.gitkeep"] = "\n"
	}
	if r.chance(30) {
		var secrets []string
		for _, name := range c.Before.clusterSecrets() {
			secrets = append(secrets, c.Before[name])
		}
		c.Clusters = strings.Join(secrets, "---\n")
	}
}
