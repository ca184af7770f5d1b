package argocd

import (
	"errors"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RepositoryURLs returns the redacted URLs in a YAML list of repositories from argocd-cm. Before version 3.0, Argo CD
// reads such lists from the keys repositories, repository.credentials and helm.repositories. Errors never quote the
// input, which may contain credentials.
func RepositoryURLs(yaml string) ([]string, error) {
	const list = "list"
	object, err := values.DecodeObject("argocd-cm", []byte(list+":\n"+yaml))
	if err != nil {
		return nil, errors.New("invalid YAML")
	}
	items, _, err := field[[]any](object, list)
	if err != nil || len(object) > 1 {
		return nil, errors.New("not a list")
	}
	var out []string
	for _, item := range items {
		repository, _ := item.(map[string]any)
		url := text(repository, "url")
		if url == "" {
			continue // Argo CD also skips an entry without a URL
		}
		out = append(out, RedactURL(url))
	}
	return out, nil
}
