package appdiff

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
)

// renames decides whether two texts differ only in the names of the two apps. A word that names an environment does not count by
// itself, since the hosts staging.example.com and prod.example.com, or the issuers letsencrypt-staging and letsencrypt-prod, are
// what the user looks for.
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
	// token matches a name, or a host.
	token = regexp.MustCompile(`[\w.-]+`)
	// namespaceKey, releaseKey and nameKey match the keys that have the name of a namespace, of a release, and of any object.
	namespaceKey = regexp.MustCompile(`(?i)namespaces?$|^kubernetes\.io/metadata\.name$`)
	releaseKey   = regexp.MustCompile(`(^|/)(instance|release|release-name)$`)
	nameKey      = regexp.MustCompile(`^(name|secretName|claimName|serviceName|serviceAccountName|serviceAccount)$`)
	imageKey     = regexp.MustCompile(`(?i)image(name)?$`)
	// environmentKey matches the name of a variable, and a key such as environment.
	environmentKey = regexp.MustCompile(`^[A-Z0-9_]+$|(?i:env|stage|tier|profile)`)
	// podOrdinal matches what a StatefulSet appends to its name.
	podOrdinal = regexp.MustCompile(`-\d+$`)
)

// areSame reports whether a text of the app and one of the other app mean the same below a key.
func (r renames) areSame(key, text, other string) bool {
	switch {
	case text == other:
		return true
	case imageKey.MatchString(key):
		return false
	case namespaceKey.MatchString(key) && r.isNamespace(text, other):
		return true
	case releaseKey.MatchString(key) && other != "" && r.releases[text] == other:
		return true
	case nameKey.MatchString(key) && r.hasReleaseAsPrefix(text, other):
		return true
	}
	if environment.Is(text) && environmentKey.MatchString(key) { // An object can be named staging, and ENV=staging does not refer to it.
		return false
	}
	haveSameGaps := slices.Equal(token.Split(text, -1), token.Split(other, -1))
	return haveSameGaps && slices.EqualFunc(token.FindAllString(text, -1), token.FindAllString(other, -1), r.areSameToken)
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

// areSameToken reports whether two names mean a pair of objects, or two hosts mean the same Service in the cluster.
func (r renames) areSameToken(name, other string) bool {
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
		for prefix := name; ; prefix = prefix[:strings.LastIndex(prefix, "-")] {
			if inApp, isRenamed := r.inApp[prefix]; isRenamed {
				return inApp + name[len(prefix):]
			}
			if !strings.Contains(prefix, "-") {
				return name
			}
		}
	})
}
