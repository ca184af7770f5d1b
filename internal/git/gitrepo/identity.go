package gitrepo

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Person is the author or committer of a commit, with a timestamp.
type Person struct {
	Name, Email string
	When        time.Time
}

// Identity holds the author and committer of a commit.
type Identity struct{ Author, Committer Person }

func (p Person) date() string { return fmt.Sprintf("%d %s", p.When.Unix(), p.When.Format("-0700")) }

// environ returns the environment variables that make git use this person in a role: "AUTHOR" or "COMMITTER".
func (p Person) environ(role string) []string {
	prefix := "GIT_" + role
	return []string{prefix + "_NAME=" + p.Name, prefix + "_EMAIL=" + p.Email, prefix + "_DATE=@" + p.date()}
}

// Identity returns the author and committer for a new commit, using git's lookup order (git-commit(1), "Commit
// information"). It returns ErrNoIdentity in the cases where git would guess from the system account.
func (r *Repo) Identity() (Identity, error) {
	now := r.now()
	author, errAuthor := r.person("author", now)
	committer, err := r.person("committer", now)
	return Identity{Author: author, Committer: committer}, cmp.Or(errAuthor, err)
}

// crud matches the characters that git strips from names and email addresses.
var crud = regexp.MustCompile(`^[\x00- ,:;<>"\\']+|[\x00- ,:;<>"\\']+$|[\x00\n<>]`)

func (r *Repo) person(role string, now time.Time) (p Person, err error) {
	variable := func(part string) string { return strings.ToUpper("GIT_" + role + "_" + part) }
	lookup := func(part, fallback string) (string, bool) {
		value, set := r.env(variable(part))
		if general := r.config.Get("user." + part); !set {
			value = cmp.Or(r.config.Get(role+"."+part).Value, general.Value, fallback)
			set = value != "" || general.Key != ""
		}
		return crud.ReplaceAllString(value, ""), set
	}
	missing := func(part string) error {
		const format = "%w: no %s set for the %s; run git config user.%s, or set %s"
		return fmt.Errorf(format, ErrNoIdentity, part, role, part, variable(part))
	}
	var set bool
	if p.Name, _ = lookup("name", ""); p.Name == "" {
		return p, missing("name")
	}
	if p.Email, set = lookup("email", r.env.Or("EMAIL", "")); !set { // git accepts an empty email
		return p, missing("email")
	}
	if p.When, set = parseDate(strings.TrimSpace(r.env.Or(variable("date"), "")), now); !set {
		const format = "read %s: invalid date; use RFC 3339, or Unix time and a zone such as 1700000000 +0000"
		return p, fmt.Errorf(format, variable("date"))
	}
	return p, nil
}

var unixDate = regexp.MustCompile(`^(?:@(\d{1,12})|(\d{9,12}))(?: +([+-]\d{4}))?$`)

// parseDate parses the "Date formats" of git-commit(1). The now argument is the result for empty text, and supplies the
// default time zone.
func parseDate(text string, now time.Time) (time.Time, bool) {
	if m := unixDate.FindStringSubmatch(text); m != nil {
		seconds, _ := strconv.ParseInt(m[1]+m[2], 10, 64) // the pattern matches only digits
		when := time.Unix(seconds, 0).In(now.Location())
		zone, err := time.ParseInLocation("-0700", cmp.Or(m[3], when.Format("-0700")), time.UTC)
		return when.In(zone.Location()), err == nil
	}
	for _, layout := range []string{
		"Mon, _2 Jan 2006 15:04:05 -0700", "_2 Jan 2006 15:04:05 -0700", time.RFC3339, "2006-01-02T15:04:05-0700",
		"2006-01-02T15:04:05", time.DateTime + " -0700", time.DateTime + " -07:00", time.DateTime,
	} {
		if when, err := time.ParseInLocation(layout, text, now.Location()); err == nil && when.Unix() >= 0 {
			return when, true
		}
	}
	return now, text == ""
}
