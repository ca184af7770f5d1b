package collect_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/move/collect"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// memory is a values repo in memory, all of it committed; each commit is called by its number.
type memory struct {
	files   map[string]string
	commits int
	refused error // why nothing can be written
	link    string
}

func (m *memory) HeadFile(path string) ([]byte, bool, error) {
	text, ok := m.files[path]
	return []byte(text), ok, nil
}

func (m *memory) ReadFile(path string) ([]byte, bool, error) {
	if path == m.link {
		return nil, false, gitrepo.ErrUnsafePath
	}
	return m.HeadFile(path)
}

func (m *memory) Head() (gitrepo.Head, error) {
	return gitrepo.Head{Branch: "main", Commit: fmt.Sprint("commit-", m.commits)}, nil
}

func (m *memory) Check(context.Context, []gitrepo.Change, bool) error { return m.refused }

func (m *memory) Delegates(context.Context, []gitrepo.Change) ([]string, error) { return nil, nil }

// land commits the files of a plan, if it has any.
func (m *memory) land(p *collect.Plan) error {
	if len(p.Changes()) == 0 {
		return nil
	}
	for _, c := range p.Changes() {
		m.files[c.Path] = string(c.Data)
	}
	m.commits++
	head, err := m.Head()
	p.Commit = head.Commit
	return err
}

// LastChange finds no commit, because the repo has no history.
func (*memory) LastChange(context.Context, ...string) (string, error) { return "", nil }

func (*memory) FileAt(context.Context, string, string) ([]byte, bool, error) { return nil, false, nil }

// inbox is a namespace of ConfigMaps in memory, which keeps the API server's preconditions.
type inbox struct {
	user    string
	objects map[string]*corev1.ConfigMap
	version int
	between func() // happens before the next write that is no dry run
}

func (i *inbox) User(context.Context) (string, error) { return i.user, nil }

func (i *inbox) ConfigMap(_ context.Context, _, name string) (*corev1.ConfigMap, error) {
	if o := i.objects[name]; o != nil {
		return o.DeepCopy(), nil
	}
	return nil, cluster.ErrNotFound
}

func (i *inbox) ApplyConfigMap(_ context.Context, o *corev1.ConfigMap, options cluster.WriteOptions) (*corev1.ConfigMap, []string, error) {
	if between := i.between; between != nil && !options.DryRun {
		i.between = nil
		between()
	}
	live := i.objects[o.Name]
	if live == nil && o.ResourceVersion != cluster.NoVersion || live != nil && live.ResourceVersion != o.ResourceVersion {
		return nil, nil, cluster.ErrChanged
	}
	o = o.DeepCopy()
	if !options.DryRun {
		i.put(o)
	}
	return o, nil, nil
}

func (i *inbox) put(o *corev1.ConfigMap) {
	i.version++
	o.ResourceVersion = fmt.Sprint(i.version + 1)
	if i.objects == nil {
		i.objects = map[string]*corev1.ConfigMap{}
	}
	i.objects[o.Name] = o
}

func wiki() app.ID { return app.ID{Namespace: "docs", Release: "wiki"} }

func argoCD() app.ID { return app.ID{Namespace: "argocd", Release: "argocd"} }

// submitted is a ConfigMap of docs/wiki by the name given, "" for its own.
func submitted(name, text, base string) *corev1.ConfigMap {
	o := (&submission.Submission{App: wiki(), Text: text, By: "ada", Base: base}).ConfigMap()
	if name != "" {
		o.Name = name
	}
	return o
}

