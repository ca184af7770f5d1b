package syncrisk

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// engine is a database server that cannot open the data of a newer version.
type engine struct {
	name string
	// images holds the last parts of the names of its images.
	images []string
	// extensions holds the images whose tag has the server's version after "pg", as in pgvector:0.8.0-pg17.
	extensions []string
	// parts counts the numbers of a version that matter. It is 2 for MySQL, whose 8.0 cannot open the data of 8.4.
	parts int
	// sameFormat holds the ranges of versions that can open each other's data nevertheless.
	sameFormat []versionRange
	// refusesOlderData is true if the server cannot open the data of an older version either.
	refusesOlderData bool
	// fields holds the field that has the version in a custom resource, by the resource's KIND.GROUP.
	fields map[string]values.Path
}

func engines() []engine {
	specVersion := values.PathOf("spec", "version")
	return []engine{
		{ // "Upgrading a PostgreSQL Cluster" in the manual: only a minor release keeps the storage format.
			name: "PostgreSQL", parts: 1, refusesOlderData: true,
			images:     []string{"postgres", "postgresql", "postgresql-repmgr", "postgis"},
			extensions: []string{"pgvector", "pgvecto-rs", "vchord-postgres", "timescaledb", "timescaledb-ha"},
			fields: map[string]values.Path{
				"Cluster.postgresql.cnpg.io":                        values.PathOf("spec", "imageCatalogRef", "major"),
				"postgresql.acid.zalan.do":                          values.PathOf("spec", "postgresql", "version"),
				"PostgresCluster.postgres-operator.crunchydata.com": values.PathOf("spec", "postgresVersion"),
			},
		},
		{ // https://dev.mysql.com/doc/refman/en/downgrading.html
			name: "MySQL", parts: 2, images: []string{"mysql", "mysql-server", "percona-server", "percona-xtradb-cluster"},
			fields: map[string]values.Path{"InnoDBCluster.mysql.oracle.com": specVersion},
		},
		{ // https://mariadb.com/kb/en/downgrading-between-major-versions-of-mariadb
			name: "MariaDB", parts: 2, images: []string{"mariadb", "mariadb-galera"},
		},
		{ // https://www.mongodb.com/docs/manual/release-notes/8.0-downgrade
			name: "MongoDB", parts: 2, images: []string{"mongo", "mongodb", "mongodb-community-server", "percona-server-mongodb"},
			fields: map[string]values.Path{"MongoDBCommunity.mongodbcommunity.mongodb.com": specVersion},
		},
		{ // https://www.elastic.co/docs/deploy-manage/upgrade/deployment-or-cluster/elasticsearch
			name: "Elasticsearch", parts: 3, images: []string{"elasticsearch", "elasticsearch-oss"},
			fields: map[string]values.Path{"Elasticsearch.elasticsearch.k8s.elastic.co": specVersion},
		},
		{ // https://docs.opensearch.org/docs/migrate-or-upgrade/rolling-upgrade
			name: "OpenSearch", parts: 3, images: []string{"opensearch"},
		},
		{ // storage_compatibility_mode in cassandra.yaml: each major version has a storage format of its own.
			name: "Cassandra", parts: 1, images: []string{"cassandra"},
		},
		{ // https://github.com/redis/redis/issues/13007: no server loads a newer RDB format than its own.
			name: "Redis", parts: 2, images: []string{"redis"},
			sameFormat: []versionRange{{version{5, 0}, version{6, 2}}, {version{8, 0}, version{8, 4}}},
		},
		{ // https://github.com/valkey-io/valkey/pull/665: Valkey 8 has kept the RDB format of 7.2.
			name: "Valkey", parts: 1, images: []string{"valkey"},
			sameFormat: []versionRange{{version{7}, version{8}}},
		},
	}
}

// version holds the numbers of a version that matter to an engine. It has fewer for a tag such as mysql:8, and is nil if it is not known.
type version []int

func (v version) String() string {
	var numbers []string
	for _, number := range v {
		numbers = append(numbers, strconv.Itoa(number))
	}
	return strings.Join(numbers, ".")
}

// isBefore compares only the numbers that both versions have, because the tag 8 stands for the newest 8.x.
func (v version) isBefore(other version) bool {
	common := min(len(v), len(other))
	return slices.Compare(v[:common], other[:common]) < 0
}

// versionRange includes its first and its last version.
type versionRange struct{ first, last version }

func (r versionRange) has(v version) bool { return !v.isBefore(r.first) && !r.last.isBefore(v) }

// isDowngrade reports whether the engine goes to a version that cannot open the data of the earlier one.
func (db engine) isDowngrade(was, is version) bool {
	hasBoth := func(r versionRange) bool { return r.has(was) && r.has(is) }
	return is.isBefore(was) && !slices.ContainsFunc(db.sameFormat, hasBoth)
}

var (
	// leadingNumbers matches the numbers of a version such as 17.6-alpine, but not the start of a commit's ID.
	leadingNumbers = regexp.MustCompile(`^(?:v|pg)?(\d{1,2}(?:\.\d+){0,2})(?:$|[-._+])`)
	// postgresMark matches the version of PostgreSQL in a tag such as 2.17.2-pg17.
	postgresMark = regexp.MustCompile(`(?:^|-)pg(\d{2})(?:$|[-.])`)
)

// isImage reports whether an image is one of the engine's.
func (db engine) isImage(image workload.Image) bool {
	name := path.Base(image.Name)
	return slices.Contains(db.images, name) || slices.Contains(db.extensions, name)
}

// versionOfImage returns the version of the server in an image.
func (db engine) versionOfImage(image workload.Image) version {
	hasMark := db.extensions != nil && postgresMark.MatchString(image.Tag)
	if hasMark || slices.Contains(db.extensions, path.Base(image.Name)) {
		return db.versionIn(postgresMark, image.Tag)
	}
	return db.versionIn(leadingNumbers, image.Tag)
}

func (db engine) versionIn(pattern *regexp.Regexp, text string) (numbers version) {
	match := pattern.FindStringSubmatch(text)
	if match == nil {
		return nil
	}
	for digits := range strings.SplitSeq(match[1], ".") {
		number, _ := strconv.Atoi(digits) // A number that is too long becomes the greatest one.
		numbers = append(numbers, number)
	}
	return numbers[:min(len(numbers), db.parts)]
}
