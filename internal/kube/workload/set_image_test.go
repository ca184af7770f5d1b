package workload_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

var oldDigest, newDigest = "sha256:" + strings.Repeat("1", 64), "sha256:" + strings.Repeat("2", 64)

func parseSetImage(arguments string) (workload.Change, error) {
	all := workload.Subcommands()
	setImage := all[slices.IndexFunc(all, func(s workload.Subcommand) bool { return s.Name == "image" })]
	_, change, err := setImage.Parse(strings.Fields(arguments), workload.Flags{})
	return change, err
}

func TestRetag(t *testing.T) {
	for _, tc := range []struct{ argument, image, want string }{
		{"docker.io/library/redis=8", "redis", "redis:8"},
		{"docker.io/library/redis=8", "library/redis:7", "library/redis:8"},
		{"library/redis=8", "docker.io/redis:7", "docker.io/redis:8"},
		{"library/redis=8", "redis:7@" + oldDigest, "redis:8"},
		{"library/redis=" + newDigest, "redis:7", "redis@" + newDigest},
		{"library/redis=@" + newDigest, "redis:7", "redis@" + newDigest},
		{"library/redis=8@" + newDigest, "redis@" + oldDigest, "redis:8@" + newDigest},
		{"library/redis:7=8", "redis:7@" + oldDigest, "redis:8"},
		{"registry.example.test:5000/web=2", "registry.example.test:5000/web:1", "registry.example.test:5000/web:2"},
		{"library/redis:7=8", "redis:7.2", ""},
		{"library/redis@" + newDigest + "=8", "redis@" + oldDigest, ""},
		{"library/redis=8", "bitnami/redis:7", ""},
		{"library/redis=8", "redis-exporter:7", ""},
		{"library/redis=8", "mirror.example.test/library/redis:7", ""},
	} {
		retag := fixture.Must(parseSetImage(tc.argument)).Retags()[0]
		image, _ := workload.ParseImage(tc.image)
		got := ""
		if retag.Matches(image) {
			got = retag.Apply(image).String()
		}
		fixture.Same(t, tc.argument+" for "+tc.image, got, tc.want)
	}
}

func TestArgumentsOfSetImage(t *testing.T) {
	const password, isVersion = "otter-umbrella-83", "a version alone is not an image"
	for arguments, wantErr := range map[string]string{
		"web=redis cache=shop/3proxy":           "",
		"web=3proxy:1":                          "",
		"shop/web=2 shop/api=latest":            "",
		"redis=7.4.2":                           isVersion,
		"web=v2":                                isVersion,
		"web=latest":                            isVersion,
		"web=main-4711":                         isVersion,
		"web=c0ffee1":                           isVersion,
		"web=" + newDigest:                      isVersion,
		"shop/web=":                             "expected CONTAINER=IMAGE",
		"shop/web=2 api=shop/api:2":             "cannot be used with CONTAINER=IMAGE",
		"shop/web=shop/web:2":                   "takes only a tag or a digest",
		"shop/web=web:2":                        "takes only a tag or a digest",
		"https://ada:" + password + "@a.test=2": "the image before = is invalid",
	} {
		t.Run(arguments, func(t *testing.T) {
			_, err := parseSetImage(arguments)
			if fixture.FailsAs(t, err, wantErr) {
				fixture.Conceals(t, err, password)
			}
		})
	}
}