func plan(t *testing.T, repo *memory, in *inbox, accept ...app.ID) *collect.Plan {
	t.Helper()
	text := []byte(repo.files[layout.ConfigFile])
	settings, err := config.Parse(layout.ConfigFile, text)
	if err != nil {
		t.Fatal(err)
	}
	published, err := catalog.Encode(catalog.Input{Config: text})
	if err != nil {
		t.Fatal(err)
	}
	store := &catalog.Store{}
	for _, object := range published {
		store.Put(object)
	}
	input := collect.Input{Repo: repo, Accept: accept, Config: settings, Catalog: store.Catalog(),
		Judge: &admission.Judge{Detector: secret.New(), Schemas: schema.NewCache(nil), CallerRenders: true},
		Application: func(_ context.Context, name string) (*argocd.Application, error) {
			id, known := map[string]app.ID{wiki().Name(): wiki(), argoCD().Name(): argoCD()}[name]
			if !known {
				return nil, cluster.ErrNotFound
			}
			return argocd.New(map[string]any{"apiVersion": "argoproj.io/v1alpha1", "kind": "Application",
				"metadata": map[string]any{"name": name, "namespace": "argocd", "labels": map[string]any{"otomi.io/app": "managed"}},
				"spec": map[string]any{"destination": map[string]any{"namespace": id.Namespace},
					"source": map[string]any{"repoURL": "https://git.example.test/core.git", "path": "charts/wiki", "helm": map[string]any{"releaseName": id.Release}}}})
		}}
	for _, name := range slices.Sorted(maps.Keys(in.objects)) {
		input.ConfigMaps = append(input.ConfigMaps, *in.objects[name])
	}
	p, err := collect.New(t.Context(), input)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestExceptionCoversOnlyTheValueInGit(t *testing.T) {
	const was = "password: changeme\n"
	for text, want := range map[string]collect.Action{was + "pages: 2\n": collect.Take, "password: warm-kettle-19\n": collect.Refused} {
		for _, file := range []string{layout.CustomFile(wiki()), layout.ManagedFile(wiki())} {
			repo := &memory{files: map[string]string{
				layout.CustomFile(wiki()): "",
				layout.ConfigFile:         "secrets: [{app: docs/wiki, path: password, rule: secret-named-key, reason: a default}]\n",
			}}
			repo.files[file] = was
			in := &inbox{}
			in.put(submitted("", text, submission.Digest(repo.files[layout.CustomFile(wiki())])))
			if got := plan(t, repo, in).Submissions[0]; got.Action != want || strings.Contains(fmt.Sprint(got.Findings), "kettle") {
				t.Errorf("with the value in %s, %q is %s: %+v", file, text, got.Action, got.Findings)
			}
		}
	}
}

func TestOnlyANewRevertedOverrideIsRefused(t *testing.T) {
	const was = "controller: {resources: {limits: {cpu: 3}}}\n"
	for text, want := range map[string]collect.Action{
		was + "dex: {enabled: true}\n":                  collect.Take,
		"dex: {enabled: true}\n":                        collect.Take,
		"controller: {resources: {limits: {cpu: 4}}}\n": collect.Refused,
	} {
		repo := &memory{files: map[string]string{layout.CustomFile(argoCD()): was}}
		in := &inbox{}
		in.put((&submission.Submission{App: argoCD(), Text: text, Base: submission.Digest(was)}).ConfigMap())
		if got := plan(t, repo, in).Submissions[0]; got.Action != want {
			t.Errorf("%q is %s: %+v", text, got.Action, got.Findings)
		}
	}
}

func TestUnreadableFileRefusesOneSubmission(t *testing.T) {
	other := app.ID{Namespace: "docs", Release: "blog"}
	repo := &memory{files: map[string]string{layout.CustomFile(wiki()): ""}, link: layout.CustomFile(other)}
	in := &inbox{}
	in.put(submitted("", "pages: 2\n", ""))
	in.put((&submission.Submission{App: other, Text: "pages: 2\n"}).ConfigMap())
	got := plan(t, repo, in).Submissions
	if got[0].Action != collect.Refused || got[0].Findings[0].Rule != collect.RuleUnwritable || got[1].Action != collect.Take {
		t.Errorf("got %+v", got)
	}
}

func TestNew(t *testing.T) {
	const was = "pages: 1\n"
	seen := submission.Digest(was)
	nobodys := submitted("nobodys", "pages: 2\n", seen)
	nobodys.Annotations = nil
	gone := (&submission.Submission{App: app.ID{Namespace: "docs", Release: "gone"}, Text: "a: 1\n"}).ConfigMap()
	leaving := submitted("leaving", "pages: 3\n", seen)
	leaving.DeletionTimestamp, leaving.Finalizers = &metav1.Time{Time: time.Unix(1, 0)}, []string{"example.test/stay"}
	for name, tc := range map[string]struct {
		reason  string
		objects []*corev1.ConfigMap
		file    string
		want    []string
	}{
		"Seen":       {"the submitter has seen what is in git", []*corev1.ConfigMap{submitted("", "pages: 2\n", seen)}, was, []string{"take"}},
		"CRLF":       {"line endings are no change", []*corev1.ConfigMap{submitted("", "pages: 1\r\n", "")}, was, []string{"mark"}},
		"AfterCRLF":  {"git has committed the last submission with LF", []*corev1.ConfigMap{submitted("", "pages: 2\n", submission.Digest("pages: 1\r\n"))}, was, []string{"take"}},
		"Unseen":     {"nobody knows what the submitter has seen, and values would be lost", []*corev1.ConfigMap{submitted("", "pages: 2\n", "")}, was, []string{"conflict submission-conflict"}},
		"Empty":      {"there is nothing to lose", []*corev1.ConfigMap{submitted("", "pages: 2\n", "")}, "# Nothing yet.\n", []string{"take"}},
		"Unreadable": {"a custom file that nobody can read is not empty", []*corev1.ConfigMap{submitted("", "pages: 2\n", "")}, "a: [\n", []string{"conflict submission-conflict"}},
		"Secret":     {"none goes to git, whoever has let it through", []*corev1.ConfigMap{submitted("", "password: warm-kettle-19\n", seen)}, was, []string{"refused values-secret"}},
		"Alike":      {"two ConfigMaps that say the same are one submission", []*corev1.ConfigMap{submitted("", "pages: 2\n", seen), submitted("b", "pages: 2\n", "")}, was, []string{"mark", "take"}},
		"Twice":      {"of two that say something else, none is chosen", []*corev1.ConfigMap{submitted("", "pages: 2\n", seen), submitted("b", "pages: 3\n", seen)}, was, []string{"refused submission-twice", "refused submission-twice"}},
		"Faulty":     {"one that names no app hinders no other", []*corev1.ConfigMap{nobodys, submitted("", "pages: 2\n", seen)}, was, []string{"refused submission", "take"}},
		"Leaving":    {"the webhook is not asked about one that is being deleted", []*corev1.ConfigMap{leaving, submitted("", "pages: 2\n", seen)}, was, []string{"take"}},
		"NoApp":      {"nothing tells by which chart to judge", []*corev1.ConfigMap{gone}, was, []string{"refused submission-no-app"}},
	} {
		t.Run(name, func(t *testing.T) {
			in := &inbox{}
			for _, o := range tc.objects {
				in.put(o.DeepCopy())
			}
			p := plan(t, &memory{files: map[string]string{layout.CustomFile(wiki()): tc.file, layout.CustomFile(app.ID{Namespace: "docs", Release: "gone"}): ""}}, in)
			var got []string
			for _, s := range p.Submissions {
				line := string(s.Action)
				for _, f := range s.Findings {
					if f.Severity == "error" {
						line += " " + f.Rule
					}
				}
				got = append(got, line)
				if strings.Contains(fmt.Sprint(s.Findings, s.Diff), "warm-kettle") {
					t.Errorf("a secret is shown")
				}
			}
			slices.Sort(got)
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s: (-want +got)\n%s", tc.reason, diff)
			}
		})
	}
}

