package argocd

import "github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"

// RedactURL masks the user and password (either can be a token), the query and the fragment of a repo URL, even if the
// URL is malformed. An SSH user without a password is kept.
func RedactURL(url string) string { return urlmask.URL(url) }
