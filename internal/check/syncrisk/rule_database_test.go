package syncrisk

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestDatabaseVersions(t *testing.T) {
	const (
		server = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {replicas: 1, template: {spec: {initContainers: [], " +
			"containers: [{name: db, image: 'IMAGE', args: [], env: [], volumeMounts: [{name: data, mountPath: /data}]}], volumes: [" + onClaim + "]}}}}"
		cluster = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {imageName: 'IMAGE'}}"
		catalog = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {imageCatalogRef: {major: IMAGE}}}"
		forward = "PostgreSQL is upgraded from 17 to 18 on the same volume"
		back    = "PostgreSQL is downgraded from 18 to 17"
	)
	with := func(edits ...string) string { return strings.NewReplacer(edits...).Replace(server) }
	const inMemory = "{name: data, emptyDir: {}}"
	templated := with("Deployment", "StatefulSet", onClaim, "", "replicas: 1", "volumeClaimTemplates: [{metadata: {name: data}}]")
	inFolder := with("env: []", "env: [{name: PGDATA, value: /data/17}]")
	upgrade := edits{"postgres:17", "postgres:18"}
	for name, tc := range map[string]struct {
		object string
		// images holds the image before and after the change, and also holds its further edits.
		images, also edits
		want         string
	}{
		"back a major version":     {object: server, images: edits{"postgres:18.1-alpine", "postgres:17.6-alpine"}, want: back},
		"back a minor version":     {object: server, images: edits{"postgres:17.7", "postgres:17.6"}},
		"back onto a new claim":    {object: server, images: edits{"postgres:18", "postgres:17"}, also: edits{"claimName: a", "claimName: b"}},
		"pgvector":                 {object: server, images: edits{"pgvector/pgvector:pg18", "pgvector/pgvector:0.8.0-pg17-trixie"}, want: back},
		"TimescaleDB":              {object: server, images: edits{"timescale/timescaledb:2.23.0-pg18", "timescale/timescaledb:2.24.0-pg17"}, want: back},
		"the version of pgvector":  {object: server, images: edits{"ankane/pgvector:v1.0.0", "ankane/pgvector:v0.5.1"}},
		"two numbers":              {object: server, images: edits{"mirror/mysql:8.4.2", "mysql:8.0.39"}, want: "MySQL is downgraded from 8.4 to 8.0"},
		"a tag that moves":         {object: server, images: edits{"mysql:8.4", "mysql:8"}},
		"a series of MongoDB":      {object: server, images: edits{"mongo:4.4.29", "mongo:4.2.24"}, want: "MongoDB is downgraded from 4.4 to 4.2"},
		"a patch of Elasticsearch": {object: server, images: edits{"elasticsearch:8.19.4", "elasticsearch:8.19.3"}, want: "Elasticsearch is downgraded from 8.19.4 to 8.19.3"},
		"OpenSearch":               {object: server, images: edits{"opensearch:2.9.0", "opensearch:2.8.0"}, want: "OpenSearch is downgraded from 2.9.0 to 2.8.0"},
		"another format of Redis":  {object: server, images: edits{"redis:7.4.5", "redis:7.2.10"}, want: "Redis is downgraded from 7.4 to 7.2"},
		"the same format of Redis": {object: server, images: edits{"redis:8.2.1", "redis:8.0.3"}},
		"out of that format":       {object: server, images: edits{"redis:8.6.1", "redis:8.4.0"}, want: "Redis is downgraded from 8.6 to 8.4"},
		"Valkey 8":                 {object: server, images: edits{"valkey:8.1", "valkey:7.2"}},
		"Valkey 9":                 {object: server, images: edits{"valkey:9.0", "valkey:8.1"}, want: "Valkey is downgraded from 9 to 8"},
		"a commit":                 {object: server, images: edits{"postgres:9f3a2c1", "postgres:1b7d4e0"}},
		"an exporter":              {object: server, images: edits{"postgres-exporter:2.0", "postgres-exporter:1.0"}},
		"an init container":        {object: with("initContainers", "containers", "containers", "initContainers"), images: edits{"postgres:18", "postgres:17"}},
		"no lasting data":          {object: with(onClaim, inMemory, "Deployment", "StatefulSet"), images: edits{"redis:8", "redis:7"}},
		"replicas that share data": {
			object: with(onClaim, inMemory, "Deployment", "StatefulSet", "replicas: 1", "replicas: 3"), images: edits{"redis:8", "redis:7"},
			want: "Redis is downgraded from 8 to 7",
		},
		"an operator's own image":  {object: cluster, images: edits{"team/db:18.1", "team/db:17.6"}, want: back},
		"an operator's own number": {object: catalog, images: edits{"18", "17"}, want: back},

		"forward on a claim":       {object: server, images: upgrade, want: forward},
		"on a claim template":      {object: templated, images: edits{"bitnami/postgresql:17.6.0-debian-12-r4", "bitnami/postgresql:18.0.0"}, want: forward},
		"to an extension":          {object: server, images: edits{"postgres:17", "pgvector/pgvector:pg18"}, want: forward},
		"with settings":            {object: with("args: []", "args: [-c, fsync=on]"), images: upgrade, want: forward},
		"in the same folder":       {object: inFolder, images: upgrade, want: forward},
		"with another mount path":  {object: server, images: upgrade, also: edits{"/data", "/var/lib/postgresql"}, want: forward},
		"forward a minor version":  {object: server, images: edits{"postgres:17.10", "postgres:17.11"}},
		"to an unknown version":    {object: server, images: edits{"postgres:17", "postgres:latest"}},
		"a team's own numbers":     {object: server, images: edits{"team/postgres:1.4.0", "team/postgres:2.0.0"}},
		"another engine":           {object: server, images: edits{"redis:7.4", "redis:8.2"}},
		"an operator upgrades":     {object: cluster, images: upgrade},
		"without a volume":         {object: with(onClaim, inMemory), images: upgrade},
		"PGDATA is on no volume":   {object: with("env: []", "env: [{name: PGDATA, value: /tmp/pg}]"), images: upgrade},
		"onto a new claim":         {object: server, images: upgrade, also: edits{"claimName: a", "claimName: b"}},
		"into a new folder":        {object: inFolder, images: upgrade, also: edits{"/data/17", "/data/18"}},
		"or a new subPath":         {object: server, images: upgrade, also: edits{"/data}", "/data, subPath: v18}"}},
		"or one from a ConfigMap":  {object: server, images: upgrade, also: edits{"env: []", "envFrom: [{configMapRef: {name: a}}]"}},
		"a client":                 {object: with("args: []", "args: [pg_dump, -U, postgres]"), images: upgrade},
		"while no pod runs":        {object: with("replicas: 1", "replicas: 0"), images: upgrade},
		"a new init container":     {object: server, images: upgrade, also: edits{"initContainers: []", "initContainers: [{name: a, volumeMounts: [{name: data}]}]"}},
		"one that always upgrades": {object: with("initContainers: []", "initContainers: [{name: a, image: pgautoupgrade/pgautoupgrade}]"), images: upgrade},
		"one that sets the owner":  {object: with("initContainers: []", "initContainers: [{name: chown, volumeMounts: [{name: data}]}]"), images: upgrade, want: forward},
	} {
		c := ruleCase{object: strings.Replace(tc.object, "IMAGE", tc.images[0], 1), edits: append(tc.images[:2:2], tc.also...)}.change(t)
		got := ""
		for _, risk := range append(olderDatabase(c), newerDatabase(c)...) {
			got += risk.Detail
		}
		fixture.Same(t, name, got, tc.want)
	}
}

const onClaim = "{name: data, persistentVolumeClaim: {claimName: a}}"
