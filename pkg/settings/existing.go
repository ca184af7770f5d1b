package settings

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The header of apps.yaml records the digest of the body that was generated from env/apps. A later run compares the
// digest with the current body and with a regenerated body to detect which side was edited.
const (
	headerIntro  = "# The apps of the platform: what is on, and their settings. Yours to edit: kubectl apl keeps what you write.\n"
	digestIntro  = "# Made from env/apps, whose sha256 was "
	maxConflicts = 20
)

func digest(body []byte) string {
	sum := sha256.Sum256(charset.LF(body)) // a checkout can have CRLF line endings
	return hex.EncodeToString(sum[:])
}

// withHeader returns body below a default header that records the digest sum.
func stamped(body []byte, of string) []byte {
	return append([]byte(headerIntro+digestIntro+of+"\n"), body...)
}

// header is the parsed header of apps.yaml. sum is the recorded digest, or "" if the file has none. edited is true if
// the lines above the digest differ from the default.
type header struct {
	above string // the lines above the digest line
	of    string
	own   bool
}

// prepend returns body below this header, with the digest replaced by sum.
func (h header) stamp(body []byte, of string) []byte {
	if h.of == "" {
		return stamped(body, of)
	}
	return append([]byte(h.above+digestIntro+of+"\n"), body...)
}

// splitHeader splits apps.yaml into body and header. Without a digest line, the whole file is the body.
func unstamped(data []byte) (body []byte, h header) {
	rest := string(data)
	for line := range strings.Lines(rest) {
		if !strings.HasPrefix(line, "#") {
			break
		}
		rest = rest[len(line):]
		if sum, ok := strings.CutPrefix(line, digestIntro); ok {
			h.of = strings.TrimSpace(sum)
			h.own = strings.ReplaceAll(h.above, "\r\n", "\n") != headerIntro
			return []byte(rest), h
		}
		h.above += line
	}
	return data, header{}
}

// planFile sets the plan's effect on apps.yaml and returns the file's new content. If only one of apps.yaml and
// env/apps was edited since the last run, that side wins. If both were, or the digest is missing, each difference is an
// error unless Options.Prefer selects a side.
func (p *planner) decide(c *composed, there []byte, found bool) ([]byte, error) {
	plan := p.plan
	fresh := stamped(c.body, digest(c.body))
	write := func(effect Effect, reason string, data []byte) ([]byte, error) {
		plan.Effect, plan.Reason = effect, reason
		return data, nil
	}
	if !found {
		return write(Create, "generated from "+layout.AppsDir, fresh)
	}
	body, head := unstamped(there)
	of := head.of
	edited, changed := of != digest(body) || head.own, of != digest(c.body)
	switch {
	case !edited && !changed:
		if effect, err := p.left(there); effect != Same {
			return there, err
		}
		return write(Same, "matches "+layout.AppsDir, there)
	case !edited && (p.options.Prefer == EnvApps || !p.gone(there)):
		return write(Update, layout.AppsDir+" or the migration options changed", fresh)
	}
	now, err := Parse(layout.AppsFile, there)
	var broken *Error
	switch {
	case err == nil:
	case !errors.As(err, &broken):
		return nil, err
	case p.options.Prefer == EnvApps:
		return write(Update, "unreadable, and "+layout.AppsDir+" is preferred", fresh)
	default:
		plan.Findings = append(plan.Findings, broken.Findings...)
		return there, nil
	}
	want := map[string]any{appsKey: c.tree}
	switch {
	case !edited && p.options.Prefer != AppsYAML: // checkMissingEnvelopes has added the error
		return there, nil
	case values.Equal(now.Tree(), want):
		return write(Same, "matches "+layout.AppsDir+" except for formatting", there)
	case of != "" && !changed:
		return write(Same, "edited by hand, and "+layout.AppsDir+" is unchanged", there)
	case p.options.Prefer == EnvApps:
		return write(Update, "--prefer selects "+layout.AppsDir, fresh)
	case p.options.Prefer == AppsYAML:
		return write(Update, "kept by --prefer; "+layout.AppsDir+" is marked as reviewed", head.stamp(body, digest(c.body)))
	}
	p.conflicts(now, c, of != "")
	return there, nil
}