// Of two ConfigMaps that say the same, none is marked when their file cannot be written: it would be lost.
func TestUnwritable(t *testing.T) {
	repo := &memory{files: map[string]string{layout.CustomFile(wiki()): "pages: 1\n"}}
	repo.refused = &gitrepo.RefusedError{Refusals: []gitrepo.Refusal{{Err: gitrepo.ErrDirty, Path: layout.CustomFile(wiki()), Why: "it has changes"}}}
	in := &inbox{}
	in.put(submitted("", "pages: 2\n", submission.Digest("pages: 1\n")))
	in.put(submitted("b", "pages: 2\n", submission.Digest("pages: 1\n")))
	p := plan(t, repo, in)
	if err := errors.Join(repo.land(p), p.Mark(t.Context(), in, false)); err != nil {
		t.Fatal(err)
	}
	for _, o := range in.objects {
		if got, _ := submission.Read(o); got.Collected != "" || p.Summary.Refused != 2 {
			t.Errorf("%s: marked with %q; %+v", o.Name, got.Collected, p.Summary)
		}
	}
}

// What a person accepts is that nobody knows of the submitter having seen the file, and not that it has changed since.
func TestAcceptUnseen(t *testing.T) {
	for base, want := range map[string]collect.Action{"": collect.Take, submission.Digest("pages: 0\n"): collect.Conflict} {
		in := &inbox{}
		in.put(submitted("", "pages: 2\n", base))
		p := plan(t, &memory{files: map[string]string{layout.CustomFile(wiki()): "pages: 1\n"}}, in, wiki())
		if got := p.Submissions[0].Action; got != want {
			t.Errorf("base %q: got %s, want %s", base, got, want)
		}
	}
}

