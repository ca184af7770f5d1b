package cluster

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// maxRelease limits the size of a decompressed release, in bytes. The Secret itself holds at most 1 MiB.
const maxRelease = 64 << 20

// maxRevisions limits the number of revisions that are listed. Helm keeps ten by default.
const maxRevisions = 1000

var (
	// ErrNoRelease reports that an app has no deployed Helm release.
	ErrNoRelease = errors.New("no deployed Helm release")
	// ErrCorruptRelease reports that a release Secret cannot be decoded.
	ErrCorruptRelease = errors.New("corrupt Helm release")
)

// HelmRelease holds the user-supplied values and the chart version of a deployed Helm release.
type HelmRelease struct {
	// Secret is the name of the Secret that stores the release.
	Secret string
	// Revision is the release's revision.
	Revision int
	// Config holds the user-supplied values as JSON with exact numbers, or JSON null if the release has none.
	Config []byte
	// Chart and ChartVersion identify the installed chart.
	Chart, ChartVersion string
	// Warnings describe anomalies in the release's history.
	Warnings []string
}

// HelmRelease reads the newest deployed revision of an app's Helm release. It supports only Helm's default "secret"
// storage driver. A newer failed or pending revision, or a second deployed revision, produces a warning.
//
// The error wraps ErrNoRelease if no revision is deployed, ErrCorruptRelease if the Secret cannot be decoded, or
// ErrForbidden.
func (c *Client) HelmRelease(ctx context.Context, id app.ID) (HelmRelease, error) {
	revisions, err := c.revisions(ctx, id)
	if err != nil {
		return HelmRelease{}, err
	}
	var release HelmRelease
	deployed := slices.DeleteFunc(slices.Clone(revisions), func(r revision) bool { return r.status != "deployed" })
	if len(deployed) == 0 {
		if len(revisions) == 0 {
			return HelmRelease{}, fmt.Errorf("read Helm release %s: %w", id, ErrNoRelease)
		}
		return HelmRelease{}, fmt.Errorf("read Helm release %s: %w: the newest of %d revisions is %s", id, ErrNoRelease, len(revisions), revisions[0].status)
	}
	newest := deployed[0]
	if len(deployed) > 1 {
		release.Warnings = append(release.Warnings, fmt.Sprintf("%d revisions are marked deployed; using the newest, %d", len(deployed), newest.number))
	}
	for _, r := range revisions {
		if r.number > newest.number {
			release.Warnings = append(release.Warnings, fmt.Sprintf("revision %d, newer than the deployed one, is %s", r.number, r.status))
		}
	}
	release.Secret, release.Revision = newest.secret, newest.number
	if err := c.readRelease(ctx, id, &release); err != nil {
		return HelmRelease{}, fmt.Errorf("read Helm release %s: %w", id, err)
	}
	return release, nil
}

// revision describes one release Secret, based on its labels.
type revision struct {
	number         int
	status, secret string
}

// revisions lists the revisions of a release, newest first, reading only their metadata.
func (c *Client) revisions(ctx context.Context, id app.ID) ([]revision, error) {
	what := call{verb: "list", resource: "secrets", namespace: id.Namespace}
	ctx, cancel := c.request(ctx)
	defer cancel()
	list, err := c.metadata.Resource(schema.GroupVersionResource{Version: "v1", Resource: "secrets"}).Namespace(id.Namespace).
		List(ctx, metav1.ListOptions{LabelSelector: "owner=helm,name=" + id.Release, FieldSelector: "type=helm.sh/release.v1", Limit: maxRevisions})
	switch {
	case err != nil:
		return nil, c.explain(ctx, what, err)
	case list.Continue != "": // a partial list is in name order and may lack the newest revision
		return nil, fmt.Errorf("%s: Helm release %s has more than %d revisions", what, id, maxRevisions)
	}
	var out []revision
	for _, item := range list.Items {
		number, err := strconv.Atoi(item.Labels["version"])
		if err != nil || !strings.HasPrefix(item.Name, "sh.helm.release.v1.") {
			continue // not a Helm release
		}
		out = append(out, revision{number, item.Labels["status"], item.Name})
	}
	slices.SortFunc(out, func(a, b revision) int {
		return cmp.Or(cmp.Compare(b.number, a.number), cmp.Compare(a.secret, b.secret))
	})
	return out, nil
}

func (c *Client) readRelease(ctx context.Context, id app.ID, release *HelmRelease) error {
	what := call{verb: "get", resource: "secrets", namespace: id.Namespace, name: release.Secret}
	ctx, cancel := c.request(ctx)
	defer cancel()
	secret, err := c.kubernetes.CoreV1().Secrets(id.Namespace).Get(ctx, release.Secret, metav1.GetOptions{})
	if err != nil {
		return c.explain(ctx, what, err)
	}
	if err := release.decode(secret.Data["release"]); err != nil {
		return fmt.Errorf("%w: Secret %s in namespace %s: %w", ErrCorruptRelease, release.Secret, id.Namespace, err)
	}
	return nil
}

// decode parses the payload of a release Secret: base64 of gzipped JSON, or of plain JSON in old Helm versions. Its
// errors never quote the payload.
func (r *HelmRelease) decode(payload []byte) error {
	if len(payload) == 0 {
		return errors.New("the release key is missing")
	}
	packed, err := base64.StdEncoding.DecodeString(string(payload))
	if err != nil {
		return errors.New("invalid base64")
	}
	var text io.Reader = bytes.NewReader(packed)
	if bytes.HasPrefix(packed, []byte{0x1f, 0x8b, 0x08}) {
		unpacked, err := gzip.NewReader(text)
		if err != nil {
			return errors.New("invalid gzip")
		}
		text = unpacked
	}
	data, err := io.ReadAll(io.LimitReader(text, maxRelease+1))
	switch {
	case err != nil:
		return errors.New("cannot decompress the payload")
	case len(data) > maxRelease:
		return fmt.Errorf("its payload is larger than %d MiB", maxRelease>>20)
	}
	var release struct {
		Config json.RawMessage `json:"config"`
		Chart  struct {
			Metadata struct {
				Name    string `json:"name"`
				Version string `json:"version"`
			} `json:"metadata"`
		} `json:"chart"`
	}
	if err := json.Unmarshal(data, &release); err != nil {
		return errors.New("invalid release JSON")
	}
	if len(release.Config) == 0 {
		release.Config = []byte("null")
	}
	r.Config, r.Chart, r.ChartVersion = release.Config, release.Chart.Metadata.Name, release.Chart.Metadata.Version
	return nil
}
