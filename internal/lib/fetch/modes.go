package fetch

import "context"

// CacheOnly returns a context in which a chart store acts as if it were offline.
func CacheOnly(ctx context.Context) context.Context {
	return context.WithValue(ctx, cacheOnlyKey, true)
}

// IsCacheOnly reports whether the context comes from CacheOnly.
func IsCacheOnly(ctx context.Context) bool { return ctx.Value(cacheOnlyKey) != nil }

// AsDependency returns a context in which a chart store locates a source as Helm does a dependency, and not as Argo CD does
// the chart of an Application. The two differ in aliases and in the meaning of oci://.
func AsDependency(ctx context.Context) context.Context {
	return context.WithValue(ctx, dependencyKey, true)
}

// IsDependency reports whether the context comes from AsDependency.
func IsDependency(ctx context.Context) bool { return ctx.Value(dependencyKey) != nil }
