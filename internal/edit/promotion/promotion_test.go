package promotion_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// containers reads words of the form WORKLOAD/CONTAINER=IMAGE.
func containers(words string) (all []promotion.Container) {
	for word := range strings.FieldsSeq(words) {
		names, image, _ := strings.Cut(word, "=")
		workload, container, _ := strings.Cut(names, "/")
		pod := map[string]any{"containers": []any{map[string]any{"name": container, "image": image}}}
		object := manifest.Object{ID: manifest.ID{Kind: "Pod", Name: workload}, Tree: map[string]any{"spec": pod}}
		all = append(all, promotion.ContainersOf(object)...)
	}
	return all
}

func TestPairs(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("a", 64)
	// want has a word for each target: its promoted image, "alone" or "uncertain".
	for name, tc := range map[string]struct{ targets, sources, want string }{
		"the same names":                 {"web/a=app:1 web/b=app:1", "web/b=app:3 web/a=app:2", "app:2 app:3"},
		"a prefix":                       {"web/a=app:1 job/a=app:1", "staging-job/a=app:3 staging-web/a=app:2", "app:2 app:3"},
		"release names":                  {"shop-prod/a=app:1 shop-prod-job/a=app:1", "shop-dev/a=app:2 shop-dev-job/a=app:3", "app:2 app:3"},
		"containers named by a release":  {"prod-web/prod=app:1 prod-job/prod=app:1", "dev-web/dev=app:2 dev-job/dev=app:3", "app:2 app:3"},
		"only the container's name":      {"x/a=app:1", "y/a=app:2 z/b=app:3", "app:2"},
		"only the image's name":          {"x/a=mirror.test:5000/hub/app:1", "y/b=registry.test:443/app:2", "mirror.test:5000/hub/app:2"},
		"a canary in the source":         {"web/a=app:1", "dev-web/a=app:2 dev-web-canary/a=app:3", "app:2"},
		"candidates that agree":          {"x/a=app:1", "y/a=app:2 z/a=app:2", "app:2"},
		"candidates that differ":         {"x/a=app:1", "y/a=app:1 z/a=app:2", "uncertain"},
		"two targets for one candidate":  {"x/a=app:1 y/a=app:2", "z/a=app:2", "uncertain app:2"},
		"an extra with the same image":   {"web/a=app:1 job/a=app:0 cron/a=app:1", "web/a=app:2 job/a=app:3", "app:2 app:3 app:2"},
		"an extra that is pinned":        {"web/a=app:1 web-old/a=app:0", "dev-web/a=app:2", "app:2 alone"},
		"an extra between two":           {"web/a=app:1 job/a=app:1 cron/a=app:1", "web/a=app:2 job/a=app:3", "app:2 app:3 uncertain"},
		"another image elsewhere":        {"web/a=app:1", "dev-web/a=other:2", "alone"},
		"an image for each environment":  {"web/a=app-prod:1", "web/a=app-dev:2", "app-prod:2"},
		"another program in a container": {"cache/a=redis:7", "cache/a=valkey:8", "uncertain"},
		"a tag with a digest":            {"web/a=app:1", "web/a=app:2" + digest, "app:2" + digest},
		"only a digest":                  {"web/a=app:1", "web/a=app" + digest, "app" + digest},
		"the old digest goes":            {"web/a=app:1" + digest, "web/a=app:2", "app:2"},
		"a target without a tag":         {"web/a=registry.test:5000/app", "web/a=app:2", "registry.test:5000/app:2"},
	} {
		var got []string
		for _, pair := range promotion.Pairs(containers(tc.targets), containers(tc.sources)) {
			switch {
			case pair.Partners == nil:
				got = append(got, "alone")
			case pair.Uncertainty != "":
				got = append(got, "uncertain")
			default:
				got = append(got, pair.Promoted().String())
			}
		}
		fixture.Same(t, name, strings.Join(got, " "), tc.want)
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
		pairs := promotion.Pairs(containers("web/a=app:"+present), containers("web/a=app:"+promoted))
		fixture.Same(t, tags, pairs[0].IsDowngrade(), want)
	}
}
