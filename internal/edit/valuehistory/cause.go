package valuehistory

import (
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Cause is what wrote a commit.
type Cause string

// The causes.
const (
	Edit       Cause = "edit"       // a person, with git or values --set
	Platform   Cause = "platform"   // apl-controller or reconcile, which follow the operator
	Submission Cause = "submission" // collect, by hand or in apl-controller
	Move       Cause = "move"       // migrate, by hand or in apl-controller
	Rollback   Cause = "rollback"
	Unknown    Cause = "unknown" // A shallow clone starts at the commit, which stands for all earlier ones.
)

// Setting is a commit that edits the platform's settings, such as a commit by the platform's web console.
type Setting struct {
	// Commit is the hash of the commit.
	Commit string `json:"commit"`
	// User is the user who changed the settings.
	User string `json:"user"`
	// Subject is the first line of the commit message.
	Subject string `json:"subject"`
	// Earlier is true if the app was already updated once after this commit. In that case, the commit is probably not the cause of
	// the current update.
	Earlier bool `json:"earlier,omitempty"`
	// SetsVersion is true if the commit sets the platform version that the app is upgraded to.
	SetsVersion bool `json:"setsVersion,omitempty"`
}

// followsSettings matches the end of a message of apl-controller. Commits stay as they are, so it must match what
// earlier releases wrote too.
var followsSettings = regexp.MustCompile(`(?m)^Follows settings commit ([0-9a-f]{7,64})\n  by (.*?): (.*)$`)

// consoleSubject precedes the user in the console's commits (linode/apl-api, src/git.ts). Their author is not the user.
const consoleSubject = "otomi-api commit by "

func (c *commit) subject() string {
	subject, _, _ := strings.Cut(c.Message, "\n")
	return strings.TrimSpace(subject)
}

func (c *commit) cause() Cause {
	_, writer, _ := strings.Cut(c.Message, "\nWritten by kubectl apl ")
	switch {
	case c.IsCut:
		return Unknown
	case strings.HasPrefix(writer, "migrate"):
		return Move
	case strings.HasPrefix(writer, "rollback"):
		return Rollback
	case strings.HasPrefix(writer, "collect"):
		return Submission
	case strings.HasPrefix(writer, "reconcile"), c.Author == controllerstatus.Name:
		return Platform
	}
	return Edit
}

// describe returns what a commit says about an app. The hide function masks the secrets in a text.
func (c *commit) describe(id app.ID, hide func(string) string) Commit {
	out := Commit{ID: c.ID, Date: c.Date, Arrived: c.Arrived, Cause: c.cause()}
	switch out.Cause {
	case Unknown:
		return out
	case Submission:
		_, rest, _ := strings.Cut(c.Message, "\n* "+id.String()+": submitted by ")
		submitter, _, _ := strings.Cut(rest, "\n")
		out.Submitter = hide(submitter)
	case Edit:
		_, body, _ := strings.Cut(c.Message, "\n")
		out.Body = hide(strings.TrimSpace(body))
	}
	out.Author = hide(c.Author)
	out.Subject = hide(c.subject())
	return out
}

// followed returns the commit of the settings that a message of apl-controller names, and whether it names one.
func (c *commit) followed() (Setting, bool) {
	match := followsSettings.FindStringSubmatch(c.Message)
	if match == nil {
		return Setting{}, false
	}
	return newSetting(match[1], match[2], match[3]), true
}

func newSetting(id, author, subject string) Setting {
	if user, isConsole := strings.CutPrefix(subject, consoleSubject); isConsole {
		author = user
	}
	return Setting{Commit: id, User: author, Subject: subject}
}
