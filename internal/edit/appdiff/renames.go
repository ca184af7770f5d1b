package appdiff

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
)

// renames decides whether two texts differ only in the names of the two apps. A name counts only where it refers to an
// object, since the bucket s3://shop-staging, the host staging.example.com and the issuer letsencrypt-staging are what the user
// looks for.
type renames struct {
	// Each map leads from a name in the app to the name in the other app. objects also has the names that are equal.
	objects              map[string][]string
	namespaces, releases map[string]string
	// inApp leads from all those names, of either app, to the name in the app.
	inApp map[string]string
}

func newRenames(app, other side, p *pairing) renames {
	r := renames{objects: map[string][]string{}, namespaces: p.namespaces, releases: map[string]string{}, inApp: map[string]string{}}
	for i := range min(len(app.releases), len(other.releases)) {
		r.releases[app.releases[i]] = other.releases[i]
		r.addToOutlines(app.releases[i], other.releases[i])
	}
	for _, namespace := range slices.Sorted(maps.Keys(p.namespaces)) {
		r.addToOutlines(namespace, p.namespaces[namespace])
	}
	for _, each := range group.Where(p.pairs, func(each pair) bool { return !each.app.isNamespace() }) {
		r.objects[each.app.id.Name] = append(r.objects[each.app.id.Name], each.other.id.Name)
		r.addToOutlines(each.app.id.Name, each.other.id.Name)
	}
	return r
}

func (r renames) addToOutlines(name, other string) {
	if name != other {
		r.inApp[name], r.inApp[other] = name, name
	}
}

var (
	// namespaceKey matches the fields and the variables that have the name of a Kubernetes namespace.
	namespaceKey = regexp.MustCompile(`(^|[a-z]|watch-)[nN]amespaces?$|^((POD|WATCH|K8S|KUBE|KUBERNETES)_)?NAMESPACE$|^kubernetes\.io/metadata\.name$`)
	// releaseKey matches the labels that have the name of a release.
	releaseKey = regexp.MustCompile(`(^|/)(instance|release|release-name)$`)
	// nameKey matches the fields that refer to an object, and the labels that charts name after one.
	nameKey = regexp.MustCompile(`(^|/)(name|app|k8s-app|component|part-of)$|^(secret|claim|service|serviceAccount|configMap|container)Name$|^serviceAccount$`)
	// hostKey matches the fields and the variables that can have the name of a Service.
	hostKey  = regexp.MustCompile(`(?i)host|addr|service|server|endpoint`)
	imageKey = regexp.MustCompile(`(?i)image(name)?$`)

	// setting matches an argument such as --namespace=shop, or a line of a file. Its groups are all before the value, the key, the
	// value, and all after it.
	setting = regexp.MustCompile(`^(\W*([\w./-]+)["']? *(?:=|: ) *["']?)(.*?)(["',;\s]*)$`)
	// qualifiedName matches NAMESPACE/NAME, and the user or the group of service accounts. Its groups are the start, the namespace,
	// and the name.
	qualifiedName = regexp.MustCompile(`^(system:serviceaccounts?:)([\w-]+):?([\w.-]*)$|^()([\w-]+|\$\(\w+\))/([\w.-]+)$`)
	// podOrdinal matches what a StatefulSet appends to its name.
	podOrdinal = regexp.MustCompile(`-\d+$`)
)

// areSame reports whether a text of the app and one of the other app mean the same below a key, which can be "".
func (r renames) areSame(key, text, other string) bool {
	switch {
	case text == other:
		return true
	case imageKey.MatchString(key):
		return false
	}
	return r.areSameName(key, text, other) || r.areSameQualifiedName(text, other) || r.areSameSetting(text, other) || r.differOnlyInHosts(text, other)
}

// areSameName reports whether two whole values name the same namespace, release or object.
func (r renames) areSameName(key, name, other string) bool {
	switch {
	case namespaceKey.MatchString(key) && r.isNamespace(name, other):
		return true
	case releaseKey.MatchString(key) && other != "" && r.releases[name] == other:
		return true
	case nameKey.MatchString(key):
		return r.isObject(name, other) || r.hasReleaseAsPrefix(name, other)
	}
	// A bucket, a database or a profile is often named as the release, like the chart's main objects.
	isAmbiguous := r.releases[name] != "" || environment.Is(name)
	return r.areSameHost(name, other) && (!isAmbiguous || hostKey.MatchString(key))
}

func (r renames) areSameQualifiedName(text, other string) bool {
	own, others := qualifiedParts(text), qualifiedParts(other)
	if own == nil || others == nil || own[0] != others[0] || !r.isNamespace(own[1], others[1]) {
		return false
	}
	isAccount := own[0] != ""
	isKnownNamespace := isAccount || r.namespaces[own[1]] != "" || strings.HasPrefix(own[1], "$")
	return isKnownNamespace && (r.isObject(own[2], others[2]) || (isAccount && own[2] == others[2]))
}

// qualifiedParts returns the three groups of qualifiedName, or nil.
func qualifiedParts(text string) []string {
	match := qualifiedName.FindStringSubmatch(text)
	switch {
	case match == nil:
		return nil
	case match[1] != "":
		return match[1:4]
	}
	return match[4:]
}

