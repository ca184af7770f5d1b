package secret

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

// randomImage returns an image whose name has a word of the rules, and whose tag has the ID of a commit.
func randomImage(r *rand.Rand) (name, tag string) {
	pick := func(choices ...string) string { return choices[r.IntN(len(choices))] }
	word := pick("api", "auth", "key", "token", "access", "secret", "api-key", "access-token", "datadog", "sourcegraph")
	name = pick("", "team/", "registry.example.test/", "registry.example.test:5000/team/") +
		pick(word, "shop-"+word, word+"-service", "shop_"+word, word+"/server")
	hash := fmt.Sprintf("%016x%016x%08x", r.Uint64(), r.Uint64(), r.Uint32())
	short := hash[:7+r.IntN(6)]
	described := fmt.Sprintf("v%d.%d.%d-%d-g%s", r.IntN(3), r.IntN(30), r.IntN(10), r.IntN(200), short)
	timed := "main-" + pick(short, hash) + "-" + pick("1798846540", "20270103T101500Z", "2027-01-03-1015")
	return name, pick(hash, hash, short, "sha-"+hash, described, timed)
}

func TestImagesAreNoSecrets(t *testing.T) {
	type object = map[string]any
	detector := New()
	r := rand.New(rand.NewPCG(1, 108))
	for range 1000 {
		name, tag := randomImage(r)
		image := name + ":" + tag
		service := name[strings.LastIndexByte(name, '/')+1:]
		for _, tree := range []any{
			object{"containers": []any{object{"name": service, "image": image}}},
			object{service: object{"image": object{"repository": name, "tag": tag}}},
			object{service + "Tag": tag},
			object{"images": []any{object{"name": name, "newTag": tag}}},
			object{"kustomize": object{"images": []any{image, service + "=" + image}}},
			object{"helm": object{"parameters": []any{object{"name": service + ".image", "value": image}}}},
			object{"env": []any{object{"name": "WORKER_IMAGE", "value": image}}, "args": []any{"--worker-image=" + image, "--image", image}},
			object{"patch": "- op: replace\n  path: /spec/containers/0/image\n  value: " + image + "\n"},
			object{"config": "level: debug\nworkerImage: " + image + "\n"},
		} {
			if hits := detector.Scan(tree); len(hits) > 0 {
				t.Fatalf("%v: got %v", tree, hits)
			}
		}
		if hits := detector.ScanText("  - image: " + image); len(hits) > 0 {
			t.Fatalf("a line with %s: got %v", image, hits)
		}
	}
}

func TestSecretsNearImages(t *testing.T) {
	const hash = "e9d71f5ee7c92d6dc9e92ffdad17b8bd49418f98"
	for name, test := range map[string]struct {
		tree map[string]any
		want string // a rule, or "" for none
	}{
		"an image in a sentence":      {map[string]any{"note": "deploy shop-api:" + hash + " today"}, ""},
		"a map of tags":               {map[string]any{"imageTags": map[string]any{"api": hash}}, ""},
		"a map of images":             {map[string]any{"images": map[string]any{"shop-token": "team/shop-token:" + hash}}, ""},
		"a token in a map of images":  {map[string]any{"images": map[string]any{"registryToken": hash}}, RuleNamedKey},
		"a password in an image":      {map[string]any{"image": "oci://me:Xk29abcd@registry.test/shop-api:" + hash}, RuleURLPassword},
		"a known token as a tag":      {map[string]any{"image": "team/api:ghp_" + strings.Repeat("aB3dE6gH9jK2", 3)}, leakPrefix + "github-pat"},
		"a key without a space":       {map[string]any{"note": "stripe-key:" + hash}, leakPrefix + genericRule},
		"a token without a space":     {map[string]any{"note": "shop-token:" + hash}, RuleAssignment},
		"a tag that is no commit":     {map[string]any{"note": "shop-api:q7Lm2Xv9Rt4Kp8Zs3Wd6Hn1B"}, leakPrefix + genericRule},
		"a secret after an image":     {map[string]any{"note": "image=shop-api:" + hash + " api_key=" + hash}, RuleAssignment},
		"an image under a secret key": {map[string]any{"password": "team/shop:" + hash}, RuleNamedKey},
	} {
		hits := New().Scan(test.tree)
		got := ""
		if len(hits) > 0 {
			got = hits[0].Rule
		}
		if got != test.want {
			t.Errorf("%s: got %v, want %q", name, hits, test.want)
		}
	}
}
