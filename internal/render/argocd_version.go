package render

import (
	"bytes"
	"cmp"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds the version of Argo CD that a source installs. It renders nothing.

const (
	argoChart = "argo-cd"
	argoImage = "argoproj/argocd"
)

var (
	releaseTag = regexp.MustCompile(`^v?(\d+\.\d+\.\d+)`)
	imageTag   = regexp.MustCompile(`(?m)^[^#\n]*` + argoImage + `:(v\d+\.\d+\.\d+)`)
	// installURL matches a resource of a kustomization that installs a release from the repo of Argo CD.
	installURL = regexp.MustCompile(`(?m)^[^#\n]*argoproj/argo-cd\S*?(?:/(v\d+\.\d+\.\d+)/manifests/\S*install|install\S*\?ref=(v\d+\.\d+\.\d+))`)
)

// DeployedArgoCD returns the version of Argo CD that the source installs, such as 3.5.13, or "". It knows the chart argo-cd, the
// manifests of a release, and a kustomization that names those by their URL.
func (s *Source) DeployedArgoCD() string {
	tag := ""
	for _, c := range s.choices {
		tag = cmp.Or(tag, c.argoTag())
	}
	for _, file := range slices.Concat(s.Manifests, s.Parts) {
		if bytes.Contains(file.Text, []byte("argocd-repo-server")) {
			tag = cmp.Or(lastMatch(imageTag, file.Text), tag) // A patch follows its resource.
		}
	}
	if k, isKustomization := s.renderer.(*kustomizeSource); isKustomization {
		tag = k.argoTag(tag)
	}
	return lastMatch(releaseTag, []byte(tag))
}

// lastMatch returns the last group that is not empty in the first match of a pattern, or "".
func lastMatch(pattern *regexp.Regexp, text []byte) (group string) {
	for _, found := range pattern.FindSubmatch(text) {
		group = cmp.Or(string(found), group)
	}
	return group
}

// argoTag returns the tag of the repo server, if the chart is that of Argo CD or depends on it.
func (c *helmChoice) argoTag() string {
	metadata, _ := fs.ReadFile(c.files.Files, path.Join(c.files.Folders[0], ChartFile)) // Loading the chart reports the error.
	if !bytes.Contains(metadata, []byte(argoChart)) {
		return ""
	}
	release, err := c.release()
	if err != nil {
		return ""
	}
	appVersion := release.Chart.AppVersionOf(argoChart)
	if appVersion == "" {
		return ""
	}
	effective, _, _ := release.Chart.Judged(release.Values) // Rendering the source reports the error.
	return repoServerTag(appVersion, effective)
}

// ArgoCDOfChart returns the version that the chart argo-cd installs, given its Chart.yaml and the user's values. It returns "" for any
// other chart, and for a tag that is no version.
func ArgoCDOfChart(chartFile []byte, user map[string]any) string {
	metadata, err := values.DecodeObject(ChartFile, chartFile)
	if err != nil || metadata["name"] != argoChart {
		return ""
	}
	return lastMatch(releaseTag, []byte(repoServerTag(kubefields.NestedString(metadata, "appVersion"), user)))
}

// repoServerTag returns the tag that the values of the chart argo-cd, or of a parent of it, set. Without one, that is the appVersion.
func repoServerTag(appVersion string, tree map[string]any) string {
	tag := appVersion
	for _, own := range []any{tree, tree[argoChart]} {
		tag = cmp.Or(kubefields.NestedString(own, "repoServer", "image", "tag"), kubefields.NestedString(own, "global", "image", "tag"), tag)
	}
	return tag
}

// argoTag returns the tag that the kustomizations install by a URL, unless their files have one. An entry of images replaces it.
func (k *kustomizeSource) argoTag(inFiles string) string {
	tag := inFiles
	for _, folder := range k.folders {
		if bytes.Contains(folder.file.Text, []byte("argoproj/"+argoChart)) {
			tag = cmp.Or(tag, lastMatch(installURL, folder.file.Text))
		}
	}
	for _, folder := range slices.Backward(k.folders) {
		for _, image := range folder.Images {
			if tag != "" && strings.HasSuffix(image.Name, argoImage) {
				tag = cmp.Or(image.NewTag, tag)
			}
		}
	}
	return tag
}