// planUncommitted plans to commit an apps.yaml that an earlier run left in the work tree. It returns Same if HEAD
// already has the file, or if Input.Head is nil.
func (p *planner) left(there []byte) (Effect, error) {
	if p.in.Head == nil {
		return Same, nil
	}
	head, found, err := p.in.Head(layout.AppsFile)
	switch {
	case err != nil:
		return Refused, fmt.Errorf("read %s in HEAD: %w", layout.AppsFile, err)
	case found && charset.SameText(head, there):
		return Same, nil
	case found:
		p.plan.Effect = Update
	default:
		p.plan.Effect = Create
	}
	p.plan.Reason = "left uncommitted by an earlier run"
	return p.plan.Effect, nil
}

// checkMissingEnvelopes reports whether apps.yaml has apps without a file in env/apps, and adds an error for them
// unless apps.yaml is preferred. This happens if env/apps was removed and one file came back. Regenerating apps.yaml
// would then drop all other apps, and the platform would disable them.
func (p *planner) gone(there []byte) bool {
	now, err := Parse(layout.AppsFile, there)
	if err != nil {
		return false // not expected: the file is unedited since it was generated
	}
	var names []string
	first := finding.Finding{}
	for _, name := range now.Names() {
		if slices.ContainsFunc(p.envelopes, func(e *envelope) bool { return e.name == name }) {
			continue
		}
		if names = append(names, name); len(names) == 1 {
			_, first.Line, first.Column = now.Position(name, nil)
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
		Next: fmt.Sprintf("remove stale files from %s, keep %s with --prefer=%s, or drop the apps with --prefer=%s",
			layout.AppsDir, layout.AppsFile, AppsYAML, EnvApps)})
	return true
}

// conflicts adds an error for each path at which apps.yaml and env/apps differ, up to maxConflicts.
func (p *planner) conflicts(now *Apps, c *composed, stamped bool) {
	why := "both were edited since the last migration"
	if !stamped {
		why = "cannot tell which is newer"
	}
	here, want := now.Tree(), map[string]any{appsKey: c.tree}
	paths := values.Differences(here, want, maxConflicts+1)
	more := len(paths) > maxConflicts
	paths = paths[:min(len(paths), maxConflicts)]
	showHere, showWant := p.shower(here), p.shower(want)
	for _, path := range paths {
		f := finding.Finding{Rule: "settings-conflict", Severity: finding.Error, File: layout.AppsFile, Path: showHere.path(path).String(),
			Next: fmt.Sprintf("make them match, or use --prefer=%s to keep %s or --prefer=%s to regenerate it", AppsYAML, layout.AppsFile, EnvApps)}
		if len(path) > 1 {
			f.App = showHere.path(path)[1].Key
			_, f.Line, f.Column = now.Position(path[1].Key, path[2:])
		}
		f.Message = fmt.Sprintf("%s here, but %s in %s: %s", shownAt(showHere, here, path), shownAt(showWant, want, path), p.placeIn(path), why)
		if more {
			f.Message += fmt.Sprintf(" (one of more than %d conflicts)", maxConflicts)
		}
		p.plan.Findings = append(p.plan.Findings, f)
	}
}

// displayValue returns the masked value at path, or "not set".
func shownAt(s *shower, tree map[string]any, path values.Path) string {
	value, ok := values.Lookup(tree, path)
	if !ok {
		return "not set"
	}
	_, shown := s.leaf(appsKey, values.Leaf{Path: path[1:], Value: value})
	return shown
}

// envelopePosition returns the file and line in env/apps that correspond to a path in apps.yaml.
func (p *planner) placeIn(path values.Path) string {
	e := p.envelopeOf(path)
	if e == nil {
		return layout.AppsDir
	}
	line, _ := e.doc.Position(append(values.Path{}.Key("spec"), path[2:]...))
	return fmt.Sprintf("%s:%d", e.file, line)
}

// envelopeOf returns the envelope of the app that a path in apps.yaml belongs to, or nil.
func (p *planner) envelopeOf(path values.Path) *envelope {
	for _, e := range p.envelopes {
		if len(path) > 1 && e.name == path[1].Key {
			return e
		}
	}
	return nil
}
