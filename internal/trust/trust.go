// Package trust limits which URLs get the user's credentials when repos and charts are fetched.
package trust

import "context"

type key struct{}

// Only returns a context in which only the URLs that allowed accepts get credentials.
func Only(ctx context.Context, allowed func(url string) bool) context.Context {
	return context.WithValue(ctx, key{}, allowed)
}

// Limited reports whether the context comes from Only.
func Limited(ctx context.Context) bool { return ctx.Value(key{}) != nil }

// Allows reports whether a URL may get the user's credentials. Without Only, every URL may.
func Allows(ctx context.Context, url string) bool {
	allowed, limited := ctx.Value(key{}).(func(string) bool)
	return !limited || allowed(url)
}
