package view

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

func pageSample() *preview.Report {
	workload := func(name, condition string) preview.Object {
		return preview.Object{
			ID: manifest.ID{Kind: "Deployment", Name: name}, Change: manifest.Changed,
			Fields: []preview.Field{{Path: name, Before: "1", After: "2"}}, Risks: []preview.Risk{{Kind: preview.Restart, Condition: condition}},
		}
	}
	claim := preview.Object{ID: manifest.ID{Kind: "PersistentVolumeClaim", Name: "data"}, Change: manifest.Removed, Risks: []preview.Risk{{Kind: preview.DataLoss}}}
	return &preview.Report{Apps: []preview.App{
		{Name: "shop", File: "shop.yaml", Result: preview.Changed, Objects: []preview.Object{workload("web", ""), workload("jobs", "by hand"), workload("api", "")}},
		{Name: "db", File: "db.yaml", Result: preview.Changed, Objects: []preview.Object{claim}},
		{Name: "wiki", Result: preview.NotCompared, Reason: "plugins are not run"},
		{Name: "blog", Result: preview.NotCompared, Reason: "plugins are not run", Untouched: true},
	}}
}

func TestPreviewAsMarkdown(t *testing.T) {
	got := report.Markdown(View{Page: true}.Preview(pageSample()))
	for _, want := range []string{
		"| App | Workload |\n|---|---|\n| shop | web, api; jobs: by hand |\n\n",
		"<details open>\n<summary><code>db (db.yaml): data loss</code>",
		"| App | Reason |\n|---|---|\n| wiki | plugins are not run |\n",
		"untouched by the change: 1 app.",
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
	app := func(name, path string) preview.App {
		job := preview.Object{ID: manifest.ID{Kind: "Job", Name: name}, Change: manifest.Changed, Fields: []preview.Field{{Path: path, After: "2"}}}
		assumption := preview.Assumption{Kind: preview.AssumedApplication, Detail: "something applies the folder " + name}
		return preview.App{Name: name, File: name, Result: preview.Changed, Objects: []preview.Object{job}, Assumptions: []preview.Assumption{assumption}}
	}
	result := &preview.Report{Apps: []preview.App{app("a", "steps[1].image"), app("b", "steps[4].image")}}
	for view, wanted := range map[View][]string{
		{}:           {"a, b: something applies the folder\n", "2 apps: a, b\n  @@ Job a and 1 more\n  + steps[*].image: 2\n"},
		{Wide: true}: {"2 apps: a, b\n  @@ Job a\n  + steps[1].image: 2\n  @@ Job b\n  + steps[4].image: 2\n"},
	} {
		got := (&report.Text{}).Render(view.Preview(result))
		for _, want := range wanted {
			if !strings.Contains(got, want) {
				t.Errorf("%+v: %q is missing:\n%s", view, want, got)
			}
		}
	}
}

func TestPreviewFitsATerminal(t *testing.T) {
	const folder = "clusters/production/europe-west/applications/shop/"
	app := preview.App{Name: "shop", File: "shop.yaml", Result: preview.Changed}
	for _, name := range []string{"the-frontend-for-customers-in-europe", "the-backend-for-partners-in-europe", "jobs"} {
		workload := preview.Object{ID: manifest.ID{Kind: "Deployment", Name: name}, Change: manifest.Changed, Risks: []preview.Risk{{Kind: preview.Restart}}}
		app.Objects = append(app.Objects, workload)
		app.Files = append(app.Files, preview.ChangedFile{File: folder + name + "/all.yaml", Change: manifest.Changed, Lines: []preview.LineRange{{From: 3, To: 4}}})
	}
	got := (&report.Text{Width: 80}).Render(View{}.Preview(&preview.Report{Apps: []preview.App{app}}))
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
