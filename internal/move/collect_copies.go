package move

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const (
	// copyLabel is the value of submission.Label on the copy of a custom file. The webhook does not select it.
	copyLabel = "current"
	// withheldKey replaces submission.Key in the copy of a file that is not published, and gives the reason.
	withheldKey = "withheld"
	// maxCopy is the capacity of a ConfigMap, in bytes.
	maxCopy = 1 << 20
)

func copyName(id app.ID) string { return copyLabel + "." + id.Namespace + "." + id.Release }

// ReadCopy returns the app's custom file as Collect has published it. Any submitter can forge a copy, so compute a
// base from the returned text alone: a submission that is based on a forgery is then a conflict.
func ReadCopy(ctx context.Context, client *cluster.Client, id app.ID) (string, error) {
	live, err := client.ConfigMap(ctx, submission.Namespace, copyName(id))
	if errors.Is(err, cluster.ErrNotFound) {
		return "", finding.Errorf("the cluster has no copy of the custom file of %s; check the app's name, or ask a maintainer to migrate the app and run apl-controller or %s",
			id, finding.Command("kubectl apl collect").ForOthers())
	}
	if err != nil {
		return "", err
	}
	text, published := live.Data[submission.Key]
	if !published {
		return "", fmt.Errorf("the custom file of %s is not published: %s; ask a maintainer of the values repo to "+
			"make your change", id, finding.OneLine(cmp.Or(live.Data[withheldKey], "its copy is damaged")))
	}
	return text, nil
}

// publishCopies makes the copies in the cluster match the custom files of HEAD. It writes only those that differ, and none
// from a clone that is behind: a second leader may have published newer ones. The function isBehind can be nil.
func (r *run) publishCopies(ctx context.Context, client *cluster.Client, isBehind func(context.Context) bool) error {
	wanted, err := r.copies(ctx)
	if err != nil {
		return fmt.Errorf("read the custom files in HEAD: %w", err)
	}
	list, err := client.ConfigMaps(ctx, submission.Namespace, submission.Label+"="+copyLabel)
	if err != nil {
		return err
	}
	differs := func(live corev1.ConfigMap) bool {
		return wanted[live.Name] == nil || !sameData(&live, wanted[live.Name])
	}
	wouldWrite := len(list) != len(wanted) || slices.ContainsFunc(list, differs)
	if wouldWrite && isBehind != nil && isBehind(ctx) {
		return nil
	}
	var failed error // the first error; one copy that fails does not keep the others from being written
	for i := range list {
		live := &list[i]
		err := updateCopy(ctx, client, live, wanted[live.Name])
		delete(wanted, live.Name)
		if failed == nil {
			failed = err
		}
		if errors.Is(failed, cluster.ErrUnreachable) {
			return failed
		}
	}
	for _, name := range slices.Sorted(maps.Keys(wanted)) {
		err := putCopy(ctx, client, wanted[name])
		if failed == nil {
			failed = err
		}
		if err != nil && !errors.Is(err, cluster.ErrRefused) {
			break // a missing permission or a full quota would refuse all the others too
		}
	}
	if errors.Is(failed, cluster.ErrForbidden) {
		failed = fmt.Errorf("%w; it takes create, patch and delete, and room in the namespace's quota", failed)
	}
	return r.warnIfDenied(failed, "cannot publish every custom file for submit --current")
}

// copies returns a ConfigMap for the custom file of each app in HEAD, by name.
func (r *run) copies(ctx context.Context) (map[string]*corev1.ConfigMap, error) {
	paths, err := r.repo.HeadFiles(ctx, layout.ValuesDir)
	if err != nil {
		return nil, err
	}
	filtered, err := r.repo.Filtered(ctx, paths)
	if err != nil {
		return nil, err
	}
	applications, err := r.repo.HeadFiles(ctx, layout.ApplicationsDir)
	if err != nil {
		return nil, err
	}
	checker := r.checkerWithoutExceptions()
	copies := map[string]*corev1.ConfigMap{}
	for _, path := range paths {
		place, _ := layout.Parse(path)
		file, _ := place.(layout.Values)
		if file.Layer != layout.Custom {
			continue
		}
		// A disabled app loses its Application file, but keeps its values. A repo without such files does not tell.
		if _, found := slices.BinarySearch(applications, layout.ApplicationFile(file.ID)); !found && len(applications) > 0 {
			continue
		}
		text, _, err := r.repo.HeadFile(path)
		data := map[string]string{submission.Key: string(text)}
		if err != nil {
			data = map[string]string{withheldKey: "it cannot be read"}
		} else if r.acceptsRenderedSecret(file.ID) {
			data = map[string]string{withheldKey: "it may hold a secret that " + layout.ConfigFile + " accepts"}
		} else if reason := withheld(checker, file.ID, text, filtered[path]); reason != "" {
			data = map[string]string{withheldKey: reason}
		}
		name := copyName(file.ID)
		copies[name] = &corev1.ConfigMap{
			APIVersion: "v1", Kind: "ConfigMap",
			Namespace: submission.Namespace, Name: name, Labels: map[string]string{submission.Label: copyLabel},
			Data: data,
		}
	}
	return copies, nil
}

