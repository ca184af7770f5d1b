package fetch

// Trust decides which URLs get credentials. The zero value is for URLs that the user has written, and allows all.
type Trust struct{ allows func(url string) bool }

// TrustOnly returns a policy under which only the URLs that a function accepts get credentials, and no redirect does.
func TrustOnly(allows func(url string) bool) Trust { return Trust{allows} }

// Limited reports whether the policy comes from Only.
func (p Trust) Limited() bool { return p.allows != nil }

// Allows reports whether a URL may get the user's credentials.
func (p Trust) Allows(url string) bool { return p.allows == nil || p.allows(url) }

// WithAlias returns a policy under which trust in an alias also covers the URL that the alias means.
func (p Trust) WithAlias(alias, url string) Trust {
	if !p.Limited() || !p.Allows(alias) {
		return p
	}
	return TrustOnly(func(other string) bool { return other == url || p.Allows(other) })
}
