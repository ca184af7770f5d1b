package report

import (
	"encoding/xml"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// noApp names the suite for files that belong to no app.
const noApp = "files outside any app"

// JUnit writes a report as JUnit XML. It follows junit-10.xsd of the Jenkins xUnit plugin, a format that other CI
// systems also read. Each app is a suite and each checked Unit a test case. Findings that fail the run become one
// failure per case, because Jenkins and GitLab show only a case's first failure. Other findings go to the case's
// output.
func JUnit(out io.Writer, r *finding.Report) error {
	text, err := xml.MarshalIndent(newJUnit(r), "", "  ")
	if err != nil {
		return fmt.Errorf("write JUnit: %w", err)
	}
	if _, err := io.WriteString(out, xml.Header+string(text)+"\n"); err != nil {
		return fmt.Errorf("write JUnit: %w", err)
	}
	return nil
}

type junitSuites struct {
	XMLName  xml.Name     `xml:"testsuites"`
	Name     string       `xml:"name,attr"`
	Tests    int          `xml:"tests,attr"`
	Failures int          `xml:"failures,attr"`
	Errors   int          `xml:"errors,attr"`
	Suites   []junitSuite `xml:"testsuite"`
}

type junitSuite struct {
	Name     string      `xml:"name,attr"`
	Tests    int         `xml:"tests,attr"`
	Failures int         `xml:"failures,attr"`
	Errors   int         `xml:"errors,attr"`
	Cases    []junitCase `xml:"testcase"`
}

type junitCase struct {
	Name    string        `xml:"name,attr"`
	Class   string        `xml:"classname,attr"`
	Failure *junitFailure `xml:"failure"`
	Output  string        `xml:"system-out,omitempty"`
}

type junitFailure struct {
	Type    string `xml:"type,attr"`
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

func newJUnit(r *finding.Report) junitSuites {
	all := junitSuites{Name: toolName + " validate"}
	suites := map[string]int{}
	for _, c := range groupByUnit(r) {
		name := finding.OneLine(c.unit.App)
		if c.unit.App == "" {
			name = noApp
		}
		at, ok := suites[name]
		if !ok {
			at = len(all.Suites)
			suites[name] = at
			all.Suites = append(all.Suites, junitSuite{Name: name})
		}
		suite := &all.Suites[at]
		test := newJUnitCase(c, name, r.Run.FailOn)
		suite.Cases = append(suite.Cases, test)
		suite.Tests, all.Tests = suite.Tests+1, all.Tests+1
		if test.Failure != nil {
			suite.Failures, all.Failures = suite.Failures+1, all.Failures+1
		}
	}
	return all
}

func newJUnitCase(c unitFindings, class string, on finding.FailOn) junitCase {
	test := junitCase{Name: finding.OneLine(unitName(c.unit)), Class: class}
	var failed, other []finding.Finding
	for _, f := range c.findings {
		if on.Fails(f) {
			failed = append(failed, f)
		} else {
			other = append(other, f)
		}
	}
	if len(failed) > 0 {
		first := finding.OneLine(failed[0].Message)
		if more := len(failed) - 1; more > 0 {
			first += " (and " + strconv.Itoa(more) + " more)"
		}
		test.Failure = &junitFailure{Type: finding.OneLine(failed[0].Rule), Message: first, Text: junitText(failed)}
	}
	test.Output = junitText(other)
	return test
}

func junitText(list []finding.Finding) string {
	var texts []string
	for _, f := range list {
		text := string(levelOf(f)) + ": " + findingText(f) + "\nRule: " + f.Rule
		if place := f.Place(); place != "" {
			text = place + ": " + text
		}
		texts = append(texts, finding.Visible(text))
	}
	return strings.Join(texts, "\n\n")
}
