package catalog

import (
	"cmp"
	"net/url"
	"path"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// place identifies a chart regardless of repo and revision: by its path in git, or by its name in a Helm repository.
type place struct{ path, chart string }

// key identifies a chart's bundle. It includes the repo, because two repos can have charts of the same name. An empty
// repo matches any repo.
type key struct {
	place
	repo, revision string
}

// head is Argo CD's default revision.
const head = "HEAD"

func keyOf(s chart.Source) key {
	k := key{repo: s.RepoURL, revision: s.Revision}
	switch {
	case s.Chart != "":
		k.chart = strings.Trim(s.Chart, "/")
	default:
		k.path = strings.TrimPrefix(path.Clean("/"+s.Path), "/") // "./charts/x/" is "charts/x"
	}
	if k.revision == "" {
		k.revision = head
	}
	if k.repo != "" {
		k.repo = normalizeRepo(k.repo)
	}
	return k
}

// normalizeRepo returns the canonical form of a repo URL, without credentials.
func normalizeRepo(text string) string {
	normal := argocd.NormalURL(text)
	u, err := url.Parse(normal)
	if err != nil || u.Host == "" {
		return argocd.RedactURL(normal)
	}
	u.User, u.RawQuery, u.Fragment = nil, "", ""
	return u.String()
}

// String encodes k so that different keys have different strings.
func (k key) String() string {
	v := url.Values{"revision": {k.revision}}
	for name, text := range map[string]string{"path": k.path, "chart": k.chart, "repo": k.repo} {
		if text != "" {
			v.Set(name, text)
		}
	}
	return v.Encode() // Encode sorts the parameters by name
}

// titleOf returns the last element of the chart name or path in an encoded key.
func titleOf(text string) string {
	v, err := url.ParseQuery(text)
	if err != nil || text == managedKey {
		return managedKey
	}
	return path.Base("/" + cmp.Or(v.Get("chart"), v.Get("path")))
}

func (k key) sameRepo(other key) bool {
	return k.repo == "" || other.repo == "" || k.repo == other.repo
}

// matches reports whether a chart published under the other key is an exact match for k.
func (k key) matches(other key) bool {
	return k.place == other.place && k.sameRepo(other) && argocd.SameRevision(k.revision, other.revision)
}

// nearer reports whether key a is a closer match for k than key b. All three keys have the same chart path or name. It
// prefers k's repo, then k's revision, then any revision that is a version. If k's revision is a version, the smallest
// difference in major, minor and patch wins. If it is a range, versions within the range win. Ties go to the higher
// version, then to text order, so that the order is total and all webhook replicas agree.
func (k key) nearer(a, b key) bool {
	x, y := k.rank(a), k.rank(b)
	for i := range x {
		if x[i] != y[i] {
			return x[i] < y[i]
		}
	}
	va, vb := version(a.revision), version(b.revision)
	if va != nil && vb != nil {
		if c := va.Compare(vb); c != 0 {
			return c > 0
		}
	}
	return cmp.Or(cmp.Compare(a.revision, b.revision), cmp.Compare(a.repo, b.repo)) < 0
}

// rank returns the distance from k to other. Ranks compare lexicographically, and lower is closer.
func (k key) rank(other key) [7]uint64 {
	var r [7]uint64
	if !k.sameRepo(other) {
		r[0] = 1
	}
	if !argocd.SameRevision(k.revision, other.revision) {
		r[1] = 1
	}
	has := version(other.revision)
	if has == nil {
		r[2] = 1
		return r
	}
	if wanted := version(k.revision); wanted != nil {
		r[3], r[4], r[5] = distance(wanted.Major(), has.Major()), distance(wanted.Minor(), has.Minor()), distance(wanted.Patch(), has.Patch())
		return r
	}
	if taken, err := semver.NewConstraint(k.revision); err == nil && !taken.Check(has) {
		r[6] = 1
	}
	return r
}

func distance(a, b uint64) uint64 { return max(a, b) - min(a, b) }

// version parses a full semantic version with an optional "v" prefix. It returns nil for anything else, including
// "1.2", which Helm and Argo CD treat as a range.
func version(text string) *semver.Version {
	v, err := semver.StrictNewVersion(strings.TrimPrefix(argocd.ShortRevision(text), "v"))
	if err != nil {
		return nil
	}
	return v
}
