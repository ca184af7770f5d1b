package view

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func pageSample() *result.Report {
	workload := func(name, condition string) result.Object {
		return result.Object{
			Kind: "Deployment", Name: name, Change: manifest.Changed,
			Fields: []result.Field{{Path: name, Before: "1", After: "2"}}, Risks: []syncrisk.Risk{{Kind: syncrisk.Restart, Condition: condition}},
		}
	}
	claim := result.Object{Kind: "PersistentVolumeClaim", Name: "data", Change: manifest.Removed, Risks: []syncrisk.Risk{{Kind: syncrisk.DataLoss}}}
	return &result.Report{Apps: []result.App{
		{Name: "shop", File: "shop.yaml", Result: result.Changed, Objects: []result.Object{workload("web", ""), workload("jobs", "by hand"), workload("api", "")}},
		{Name: "db", File: "db.yaml", Result: result.Changed, Objects: []result.Object{claim}},
		{Name: "wiki", Result: result.NotCompared, Reason: "the app uses a config management plugin, which is not run here"},
		{Name: "blog", Result: result.NotCompared, Reason: "the app uses a config management plugin, which is not run here", Reach: result.NotReached},
	}}
}

func TestPreviewAsMarkdown(t *testing.T) {
	got := report.Markdown(View{Page: true}.Preview(pageSample()))
	for _, want := range []string{
		"| App | Workload |\n|---|---|\n| shop | web, api; jobs: by hand |\n\n",
		"<details open>\n<summary><code>db (db.yaml): data loss</code>",
		"| App | Reason |\n|---|---|\n| wiki | the app uses a config management plugin, which is not run here |\n",
		"2 of 4 apps are affected, and 1 other could not be compared.\n\n4 apps: 2 changed, 1 not compared, 1 skipped (no changed files).",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing:\n%s", want, got)
		}
	}
	if strings.Contains(got, "|  |  |") || strings.Contains(got, "blog") {
		t.Errorf("a header is blank, or an untouched app is listed:\n%s", got)
	}
}

func TestPreviewShowsOneCauseOnce(t *testing.T) {
	app := func(name, path string) result.App {
		job := result.Object{Kind: "Job", Name: name, Change: manifest.Changed, Fields: []result.Field{{Path: path, After: "2"}}}
		assumption := result.Assumption{Kind: result.AssumedApplication, Detail: "something applies the manifests in " + phrase.Quote(name)}
		return result.App{Name: name, File: name, Result: result.Changed, Objects: []result.Object{job}, Assumptions: []result.Assumption{assumption}}
	}
	previewed := &result.Report{Apps: []result.App{app("a", "steps[1].image"), app("b", "steps[4].image")}}
	for view, wanted := range map[View][]string{
		{}:           {"a, b: the preview assumes that something applies the manifests in the app's folder\n", "2 apps: a, b\n  @@ Job a, Job b\n  + steps[*].image: 2\n"},
		{Wide: true}: {"2 apps: a, b\n  @@ Job a\n  + steps[1].image: 2\n  @@ Job b\n  + steps[4].image: 2\n"},
	} {
		got := (&report.Text{}).Render(view.Preview(previewed))
		for _, want := range wanted {
			if !strings.Contains(got, want) {
				t.Errorf("%+v: %q is missing:\n%s", view, want, got)
			}
		}
	}
}

func TestPreviewFitsATerminal(t *testing.T) {
	const folder = "clusters/production/europe-west/applications/shop/"
	app := result.App{Name: "shop", File: "shop.yaml", Result: result.Changed}
	for _, name := range []string{"the-frontend-for-customers-in-europe", "the-backend-for-partners-in-europe", "jobs"} {
		workload := result.Object{Kind: "Deployment", Name: name, Change: manifest.Changed, Risks: []syncrisk.Risk{{Kind: syncrisk.Restart}}}
		app.Objects = append(app.Objects, workload)
		app.Files = append(app.Files, result.ChangedFile{File: folder + name + "/all.yaml", Change: manifest.Changed, Lines: []result.LineRange{{From: 3, To: 4}}})
	}
	got := (&report.Text{Width: 80}).Render(View{}.Preview(&result.Report{Apps: []result.App{app}}))
	for _, want := range []string{`RESTARTED\n  shop +the-frontend.*\n\n`, `\n  In ` + folder + `\n`, `\n  jobs/all.yaml:3-4  edited\n`} {
		if !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("nothing matches %s:\n%s", want, got)
		}
	}
}

func TestPreviewAsHTML(t *testing.T) {
	got, err := report.HTML(View{Page: true, Wide: true}.Preview(pageSample()))
	if err != nil {
		t.Fatal(err)
	}
	header, body, _ := strings.Cut(got, "</header>")
	if !strings.Contains(header, `<b>not compared</b> <a href="#not-compared">wiki</a>`) {
		t.Errorf("the header does not name what was not compared:\n%s", header)
	}
	for _, want := range []string{`<pre class="bad">- web: 1`, `<pre class="good">&#43; web: 2`, `class="bad">db <small>data loss`, "blog"} {
		if !strings.Contains(body, want) {
			t.Errorf("%q is missing:\n%s", want, body)
		}
	}
	if !regexp.MustCompile(`(?s)>PRUNED, WITH ITS DATA<.*>RESTARTED<.*<details`).MatchString(body) {
		t.Errorf("the risks and the restarts do not come before the changes:\n%s", body)
	}
	links := regexp.MustCompile(`href="#([^"]*)"`).FindAllStringSubmatch(got, -1)
	if len(links) != 3 {
		t.Errorf("got %d links, want those to wiki, shop and db", len(links))
	}
	for _, link := range links {
		if strings.Count(got, ` id="`+link[1]+`"`) != 1 {
			t.Errorf("the link to %s does not lead to one section", link[1])
		}
	}
}

