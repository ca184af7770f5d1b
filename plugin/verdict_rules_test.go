package plugin_test

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// ruleTest names the test of a rule that stops a write, and that no row of objectChanges brings.
//
// If the code that checks a change has the rule, a commit by hand must not get past it. So the test has to be one of the check that
// the hook and the CI job share, unless twin or isAboutCommand is set.
type ruleTest struct {
	// test is the path of a script, or that of a Go file and the name of its test function.
	test string
	// twin is the rule under which the shared check stops the same problem.
	twin string
	// isAboutCommand is true if the rule judges how a command makes its commit, which the commit does not show.
	isAboutCommand bool
}

func ruleTests() map[string]ruleTest {
	const (
		ofGate     = "internal/preview/gate_test.go "
		ofValidate = "plugin/validate_rules_test.go TestEachRule"
		ofAdopt    = "testdata/cluster/chart_adopt_changes.txtar"
	)
	return map[string]ruleTest{
		"objects-unchecked":     {test: ofGate + "TestGreenMeansRendered"},
		"key-without-effect":    {test: ofGate + "TestValuesWithoutEffect"},
		"custom-without-effect": {test: ofGate + "TestValuesWithoutEffect"},
		"change-overridden":     {test: ofGate + "TestValuesWithoutEffect"},
		"null-dropped":          {test: ofGate + "TestValuesWithoutEffect"},
		"entry-unmatched":       {test: ofGate + "TestEntryWithoutEffect"},
		"rolling-sync-stalls":   {test: ofGate + "TestStepsOfARollingSync"},
		"platform-downgrade":    {test: "internal/preview/operator_test.go TestDowngradeOfPlatform"},
		"image-missing":         {test: "testdata/script/image_missing.txtar"},
		"value-emptied":         {test: "internal/preview/printed_values_test.go TestEmptiedValues"},

		"unknown-key":      {test: ofValidate, twin: "key-without-effect"},
		"chart-refused":    {test: ofValidate, twin: "refused"},
		"values-dropped":   {test: ofValidate, twin: "object-dropped"},
		"values-render":    {test: ofValidate, twin: "preview-failed"},
		"object-refused":   {test: "internal/edit/validate/validate_test.go TestValidate", twin: "refused"},
		"app-at-risk":      {test: "internal/edit/validate/files_test.go TestValidateRisks", twin: "broken-reference"},
		"chart-key-gone":   {test: "internal/check/drift/drift_test.go TestChangesAsFindings", twin: "custom-without-effect"},
		"object-pruned":    {test: "internal/check/compare/server_test.go TestObjects", twin: "data-loss"},
		"object-immutable": {test: "testdata/script/artifacts_overrides.txtar", twin: "immutable"},

		"apply-overwrites":   {test: "testdata/script/apply.txtar", isAboutCommand: true},
		"undo-overwrites":    {test: "testdata/script/advice.txtar", isAboutCommand: true},
		"signature-required": {test: "testdata/script/push_signed.txtar", isAboutCommand: true},

		"upgrade-breaking": {test: "testdata/script/chart_upgrade_refused.txtar"},
		"adopt-unproven":   {test: ofAdopt},
		"adopt-objects":    {test: ofAdopt},
		"adopt-prunes":     {test: ofAdopt},
		"root-app-stalls":  {test: "testdata/cluster/fix_root_app.txtar"},
		"root-app-failing": {test: "internal/cluster/synced/rootapp_test.go TestAwait"},
		"remove-data":      {test: "testdata/cluster/remove.txtar"},
	}
}

// stoppingRules returns the rules whose warnings stop a write. An error always does.
func stoppingRules() (ids []string) {
	for _, rule := range rules.All() {
		if strings.Contains(rule.Severity, "warning") && rule.WarningClass() != rules.Notice {
			ids = append(ids, rule.ID)
		}
	}
	return ids
}

// faultsOfList compares the entries with the rules that stop a write, and with those that the CI job has found in the rows.
func faultsOfList(tests map[string]ruleTest, stopping, ofRows []string) (faults []string) {
	for _, rule := range stopping {
		if _, hasTest := tests[rule]; !hasTest && !slices.Contains(ofRows, rule) {
			faults = append(faults, rule+" stops a write; add a row to objectChanges, or name its test in ruleTests")
		}
	}
	for _, rule := range slices.Sorted(maps.Keys(tests)) {
		twin := tests[rule].twin
		ofTwin, hasTest := tests[twin]
		isTwinTested := slices.Contains(ofRows, twin) || (hasTest && ofTwin.twin == "" && !ofTwin.isAboutCommand)
		switch {
		case !slices.Contains(stopping, rule):
			faults = append(faults, rule+" stops no write; remove it from ruleTests")
		case slices.Contains(ofRows, rule):
			faults = append(faults, rule+" has a row; remove it from ruleTests")
		case twin != "" && !isTwinTested:
			faults = append(faults, rule+" has the twin "+twin+", which no test of the shared check brings")
		}
	}
	return faults
}

// faultOfTest returns what is wrong with the entry of a rule, or "". isOfChanges says that the code which checks a change has the rule.
func faultOfTest(code *sourceTree, rule string, entry ruleTest, isOfChanges bool) string {
	found, err := code.assertionOf(entry.test, rule)
	isExcused := entry.twin != "" || entry.isAboutCommand
	switch {
	case err != nil:
		return err.Error()
	case found == notAsserted:
		return entry.test + " does not assert it"
	case isOfChanges && !isExcused && found != assertedOfSharedCheck:
		return "a commit by hand can bring it, but " + entry.test + " is no test of the shared check"
	case isExcused && (!isOfChanges || found == assertedOfSharedCheck):
		return "it needs neither twin nor isAboutCommand"
	}
	return ""
}

