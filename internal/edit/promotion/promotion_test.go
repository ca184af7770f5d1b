package promotion_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// app reads words of the form [KIND:]WORKLOAD/CONTAINER=IMAGE. The name of an init container begins with "init". The image
// app stands for acme/app, which is no official one.
func app(name, words string) promotion.App {
	a := promotion.App{Name: name}
	for word := range strings.FieldsSeq(words) {
		names, image, _ := strings.Cut(word, "=")
		if strings.HasPrefix(image, "app") {
			image = "acme/" + image
		}
		workload, container, _ := strings.Cut(names, "/")
		id := manifest.ID{Group: "apps", Kind: "Deployment", Name: workload}
		if kind, name, hasKind := strings.Cut(workload, ":"); hasKind {
			id = manifest.ID{Group: map[string]string{"Job": "batch", "StatefulSet": "apps", "Rollout": "argoproj.io"}[kind], Kind: kind, Name: name}
		}
		list := map[bool]string{false: "containers", true: "initContainers"}[strings.HasPrefix(container, "init")]
		pod := map[string]any{"spec": map[string]any{list: []any{map[string]any{"name": container, "image": image}}}}
		object := manifest.Object{ID: id, Tree: map[string]any{"spec": map[string]any{"template": pod}}}
		a.Containers = append(a.Containers, promotion.ContainersOf(object)...)
	}
	return a
}

//nolint:dupword // Each container has one word of the result.
func TestPairs(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("a", 64)
	for name, tc := range map[string]struct{ targets, sources, want string }{
		"the same names":                {"web/a=app:1 web/b=app:1", "web/b=app:3 web/a=app:2", "app:2 app:3"},
		"a prefix":                      {"web/a=app:1 job/a=app:1", "blue-job/a=app:3 blue-web/a=app:2", "app:2 app:3"},
		"release names":                 {"shop-prod/a=app:1 shop-prod-job/a=app:1", "shop-dev/a=app:2 shop-dev-job/a=app:3", "app:2 app:3"},
		"containers named by a release": {"prod/prod=app:1 prod-job/prod=app:1", "dev/dev=app:2 dev-job/dev=app:3", "app:2 app:3"},
		"a workload without the prefix": {"prod-web/a=app:1 prod-job/a=app:1 redis/a=redis:7", "dev-web/a=app:2 dev-job/a=app:3 redis/a=redis:7", "app:2 app:3 same"},
		"one workload of several":       {"prod-web-worker/a=app:1", "web/a=app:2 web-worker/a=app:3", "app:3"},
		"only the container's name":     {"x/a=app:1", "y/a=app:2 z/b=app:3", "uncertain"},
		"only the image":                {"x/a=mirror.test:5000/hub/app:1", "y/b=registry.test:443/app:2", "mirror.test:5000/hub/app:2"},
		"a canary in the source":        {"web/a=app:1", "dev-web/a=app:2 dev-web-canary/a=app:3", "app:2"},
		"candidates that agree":         {"x/a=app:1", "y/a=app:2 z/a=app:2", "app:2"},
		"candidates that differ":        {"worker/a=app:1", "web/a=app:2 web-old/a=app:1", "uncertain"},
		"two tags in the target":        {"x/a=app:1 y/a=app:2", "z/a=app:2", "uncertain same"},
		"a renamed workload":            {"web/a=app:1 job/a=app:1", "front/a=app:3 job/a=app:2", "uncertain app:2"},
		"two registries":                {"eu/a=eu.test/acme/app:1 us/a=us.test/acme/app:1", "web/a=app:2", "eu.test/acme/app:2 us.test/acme/app:2"},
		"an extra with the same tag":    {"web/a=app:1 cron/a=app:1", "web/a=app:2", "app:2 app:2"},
		"an extra that is held":         {"web/a=app:1 web-old/a=app:0", "dev-web/a=app:2", "app:2 alone"},
		"an extra between two":          {"web/a=app:1 job/a=app:1 cron/a=app:1", "web/a=app:2 job/a=app:3", "app:2 app:3 alone"},
		"a database and a job":          {"StatefulSet:db/a=postgres:15 pg/a=postgres:15", "Job:db/a=postgres:17 web/init=postgres:17", "alone alone"},
		"a job and a service":           {"Job:migrate/a=app:1", "web/a=app:2", "app:2"},
		"another image elsewhere":       {"web/a=app:1", "mail/a=other:2", "alone"},
		"an image for each environment": {"web/a=r.test/prod/app-prd:1", "web/a=r.test/dev/app-dev:2", "r.test/prod/app-prd:2"},
		"the images of two teams":       {"web/a=billing/api:1", "web/a=search/api:2", "uncertain"},
		"an image that ends alike":      {"web/a=node-exporter:1 db/a=postgrest:1", "web/a=exporter:1 db/a=postgres:2", "uncertain uncertain"},
		"a tag with a digest":           {"web/a=app:1", "web/a=app:latest" + digest, "app:latest" + digest},
		"only a digest":                 {"web/a=app:1", "web/a=app" + digest, "app" + digest},
		"a digest would go":             {"web/a=app:1" + digest + " web/b=app:1" + digest, "web/a=app:2 web/b=app:1", "digest same"},
		"tags that name no build": {
			"w/a=app:1 w/b=app:1 w/c=app:1 w/d=app:1 w/e=app:1 w/f=app:latest", "w/a=app:main w/b=app:PLACEHOLDER w/c=app:3-latest w/d=app:0.0.0 w/e=app:sha-abcdefa w/f=app:latest",
			"digest digest digest digest app:sha-abcdefa same",
		},
		"a target without a tag": {"web/a=registry.test:5000/acme/app", "web/a=app:2", "registry.test:5000/acme/app:2"},

		"a Rollout and a Deployment":      {"Rollout:web/a=nginx:1", "web/a=nginx:2", "nginx:2"},
		"a scratch database":              {"StatefulSet:orders-db/a=postgres:14", "scratch-db/a=postgres:17", "alone"},
		"the only workloads of two apps":  {"StatefulSet:orders-db/a=acme/pg:14", "StatefulSet:scratch-db/a=acme/pg:17", "uncertain"},
		"a database that staging lacks":   {"StatefulSet:a/a=acme/pg:14 StatefulSet:b/a=acme/pg:14", "StatefulSet:a/a=acme/pg:17", "pg:17 alone"},
		"an official image elsewhere":     {"web/a=app:1 sessions/a=redis:6", "web/a=app:2 web/b=redis:8", "app:2 uncertain"},
		"a vendor's build":                {"a/a=redis:7 b/a=redis:7", "a/a=vendor/redis:8 b/a=r.test/vendor/redis:8", "uncertain uncertain"},
		"mirrors of an official image":    {"a/a=r.test/redis:7 b/a=r.test/hub/library/redis:7", "a/a=redis:8 b/a=redis:8", "r.test/redis:8 r.test/hub/library/redis:8"},
		"the word of a third environment": {"api/a=acme/api:1", "e2e/a=acme/api-test:9", "alone"},
		"a build for the source":          {"w/a=app:1 w/b=app:1 w/c=app:1", "w/a=app:dev-9f8e7d6 w/b=app:2-development w/c=app:2-shop-test", "for-dev for-dev app:2-shop-test"},
	} {
		fixture.Same(t, name, results(promotion.Pairs(app("shop-prod", tc.targets), app("shop-dev", tc.sources))), tc.want)
	}
}

