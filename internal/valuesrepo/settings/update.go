package settings

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// The header of apps.yaml records the digest of the body that was generated from env/apps. A later run compares the
// digest with the current body and with a regenerated one, to detect whether apps.yaml or env/apps was edited.
const (
	headerIntro  = "# The apps of the platform: what is on, and their settings. Yours to edit: kubectl apl keeps what you write.\n"
	digestIntro  = "# Made from env/apps, whose sha256 was "
	maxConflicts = 20
)

func digest(body []byte) string {
	sum := sha256.Sum256(yamltext.LF(body)) // a checkout can have CRLF line endings
	return hex.EncodeToString(sum[:])
}

// withHeader prepends the default header to the body. The header records the given digest.
func withHeader(body []byte, sum string) []byte {
	return append([]byte(headerIntro+digestIntro+sum+"\n"), body...)
}

// header is the parsed header of apps.yaml. The sum field is the recorded digest, or "" if the file has none. The
// edited field is true if the lines above the digest differ from the default.
type header struct {
	above  string // the lines above the digest line
	sum    string
	edited bool
}

// prepend puts this header before the body, and replaces the header's digest with the given one.
func (h header) prepend(body []byte, sum string) []byte {
	if h.sum == "" {
		return withHeader(body, sum)
	}
	return append([]byte(h.above+digestIntro+sum+"\n"), body...)
}

// splitHeader splits apps.yaml into body and header. Without a digest line, the whole file is the body.
func splitHeader(data []byte) (body []byte, h header) {
	rest := string(data)
	for line := range strings.Lines(rest) {
		if !strings.HasPrefix(line, "#") {
			break
		}
		rest = rest[len(line):]
		if sum, ok := strings.CutPrefix(line, digestIntro); ok {
			h.sum = strings.TrimSpace(sum)
			h.edited = strings.ReplaceAll(h.above, "\r\n", "\n") != headerIntro
			return []byte(rest), h
		}
		h.above += line
	}
	return data, header{}
}

// planFile returns the new content of apps.yaml, and sets Plan.Effect. If only one of apps.yaml and env/apps was edited
// since the last run, that side wins. If both were edited, or the digest is missing, each difference is an error.
// Options.Prefer avoids these errors by selecting a side.
func (p *planner) planFile(c *composed, current []byte, found bool) ([]byte, error) {
	plan := p.plan
	fresh := withHeader(c.body, digest(c.body))
	write := func(effect Effect, reason string, data []byte) ([]byte, error) {
		plan.Effect, plan.Reason = effect, reason
		return data, nil
	}
	if !found {
		return write(Create, "generated from "+layout.AppsDir, fresh)
	}
	body, head := splitHeader(current)
	sum := head.sum
	edited, changed := sum != digest(body) || head.edited, sum != digest(c.body)
	switch {
	case !edited && !changed:
		if effect, err := p.planUncommitted(current); effect != Same {
			return current, err
		}
		return write(Same, "matches "+layout.AppsDir, current)
	case !edited && (p.options.Prefer == EnvApps || !p.checkMissingEnvelopes(current)):
		return write(Update, layout.AppsDir+" or the migration options changed", fresh)
	}
	apps, err := Parse(layout.AppsFile, current)
	var broken *Error
	switch {
	case err == nil:
	case !errors.As(err, &broken):
		return nil, err
	case p.options.Prefer == EnvApps:
		return write(Update, "unreadable, and "+layout.AppsDir+" is preferred", fresh)
	default:
		plan.Findings = append(plan.Findings, broken.Findings...)
		return current, nil
	}
	want := map[string]any{appsKey: c.tree}
	switch {
	case !edited && p.options.Prefer != AppsYAML: // checkMissingEnvelopes has added the error
		return current, nil
	case values.Equal(apps.Tree(), want):
		return write(Same, "matches "+layout.AppsDir+" except for formatting", current)
	case sum != "" && !changed:
		return write(Same, "edited by hand, and "+layout.AppsDir+" is unchanged", current)
	case p.options.Prefer == EnvApps:
		return write(Update, "--prefer selects "+layout.AppsDir, fresh)
	case p.options.Prefer == AppsYAML:
		return write(Update, "kept by --prefer; "+layout.AppsDir+" is marked as reviewed", head.prepend(body, digest(c.body)))
	}
	p.conflicts(apps, c, sum != "")
	return current, nil
}

