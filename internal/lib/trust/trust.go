// Package trust limits which URLs get the user's credentials when repos and charts are fetched.
package trust

// Policy decides which URLs get credentials. The zero value is for URLs that the user has written, and allows all.
type Policy struct{ allows func(url string) bool }

// Only returns a policy under which only the URLs that a function accepts get credentials, and no redirect does.
func Only(allows func(url string) bool) Policy { return Policy{allows} }

// Limited reports whether the policy comes from Only.
func (p Policy) Limited() bool { return p.allows != nil }

// Allows reports whether a URL may get the user's credentials.
func (p Policy) Allows(url string) bool { return p.allows == nil || p.allows(url) }

// WithAlias returns a policy under which trust in an alias also covers the URL that the alias means.
func (p Policy) WithAlias(alias, url string) Policy {
	if !p.Limited() || !p.Allows(alias) {
		return p
	}
	return Only(func(other string) bool { return other == url || p.Allows(other) })
}
