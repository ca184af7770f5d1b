package printer

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/status"
)

// Status prints reports of how far apps have come, one after the other.
type Status struct {
	page   page
	format Format
	// widths are those of the columns so far: what is printed later stands below.
	widths []int
}

// NewStatus returns what prints reports.
func NewStatus(out io.Writer, format Format, style Style) *Status {
	return &Status{page: page{out: out, style: style, wide: format == Wide}, format: format}
}

// All prints a report: a table of the apps, why some of them do not go on and what to type, and how many there are at each stage.
func (s *Status) All(report *status.Report) error {
	if s.format != Table && s.format != Wide {
		return Data(s.page.out, s.format, report)
	}
	s.rows(report.Apps)
	if !s.page.wide {
		s.page.waiting(report.Apps)
	}
	if len(report.Findings) > 0 {
		s.page.heading("Findings")
		s.page.findings(report.Findings)
	}
	s.page.stages(report)
	return s.page.err
}

// Changed prints the apps of a report, and nothing for none. As JSON and YAML it prints a document for each report.
func (s *Status) Changed(report *status.Report) error {
	switch {
	case len(report.Apps) == 0:
		return nil
	case s.format == Table || s.format == Wide:
		s.rows(report.Apps)
		return s.page.err
	case s.format == YAML:
		s.page.write("---\n")
	}
	return cmp.Or(s.page.err, Data(s.page.out, s.format, report))
}

// rows prints a row for each app, below a head that stands once.
func (s *Status) rows(apps []status.App) {
	var rows [][]cell
	if s.widths == nil {
		rows = append(rows, []cell{{text: "APP"}, {text: "STAGE"}, {text: "KEYS"}, {text: "DRIFT"}, {text: "SYNC"}, {text: "HEALTH"}})
		if s.page.wide {
			rows[0] = append(rows[0], cell{text: "WHY"}, cell{text: "NEXT"})
		}
		s.widths = make([]int, len(rows[0]))
	}
	for i := range apps {
		a := &apps[i]
		stage := string(a.Stage)
		if a.RevertedBy != "" {
			stage += " by " + a.RevertedBy
		}
		row := []cell{{text: a.App}, {stage, stageColor(a)}, {text: count(a.Managed) + "/" + count(a.Custom)}, {text: count(a.Drift)},
			{text: orDash(a.Sync)}, {text: orDash(a.Health)}}
		if s.page.wide {
			row = append(row, cell{text: orDash(a.Why)}, cell{text: orDash(a.Next)})
		}
		rows = append(rows, row)
	}
	for _, row := range rows {
		for i := range row {
			s.widths[i] = max(s.widths[i], utf8.RuneCountInString(oneLine(row[i].text)))
		}
	}
	for _, row := range rows {
		for i := range row[:len(row)-1] {
			row[i].text = oneLine(row[i].text)
			row[i].text += strings.Repeat(" ", s.widths[i]-utf8.RuneCountInString(row[i].text))
		}
	}
	s.page.padded(rows)
}

// padded prints rows whose cells are as wide as their columns.
func (p *page) padded(rows [][]cell) {
	for _, row := range rows {
		var texts []string
		for _, c := range row {
			texts = append(texts, p.style.paint(c.color, printable(c.text)))
		}
		p.write(strings.Join(texts, gap) + "\n")
	}
}

// printable is oneLine for a cell that ends with blanks.
func printable(text string) string {
	trimmed := strings.TrimRight(text, " ")
	return oneLine(trimmed) + text[len(trimmed):]
}

// waiting prints why apps do not go on, and what to type: the same of several apps once.
func (p *page) waiting(apps []status.App) {
	type group struct {
		why  string
		apps []*status.App
	}
	var groups []group
	for i := range apps {
		a := &apps[i]
		if !a.Waits {
			continue
		}
		at := slices.IndexFunc(groups, func(g group) bool { return g.why == a.Why })
		if at < 0 {
			at = len(groups)
			groups = append(groups, group{why: a.Why})
		}
		groups[at].apps = append(groups[at].apps, a)
	}
	for _, g := range groups {
		var names, next []string
		for _, a := range g.apps {
			names = append(names, a.App)
			if !slices.Contains(next, a.Next) {
				next = append(next, a.Next)
			}
		}
		p.heading("%s: %s", bounded(names, maxNamed), g.why)
		for _, command := range next[:p.most(len(next))] {
			p.printf("  %s\n", command)
		}
		if more := len(next) - p.most(len(next)); more > 0 {
			p.printf("  and %d more (-o wide lists them)\n", more)
		}
	}
}

// stages counts the apps at each stage, and says how to begin.
func (p *page) stages(report *status.Report) {
	counts, waiting := map[status.Stage]int{}, 0
	for i := range report.Apps {
		counts[report.Apps[i].Stage]++
		if report.Apps[i].Waits {
			waiting++
		}
	}
	var list []string
	for _, stage := range []status.Stage{status.Inline, status.Written, status.Adopted, status.Leftover, status.Reverted, status.HandedOff} {
		if counts[stage] > 0 {
			list = append(list, string(stage)+": "+strconv.Itoa(counts[stage]))
		}
	}
	p.write("\n")
	p.printf("%s. %s. Waiting for a person: %d.\n", finding.Count(len(report.Apps), "app"), strings.Join(list, ", "), waiting)
	if n := report.Waiting - waiting; n > 0 {
		p.printf("To fix on the platform: %s, listed above.\n", finding.Count(n, "finding"))
	}
	if counts[status.Inline] == len(report.Apps) {
		p.write("None has begun to move: kubectl apl migrate --help\n")
	}
}

func count(n *int) string {
	if n == nil {
		return "-"
	}
	return strconv.Itoa(*n)
}

func stageColor(a *status.App) string {
	switch {
	case a.Stage == status.Reverted:
		return red
	case a.Waits:
		return yellow
	case a.Stage == status.HandedOff:
		return green
	}
	return faint
}