// checkerWithoutExceptions ignores the exceptions of .apl.yaml. They accept a secret for the readers of git, not for all submitters.
func (r *run) checkerWithoutExceptions() *check.Custom {
	return check.NewCustom(&config.Config{Helm: r.config.Helm}, secret.New(), nil)
}

// holdsSecret reports whether a checker finds a secret in custom values.
func holdsSecret(checker *check.Custom, id app.ID, text []byte) bool {
	_, found := checker.Text(id, submission.Key, text)
	return slices.ContainsFunc(found, isSecret)
}

// isSecret reports false for a note, which is about a placeholder.
func isSecret(f finding.Finding) bool {
	return f.Rule == check.RuleSecret && f.Severity != finding.Info
}

// acceptsRenderedSecret reports whether .apl.yaml lets an app have a secret that only a render would find.
func (r *run) acceptsRenderedSecret(id app.ID) bool {
	return slices.ContainsFunc(r.config.Secrets, func(e config.Exception) bool { return e.App == id && e.Rule == secret.RuleRendered })
}

// withheld returns why a custom file cannot be published, or "".
func withheld(checker *check.Custom, id app.ID, text []byte, filtered bool) string {
	if len(text) > maxCopy {
		return fmt.Sprintf("it is larger than the %d KiB that a ConfigMap holds", maxCopy>>10)
	}
	if _, encrypted := valuesinput.Encrypted(submission.Key, text); encrypted || filtered {
		return "it is encrypted, or stored through a git filter"
	}
	doc, found := checker.Text(id, submission.Key, text)
	if doc == nil || !utf8.Valid(text) {
		return "it is not valid YAML in UTF-8, so it cannot be checked for secrets"
	}
	if slices.ContainsFunc(found, isSecret) {
		return "it holds a secret"
	}
	if bytes.ContainsRune(text, '\u0085') { // a server-side apply reads it as a line break, and folds it
		return "it has the control character U+0085, which the cluster would alter"
	}
	return ""
}

func sameData(a, b *corev1.ConfigMap) bool {
	return maps.Equal(a.Data, b.Data) && len(a.BinaryData) == len(b.BinaryData)
}

// updateCopy makes a live copy equal to the wanted one, or deletes it if wanted is nil.
func updateCopy(ctx context.Context, client *cluster.Client, live, wanted *corev1.ConfigMap) error {
	switch {
	case wanted == nil:
		return deleteCopy(ctx, client, live)
	case sameData(live, wanted):
		return nil
	}
	return putCopy(ctx, client, wanted)
}

// putCopy writes a copy. It replaces a ConfigMap that someone has made immutable or added keys to: no apply undoes that.
func putCopy(ctx context.Context, client *cluster.Client, object *corev1.ConfigMap) error {
	options := cluster.WriteOptions{Manager: cluster.FieldManager}
	live, _, err := client.ApplyConfigMap(ctx, object, options)
	immutable := errors.Is(err, cluster.ErrRefused)
	hasOtherKeys := err == nil && !sameData(live, object)
	if !immutable && !hasOtherKeys {
		return err
	}
	live, err = client.ConfigMap(ctx, object.Namespace, object.Name)
	if err == nil {
		err = deleteCopy(ctx, client, live)
	}
	if err != nil && !errors.Is(err, cluster.ErrNotFound) {
		return err
	}
	_, _, err = client.ApplyConfigMap(ctx, object, options)
	return err
}

// deleteCopy deletes a copy, unless that is under way or it has just changed.
func deleteCopy(ctx context.Context, client *cluster.Client, live *corev1.ConfigMap) error {
	if live.DeletionTimestamp != nil {
		return nil
	}
	return ignoreOvertaken(client.DeleteConfigMap(ctx, live, cluster.WriteOptions{}))
}