// TestNamedTestsAssertTheirRules reads the test of each entry. TestOneVerdict checks that the entries are the right ones.
func TestNamedTestsAssertTheirRules(t *testing.T) {
	t.Parallel()
	code := newSourceTree(os.DirFS(".."))
	ofChanges := fixture.Must(code.textsBelow("internal/check", "internal/edit", "internal/preview", "plugin/apps"))
	for rule, entry := range ruleTests() {
		if fault := faultOfTest(code, rule, entry, ofChanges[rule]); fault != "" {
			t.Errorf("%s: %s", rule, fault)
		}
	}
}

func TestFaultsOfList(t *testing.T) {
	t.Parallel()
	tests := map[string]ruleTest{
		"gone": {}, "row": {}, "shared": {}, "own": {isAboutCommand: true},
		"of-row": {twin: "row"}, "of-shared": {twin: "shared"}, "of-own": {twin: "own"}, "of-typo": {twin: "typo"},
	}
	stopping := strings.Fields("new other-row row shared own of-row of-shared of-own of-typo")
	fixture.Same(t, "the faults", faultsOfList(tests, stopping, []string{"row", "other-row"}), []string{
		"new stops a write; add a row to objectChanges, or name its test in ruleTests",
		"gone stops no write; remove it from ruleTests",
		"of-own has the twin own, which no test of the shared check brings",
		"of-typo has the twin typo, which no test of the shared check brings",
		"row has a row; remove it from ruleTests",
	})
}

func TestFaultOfTest(t *testing.T) {
	t.Parallel()
	const (
		script, function     = "a.txtar", "shop/a_test.go TestA"
		edit, job            = "exits 1 kubectl-apl values web --write\n", "exits 1 kubectl-apl diff --base HEAD --fail-on harm\n"
		silent, ofEdits      = "does not assert it", "is no test of the shared check"
		asserts, goldenFiles = "stdout '\\[too-big\\]'\n", "-- want --\n[too-big]\n"
	)
	for name, tc := range map[string]struct {
		entry       ruleTest
		text, fault string
	}{
		"a script of the job":      {ruleTest{test: script}, job + asserts, ""},
		"a script of the hook":     {ruleTest{test: script}, "exits 1 kubectl-apl validate --staged\n" + asserts, ""},
		"a whole output":           {ruleTest{test: script}, job + "cmp stdout want\n" + goldenFiles, ""},
		"a missing script":         {ruleTest{test: "b.txtar"}, job + asserts, "b.txtar: file does not exist"},
		"a comment of a script":    {ruleTest{test: script}, job + "# " + asserts + "stdout ok # too-big\n", silent},
		"a negated line":           {ruleTest{test: script}, job + "! " + asserts + "stdout -count=0 too-big\n", silent},
		"a file that is not used":  {ruleTest{test: script}, job + goldenFiles, silent},
		"a longer id":              {ruleTest{test: script}, job + "stdout far-too-big\n", silent},
		"a script of an edit":      {ruleTest{test: script}, job + edit + asserts, ofEdits},
		"a job that passes":        {ruleTest{test: script}, strings.Replace(job, "1", "0", 1) + asserts, ofEdits},
		"an edit and a twin":       {ruleTest{test: script, twin: "refused"}, edit + asserts, ""},
		"a needless twin":          {ruleTest{test: script, twin: "refused"}, job + asserts, "needs neither"},
		"a row of the gate":        {ruleTest{test: function}, `runGateCases(t, cases{"a": {want: "refused too-big"}})`, ""},
		"a constant":               {ruleTest{test: function}, `runHarmCases(t, cases{"a": {want: ruleSize}})`, ""},
		"one of the function":      {ruleTest{test: function}, `const big = "too-big"; runHarmCases(t, cases{"a": {want: big}})`, ""},
		"one of another package":   {ruleTest{test: function}, `runHarmCases(t, cases{"a": {want: till.RuleSize}})`, ""},
		"one with another value":   {ruleTest{test: function}, `runHarmCases(t, cases{"a": {want: till.ruleSize}})`, silent},
		"a missing function":       {ruleTest{test: "shop/a_test.go TestB"}, `runGateCases(t, cases{"a": {want: "too-big"}})`, "has no test TestB"},
		"a comment, name or input": {ruleTest{test: function}, `runGateCases(t, cases{"too-big": {change: ruleSize /* want: "too-big" */}})`, silent},
		"a filter":                 {ruleTest{test: function}, `if f.Rule != ruleSize { t.Error("too-big") }`, silent},
		"a test of an edit":        {ruleTest{test: function}, `fixture.Same(t, "the rule", edit(), ruleSize)`, ofEdits},
	} {
		code := newSourceTree(fstest.MapFS{
			script:           {Data: []byte(tc.text)},
			"shop/a_test.go": {Data: fmt.Appendf(nil, "package shop\nimport %q\nfunc TestA(t *testing.T) { %s }", modulePath+"till", tc.text)},
			"shop/a.go":      {Data: []byte(`package shop; const ruleSize = "too-big"`)},
			"till/a.go":      {Data: []byte(`package till; const RuleSize, ruleSize = "too-big", "too-small"`)},
		})
		if got := faultOfTest(code, "too-big", tc.entry, true); !strings.Contains(got, tc.fault) || (got == "") != (tc.fault == "") {
			t.Errorf("%s: got %q, want %q", name, got, tc.fault)
		}
	}
}
