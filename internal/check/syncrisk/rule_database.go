package syncrisk

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// engine is a database server that cannot open the data of a newer major version.
type engine struct {
	name string
	// images holds the last parts of the names of its images.
	images []string
	// parts counts the numbers of a major version. It is 2 for MySQL, whose 8.0 cannot open the data of 8.4.
	parts int
	// fields holds the field that has the version in a custom resource, by the resource's KIND.GROUP.
	fields map[string]values.Path
}

func engines() []engine {
	version := values.PathOf("spec", "version")
	return []engine{
		{name: "PostgreSQL", parts: 1, images: []string{"postgres", "postgresql", "postgresql-repmgr", "postgis"}, fields: map[string]values.Path{
			"Cluster.postgresql.cnpg.io":                        values.PathOf("spec", "imageCatalogRef", "major"),
			"postgresql.acid.zalan.do":                          values.PathOf("spec", "postgresql", "version"),
			"PostgresCluster.postgres-operator.crunchydata.com": values.PathOf("spec", "postgresVersion"),
		}},
		{name: "MySQL", parts: 2, images: []string{"mysql", "percona-server", "percona-xtradb-cluster"}, fields: map[string]values.Path{
			"InnoDBCluster.mysql.oracle.com": version,
		}},
		{name: "MariaDB", parts: 2, images: []string{"mariadb", "mariadb-galera"}},
		{name: "MongoDB", parts: 1, images: []string{"mongo", "mongodb", "percona-server-mongodb"}, fields: map[string]values.Path{
			"MongoDBCommunity.mongodbcommunity.mongodb.com": version,
		}},
		{name: "Elasticsearch", parts: 1, images: []string{"elasticsearch"}, fields: map[string]values.Path{
			"Elasticsearch.elasticsearch.k8s.elastic.co": version,
		}},
		{name: "OpenSearch", parts: 1, images: []string{"opensearch"}},
		{name: "Cassandra", parts: 1, images: []string{"cassandra"}},
		{name: "Redis", parts: 1, images: []string{"redis"}},
		{name: "Valkey", parts: 1, images: []string{"valkey"}},
	}
}

// olderDatabase finds a database that goes back to an older major version.
func olderDatabase(c change) []Risk {
	if len(c.differences) == 0 || !c.mayKeepData() {
		return nil
	}
	for _, db := range engines() {
		was, is := db.majorIn(c, c.before.Tree), db.majorIn(c, c.after.Tree)
		if was == nil || is == nil {
			continue
		}
		common := min(len(was), len(is)) // The tag 8 follows the newest 8.x.
		if slices.Compare(is[:common], was[:common]) < 0 {
			return []Risk{newRisk(OlderDatabase, fmt.Sprintf("%s goes from %s back to %s", db.name, dotted(was), dotted(is)), "")}
		}
	}
	return nil
}

// mayKeepData reports whether the object can be a server with data that outlasts its pods. A Job has a database's image only for
// its client.
func (c change) mayKeepData() bool {
	switch {
	case c.id.Kind == "StatefulSet":
		return true
	case c.id.Kind == "Job", c.id.Kind == "CronJob":
		return false
	case !workload.Is(c.id):
		return workload.IsCustom(c.id)
	}
	pod, _ := workload.PodOf(c.after) // Every workload makes pods.
	isLasting := func(volume any) bool {
		return kubefields.NestedMap(volume, "persistentVolumeClaim") != nil || kubefields.NestedMap(volume, "hostPath") != nil
	}
	return workload.IsCustom(c.id) || slices.ContainsFunc(kubefields.Nested[[]any](pod.Template, "spec", "volumes"), isLasting)
}

// majorIn returns the major version at which one side of a change runs the database, or nil.
func (db engine) majorIn(c change, tree object) []int {
	field, isOfOperator := db.fields[c.id.Kind+"."+c.id.Group]
	if version, isSet := values.Lookup(tree, field); isOfOperator && isSet {
		return db.major(fmt.Sprint(version))
	}
	found := images(tree, "", map[string][]string{})
	for _, container := range slices.Sorted(maps.Keys(found)) {
		image, _ := workload.ParseImage(found[container][0]) // An invalid image has no tag.
		isServer := slices.Contains(db.images, path.Base(image.Name)) || (isOfOperator && container == "/spec")
		if isServer && path.Base(path.Dir(container)) != "initContainers" {
			return db.major(image.Tag)
		}
	}
	return nil
}

// leadingNumbers matches the first two numbers of a version such as 17.6-alpine, but not the start of a commit's ID.
var leadingNumbers = regexp.MustCompile(`^(?:v|pg)?(\d{1,3})(?:\.(\d+))?(?:$|[-._+])`)

// major returns the numbers of a version that make its major version, or nil.
func (db engine) major(version string) (numbers []int) {
	match := leadingNumbers.FindStringSubmatch(version)
	if match == nil {
		return nil
	}
	for _, digits := range match[1 : 1+db.parts] {
		if number, err := strconv.Atoi(digits); err == nil {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

func dotted(numbers []int) string {
	if len(numbers) == 1 {
		return strconv.Itoa(numbers[0])
	}
	return fmt.Sprintf("%d.%d", numbers[0], numbers[1])
}
