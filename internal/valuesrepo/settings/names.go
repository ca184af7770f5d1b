package settings

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Known returns the sorted names of the apps that configure at least one of the releases. If releases is nil, it uses
// the releases listed by Gates.
func Known(releases []app.ID) []string {
	if releases == nil {
		releases = platformReleases()
	}
	names := map[string]bool{"alertmanager": true, "oauth2-proxy-redis": true}
	for _, name := range gatedApps() {
		names[name] = true
	}
	for _, id := range releases {
		names[id.Release] = true
	}
	maps.DeleteFunc(names, func(name string, _ bool) bool { return len(releasesOf(name, releases)) == 0 })
	return slices.Sorted(maps.Keys(names))
}

// Former returns the apps that were removed from the platform. Values repos may still hold settings for them.
func Former() []string { return []string{"opencost", "promtail", "redis-shared"} }

// Flags returns the sorted paths of the named app's boolean flags, relative to the app.
func Flags(name string) []values.Path { return flagsOf(name) }

func platformReleases() []app.ID {
	var out []app.ID
	for _, g := range Gates() {
		out = append(out, g.ID)
	}
	return out
}