func TestSubmit(t *testing.T) {
	by := func(name, text string) *corev1.ConfigMap {
		return (&submission.Submission{App: wiki(), Text: text, By: name, Base: "b"}).ConfigMap()
	}
	collected := (&submission.Submission{App: wiki(), Text: "pages: 1\n", By: "bob", Collected: "c0ffee"}).ConfigMap()
	others := collected.DeepCopy()
	others.Annotations[submission.AppAnnotation] = "docs/other"
	leaving := by("ada", "pages: 1\n")
	leaving.DeletionTimestamp = &metav1.Time{Time: time.Unix(1, 0)}
	for name, tc := range map[string]struct {
		reason  string
		user    string
		there   *corev1.ConfigMap
		replace bool
		between *corev1.ConfigMap
		want    error
		base    string
	}{
		"First":         {reason: "there is none yet", user: "ada"},
		"Own":           {reason: "one's own is replaced, and stands on what it stood on", user: "ada", there: by("ada", "pages: 1\n"), base: "b"},
		"Others":        {reason: "somebody else's would be lost", user: "ada", there: by("bob", "pages: 1\n"), want: collect.ErrWaiting},
		"Replace":       {reason: "unless that is meant; nobody knows what the new one stands on", user: "ada", there: by("bob", "pages: 1\n"), replace: true},
		"Collected":     {reason: "one's own collected values are the file in git", user: "bob", there: collected, base: submission.Digest("pages: 1\n")},
		"Unseen":        {reason: "someone else's collected values may never have been read", user: "ada", there: collected},
		"OtherApp":      {reason: "values of another app tell nothing of this one's, whatever their ConfigMap is called", user: "bob", there: others},
		"Nameless":      {reason: "a cluster that does not say who asks cannot tell whose it is", there: by("", "pages: 1\n"), want: collect.ErrWaiting},
		"Leaving":       {reason: "it would be accepted unseen, and go with the object", user: "ada", there: leaving, want: collect.ErrLeaving},
		"FirstOfTwo":    {reason: "somebody else was quicker", user: "ada", between: by("bob", "pages: 1\n"), want: cluster.ErrChanged},
		"ReplaceOfTwo":  {reason: "what is replaced has changed since it was looked at", user: "ada", there: by("bob", "a: 1\n"), replace: true, between: by("bob", "a: 2\n"), want: cluster.ErrChanged},
		"CollectedLate": {reason: "what was to be replaced is collected meanwhile", user: "ada", there: by("ada", "pages: 1\n"), between: collected, want: cluster.ErrChanged},
	} {
		t.Run(name, func(t *testing.T) {
			in := &inbox{user: tc.user}
			if tc.there != nil {
				in.put(tc.there.DeepCopy())
			}
			if tc.between != nil {
				in.between = func() { in.put(tc.between.DeepCopy()) }
			}
			_, err := collect.Submit(t.Context(), in, collect.Request{App: wiki(), Text: "pages: 2\n", Replace: tc.replace})
			if !errors.Is(err, tc.want) {
				t.Fatalf("%s: got %v", tc.reason, err)
			}
			if tc.want != nil {
				return
			}
			got, _ := submission.Read(in.objects[submission.NameFor(wiki())])
			if diff := cmp.Diff(&submission.Submission{Name: got.Name, App: wiki(), Text: "pages: 2\n", By: tc.user, Base: tc.base}, got); diff != "" {
				t.Errorf("%s: (-want +got)\n%s", tc.reason, diff)
			}
		})
	}
}

// TestTwoRuns holds that what changes between the commit and the mark is collected by the next run, and that a submission which was withdrawn
// meanwhile comes back by no mark.
func TestTwoRuns(t *testing.T) {
	const was = "pages: 1\n"
	first := submitted("", "pages: 2\n", submission.Digest(was))
	for name, tc := range map[string]struct {
		reason  string
		between func(*inbox)
		want    string // in git after the second run
		left    int
	}{
		"Nothing":   {"one run is enough", func(*inbox) {}, "pages: 2\n", 1},
		"Changed":   {"the later values stand on those that are committed", func(in *inbox) { in.put(submitted("", "pages: 3\n", submission.Digest(was))) }, "pages: 3\n", 1},
		"Withdrawn": {"nothing is made anew", func(in *inbox) { in.objects = nil }, "pages: 2\n", 0},
	} {
		t.Run(name, func(t *testing.T) {
			repo, in := &memory{files: map[string]string{layout.CustomFile(wiki()): was}}, &inbox{}
			in.put(first.DeepCopy())
			for run := range 3 {
				p := plan(t, repo, in)
				if run == 0 {
					in.between = func() { tc.between(in) }
				}
				if err := errors.Join(repo.land(p), p.Mark(t.Context(), in, false)); err != nil {
					t.Fatal(err)
				}
				if p.Blocked() || run == 2 && len(p.Submissions) > 0 {
					t.Errorf("%s: run %d: %+v", tc.reason, run, p.Submissions)
				}
			}
			if got := repo.files[layout.CustomFile(wiki())]; got != tc.want || len(in.objects) != tc.left {
				t.Errorf("%s: git has %q, the cluster %d", tc.reason, got, len(in.objects))
			}
		})
	}
}
