package artifact

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Protection selects the objects that get the sync options Prune=false and Delete=false. Argo CD keeps such an object
// when its file or its Application is deleted.
type Protection string

// The values of Protection.
const (
	// ProtectData protects the kinds whose deletion loses data.
	ProtectData Protection = "data"
	ProtectAll  Protection = "all"
	ProtectNone Protection = "none"
)

const (
	syncOptions                 = "argocd.argoproj.io/sync-options"
	protectPrune, protectDelete = "Prune=false", "Delete=false"
)

// holdsData returns the kinds whose deletion loses data or harms other objects, mapped to true if they are namespaced.
// Deleting a CustomResourceDefinition deletes all objects of its kind, deleting a Namespace deletes its contents, and
// deleting an AppProject leaves its Applications stuck in Terminating.
func holdsData() map[GroupKind]bool {
	return table([]row{
		{"", "PersistentVolumeClaim", "Namespace PersistentVolume"},
		{"acid.zalan.do", "postgresql", ""},
		{"apiextensions.k8s.io", "", "CustomResourceDefinition"},
		{"argoproj.io", "AppProject", ""},
		{"barmancloud.cnpg.io", "ObjectStore", ""},
		{"clickhouse.altinity.com", "ClickHouseInstallation ClickHouseKeeperInstallation", ""},
		{"db.linode.com", "Postgresql MySQL", ""},
		{"elasticsearch.k8s.elastic.co", "Elasticsearch", ""},
		{"groupsnapshot.storage.k8s.io", "VolumeGroupSnapshot", "VolumeGroupSnapshotContent"},
		{"k8s.mariadb.com", "MariaDB Database", ""},
		{"kafka.strimzi.io", "Kafka KafkaNodePool KafkaTopic", ""},
		{"minio.min.io", "Tenant", ""},
		{"mongodbcommunity.mongodb.com", "MongoDBCommunity", ""},
		{"mysql.oracle.com", "InnoDBCluster", ""},
		{"opensearch.opster.io", "OpenSearchCluster", ""},
		{"postgres-operator.crunchydata.com", "PostgresCluster", ""},
		{"postgresql.cnpg.io", "Cluster Database", ""},
		{"psmdb.percona.com", "PerconaServerMongoDB", ""},
		{"pxc.percona.com", "PerconaXtraDBCluster", ""},
		{"rabbitmq.com", "Queue RabbitmqCluster Vhost", ""},
		{"redis.redis.opstreelabs.in", "Redis RedisCluster RedisReplication", ""},
		{"snapshot.storage.k8s.io", "VolumeSnapshot", "VolumeSnapshotContent"},
	})
}

// HoldsData reports whether deleting an object of this kind loses data or harms other objects.
func (k GroupKind) HoldsData() bool {
	_, listed := holdsData()[k]
	return listed
}

// GeneratesSecret reports whether an object is an ExternalSecret that takes a value from a generator, and whose Secret is deleted with
// it. No other copy of that value exists, as for the passwords of App Platform from v6.4 on.
func GeneratesSecret(object map[string]any) bool {
	isExternalSecret := object["kind"] == "ExternalSecret" && strings.HasPrefix(kubefields.NestedString(object, "apiVersion"), "external-secrets.io/")
	policy := kubefields.NestedString(object, "spec", "target", "creationPolicy")
	if !isExternalSecret || (policy != "" && policy != "Owner") {
		return false
	}
	sources := slices.Concat(kubefields.Nested[[]any](object, "spec", "dataFrom"), kubefields.Nested[[]any](object, "spec", "data"))
	return slices.ContainsFunc(sources, func(source any) bool { return kubefields.NestedMap(source, "sourceRef", "generatorRef") != nil })
}

// protected reports whether the sync options disable both pruning and deletion.
func protected(options string) bool {
	found := map[string]bool{}
	for option := range strings.SplitSeq(options, ",") {
		found[strings.TrimSpace(option)] = true
	}
	return found[protectPrune] && found[protectDelete]
}

// protect returns the change that adds Prune=false and Delete=false to the object's sync options. Existing Prune and
// Delete options are replaced, because Argo CD uses only the first of each. All other options are kept.
func (i *Item) protect(own string) change {
	var kept []string
	for option := range strings.SplitSeq(own, ",") {
		option = strings.TrimSpace(option)
		key, _, _ := strings.Cut(option, "=")
		switch {
		case option == "":
		case key == "Prune" || key == "Delete":
			if option != protectPrune && option != protectDelete {
				i.addFinding(finding.Warning, ruleSyncOption, fmt.Sprintf("sync option %s is replaced by %s,%s to prevent data loss",
					option, protectPrune, protectDelete), "use --protect=none to keep it")
			}
		default:
			kept = append(kept, option)
		}
	}
	return change{path: []string{"metadata", "annotations", syncOptions}, value: strings.Join(append(kept, protectPrune, protectDelete), ",")}
}

// Protected reports whether the object has the sync options Prune=false and Delete=false.
func (o Object) Protected() (bool, error) {
	metadata, err := o.metadata()
	return protected(stringMap(metadata["annotations"])[syncOptions]), err
}
