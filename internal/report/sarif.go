package report

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	ruletexts "github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// toolName is the name that GitHub shows with each alert.
const toolName = "kubectl-apl"

// sarifSchema is the URL of the SARIF 2.1.0 schema, including its errata.
const sarifSchema = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"

// root is GitHub's name for the base of file URIs, here the root of the values repo.
const root = "%SRCROOT%"

// fallbackFile is the location of findings without a file. GitHub rejects a report if any result has no location.
const fallbackFile = "env"

// fingerprint is the key in partialFingerprints. SARIF requires it to have a version.
const fingerprint = "ruleAppFilePath/v1"

// SARIF writes a report in the Static Analysis Results Interchange Format 2.1.0, which GitHub code scanning reads.
func SARIF(out io.Writer, r *finding.Report) error {
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(newSARIF(r)); err != nil {
		return fmt.Errorf("write SARIF: %w", err)
	}
	return nil
}

func newSARIF(r *finding.Report) sarifLog {
	rules, index := sarifRules(r)
	results := make([]sarifResult, 0, len(r.Findings))
	seen := map[string]int{}
	for _, f := range r.Findings {
		result := sarifResult{
			RuleID: finding.Visible(f.Rule), RuleIndex: index[f.Rule], Level: sarifLevel(levelOf(f)),
			Message:   sarifText{Text: noLinks(findingText(f))},
			Locations: []sarifLocation{sarifPlace(f)},
		}
		hash := fingerprintOf(f)
		seen[hash]++
		result.PartialFingerprints = map[string]string{fingerprint: fmt.Sprintf("%s:%d", hash, seen[hash])}
		results = append(results, result)
	}
	return sarifLog{Schema: sarifSchema, Version: "2.1.0", Runs: []sarifRun{{
		Tool:               sarifTool{Driver: sarifDriver{Name: toolName, Version: finding.Visible(r.Run.Version), InformationURI: ruletexts.Repository, Rules: rules}},
		OriginalURIBaseIDs: map[string]sarifBase{root: {Description: sarifText{Text: "The root of the values repo."}}},
		ColumnKind:         "unicodeCodePoints",
		Results:            results,
	}}}
}

// sarifRules returns the rules that ran, plus any other rules that findings refer to. The map gives each rule's index.
func sarifRules(r *finding.Report) (list []sarifRule, index map[string]int) {
	list, index = []sarifRule{}, map[string]int{}
	add := func(rule finding.Rule) {
		if _, ok := index[rule.ID]; ok {
			return
		}
		index[rule.ID] = len(list)
		summary := sarifText{Text: finding.Visible(cmp.Or(rule.Summary, rule.ID, "unnamed rule"))}
		list = append(list, sarifRule{
			ID: finding.Visible(rule.ID), ShortDescription: summary, FullDescription: summary, HelpURI: RuleURL(rule.ID),
			Help: sarifText{
				Text:     "What it means and what to do: " + RuleURL(rule.ID),
				Markdown: "[What it means and what to do](" + RuleURL(rule.ID) + ")",
			},
			DefaultConfiguration: sarifConfiguration{Level: sarifLevel(rule.Severity)},
		})
	}
	for _, rule := range r.Run.Rules {
		add(rule)
	}
	for _, f := range r.Findings {
		add(finding.Rule{ID: f.Rule, Severity: f.Severity})
	}
	return list, index
}

func sarifLevel(s finding.Severity) string {
	switch s {
	case finding.Info:
		return "note"
	case finding.Warning:
		return "warning"
	}
	return "error"
}

func sarifPlace(f finding.Finding) sarifLocation {
	file := sarifArtifact{URI: escapeURI(cmp.Or(f.File, fallbackFile)), URIBaseID: root}
	if strings.HasPrefix(f.File, "/") {
		file.URIBaseID = "" // an input outside the repo
	}
	place := sarifLocation{PhysicalLocation: sarifPhysical{ArtifactLocation: file}}
	if f.File != "" && f.Line > 0 {
		place.PhysicalLocation.Region = &sarifRegion{StartLine: f.Line, StartColumn: max(f.Column, 0)}
	}
	switch {
	case f.Path != "":
		name := finding.Visible(f.Path)
		place.LogicalLocations = []sarifLogical{{Name: name, FullyQualifiedName: strings.TrimSpace(finding.Visible(f.App) + " " + name), Kind: "property"}}
	case f.App != "":
		name := finding.Visible(f.App)
		place.LogicalLocations = []sarifLogical{{Name: name, FullyQualifiedName: name, Kind: "module"}}
	}
	return place
}

// noLinks escapes "](" so that viewers do not render [text](address) as a link.
func noLinks(text string) string { return strings.ReplaceAll(text, "](", `\](`) }

// fingerprint identifies a finding across runs. It ignores the line and the message, which often change.
func fingerprintOf(f finding.Finding) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", []string{f.Rule, f.App, f.File, f.Path})) // quoting keeps the fields apart
	return hex.EncodeToString(sum[:16])
}