func TestCommentBeginsWithItsChange(t *testing.T) {
	previewed := &result.Report{}
	for _, name := range []string{"dev", "test", "stage", "prod"} {
		web := result.Object{
			Kind: "Deployment", Name: "web", Change: manifest.Changed, Fields: []result.Field{{Path: "zone", After: name}},
			Risks: []syncrisk.Risk{{Kind: syncrisk.Restart, Condition: result.IfDeployed}},
		}
		assumption := result.Assumption{Kind: result.AssumedApplication, Detail: "something applies the chart in " + phrase.Quote(name) + " as it is"}
		app := result.App{Name: name, File: name, Result: result.Changed, Objects: []result.Object{web}, Assumptions: []result.Assumption{assumption}}
		previewed.Apps = append(previewed.Apps, app)
	}
	got := report.Markdown(View{Page: true}.Preview(previewed))
	inOrder := regexp.MustCompile(`(?s)<details open>.*\+ zone: dev.*RESTARTED.*\| prod \| web \|.*<details>\n<summary><code>ASSUMED`)
	if !inOrder.MatchString(got) || strings.Count(got, "something applies") != 1 {
		t.Errorf("want the change, the restarts, and then one folded assumption:\n%s", got)
	}
}

func TestPreviewHeading(t *testing.T) {
	object := func(kind string, change manifest.Change, risks ...syncrisk.Risk) result.Object {
		return result.Object{Kind: kind, Namespace: "shop", Name: "web", Change: change, Fields: []result.Field{{Path: "a"}}, Risks: risks}
	}
	changed := func(objects ...result.Object) result.App {
		return result.App{Name: "shop", Result: result.Changed, Objects: objects}
	}
	assuming := func(kind result.AssumptionKind) result.App {
		a := changed(object("Service", manifest.Changed))
		a.Assumptions = []result.Assumption{{Kind: kind}}
		return a
	}
	failed := func(name string, failsInBase bool) result.App {
		a := result.App{Name: name, Result: result.Failed, Findings: []finding.Finding{{Severity: finding.Error, Message: "bad YAML"}}}
		if failsInBase {
			a.Rendering = result.FailsAlike
		}
		return a
	}
	loss := object("PersistentVolumeClaim", manifest.Removed, syncrisk.Risk{Kind: syncrisk.DataLoss})
	newImage := object("Deployment", manifest.Changed, syncrisk.Risk{Kind: syncrisk.Restart}, syncrisk.Risk{Kind: syncrisk.Image, Detail: "r.test/web:1 → r.test/web:2"})
	pruned := object("Service", manifest.Removed, syncrisk.Risk{Kind: syncrisk.Prune})
	warned := changed(newImage)
	warned.Findings = []finding.Finding{{Severity: finding.Warning, Message: "the chart does not read it"}}
	for want, apps := range map[string][]result.App{
		"❌ This change deletes the PersistentVolumeClaim shop/web with its data. 2 of 2 apps are affected.": {failed("blog", false), changed(newImage, loss)},
		`❌ This change breaks the rendering of the app "new". Reason: bad YAML.`:                            {failed("old", true), failed("new", false)},
		`❌ This change affects the app "old", which was already broken. Reason: bad YAML.`:                  {failed("old", true)},
		"❌ This change breaks a reference in the Deployment shop/web. Reason: no ConfigMap a.": {failed("old", true),
			changed(object("Deployment", manifest.Changed, syncrisk.Risk{Kind: syncrisk.BrokenReference, Reason: "no ConfigMap a"}))},
		`❌ The sync of the app "shop" may fail on the Job shop/web. Reason: the change modifies an immutable field.`: {
			changed(object("Job", manifest.Changed, syncrisk.Risk{Kind: syncrisk.Immutable, Condition: "if it exists"}))},
		`⚠️ The app "shop" has a warning. Reason: the chart does not read it.`:                     {warned},
		`⚠️ The effect of this change on the app "shop" is unknown. Reason: its chart is missing.`: {{Name: "shop", Result: result.NotCompared, Cause: result.CauseUnavailable, Reason: "its chart is missing; pass --fetch", Next: "pass --fetch"}},
		`ℹ️ The effect of this change on the app "shop" is unknown. Reason: it uses a plugin.`:     {{Name: "shop", Result: result.NotCompared, Cause: result.CausePlugin, Reason: "it uses a plugin"}},
		"⚠️ This change updates the Service shop/web.":                                             {assuming(result.AssumedAPI)},
		"ℹ️ This change updates the Service shop/web.":                                             {assuming(result.AssumedApplication)},
		"✅ This change deletes the Service shop/web.":                                              {changed(newImage, pruned)},
		"✅ This change updates the image web:1 → 2.":                                               {changed(newImage)},
		"✅ This change adds the Service shop/web. The change also updates 1 object.":               {changed(object("Service", manifest.Added), object("Role", manifest.Changed))},
		"✅ Nothing changes in the rendered objects of the apps that could be compared.":            {{Name: "shop", Result: result.NotCompared, Reason: "it uses a plugin", Reach: result.NotReached}},
	} {
		previewed := &result.Report{Apps: apps}
		heading, _, _ := strings.Cut(report.Markdown(View{Page: true}.Preview(previewed)), "\n")
		if !strings.HasPrefix(heading, "### "+want) {
			t.Errorf("got %s, want %s", heading, want)
		}
		if _, words, _ := strings.Cut(want, " "); !strings.HasPrefix(View{}.Preview(previewed).Verdict, words) {
			t.Errorf("a terminal does not begin with %s", words)
		}
	}
}