// planUncommitted plans to commit an apps.yaml that an earlier run left in the work tree. It returns Same if HEAD
// already has the file, or if Input.Head is nil.
func (p *planner) planUncommitted(current []byte) (Effect, error) {
	if p.in.Head == nil {
		return Same, nil
	}
	head, found, err := p.in.Head(layout.AppsFile)
	switch {
	case err != nil:
		return Refused, fmt.Errorf("read %s in HEAD: %w", layout.AppsFile, err)
	case found && yamltext.SameText(head, current):
		return Same, nil
	case found:
		p.plan.Effect = Update
	default:
		p.plan.Effect = Create
	}
	p.plan.Reason = "left uncommitted by an earlier run"
	return p.plan.Effect, nil
}

// checkMissingEnvelopes reports whether apps.yaml has apps without a file in env/apps. If so, it adds an error, unless
// Options.Prefer selects apps.yaml. The typical cause is that env/apps was removed and one file came back. Regenerating
// apps.yaml would then drop all other apps, and the platform would disable them.
func (p *planner) checkMissingEnvelopes(current []byte) bool {
	apps, err := Parse(layout.AppsFile, current)
	if err != nil {
		return false // not expected: the file is unedited since it was generated
	}
	var names []string
	first := finding.Finding{}
	for _, name := range apps.Names() {
		if slices.ContainsFunc(p.envelopes, func(e *envelope) bool { return e.name == name }) {
			continue
		}
		if names = append(names, name); len(names) == 1 {
			_, first.Line, first.Column = apps.Position(name, nil)
		}
	}
	if len(names) == 0 {
		return false
	}
	if p.options.Prefer == AppsYAML {
		return true
	}
	p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: "settings-conflict", Severity: finding.Error, File: layout.AppsFile, Line: first.Line, Column: first.Column,
		Message: fmt.Sprintf("apps listed here no longer have a file in %s: %s", layout.AppsDir, strings.Join(names, ", ")),
		Next: finding.Advicef("remove stale files from %s, keep %s with --prefer=%s, or drop the apps with --prefer=%s",
			layout.AppsDir, layout.AppsFile, AppsYAML, EnvApps)})
	return true
}

// conflicts adds an error for each path at which apps.yaml and env/apps differ, up to maxConflicts.
func (p *planner) conflicts(apps *Apps, c *composed, stamped bool) {
	why := "both were edited since the last migration"
	if !stamped {
		why = "cannot tell which is newer"
	}
	here, want := apps.Tree(), map[string]any{appsKey: c.tree}
	paths := values.Differences(here, want, maxConflicts+1)
	more := len(paths) > maxConflicts
	paths = paths[:min(len(paths), maxConflicts)]
	showHere, showWant := p.newMasker(here), p.newMasker(want)
	for _, path := range paths {
		f := finding.Finding{Rule: "settings-conflict", Severity: finding.Error, File: layout.AppsFile, Path: showHere.path(path).String(),
			Next: finding.Advicef("make them match, or use --prefer=%s to keep %s or --prefer=%s to regenerate it", AppsYAML, layout.AppsFile, EnvApps)}
		if len(path) > 1 {
			f.App = showHere.path(path)[1].Key
			_, f.Line, f.Column = apps.Position(path[1].Key, path[2:])
		}
		f.Message = fmt.Sprintf("%s here, but %s in %s: %s", displayValue(showHere, here, path), displayValue(showWant, want, path), p.envelopePosition(path), why)
		if more {
			f.Message += fmt.Sprintf(" (one of more than %d conflicts)", maxConflicts)
		}
		p.plan.Findings = append(p.plan.Findings, f)
	}
}

// displayValue returns the masked value at path, or "not set".
func displayValue(s *masker, tree map[string]any, path values.Path) string {
	value, ok := values.Lookup(tree, path)
	if !ok {
		return "not set"
	}
	_, shown := s.leaf(appsKey, values.Leaf{Path: path[1:], Value: value})
	return shown
}

// envelopePosition returns the file and line in env/apps that correspond to a path in apps.yaml.
func (p *planner) envelopePosition(path values.Path) string {
	e := p.envelopeOf(path)
	if e == nil {
		return layout.AppsDir
	}
	line, _ := e.doc.Position(append(values.Path{}.Key("spec"), path[2:]...))
	return fmt.Sprintf("%s:%d", e.file, line)
}

// envelopeOf returns the parsed env/apps file that corresponds to a path in apps.yaml, or nil.
func (p *planner) envelopeOf(path values.Path) *envelope {
	for _, e := range p.envelopes {
		if len(path) > 1 && e.name == path[1].Key {
			return e
		}
	}
	return nil
}
