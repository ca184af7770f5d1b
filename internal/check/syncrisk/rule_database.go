package syncrisk

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// databaseServer is a database on one side of a change.
type databaseServer struct {
	version version
	// container runs the server. It is nil, and the pod is empty, unless the object has the template of the whole pod.
	container object
	pod       workload.Pod
	// data holds the locations of the container's lasting data, as dataLocations returns them.
	data []string
}

// olderDatabase finds a database that goes back to a version which cannot open its data.
func olderDatabase(c change) []Risk {
	if len(c.differences) == 0 || !c.mayKeepData() {
		return nil
	}
	for _, db := range engines() {
		was, is := db.serverIn(c.before), db.serverIn(c.after)
		getsNewVolume := was.data != nil && !slices.ContainsFunc(was.data, is.hasData)
		if !db.isDowngrade(was.version, is.version) || getsNewVolume {
			continue
		}
		risk := newRisk(OlderDatabase, fmt.Sprintf("%s is downgraded from %s to %s", db.name, was.version, is.version), "")
		risk.Next = finding.Prose(fmt.Sprintf("if %s has never started on this data, the downgrade is safe; otherwise restore a backup", was.version))
		return []Risk{risk}
	}
	return nil
}

// newerDatabase finds a server that gets a newer version, and is certain to find the data of the older one, which it cannot open.
// An operator upgrades the data itself.
func newerDatabase(c change) []Risk {
	if len(c.differences) == 0 || !c.mayKeepData() {
		return nil
	}
	// A lower number is no version of PostgreSQL that has an image, but that of a team's own build.
	oldest := version{9}
	for _, db := range engines() {
		if !db.refusesOlderData {
			continue
		}
		was, is := db.serverIn(c.before), db.serverIn(c.after)
		isUpgrade := was.version.isBefore(is.version) && !was.version.isBefore(oldest)
		if !isUpgrade || !is.startsOnDataOf(was) {
			continue
		}
		risk := newRisk(NewerDatabase, fmt.Sprintf("%s is upgraded from %s to %s on the same volume", db.name, was.version, is.version), "")
		risk.Reason = fmt.Sprintf("%s does not start on the data of %s", is.version, was.version)
		risk.Next = "restore a dump on a new volume, or run pg_upgrade first"
		return []Risk{risk}
	}
	return nil
}

// mayKeepData reports whether the object can be a server with data that outlasts its pods. A Job has a database's image only for
// its client. The pods of a StatefulSet can get the data from each other.
func (c change) mayKeepData() bool {
	switch {
	case c.id.Kind == "Job", c.id.Kind == "CronJob":
		return false
	case !workload.HasWholePod(c.id):
		return workload.IsCustom(c.id)
	}
	scale := workload.ScaleOf(c.after, nil)
	isReplicated := c.id.Kind == "StatefulSet" && scale.Replicas != nil && *scale.Replicas > 1
	return isReplicated || len(workload.LastingVolumes(c.after)) > 0
}

// serverIn returns the first server of the engine that an object runs. Its version is nil if there is none.
func (db engine) serverIn(o manifest.Object) databaseServer {
	if !workload.HasWholePod(o.ID) {
		return databaseServer{version: db.versionOfResource(o)}
	}
	pod, _ := workload.PodOf(o)
	for _, item := range kubefields.Nested[[]any](pod.Template, "spec", "containers") {
		container := kubefields.NestedMap(item)
		image, _ := workload.ParseImage(kubefields.NestedString(container, "image")) // An invalid image has no name.
		if db.isImage(image) {
			return databaseServer{version: db.versionOfImage(image), container: container, pod: pod, data: dataLocations(o, container)}
		}
	}
	return databaseServer{}
}

// versionOfResource returns the version at which a custom resource runs the engine, or nil.
func (db engine) versionOfResource(o manifest.Object) version {
	field, isOfOperator := db.fields[o.ID.Kind+"."+o.ID.Group]
	if value, isSet := values.Lookup(o.Tree, field); isOfOperator && isSet {
		return db.versionIn(leadingNumbers, fmt.Sprint(value))
	}
	found := images(o.Tree, "", map[string][]string{})
	for _, container := range slices.Sorted(maps.Keys(found)) {
		image, _ := workload.ParseImage(found[container][0]) // An invalid image has no tag.
		isServer := db.isImage(image) || (isOfOperator && container == "/spec")
		if isServer && path.Base(path.Dir(container)) != "initContainers" {
			return db.versionOfImage(image)
		}
	}
	return nil
}