// results returns a word for each pair: its promoted image, "alone", "same", "uncertain", "for-" and a word of the source,
// or "digest" if it needs one.
func results(pairs []promotion.Pair) string {
	var words []string
	for _, pair := range pairs {
		switch {
		case pair.Partners == nil:
			words = append(words, "alone")
		case pair.Uncertainty != "":
			words = append(words, "uncertain")
		case !pair.Differs():
			words = append(words, "same")
		case pair.WordOfSource != "":
			words = append(words, "for-"+pair.WordOfSource)
		case pair.NeedsDigest():
			words = append(words, "digest")
		default:
			words = append(words, strings.TrimPrefix(pair.Promoted().String(), "acme/"))
		}
	}
	return strings.Join(words, " ")
}

func TestPairsWithPast(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("a", 64)
	for name, tc := range map[string]struct{ today, earlier, want string }{
		"a newer workload of the same image": {"web/a=app:2 mail/a=app:2", "web/a=app:1", "app:1 alone"},
		"another image":                      {"db/a=valkey:8", "db/a=redis:8", "redis:8"},
		"a digest that was added since":      {"web/a=app:2" + digest, "web/a=app:1", "app:1"},
		"only a digest was added":            {"web/a=app:1" + digest, "web/a=app:1", "same"},
		"a tag that can move":                {"web/a=app:2", "web/a=app:latest", "digest"},
		"a prefix that was added since":      {"prod-web/a=app:2", "web/a=app:1", "app:1"},
		"a renamed container":                {"web/main=app:2", "web/web=app:1", "app:1"},
		"a renamed workload":                 {"front/a=app:2 api/a=api:2", "web/a=app:1 api/a=api:1", "uncertain api:1"},
		"a copy beside the old workload":     {"web/a=app:2 prod-web/a=app:2", "web/a=app:1", "app:1 alone"},
	} {
		fixture.Same(t, name, results(promotion.PairsWithPast(app("prod", tc.today), app("prod", tc.earlier))), tc.want)
	}
}

func TestIsDowngrade(t *testing.T) {
	for tags, want := range map[string]bool{
		"1.10 1.9": true, "1.9 1.10": false, "v2.0.0 1.9.9": true, "17 16": true, "1.2.3.5 1.2.3.4": true, "2026.02.01 2026.01.31": true,
		"1.2.3 1.2": false, "1.28-alpine 1.27-alpine": true, "1.2 1.2-alpine": false, "1.2.3-fed 1.2.3-abc": false,
		"1.2.3 1.2.3-rc.1": true, "1.2.3-rc.1 1.2.3": false, "1.2.3-rc10 1.2.3-rc9": true, "1.2.3-beta.2 1.2.3-rc.1": false,
		"latest 1.0": false, "9f3c2ab 1a2b3c4": false,
	} {
		present, promoted, _ := strings.Cut(tags, " ")
		pairs := promotion.Pairs(app("prod", "web/a=app:"+present), app("dev", "web/a=app:"+promoted))
		fixture.Same(t, tags, pairs[0].IsDowngrade(), want)
	}
}

func TestIsBesideVersion(t *testing.T) {
	for texts, want := range map[string]bool{
		"eu 2.0-eu": true, "eu1 2.0-eu1": true, "2.0 2.0-eu": false, "2.0 v2.0": false, "9f8e7d6 sha-9f8e7d6": false, "us 2.0": false,
	} {
		text, tag, _ := strings.Cut(texts, " ")
		fixture.Same(t, texts, promotion.IsBesideVersion(text, tag), want)
	}
}