// areSameSetting reports whether two arguments or lines give one key values that mean the same.
func (r renames) areSameSetting(text, other string) bool {
	own, others := setting.FindStringSubmatch(text), setting.FindStringSubmatch(other)
	if own == nil || others == nil || own[1] != others[1] || own[4] != others[4] {
		return false
	}
	return r.areSame(own[2], own[3], others[3])
}

// differOnlyInHosts reports whether two texts are equal but for hosts that mean the same Service.
func (r renames) differOnlyInHosts(text, other string) bool {
	hosts, gaps := splitAtHosts(text)
	otherHosts, otherGaps := splitAtHosts(other)
	return slices.Equal(gaps, otherGaps) && slices.EqualFunc(hosts, otherHosts, r.areSameHost)
}

// token matches a name, or a host.
var token = regexp.MustCompile(`[\w.-]+`)

// splitAtHosts returns the names of a text that can be hosts in a cluster, and the texts around them.
func splitAtHosts(text string) (hosts, gaps []string) {
	done := 0
	for _, at := range token.FindAllStringIndex(text, -1) {
		before, name, after := text[:at[0]], text[at[0]:at[1]], text[at[1]:]
		isBucket := slices.ContainsFunc([]string{"s3://", "s3a://", "gs://", "oss://"}, func(scheme string) bool { return strings.HasSuffix(before, scheme) })
		isInURL := strings.HasSuffix(before, "://") || strings.HasSuffix(before, "@")
		hasPort := len(after) > 1 && after[0] == ':' && unicode.IsDigit(rune(after[1]))
		if !isBucket && (isInURL || hasPort || strings.Contains(name+".", ".svc.")) {
			hosts = append(hosts, name)
			gaps = append(gaps, text[done:at[0]])
			done = at[1]
		}
	}
	return hosts, append(gaps, text[done:])
}

func (r renames) isNamespace(name, other string) bool {
	return name == other || (other != "" && r.namespaces[name] == other)
}

// isObject reports whether two names are those of a pair, or of the same pod of a pair of StatefulSets.
func (r renames) isObject(name, other string) bool {
	ordinal := podOrdinal.FindString(name)
	owner, hasOrdinal := strings.CutSuffix(other, ordinal)
	isPod := hasOrdinal && slices.Contains(r.objects[strings.TrimSuffix(name, ordinal)], owner)
	return isPod || slices.Contains(r.objects[name], other)
}

// hasReleaseAsPrefix reports whether a chart has made two names from those of the releases, as in blue-tls and green-tls.
func (r renames) hasReleaseAsPrefix(name, other string) bool {
	for release, otherRelease := range r.releases {
		if rest, found := strings.CutPrefix(name+"-", release+"-"); found && other+"-" == otherRelease+"-"+rest {
			return true
		}
	}
	return false
}

// areSameHost reports whether two names mean a pair of objects, or two hosts mean the same Service in the cluster.
func (r renames) areSameHost(name, other string) bool {
	if name == other || r.isObject(name, other) {
		return true
	}
	// Such a host is [POD.]SERVICE[.NAMESPACE[.svc[.DOMAIN]]].
	host, domain, isInCluster := strings.Cut(name+".", ".svc.")
	otherHost, otherDomain, _ := strings.Cut(other+".", ".svc.")
	labels, otherLabels := strings.FieldsFunc(host, isDot), strings.FieldsFunc(otherHost, isDot)
	last := len(labels) - 1
	if last < 1 || len(otherLabels) != len(labels) || domain != otherDomain || isInCluster != strings.Contains(other+".", ".svc.") {
		return false
	}
	// Without svc, a label must be a name that the apps have. Otherwise, web.example would be a Service in the namespace example.
	isSameName := func(label, other string) bool { return r.isObject(label, other) || (isInCluster && label == other) }
	isSameEnd := r.namespaces[labels[last]] == otherLabels[last] || isSameName(labels[last], otherLabels[last])
	return isSameEnd && slices.EqualFunc(labels[:last], otherLabels[:last], isSameName)
}

func isDot(r rune) bool { return r == '.' }

// outline returns a value of either app without the names that tell the two apart. The items of two lists are paired by their
// outlines, and then compared as they are, so an outline can leave out too much.
func (r renames) outline(value any) any {
	switch value := value.(type) {
	case map[string]any:
		fields := make(map[string]any, len(value))
		for key, field := range value {
			fields[key] = r.outline(field)
		}
		return fields
	case []any:
		items := make([]any, len(value))
		for i, item := range value {
			items[i] = r.outline(item)
		}
		return items
	case string:
		return r.outlineOfText(value)
	}
	return value
}

// label matches a name, or one part of a host.
var label = regexp.MustCompile(`[\w-]+`)

// outlineOfText replaces each name that differs between the apps by the app's name for the same thing.
func (r renames) outlineOfText(text string) string {
	return label.ReplaceAllStringFunc(text, func(name string) string {
		for prefix := name; ; prefix, _, _ = strings.CutLast(prefix, "-") {
			if inApp, isRenamed := r.inApp[prefix]; isRenamed {
				return inApp + name[len(prefix):]
			}
			if !strings.Contains(prefix, "-") {
				return name
			}
		}
	})
}