// dataLocations returns the folders of lasting volumes that a container writes to, such as claim/db/pgdata. If the container has
// the variable PGDATA, only that folder counts.
func dataLocations(o manifest.Object, container object) (locations []string) {
	volumes := workload.LastingVolumes(o)
	dataFolder := kubefields.NestedString(variableOf(container, "PGDATA"), "value")
	for _, item := range kubefields.Nested[[]any](container, "volumeMounts") {
		mount := kubefields.NestedMap(item)
		volume := volumes[kubefields.NestedString(mount, "name")]
		below, hasData := strings.CutPrefix(dataFolder+"/", path.Clean(kubefields.NestedString(mount, "mountPath"))+"/")
		if volume == "" || mount["readOnly"] == true {
			continue
		}
		location := path.Join(volume, kubefields.NestedString(mount, "subPath"), kubefields.NestedString(mount, "subPathExpr"))
		switch {
		case dataFolder == "":
			locations = append(locations, location)
		case hasData:
			locations = append(locations, path.Join(location, below))
		}
	}
	return locations
}

// variableOf returns the item of a container's env that has a name, or nil.
func variableOf(container object, name string) (variable object) {
	for _, item := range kubefields.Nested[[]any](container, "env") {
		if kubefields.NestedString(item, "name") == name {
			variable = kubefields.NestedMap(item)
		}
	}
	return variable
}

func (s databaseServer) hasData(location string) bool { return slices.Contains(s.data, location) }

// startsOnDataOf reports whether PostgreSQL is certain to start on the data that an earlier server has left. A workload that is
// scaled to zero on either side may be in the middle of an upgrade by hand.
func (s databaseServer) startsOnDataOf(earlier databaseServer) bool {
	lacksData := func(location string) bool { return !s.hasData(location) }
	if earlier.data == nil || slices.ContainsFunc(earlier.data, lacksData) {
		return false
	}
	sourcesOfFolder := func(container object) []any {
		return []any{container["envFrom"], variableOf(container, "PGDATA")["valueFrom"]}
	}
	mayGetOtherFolder := !values.Equal(sourcesOfFolder(earlier.container), sourcesOfFolder(s.container))
	isRunning := earlier.pod.IsOwn() && s.pod.IsOwn()
	if mayGetOtherFolder || !isRunning {
		return false
	}
	return runsPostgres(s.container) && !s.mayUpgradeData(earlier)
}

// runsPostgres reports whether a container with an image of PostgreSQL starts the server, and not a client or an unknown script.
func runsPostgres(container object) bool {
	var words []string
	for _, word := range slices.Concat(kubefields.Nested[[]any](container, "command"), kubefields.Nested[[]any](container, "args")) {
		words = append(words, fmt.Sprint(word))
	}
	if len(words) == 0 || strings.HasPrefix(words[0], "-") {
		return true
	}
	return path.Base(words[0]) == "postgres" || strings.Contains(strings.Join(words, " "), "docker-entrypoint.sh")
}

// mayUpgradeData reports whether the pod has a container that may convert the data: a new init container with a volume, or any
// container whose name, image or command speaks of an upgrade, as pgautoupgrade does.
func (s databaseServer) mayUpgradeData(earlier databaseServer) bool {
	var earlierNames []string
	for _, container := range kubefields.Nested[[]any](earlier.pod.Template, "spec", "initContainers") {
		earlierNames = append(earlierNames, kubefields.NestedString(container, "name"))
	}
	isNewWithVolume := func(container any) bool {
		hasVolume := len(kubefields.Nested[[]any](container, "volumeMounts")) > 0
		return hasVolume && !slices.Contains(earlierNames, kubefields.NestedString(container, "name"))
	}
	namesUpgrade := func(item any) bool {
		container := kubefields.NestedMap(item)
		return strings.Contains(phrase.JSON([]any{container["name"], container["image"], container["command"], container["args"]}), "upgrade")
	}
	first := kubefields.Nested[[]any](s.pod.Template, "spec", "initContainers")
	all := slices.Concat(first, kubefields.Nested[[]any](s.pod.Template, "spec", "containers"))
	return slices.ContainsFunc(first, isNewWithVolume) || slices.ContainsFunc(all, namesUpgrade)
}
